// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ReportedBackup.h"

#include "core/base/TimeWords.h"
#include "core/domain/Components.h"

namespace quorate {
namespace {

constexpr std::chrono::minutes kBackupClockSkewMax{5};
/// A backup stays made, but "none" may have become untrue while nobody polled.
constexpr std::chrono::hours kNoBackupHoldsFor{1};

std::optional<TimePoint> backupTimeOf(const NodeSelf& self, const QString& name)
{
    const Seconds at(factOf(self, kBackupPrefix + name).toUInt());
    return at > Seconds(0) ? std::optional(TimePoint(at)) : std::nullopt;
}

ReportedBackup backupReportedBy(const NodeSelf& self, TimePoint now)
{
    ReportedBackup out{.checkedAt = backupTimeOf(self, u"checked"_s)};
    const auto ended = backupTimeOf(self, u"ended"_s);
    if (const QString why = factOf(self, kBackupPrefix + u"unknown"_s); !why.isEmpty()) {
        out.whyUnknown = Text::fromData(why);
    } else if (ended && *ended > now + kBackupClockSkewMax) {
        out.whyUnknown = Text::tr("Its time is in the future. Check the clocks");
    } else if (ended) {
        out.endedAt = ended;
    } else if (factOf(self, kBackupPrefix + u"none"_s) != u"true") {
        out.whyUnknown = Text::tr("The node reports no valid time");
    } else if (now - out.checkedAt.value_or(now) > kNoBackupHoldsFor) {
        out.whyUnknown = Text::tr("There was none at that time");
    }
    return out;
}

} // namespace

Text ReportedBackup::sentence(TimePoint now) const
{
    Text head = Text::tr("Last backup: never");
    if (isUnknown()) {
        head = Text::tr("Last backup: unknown");
    } else if (endedAt) {
        head = Text::tr("Last backup: %1 ago").arg(durationWords(now - *endedAt));
    }
    if (checkedAt) {
        head = Text::tr("%1 (checked %2 ago)").arg(head, durationWords(now - *checkedAt));
    }
    return Text::sentences({head, whyUnknown});
}

std::optional<ReportedBackup> reportedBackupIn(const ClusterSnapshot& snapshot, TimePoint now)
{
    const Observation* latest = nullptr;
    for (const NodeRecord& record : snapshot.nodes) {
        if (!record.last || (latest != nullptr && latest->observedAt > record.last->observedAt)) {
            continue;
        }
        const auto& facts = record.last->self.facts;
        if (const auto first = facts.lower_bound(kBackupPrefix);
            first != facts.end() && first->first.startsWith(kBackupPrefix)) {
            latest = &*record.last;
        }
    }
    return latest != nullptr ? std::optional(backupReportedBy(latest->self, now)) : std::nullopt;
}

} // namespace quorate
