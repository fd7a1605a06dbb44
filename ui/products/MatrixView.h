// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Matrix.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/common/table/TableView.h"

#include <QWidget>

namespace quorate::ui {

/// A matrix of items and nodes, with one column per node. Cells that differ from the rest get a
/// glyph and a tool tip with the reason.
class MatrixView final : public QWidget {
    Q_OBJECT

public:
    MatrixView(const Theme& theme, const QString& objectName, QWidget* parent);
    void setMatrix(const product::Matrix& matrix);
    void setEmptyText(const QString& why, const QString& whatToDo);
    void setFilterText(const QString& text);
    [[nodiscard]] QStringList chosenIds() const;
    [[nodiscard]] TableView* table() const { return m_table; }

Q_SIGNALS:
    void choiceChanged();

private:
    void makeTable(const QStringList& names);

    const Theme& m_theme;
    QString m_name;
    QStringList m_nodes;
    QString m_why;
    QString m_whatToDo;
    TableView* m_table = nullptr;
    SnapshotTableModel<product::MatrixRow>* m_model = nullptr;
};

} // namespace quorate::ui
