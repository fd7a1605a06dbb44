// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Text.h"
#include "core/metering/Names.h"
#include "core/metering/Reading.h"
#include "core/metering/Usage.h"
#include "core/metering/Zone.h"
#include "core/metering/store/UsageDatabase.h"

#include <QString>

#include <map>
#include <vector>

// Deletes all usage of a pool that came from files. The empty name stands for "(no product)".

namespace quorate::store {

/// Says what would be deleted. `title` is the pool's display name.
[[nodiscard]] TextList deletionRisks(const metering::Usage& sessions,
                                     const metering::Usage& denials, const QString& pool,
                                     const Text& title, const metering::Zone& zone, bool isShared);
/// Errors: "cluster-pool", "no-usage".
[[nodiscard]] Result<void> mayDeleteUsage(const metering::Names& names, const QString& pool);
/// See UsageStore::deleteUsage.
[[nodiscard]] Result<void> deletePoolUsage(UsageDatabase& database, const QString& pool);
/// How often usage was deleted.
[[nodiscard]] Result<qint64> usageDeletions(UsageDatabase& database);

using SpansByPool = std::map<QString, std::vector<metering::Span>>;
/// Gives no spans to a pool that has licences but no data, and removes the time whose sums were
/// deleted, which no import can restore.
[[nodiscard]] Result<SpansByPool> withoutDeleted(UsageDatabase& database, SpansByPool spans,
                                                 const metering::Names& names,
                                                 const std::vector<metering::PoolSize>& sizes);

} // namespace quorate::store
