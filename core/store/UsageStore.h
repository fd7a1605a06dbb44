// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/UsageImport.h"

#include <memory>

namespace quorate::store {

/// Where usage is kept: a SQLite file of its own beside the store, or a PostgreSQL database that a
/// team shares. A day of sessions is one row, in columns and sorted: ten million are written and
/// read in seconds, what is there already is found at once, and a day that is old goes as a whole.
/// Blocking; used on one thread. Several processes may have the same one open. Errors: Storage.
class UsageStore {
public:
    using Kind = UsageKind;
    using Added = UsageAdded;

    /// `place`: a file, which is made when it is missing, or postgresql://USER@HOST/DATABASE. A
    /// password stands in ~/.pgpass or PGPASSWORD, never in the address.
    [[nodiscard]] static Result<std::unique_ptr<UsageStore>> open(const QString& place);

    /// Made-up use never mixes with real use: it is kept only until real sessions come.
    /// All of it or, after an error, nothing.
    [[nodiscard]] Result<Added> add(const metering::Reading& reading)
    {
        return m_import.add(reading);
    }
    /// What was in use from `from` on and began before `until`, milliseconds since 1970.
    [[nodiscard]] Result<metering::Usage> load(Kind kind, std::optional<qint64> from = std::nullopt,
                                               std::optional<qint64> until = std::nullopt);
    /// The times of which there are data, in their order.
    [[nodiscard]] Result<std::vector<metering::Span>> spans() { return m_sources.spans(); }
    /// The columns that were named for a file are kept with it, and are those of the next one with
    /// the same head: for ReadOptions.
    [[nodiscard]] Result<std::map<QString, metering::Columns>> columnsOf()
    {
        return m_sources.columnsOf();
    }
    /// For how many days single sessions and denials are kept; 0: for ever.
    [[nodiscard]] Result<qint64> keptDays();
    [[nodiscard]] Result<void> setKeptDays(int days);
    /// What is older than that becomes sums and is deleted, with the names that nothing else has:
    /// all of it or, after an error, nothing. Answers with all that was ever deleted.
    [[nodiscard]] Result<metering::Deleted> reduce(qint64 now);
    /// Its pool is a PoolKey.
    [[nodiscard]] Result<void> setPool(const metering::PoolSize& size)
    {
        return m_pools.setPool(size);
    }
    /// By name and time.
    [[nodiscard]] Result<std::vector<metering::PoolSize>> pools() { return m_pools.pools(); }
    /// Likewise.
    [[nodiscard]] Result<void> setTerms(const metering::PoolTerms& terms)
    {
        return m_pools.setTerms(terms);
    }
    /// By name.
    [[nodiscard]] Result<std::vector<metering::PoolTerms>> terms() { return m_pools.terms(); }
    /// Of all that was ever in use.
    [[nodiscard]] Result<metering::Names> names() { return m_names.names(); }
    /// What pseudonyms are made with; always the same, so that reports can be compared.
    [[nodiscard]] Result<QByteArray> pseudonymKey() { return m_names.pseudonymKey(); }

private:
    UsageStore() = default;
    [[nodiscard]] Result<void> deleteUntil(qint64 until);
    [[nodiscard]] Result<void> reduceUntil(qint64 until);

    UsageDatabase m_database;
    UsageDays m_days{m_database};
    UsageNames m_names{m_database};
    UsagePools m_pools{m_database};
    UsageSources m_sources{m_database, m_names};
    UsageSums m_sums{m_database};
    UsageImport m_import{m_database, m_days, m_names, m_pools, m_sources, m_sums};
};

} // namespace quorate::store
