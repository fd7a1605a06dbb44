// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Paths.h"

#include <QStringList>

#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace quorate::procedure {
namespace {

const QString kOneMinor = QStringLiteral(", one minor at a time");
const QString kTo = QStringLiteral(" to ");
const QString kBetween = QStringLiteral("; ");

} // namespace

bool supportsPath(const std::vector<SupportedPath>& paths, const Version& from, const Version& to)
{
    return std::any_of(paths.begin(), paths.end(), [&](const SupportedPath& path) {
        const bool isNear = to.major == from.major && to.minor - from.minor <= 1;
        return path.from.contains(from) && path.to.contains(to)
               && (!path.oneMinorAtATime || isNear);
    });
}

std::vector<Version> routeBetween(const std::vector<SupportedPath>& paths, const Version& from,
                                  const Version& to)
{
    constexpr int kMinorsMax = 100; // our own bound
    // A stop lies in one path's `to` and in the next one's `from`, so their lower bounds suffice.
    std::set<Version> stops;
    for (const SupportedPath& path : paths) {
        stops.insert({path.from.from, path.to.from});
        for (int minors = 1; path.oneMinorAtATime && minors <= kMinorsMax; ++minors) {
            stops.insert(Version{from.major, from.minor + minors});
        }
    }
    std::vector<Version> candidates{to}; // the preferred ones first
    for (const SupportedPath& path : paths) {
        candidates.push_back(path.via);
    }
    candidates.insert(candidates.end(), stops.rbegin(), stops.rend());
    std::erase_if(candidates, [&](const Version& stop) { return stop <= from || stop > to; });

    std::vector<std::vector<Version>> routes{{from}}; // breadth first
    std::set<Version> reached;
    for (std::size_t at = 0; at < routes.size(); ++at) {
        for (const Version& next : candidates) {
            if (next <= routes[at].back() || !supportsPath(paths, routes[at].back(), next)
                || !reached.insert(next).second) {
                continue;
            }
            std::vector<Version> longer = routes[at];
            longer.push_back(next);
            if (next == to) {
                return {longer.begin() + 1, longer.end()};
            }
            routes.push_back(std::move(longer));
        }
    }
    return {};
}

bool startsFrom(const std::vector<SupportedPath>& paths, const Version& from)
{
    return paths.empty() || std::ranges::any_of(paths, [&from](const SupportedPath& path) {
               return path.from.contains(from);
           });
}

bool isBeyond(const std::vector<SupportedPath>& paths, const Version& from)
{
    return !paths.empty() && !startsFrom(paths, from)
           && std::ranges::all_of(
               paths, [&from](const SupportedPath& path) { return path.from.from < from; });
}

QString pathsText(const std::vector<SupportedPath>& paths)
{
    QStringList out;
    for (const SupportedPath& path : paths) {
        out.append(path.from.toString() + kTo + path.to.toString()
                   + (path.oneMinorAtATime ? kOneMinor : QString()));
    }
    return out.join(kBetween);
}

Text describePaths(const std::vector<SupportedPath>& paths)
{
    TextList out;
    for (const SupportedPath& path : paths) {
        out.append((path.oneMinorAtATime ? Text::tr("from %1 to %2, one minor version at a time")
                                         : Text::tr("from %1 to %2"))
                       .arg(path.from.toString(), path.to.toString()));
    }
    return Text::join(out, "; ");
}

Result<Version> runningVersionOf(const QString& packageVersion, const QString& pattern)
{
    const QString part = pattern.isEmpty()
                             ? QString()
                             : QRegularExpression(pattern).match(packageVersion).captured(1);
    return Version::parseVendor(part.isEmpty() ? packageVersion : part);
}

std::vector<SupportedPath> pathsFrom(const QString& text)
{
    std::vector<SupportedPath> out;
    for (QString part : text.split(kBetween)) {
        SupportedPath path;
        path.oneMinorAtATime = part.endsWith(kOneMinor);
        if (path.oneMinorAtATime) {
            part.chop(kOneMinor.size());
        }
        const QStringList ends = part.split(kTo);
        const auto from = VersionRange::parse(ends.value(0));
        const auto to = VersionRange::parse(ends.value(1));
        if (ends.size() == 2 && from && to) {
            path.from = *from;
            path.to = *to;
            out.push_back(path);
        }
    }
    return out;
}

} // namespace quorate::procedure
