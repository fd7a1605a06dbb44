// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/MatrixView.h"

#include <QVBoxLayout>

namespace quorate::ui {
namespace {

using MatrixColumn = Column<product::MatrixRow>;

/// A row that arrived before the columns were set up has fewer cells.
const product::Cell& cellOf(const product::MatrixRow& row, std::size_t at)
{
    static const product::Cell none;
    return at < row.cells.size() ? row.cells[at] : none;
}

MatrixColumn nodeColumn(std::size_t at, const QString& name)
{
    MatrixColumn column;
    column.info.id = QStringLiteral("node ") + name;
    column.info.title = name;
    column.text = [at](const product::MatrixRow& row) { return cellOf(row, at).text.translated(); };
    column.tone = [at](const product::MatrixRow& row) {
        const product::Cell& cell = cellOf(row, at);
        return cell.differs || cell.warns ? Tone::Warn : Tone::Plain;
    };
    column.glyph = [at](const product::MatrixRow& row) {
        const product::Cell& cell = cellOf(row, at);
        return cell.differs || cell.warns ? Glyph::Triangle : Glyph::None;
    };
    column.toolTip = [at](const product::MatrixRow& row) {
        return cellOf(row, at).note.translated();
    };
    return column;
}

} // namespace

MatrixView::MatrixView(const Theme& theme, const QString& objectName, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_name(objectName)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    makeTable({});
}

void MatrixView::makeTable(const QStringList& names)
{
    delete m_table;
    delete m_model;
    m_nodes = names;
    std::vector<MatrixColumn> columns;
    MatrixColumn title;
    title.info.id = QStringLiteral("title");
    title.info.title = tr("Name");
    title.info.stretch = true;
    title.text = [](const product::MatrixRow& row) { return row.title.translated(); };
    title.toolTip = [](const product::MatrixRow& row) { return row.id; };
    columns.push_back(std::move(title));
    MatrixColumn kind;
    kind.info.id = QStringLiteral("kind");
    kind.info.title = tr("Type");
    kind.text = [](const product::MatrixRow& row) { return row.kind.translated(); };
    columns.push_back(std::move(kind));
    for (qsizetype at = 0; at < names.size(); ++at) {
        columns.push_back(nodeColumn(std::size_t(at), names.at(at)));
    }
    m_model = new SnapshotTableModel<product::MatrixRow>(
        std::move(columns), [](const product::MatrixRow& row) { return row.id; }, this);
    m_table = new TableView(m_theme, this);
    m_table->setObjectName(m_name);
    m_table->setAccessibleName(tr("Products on each node"));
    m_table->setTable(m_model);
    m_table->setEmptyText(m_why, m_whatToDo);
    connect(m_table, &TableView::selectedIdsChanged, this, &MatrixView::choiceChanged);
    layout()->addWidget(m_table);
}

void MatrixView::setMatrix(const product::Matrix& matrix)
{
    if (matrix.names != m_nodes) {
        const QString filter = m_table->proxy()->filterText();
        makeTable(matrix.names);
        m_table->proxy()->setFilterText(filter);
    }
    m_model->setRows(matrix.rows);
}

void MatrixView::setEmptyText(const QString& why, const QString& whatToDo)
{
    m_why = why;
    m_whatToDo = whatToDo;
    m_table->setEmptyText(why, whatToDo);
}

void MatrixView::setFilterText(const QString& text) { m_table->proxy()->setFilterText(text); }

QStringList MatrixView::chosenIds() const { return m_table->selectedIds(); }

} // namespace quorate::ui
