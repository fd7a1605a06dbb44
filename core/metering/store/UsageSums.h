// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Sums.h"
#include "core/metering/store/UsageDatabase.h"

namespace quorate::store {

/// The hourly sums that remain of old sessions (core/metering/Sums.h).
class UsageSums {
public:
    explicit UsageSums(UsageDatabase& database)
        : m_database(database)
    {}

    [[nodiscard]] Result<qint64> sumsUntil(); ///< 0: no sessions were reduced yet
    [[nodiscard]] Result<std::vector<metering::HourSum>> sums();
    [[nodiscard]] Result<void> writeSums(const std::vector<metering::HourSum>& sums);

private:
    UsageDatabase& m_database;
};

} // namespace quorate::store
