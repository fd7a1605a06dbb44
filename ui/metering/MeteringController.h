// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/report/UsageBoard.h"
#include "core/service/Pool.h"
#include "core/store/UsageStore.h"

namespace quorate::ui {

/// Reads the usage data and answers what is asked of them, away from the window's thread. Only the
/// answer to the last question is told. Lives on the window's thread.
class MeteringController final : public QObject {
    Q_OBJECT

public:
    enum class State { Empty, Loading, Ready, Failed };

    /// `place`: as UsageStore has it; empty: data are only given by `setData`.
    MeteringController(QString place, metering::Zone zone, const Clock& clock,
                       QObject* parent = nullptr);

    void load(); ///< what is there now, once what is older than is kept has become sums
    void setPlace(const QString& place); ///< forgets what was read, and reads there
    void setData(report::UsageDataPtr data);
    void ask(const report::UsageQuestion& question);
    void filterBy(int field, const QString& shown); ///< a name or its pseudonym; empty: all
    void importFile(const QString& path, const metering::ReadOptions& options);
    /// Keeps what a cluster told of.
    [[nodiscard]] Async<bool> take(metering::Reading reading);
    void setPool(const metering::PoolSize& size, const metering::PoolTerms& terms);
    void setKeptDays(int days); ///< 0: for ever
    /// Writes one table of what is asked now as CSV; without a table, the whole report as PDF.
    void exportTo(const QString& path, std::optional<report::UsageTable> table);
    /// One table of what is asked now. Cancelled when something else is asked meanwhile.
    [[nodiscard]] Async<report::Sheet> sheet(report::UsageTable table);
    /// What so many licences would have meant in the time and the pool that are asked for now.
    /// `pool`: of that one instead.
    [[nodiscard]] Async<metering::WhatIf> whatIf(int licences, const QString& pool = {});

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] const report::UsageDataPtr& data() const { return m_data; }
    [[nodiscard]] const report::UsageQuestion& question() const { return m_question; }
    [[nodiscard]] const report::UsageBoard& board() const { return m_board; }
    [[nodiscard]] report::Pseudonyms names() const; ///< how people are shown now
    [[nodiscard]] bool hasData() const { return m_data && m_state != State::Empty; }
    [[nodiscard]] bool isWhole() const { return m_isWhole; } ///< not the curve alone
    [[nodiscard]] const metering::Zone& zone() const { return m_zone; }

Q_SIGNALS:
    void stateChanged();
    void boardChanged();
    /// An import or an export has ended: what came of it, or why nothing did.
    void workEnded(const QString& outcome, const std::optional<Error>& error);

private:
    void change(std::function<Result<void>(store::UsageStore&)> what);
    /// The text of a field that is shown like this.
    [[nodiscard]] QString nameBehind(int field, const QString& shown) const;
    void readAll();
    void answer();
    void compute(bool isWhole);
    void setState(State state, std::optional<Error> error = {});

    QString m_place;
    metering::Zone m_zone;
    const Clock& m_clock;
    service::Pool m_pool;
    State m_state = State::Empty;
    std::optional<Error> m_error;
    report::UsageDataPtr m_data;
    report::UsageQuestion m_question;
    report::UsageBoard m_board;
    bool m_isWhole = false;
    bool m_isOutdated = false; ///< the store was changed while it was being read
    std::stop_source m_asked;  ///< the last question's
};

/// "1,204 added, 30 known already, 2 not readable".
[[nodiscard]] QString importWords(const metering::Reading& reading,
                                  const store::UsageStore::Added& added);

} // namespace quorate::ui
