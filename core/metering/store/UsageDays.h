// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/metering/store/UsageDatabase.h"

namespace quorate::store {

enum class UsageKind { Sessions = 0, Denials = 1, Marks = 2 };

/// Sessions, denials and marks (core/metering/Settle.h), one row for each day.
class UsageDays {
public:
    explicit UsageDays(UsageDatabase& database)
        : m_database(database)
    {}

    [[nodiscard]] Result<metering::Sessions> day(UsageKind kind, qint64 day);
    [[nodiscard]] Result<void> writeDay(UsageKind kind, qint64 day,
                                        const metering::Sessions& sessions);
    /// The days before `until` with a session that ended at `from` or later, or is open.
    [[nodiscard]] Result<metering::Days> daysInUse(qint64 from, qint64 until,
                                                   UsageKind kind = UsageKind::Sessions);
    /// The first day whose sessions can change when something from day `from` on is imported;
    /// nullopt if there are no marks that could change any.
    [[nodiscard]] Result<std::optional<qint64>> firstUnsettled(qint64 from);

private:
    UsageDatabase& m_database;
};

} // namespace quorate::store
