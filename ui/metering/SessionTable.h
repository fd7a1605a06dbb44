// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/metering/report/UsageBoard.h"
#include "core/service/Pool.h"
#include "ui/common/theme/Theme.h"

#include <QAbstractTableModel>
#include <QWidget>

class QTableView;

namespace quorate::ui {

class FilterBar;

/// A model of sessions. Rows are built on demand, since there may be millions.
class SessionModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    /// `zone` must outlive the model.
    SessionModel(const metering::Zone& zone, QObject* parent)
        : QAbstractTableModel(parent)
        , m_zone(zone)
    {}
    void setRows(report::UsageDataPtr data, std::vector<quint32> rows, report::Pseudonyms names,
                 TimePoint now);
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;
    /// The text of a field in that row, for following a user.
    [[nodiscard]] QString nameAt(int row, int field) const;

private:
    [[nodiscard]] QString textAt(std::size_t session, int column) const;

    const metering::Zone& m_zone;
    report::UsageDataPtr m_data;
    std::vector<quint32> m_rows;
    report::Pseudonyms m_names;
    TimePoint m_now;
};

/// A filterable table of the sessions in a selection. Filtering runs off the GUI thread; the latest
/// input wins.
class SessionTable final : public QWidget {
    Q_OBJECT

public:
    SessionTable(const Theme& theme, const Clock& clock, const metering::Zone& zone,
                 QWidget* parent = nullptr);
    void setSessions(const report::UsageDataPtr& usage, const metering::Selection& selection,
                     const report::Pseudonyms& names, bool openOnly);
    void focusField();
    [[nodiscard]] const SessionModel& model() const { return *m_model; }

Q_SIGNALS:
    /// Enter or a double click on a session of this user.
    void userChosen(const QString& user);

private:
    void look();

    const Clock& m_clock;
    service::Pool m_pool;
    FilterBar* m_filter = nullptr;
    QTableView* m_view = nullptr;
    SessionModel* m_model = nullptr;
    report::UsageDataPtr m_data;
    metering::Selection m_selection;
    report::Pseudonyms m_names;
    bool m_openOnly = false;
    std::size_t m_all = 0; ///< row count before filtering
    std::stop_source m_asked;
};

} // namespace quorate::ui
