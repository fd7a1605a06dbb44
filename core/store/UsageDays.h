// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/store/UsageDatabase.h"

namespace quorate::store {

enum class UsageKind { Sessions = 0, Denials = 1 };

/// Sessions and denials, one row for each day.
class UsageDays {
public:
    explicit UsageDays(UsageDatabase& database)
        : m_database(database)
    {}

    [[nodiscard]] Result<metering::Sessions> day(UsageKind kind, qint64 day);
    [[nodiscard]] Result<void> writeDay(UsageKind kind, qint64 day,
                                        const metering::Sessions& sessions);
    /// The days before `until` with a session that ended at `from` or later, or is open.
    [[nodiscard]] Result<metering::Days> daysInUse(qint64 from, qint64 until);

private:
    UsageDatabase& m_database;
};

} // namespace quorate::store
