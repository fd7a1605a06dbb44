// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Analysis.h"
#include "core/metering/Sums.h"
#include "core/report/Sheet.h"

#include <QJsonObject>
#include <QSet>

namespace quorate::report {

/// Gives the same name in its place to everybody who is not to be known: "user 1a2b3c4d". Made with
/// a key, without which nobody can try out who it is; an empty key leaves names as they are.
class Pseudonyms {
public:
    Pseudonyms() = default;
    Pseudonyms(QByteArray key, const metering::Names& names);
    [[nodiscard]] QString shown(int field, const QString& name) const;
    bool operator==(const Pseudonyms&) const = default;

private:
    QByteArray m_key;
    QSet<QString> m_personal; ///< words of reasons that are also in a name; in lower case
};

/// What all sheets of one report share. `usage` outlives the sheets.
struct UsageReport {
    const metering::Usage& usage;
    metering::Selection selection{};
    metering::Zone zone{};
    Pseudonyms names{};
};

/// Every session that was in use in the selected time, in the order of their starts.
[[nodiscard]] Result<Sheet> sessionsSheet(const UsageReport& report, bool openOnly);
/// The most that was in use at once, for each period, pool and product; not where nothing was.
/// Once the size of any pool is known, with the licences at the end of the period.
[[nodiscard]] Result<Sheet> peaksSheet(const UsageReport& report, metering::Period period);
/// How many licences pools have had, since when, and what they are where that is known.
[[nodiscard]] Sheet poolsSheet(const metering::Names& names, std::vector<metering::PoolSize> sizes,
                               const std::vector<metering::PoolTerms>& terms);
/// How much each value of a field used; the most first.
[[nodiscard]] Result<Sheet> activitySheet(const UsageReport& report, int field);
/// Which hosts were used: by how many users, how long, and by how many sessions at once; the most
/// used first. Sessions that name no host are left out.
[[nodiscard]] Result<Sheet> hostsSheet(const UsageReport& report);
/// Who was refused, and who did not get in either within `withinMs`.
[[nodiscard]] Result<Sheet> denialsSheet(const UsageReport& report, const metering::Usage& denials,
                                         qint64 withinMs);

} // namespace quorate::report
