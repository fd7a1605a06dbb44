// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/table/TableModel.h"

#include <QCollator>
#include <QSortFilterProxyModel>

#include <functional>
#include <vector>

namespace quorate::ui {

/// Sorts by SortRole, with ties broken by id. Text sorts naturally by locale: node-2 before
/// node-10. A row passes the filter if every filter word occurs in one of its columns.
class TableProxy final : public QSortFilterProxyModel {
    Q_OBJECT

public:
    explicit TableProxy(QObject* parent = nullptr);
    void setFilterText(const QString& text);
    [[nodiscard]] QString filterText() const { return m_filterText; }
    void setSourceModel(QAbstractItemModel* model) override;

protected:
    [[nodiscard]] bool lessThan(const QModelIndex& left, const QModelIndex& right) const override;
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex& parent) const override;

private:
    [[nodiscard]] const QString& textOf(int row) const;

    QString m_filterText;
    QStringList m_words; ///< case-folded, like m_texts
    /// Caches the text of all columns for each source row, since every keystroke needs it again. An
    /// empty entry has not been computed yet.
    mutable std::vector<QString> m_texts;
    QCollator m_collator;
};

} // namespace quorate::ui
