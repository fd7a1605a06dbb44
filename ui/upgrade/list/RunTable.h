// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/list/RunListing.h"

#include <QWidget>

namespace quorate::ui {

class TableView;
class TextLabel;

/// A table of runs that says how many older ones it leaves out. It reads nothing until `refresh`.
class RunTable final : public QWidget {
    Q_OBJECT

public:
    RunTable(const UiContext& context, RunScope scope, QWidget* parent);
    void setQuery(run::RunQuery query); ///< the table chooses the limit
    bool refresh();                     ///< true if the listing may have changed
    [[nodiscard]] const RunListing& listing() const { return m_listing; }
    [[nodiscard]] TableView& view() const { return *m_view; }
    [[nodiscard]] const RunRow* row(const QString& id) const { return m_model->find(id); }

Q_SIGNALS:
    void allTimeRequested(); ///< the user wants the runs that the query's period hides

private:
    void showOlder();
    void explainEmptiness();

    RunListing m_listing;
    int m_firstLimit;
    SnapshotTableModel<RunRow>* m_model;
    TableView* m_view;
    QWidget* m_foot;
    TextLabel* m_older;
};

} // namespace quorate::ui
