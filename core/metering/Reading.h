// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Names.h"
#include "core/metering/TimeText.h"

#include <map>
#include <memory>

class QIODevice;

namespace quorate::metering {

/// A line that could not be read, and why.
struct Trouble {
    qint64 line = 0; ///< from 1
    QString text{};
    bool operator==(const Trouble&) const = default;
};

/// From then on a pool had so many licences.
struct PoolSize {
    QString pool{};
    qint64 since = 0; ///< milliseconds since 1970, UTC
    int licences = 0;
    bool operator==(const PoolSize&) const = default;
};

/// What the licences of a pool are, as far as its source says it.
struct PoolTerms {
    QString pool{};
    QString type{};        ///< "production", "evaluation", "pre-release"
    QString number{};      ///< under which they were bought
    QString version{};     ///< the major one of the product
    QString enforcement{}; ///< "concurrent", "non-concurrent"
    bool operator==(const PoolTerms&) const = default;
    [[nodiscard]] bool isEmpty() const { return *this == PoolTerms{.pool = pool}; }
};

using Days = std::map<qint64, Sessions>; ///< by the day (UTC, days since 1970) of their start

/// Field or new attribute → the column that has it. Without a name it is not kept.
using Columns = std::vector<std::pair<QString, QString>>;

/// What a file says of usage, with names of its own. Pure: nothing is kept anywhere.
struct Reading {
    static constexpr std::size_t kTroublesKept = 100;

    QString kind{}; ///< "table", "licence log" or "lmstat"
    Names names{};
    Days sessions{};
    Days denials{};
    /// Licences that were taken before the file begins: who gave which back, and when (`start`).
    Sessions returns = Sessions();
    std::vector<PoolSize> pools{};
    std::vector<PoolTerms> terms{};
    QString cluster{};     ///< the id of the one that told of its pools; empty: a file did
    QString clusterName{}; ///< as people call it
    /// It lists all that was in use at that moment, of the products that it names.
    std::optional<qint64> seenAt{};
    QString server{};        ///< the licence servers whose list it is; empty: not said
    bool isPractice = false; ///< made up by a practice cluster
    bool isPoolList = false; ///< it has all that is in use by now, of the pools that it names
    qint64 rows = 0;         ///< that held something, readable or not
    qint64 unreadable = 0;
    std::vector<Trouble> troubles{}; ///< the first of the unreadable ones
    QStringList notes{};             ///< what was decided without being told, a sentence each
    QString head{};                  ///< the cells of a table's head, a line each
    Columns columns{};               ///< that were named for this file
};

struct ReadOptions {
    Zone zone = Zone::system();             ///< of times that name none
    quint8 dates = AnyOrder;                ///< which order dates have, where they do not show it
    QString encoding{};                     ///< empty: the file shows it
    Columns columns{};                      ///< where the head does not show it
    std::map<QString, Columns> columnsOf{}; ///< what was named for other files, by their heads
    std::optional<qint64> firstDay{}; ///< of a licence log that names no date; days since 1970
    qint64 rowsMax = 0;               ///< of a table: no more are read; 0: all
};

/// Reads CSV and TSV files, FlexNet debug logs and what lmstat prints; which one it is, it sees by
/// itself. `device` can be read twice. Validation errors: "no-columns", "ambiguous-dates",
/// "no-date", "empty-file".
[[nodiscard]] Result<Reading> readUsage(QIODevice& device, const ReadOptions& options);

/// A table before it is taken in.
struct Preview {
    QStringList columns{};  ///< as its head has them
    QStringList meanings{}; ///< of each: a name for ReadOptions::columns; empty: it is not kept
    std::vector<QStringList> samples{}; ///< the first rows as they stand there
    Reading reading{};                  ///< and as they will be read
    std::optional<Error> error{};       ///< or why nothing can be read like this
};
/// Also of a table whose head says too little. Storage errors of the file.
[[nodiscard]] Result<Preview> previewTable(QIODevice& device, ReadOptions options);

namespace detail {

/// Puts together what the readers find.
class Collector {
public:
    explicit Collector(Reading& reading);
    [[nodiscard]] quint32 idOf(int field, std::string_view raw)
    {
        return m_finders[std::size_t(field)].idOf(raw);
    }
    void add(Session session);
    void addDenial(Session denial);
    void addTrouble(qint64 line, const QString& text);
    void addNote(const QString& text) { m_reading.notes.append(text); }
    /// Says what the times of the file left open.
    void noteTimes(const TimeReader& times, const Zone& zone);
    [[nodiscard]] Reading& reading() { return m_reading; }

private:
    void addTo(Days& days, Session& session);

    Reading& m_reading;
    std::vector<NameFinder> m_finders;
    std::vector<quint32> m_poolOfProduct; ///< where none is named
};

[[nodiscard]] Result<void> readTable(QIODevice& device, const ReadOptions& options,
                                     Collector& collector);
[[nodiscard]] Result<void> readLicenceLog(QIODevice& device, const ReadOptions& options,
                                          Collector& collector);
[[nodiscard]] Result<void> readLmstat(QIODevice& device, const ReadOptions& options,
                                      Collector& collector);

} // namespace detail
} // namespace quorate::metering
