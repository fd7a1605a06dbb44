// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/PendingFixes.h"

#include <algorithm>

namespace quorate::product {

Text severityText(FixSeverity severity)
{
    switch (severity) {
    case FixSeverity::Critical: return Text::tr("critical");
    case FixSeverity::Important: return Text::tr("important");
    case FixSeverity::Moderate: return Text::tr("moderate");
    case FixSeverity::Low: return Text::tr("low");
    case FixSeverity::Unrated: break;
    }
    return Text::tr("not rated");
}

void Fixes::add(const HostUpdates& host, const PackageUpdate& update)
{
    if (update.isSecurity && !std::exchange(isSecurity, true)) {
        since.reset();
    }
    isUnclassified = !isSecurity && (isUnclassified || host.unclassified.contains(update.name));
    const auto pending = host.pendingSince.find(update.name);
    if (pending != host.pendingSince.end() && update.isSecurity == isSecurity) {
        const TimePoint own =
            isSecurity ? pending->securityFix.value_or(pending->update) : pending->update;
        since = std::min(since.value_or(own), own);
    }
    for (const Advisory& advisory : host.advisoriesOf(update)) {
        add(advisory);
    }
}

void Fixes::add(const Advisory& advisory)
{
    if (std::ranges::count(advisories, advisory.id, &Advisory::id) > 0) {
        return;
    }
    advisories.push_back(advisory);
    std::ranges::sort(advisories, [](const Advisory& left, const Advisory& right) {
        return std::tie(right.severity, left.id) < std::tie(left.severity, right.id);
    });
}

FixSeverity Fixes::severity() const
{
    return advisories.empty() ? FixSeverity::Unrated : advisories.front().severity;
}

QStringList Fixes::cves() const
{
    QStringList all;
    for (const Advisory& advisory : advisories) {
        all += advisory.cves;
    }
    all.removeDuplicates();
    all.sort();
    return all;
}

Text Fixes::text() const
{
    if (!isSecurity) {
        return isUnclassified ? Text::tr("May be a security fix") : Text();
    }
    const qsizetype count = cves().size();
    return Text::join({severity() == FixSeverity::Unrated
                           ? Text::tr("Security")
                           : Text::tr("Security (%1)").arg(severityText(severity())),
                       count == 0 ? Text() : Text::tr("%n CVEs", "%n CVE", count)},
                      ", ");
}

TextList Fixes::advisoryLines() const
{
    TextList lines;
    for (const Advisory& one : advisories) {
        lines.append(Text::join({Text::layout("%1 (%2)").arg(one.id, severityText(one.severity)),
                                 one.cves.join(QStringLiteral(", "))},
                                ": "));
    }
    return lines;
}

Text pendingForText(std::optional<TimePoint> since, TimePoint now)
{
    if (!since) {
        return {};
    }
    const auto days = std::chrono::floor<std::chrono::days>(now - *since).count();
    return days < 1 ? Text::tr("less than a day") : Text::tr("%n days", "%n day", days);
}

Text unclassifiedText(qsizetype packages)
{
    return packages == 0
               ? Text()
               : Text::tr("The repositories of %n updates do not say which are security fixes",
                          "The repository of %n update does not say whether it is a security fix",
                          packages);
}

std::vector<MissingFix> missingFixes(const UpdateSurvey& hosts)
{
    std::map<QString, MissingFix> byPackage;
    for (const HostUpdates& host : hosts) {
        for (auto one = host.pendingSince.begin(); one != host.pendingSince.end(); ++one) {
            if (!one->securityFix) {
                continue;
            }
            MissingFix own{one.key(), *one->securityFix, *one->securityFix + kSecurityFixAgeMax};
            if (one->criticalFix) {
                own.dueAt = std::min<TimePoint>(own.dueAt, *one->criticalFix + kCriticalFixAgeMax);
            }
            MissingFix& fix = byPackage.try_emplace(one.key(), own).first->second;
            fix.since = std::min(fix.since, own.since);
            fix.dueAt = std::min(fix.dueAt, own.dueAt);
        }
    }
    std::vector<MissingFix> fixes;
    std::ranges::transform(byPackage, std::back_inserter(fixes),
                           [](const auto& entry) { return entry.second; });
    std::ranges::stable_sort(fixes, {}, &MissingFix::dueAt);
    return fixes;
}

Text overdueText(const std::vector<MissingFix>& fixes, TimePoint now)
{
    const auto end = std::ranges::upper_bound(fixes, now, {}, &MissingFix::dueAt);
    if (end == fixes.begin()) {
        return {};
    }
    const auto oldest = std::ranges::min_element(fixes.begin(), end, {}, &MissingFix::since);
    const auto more = end - fixes.begin() - 1;
    return Text::sentences(
        {Text::tr("The security fix for %1 has been pending for %2")
             .arg(oldest->package, pendingForText(oldest->since, now)),
         more == 0 ? Text() : Text::tr("%n more are overdue", "%n more is overdue", more)});
}

} // namespace quorate::product
