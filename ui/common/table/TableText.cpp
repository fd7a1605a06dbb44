// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/table/TableText.h"

#include "core/base/Csv.h"

#include <QAbstractItemModel>

namespace quorate::ui {
namespace {

QString textRecord(QStringList cells)
{
    for (QString& cell : cells) {
        cell = escapeFormula(
            cell.replace(u'\t', u' ').replace(u'\r', u' ').replace(u'\n', u' ').trimmed());
    }
    return cells.join(u'\t');
}

QString joined(const QAbstractItemModel& model, const QList<int>& rows, const QList<int>& columns,
               QString (*record)(QStringList), const QString& end)
{
    QString all;
    QStringList line;
    for (const int column : columns) {
        line.append(model.headerData(column, Qt::Horizontal).toString());
    }
    all += record(line) + end;
    for (const int row : rows) {
        line.clear();
        for (const int column : columns) {
            line.append(model.index(row, column).data(Qt::AccessibleTextRole).toString());
        }
        all += record(line) + end;
    }
    return all;
}

} // namespace

QString tableAsText(const QAbstractItemModel& model, const QList<int>& rows,
                    const QList<int>& columns)
{
    return joined(model, rows, columns, textRecord, QStringLiteral("\n"));
}

QString tableAsCsv(const QAbstractItemModel& model, const QList<int>& rows,
                   const QList<int>& columns)
{
    return joined(model, rows, columns, csvRecord, QStringLiteral("\r\n"));
}

} // namespace quorate::ui
