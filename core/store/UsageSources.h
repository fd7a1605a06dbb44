// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/store/UsageDatabase.h"
#include "core/store/UsageNames.h"

namespace quorate::store {

/// Which cluster or file has reported which times and pools.
///
/// Up to form 2 of the tables, pools of one name counted as one, whichever cluster reported them.
/// The first cluster to report such a pool gets all of it. What another one reports again moves to
/// its own pool (metering::PoolKey).
class UsageSources {
public:
    UsageSources(UsageDatabase& database, UsageNames& names)
        : m_database(database)
        , m_names(names)
    {}

    /// Its pools may be among those of other clusters, where an older program has put them.
    [[nodiscard]] Result<bool> isMixed(const QString& cluster);
    [[nodiscard]] Result<void> keepCluster(metering::Names& names,
                                           const metering::Reading& reading);
    [[nodiscard]] Result<bool> admit(const metering::Reading& reading);
    [[nodiscard]] Result<qint64> newestList(const metering::Reading& reading);
    [[nodiscard]] Result<qint64> toldUntil(const QString& cluster);
    [[nodiscard]] Result<std::vector<metering::Span>> spans();
    [[nodiscard]] Result<void> addSpan(const metering::Reading& reading);
    [[nodiscard]] Result<std::map<QString, metering::Columns>> columnsOf();
    [[nodiscard]] Result<void> keepColumns(const metering::Reading& reading);

private:
    [[nodiscard]] Result<void> takePools(metering::Names& names, const metering::Reading& reading);
    [[nodiscard]] Result<void> setTold(const metering::Reading& reading, qint64 until);

    UsageDatabase& m_database;
    UsageNames& m_names;
};

} // namespace quorate::store
