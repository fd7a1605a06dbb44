// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Merge.h"
#include "core/metering/Sums.h"

#include <QSqlDatabase>

#include <memory>

namespace quorate::store {

/// Where usage is kept: a SQLite file of its own beside the store, or a PostgreSQL database that a
/// team shares. A day of sessions is one row, in columns and sorted: ten million are written and
/// read in seconds, what is there already is found at once, and a day that is old goes as a whole.
/// Blocking; used on one thread. Several processes may have the same one open. Errors: Storage.
class UsageStore {
public:
    enum class Kind { Sessions = 0, Denials = 1 };
    struct Added {
        metering::MergeCounts sessions{};
        metering::MergeCounts denials{};
        qint64 late = 0; ///< not taken: they ended in the time of which only sums are kept
    };

    /// `place`: a file, which is made when it is missing, or postgresql://USER@HOST/DATABASE. A
    /// password stands in ~/.pgpass or PGPASSWORD, never in the address.
    [[nodiscard]] static Result<std::unique_ptr<UsageStore>> open(const QString& place);
    ~UsageStore();

    /// Made-up use never mixes with real use: it is kept only until real sessions come.
    /// All of it or, after an error, nothing.
    [[nodiscard]] Result<Added> add(const metering::Reading& reading);
    /// What was in use from `from` on and began before `until`, milliseconds since 1970.
    [[nodiscard]] Result<metering::Usage> load(Kind kind, std::optional<qint64> from = std::nullopt,
                                               std::optional<qint64> until = std::nullopt);
    /// The times of which there are data, in their order.
    [[nodiscard]] Result<std::vector<metering::Span>> spans();
    /// The columns that were named for a file are kept with it, and are those of the next one with
    /// the same head: for ReadOptions.
    [[nodiscard]] Result<std::map<QString, metering::Columns>> columnsOf();
    /// For how many days single sessions and denials are kept; 0: for ever.
    [[nodiscard]] Result<qint64> keptDays();
    [[nodiscard]] Result<void> setKeptDays(int days);
    /// What is older than that becomes sums and is deleted, with the names that nothing else has:
    /// all of it or, after an error, nothing. Answers with all that was ever deleted.
    [[nodiscard]] Result<metering::Deleted> reduce(qint64 now);
    [[nodiscard]] Result<void> setPool(const metering::PoolSize& size); ///< its pool is a PoolKey
    [[nodiscard]] Result<std::vector<metering::PoolSize>> pools();      ///< by name and time
    [[nodiscard]] Result<void> setTerms(const metering::PoolTerms& terms); ///< likewise
    [[nodiscard]] Result<std::vector<metering::PoolTerms>> terms();        ///< by name
    [[nodiscard]] Result<metering::Names> names(); ///< of all that was ever in use
    /// What pseudonyms are made with; always the same, so that reports can be compared.
    [[nodiscard]] Result<QByteArray> pseudonymKey();

private:
    explicit UsageStore(QString connection);
    [[nodiscard]] QSqlDatabase database() const;
    [[nodiscard]] Result<void> prepare();
    [[nodiscard]] Result<void> inTransaction(const std::function<Result<void>()>& work);
    [[nodiscard]] Result<void> run(const QString& statement, const QVariantList& values = {});
    [[nodiscard]] Result<qint64> number(const QString& statement, const QVariantList& values = {});

    struct Import; ///< one file on its way in
    [[nodiscard]] Result<std::map<QString, QString>> clusters();
    /// Its pools may be among those of other clusters, where an older program has put them.
    [[nodiscard]] Result<bool> isMixed(const QString& cluster);
    [[nodiscard]] Result<void> takePools(metering::Names& names, const metering::Reading& reading);
    [[nodiscard]] Result<void> keepCluster(metering::Names& names,
                                           const metering::Reading& reading);
    [[nodiscard]] Result<bool> admit(const metering::Reading& reading);
    [[nodiscard]] Result<qint64> newestList(const metering::Reading& reading);
    [[nodiscard]] Result<qint64> toldUntil(const QString& cluster);
    [[nodiscard]] Result<void> setTold(const metering::Reading& reading, qint64 until);
    [[nodiscard]] Result<void> addNames(const metering::Names& names,
                                        const std::vector<quint32>& before);
    [[nodiscard]] Result<void> addDays(const Import& import, Kind kind, Added& added);
    [[nodiscard]] Result<void> closeGone(const Import& import, const metering::Days& openBefore,
                                         metering::MergeCounts& counts);
    [[nodiscard]] Result<void> takeReturns(const metering::Sessions& returns,
                                           metering::MergeCounts& counts);
    /// The days before `until` with a session that ended at `from` or later, or is open.
    [[nodiscard]] Result<metering::Days> daysInUse(qint64 from, qint64 until);
    [[nodiscard]] Result<metering::Sessions> day(Kind kind, qint64 day);
    [[nodiscard]] Result<void> writeDay(Kind kind, qint64 day, const metering::Sessions& sessions);
    [[nodiscard]] Result<void> addSpan(const metering::Reading& reading);
    [[nodiscard]] Result<void> keepColumns(const metering::Reading& reading);
    [[nodiscard]] Result<std::vector<metering::HourSum>> sums();
    [[nodiscard]] Result<qint64> sumsUntil(); ///< 0: all sessions are there
    [[nodiscard]] Result<void> writeSums(const std::vector<metering::HourSum>& sums);
    [[nodiscard]] Result<void> reduceUntil(qint64 until);
    [[nodiscard]] Result<void> deleteUntil(qint64 until);
    [[nodiscard]] Result<void> forgetNames();

    QString m_connection;
    bool m_isShared = false; ///< PostgreSQL
};

} // namespace quorate::store
