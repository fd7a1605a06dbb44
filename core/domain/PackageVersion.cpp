// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/PackageVersion.h"

#include "core/base/Version.h"

#include <QRegularExpression>

#include <string>
#include <tuple>
#include <vector>

namespace quorate {
namespace {

/// rpm ignores separators. Its parts rise in this order.
enum class RpmPart : std::uint8_t { Tilde, End, Caret, Letters, Number };

auto rpmParts(const QString& text)
{
    static const QRegularExpression part(QStringLiteral(R"(0*(\d+)|[A-Za-z]+|[~^])"));
    std::vector<std::tuple<RpmPart, qsizetype, std::string>> parts;
    for (const QRegularExpressionMatch& match : part.globalMatch(text)) {
        if (match.hasCaptured(1)) {
            parts.emplace_back(RpmPart::Number, match.capturedLength(1),
                               match.captured(1).toStdString());
        } else if (match.captured().at(0).isLetter()) {
            parts.emplace_back(RpmPart::Letters, 0, match.captured().toStdString());
        } else {
            parts.emplace_back(match.captured() == u"~" ? RpmPart::Tilde : RpmPart::Caret, 0, "");
        }
    }
    parts.emplace_back(RpmPart::End, 0, "");
    return parts;
}

QString packageEpoch(const QString& version)
{
    return version.contains(u':') ? version.section(u':', 0, 0) : QStringLiteral("0");
}

QString packageRevision(const QString& version)
{
    return version.contains(u'-') ? version.section(u'-', -1) : QString();
}

} // namespace

std::weak_ordering comparePackageVersions(PackageFormat format, const QString& left,
                                          const QString& right)
{
    for (const auto field : {packageEpoch, upstreamOf, packageRevision}) {
        // Version orders its suffix by the rules of dpkg.
        const std::weak_ordering order =
            format == PackageFormat::Deb
                ? Version{.suffix = field(left)} <=> Version{.suffix = field(right)}
                : std::weak_ordering(rpmParts(field(left)) <=> rpmParts(field(right)));
        if (std::is_neq(order)) {
            return order;
        }
    }
    return std::weak_ordering::equivalent;
}

bool isPackageVersion(const QString& text)
{
    static const QRegularExpression form(QStringLiteral(R"(\A\d[\w.+:~^-]{0,99}\z)"));
    return text.contains(form);
}

QString withoutEpoch(const QString& version) { return version.mid(version.indexOf(u':') + 1); }

QString upstreamOf(const QString& version)
{
    return withoutEpoch(version.contains(u'-') ? version.section(u'-', 0, -2) : version);
}

QString seriesOf(const QString& version, int numbers)
{
    static const QRegularExpression dotted(QStringLiteral(R"(^\d+(\.\d+)*)"));
    return dotted.match(withoutEpoch(version)).captured().section(u'.', 0, numbers - 1);
}

bool startsWithVersion(const QString& version, const QString& wanted)
{
    const QString whole = wanted.contains(u':') ? version : withoutEpoch(version);
    // After a tilde comes a pre-release, which nobody means by the release's number.
    return whole == wanted
           || (whole.startsWith(wanted) && QStringLiteral(".-+").contains(whole.at(wanted.size())));
}

QString packageVersionInName(const QString& fileName)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?|[^_]+_(?:\d+(?::|%3[aA]))?([^_]+)_[^_]+\.deb|.+-([^-]+-[^-]+)\.\w+\.rpm)$)"));
    const QString version = form.match(fileName).captured(1);
    return isPackageVersion(version) ? version : QString();
}

} // namespace quorate
