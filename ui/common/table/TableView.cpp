// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/table/TableView.h"

#include "ui/common/table/StateDelegate.h"
#include "ui/common/table/TableColumns.h"
#include "ui/common/table/TableText.h"
#include "ui/common/widget/Notices.h"

#include <QAction>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace quorate::ui {
namespace {

constexpr int kWidthLeast = 200;
constexpr int kTitleHeight = 28;
constexpr int kRowsLeast = 3;
constexpr int kColumnMin = 40;
constexpr int kColumnMax = 420;
constexpr int kFitRowsMax = 200;    // rows sampled to find a width
constexpr int kStretchMin = 110;    // a stretch column can shrink to this width
constexpr int kStretchWished = 180; // spare columns give way to this much of a stretch column

} // namespace

TableView::TableView(const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_theme(theme)
    , m_proxy(new TableProxy(this))
    , m_delegate(new StateDelegate(theme, this))
    , m_empty(new EmptyState(theme, viewport()))
{
    m_growSoon.setSingleShot(true);
    connect(&m_growSoon, &QTimer::timeout, this, &TableView::growColumns);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setWordWrap(false);
    setTabKeyNavigation(false); // Tab leaves the table, arrows move in it
    setMouseTracking(true);
    setHorizontalScrollMode(ScrollPerPixel);
    setCornerButtonEnabled(false);
    setItemDelegate(m_delegate);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    setUpHeader();
    makeActions();
    connect(m_empty, &EmptyState::actionChosen, this, &TableView::emptyActionChosen);
    connect(this, &QAbstractItemView::activated, this, [this](const QModelIndex& index) {
        Q_EMIT idActivated(index.data(IdRole).toString());
    });
    connect(m_delegate, &StateDelegate::tickClicked, this,
            [this](const QModelIndex& index) { toggleTicks({index}); });
    connect(&theme, &Theme::changed, this, &TableView::applyTheme);
    applyTheme();
}

TableView::~TableView() { saveLayout(); }

void TableView::setUpHeader()
{
    setHorizontalHeader(makeTableHeader(this));
    QHeaderView* header = horizontalHeader();
    header->setHighlightSections(false);
    header->setSectionsMovable(true);
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QHeaderView::sectionResized, this, [this](int, int oldSize, int newSize) {
        m_widthsAreChosen = m_widthsAreChosen || (!m_isFitting && oldSize > 0 && newSize > 0);
    });
    connect(header, &QWidget::customContextMenuRequested, this, [this](const QPoint& position) {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillColumnMenu(*menu);
        menu->popup(horizontalHeader()->mapToGlobal(position));
    });
}

void TableView::makeActions()
{
    m_copy = new QAction(m_theme.icon(Glyph::Copy), tr("Copy"), this);
    m_copy->setShortcut(QKeySequence::Copy);
    m_copyCsv = new QAction(tr("Copy as CSV"), this);
    m_copyCsv->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C));
    for (QAction* action : {m_copy, m_copyCsv}) {
        action->setShortcutContext(Qt::WidgetShortcut);
        addAction(action);
    }
    connect(m_copy, &QAction::triggered, this,
            [this] { QGuiApplication::clipboard()->setText(selectionAsText()); });
    connect(m_copyCsv, &QAction::triggered, this,
            [this] { QGuiApplication::clipboard()->setText(selectionAsCsv()); });
}

void TableView::applyTheme()
{
    const bool wasFitting = std::exchange(m_isFitting, true); // not a resize by the user
    setFont(m_theme.font(TextStyle::Body));
    verticalHeader()->setMinimumSectionSize(1);
    verticalHeader()->setDefaultSectionSize(m_theme.rowHeight());
    QHeaderView* header = horizontalHeader();
    header->setFont(m_theme.font(TextStyle::CaptionStrong));
    header->setMinimumSectionSize(m_theme.px(kColumnMin));
    header->setFixedHeight(m_theme.px(kTitleHeight));
    m_isFitting = wasFitting;
    if (!m_widthsAreChosen) {
        fitColumns();
    }
    keepHeight();
    viewport()->update();
}

void TableView::setTable(TableModel* model)
{
    m_model = model;
    m_proxy->setSourceModel(model);
    setModel(m_proxy);
    m_proxy->setDynamicSortFilter(true);
    setSortingEnabled(true);
    horizontalHeader()->setSortIndicatorClearable(true);
    sortByColumn(-1, Qt::AscendingOrder); // the model's own order until a header is clicked
    for (int column = 0; column < int(model->columns().size()); ++column) {
        const ColumnInfo& info = model->columns()[size_t(column)];
        setColumnHidden(column, !info.shownAtFirst);
    }
    const auto onRows = [this] {
        updateEmptyState();
        hideEmptyColumns();
        if (!m_fitted) {
            fitColumns();
            return;
        }
        for (int column = 0; column < m_proxy->columnCount(); ++column) {
            m_growColumns.insert(column); // a new row may be wider than the existing ones
        }
        m_growSoon.start();
    };
    for (const auto signal :
         {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved}) {
        connect(m_proxy, signal, this, onRows);
    }
    connect(m_proxy, &QAbstractItemModel::modelReset, this, onRows);
    connect(m_proxy, &QAbstractItemModel::dataChanged, this,
            [this](const QModelIndex& first, const QModelIndex& last) {
                for (int column = first.column(); column <= last.column(); ++column) {
                    m_growColumns.insert(column);
                }
                m_growSoon.start();
            });
    onRows();
}

void TableView::fitColumns()
{
    if (m_model) {
        m_widthsAreChosen = false;
        m_natural.assign(m_model->columns().size(), 0);
        for (int column = 0; column < m_proxy->columnCount(); ++column) {
            m_natural[size_t(column)] = naturalWidth(column, 0, m_proxy->rowCount() - 1);
        }
        spreadColumns();
        m_fitted = m_proxy->rowCount() > 0; // the header alone is a poor guide to widths
    }
}

/// Widens columns to fit the visible rows, whose data may arrive late. Never narrows them, so the
/// layout does not jump.
void TableView::growColumns()
{
    const std::set<int> changed = std::exchange(m_growColumns, {});
    hideEmptyColumns();
    if (!m_model || !m_fitted || m_widthsAreChosen) {
        return;
    }
    const int first = std::max(rowAt(0), 0);
    const int last = rowAt(viewport()->height() - 1);
    const std::vector<int> before = m_natural;
    for (const int column : changed) {
        const int width = naturalWidth(column, first, last < 0 ? m_proxy->rowCount() - 1 : last);
        m_natural[size_t(column)] = std::max(m_natural[size_t(column)], width);
    }
    if (m_natural != before) {
        spreadColumns();
    }
}

int TableView::titleWidth(int column) const
{
    const QFontMetrics metrics(m_theme.font(TextStyle::CaptionStrong));
    return metrics.horizontalAdvance(m_model->columns()[size_t(column)].title) + m_theme.px(24);
}

/// The width that the title and these rows need in this column.
int TableView::naturalWidth(int column, int firstRow, int lastRow) const
{
    lastRow = std::min(lastRow, firstRow + kFitRowsMax - 1);
    int width = titleWidth(column);
    for (int row = firstRow; row <= lastRow; ++row) {
        width = std::max(width, m_delegate->sizeHint({}, m_proxy->index(row, column)).width());
    }
    return std::clamp(width + m_theme.px(8), m_theme.px(kColumnMin), m_theme.px(kColumnMax));
}

void TableView::hideEmptyColumns()
{
    for (int column = 0; m_model && column < m_model->columnCount(); ++column) {
        const ColumnInfo& info = m_model->columns()[size_t(column)];
        if (!info.isOptional || m_toggled.contains(column)) {
            continue;
        }
        bool isEmpty = true;
        for (int row = 0; isEmpty && row < std::min(m_model->rowCount(), kFitRowsMax); ++row) {
            isEmpty = m_model->index(row, column).data().toString().isEmpty();
        }
        if (isEmpty != (isColumnHidden(column) && !m_dropped.contains(column))) {
            m_dropped.erase(column);
            setColumnHidden(column, isEmpty);
            spreadColumns();
        }
    }
}

void TableView::dropSpareColumns()
{
    std::vector<ColumnRoom> columns;
    for (int column = 0; column < int(m_natural.size()); ++column) {
        const ColumnInfo& info = m_model->columns()[size_t(column)];
        const int natural = m_natural[size_t(column)];
        if (!isColumnHidden(column) || m_dropped.contains(column)) {
            columns.push_back(
                {.column = column,
                 .width = info.stretch ? std::min(natural, m_theme.px(kStretchWished)) : natural,
                 .spare = m_toggled.contains(column) ? 0 : info.spare});
        }
    }
    m_dropped = columnsToDrop(columns, viewport()->width());
    for (const ColumnRoom& each : columns) {
        setColumnHidden(each.column, m_dropped.contains(each.column));
    }
}

void TableView::spreadColumns()
{
    if (m_widthsAreChosen || m_natural.empty()) {
        return;
    }
    const bool wasFitting = std::exchange(m_isFitting, true);
    if (m_model && m_proxy->rowCount() > 0) {
        dropSpareColumns();
    }
    std::vector<ColumnRoom> columns;
    for (const int column : shownColumns()) {
        const int natural = m_natural[size_t(column)];
        columns.push_back(
            {.column = column,
             .width = natural,
             .least = std::max(std::min(natural, m_theme.px(kStretchMin)), titleWidth(column)),
             .stretch = m_model->columns()[size_t(column)].stretch});
    }
    for (const ColumnRoom& each : spreadOver(std::move(columns), viewport()->width())) {
        setColumnWidth(each.column, each.width);
    }
    m_isFitting = wasFitting;
}

void TableView::fitHeight(int rows)
{
    m_rowsFitted = rows;
    keepHeight();
}

void TableView::keepHeight()
{
    if (m_rowsFitted == 0) {
        return;
    }
    const bool isWide = horizontalHeader()->length() > viewport()->width();
    const int height = m_theme.px(kTitleHeight) + m_rowsFitted * m_theme.rowHeight()
                       + (isWide ? horizontalScrollBar()->sizeHint().height() : 0);
    if (height != minimumHeight() || height != maximumHeight()) {
        setFixedHeight(height);
    }
}

void TableView::setEmptyText(const QString& why, const QString& whatToDo, const QString& action)
{
    m_empty->setText(why, whatToDo, action);
    updateEmptyState();
}

void TableView::updateEmptyState()
{
    const bool isEmpty = m_proxy->rowCount() == 0;
    m_empty->setGeometry(viewport()->rect());
    m_empty->setVisible(isEmpty && !m_empty->why().isEmpty());
    updateGeometry();
    setAccessibleDescription(isEmpty ? m_empty->accessibleName() : QString());
}

void TableView::setRowMenu(std::function<void(QMenu&, const QStringList&)> fill)
{
    m_fillRowMenu = std::move(fill);
}

QStringList TableView::selectedIds() const
{
    QList<int> rows;
    if (selectionModel() != nullptr) {
        for (const QModelIndex& index : selectionModel()->selectedRows()) {
            rows.append(index.row());
        }
    }
    std::ranges::sort(rows);
    QStringList ids;
    for (const int row : rows) {
        ids.append(m_proxy->index(row, 0).data(IdRole).toString());
    }
    return ids;
}

QString TableView::chosenId() const
{
    const QStringList ids = selectedIds();
    return ids.size() == 1 ? ids.front() : QString();
}

QString TableView::currentId() const { return currentIndex().data(IdRole).toString(); }

void TableView::selectId(const QString& id)
{
    const int row = m_model ? m_model->rowOf(id) : -1;
    if (row < 0) {
        clearSelection();
        return;
    }
    const QModelIndex index = m_proxy->mapFromSource(m_model->index(row, 0));
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect
                                                 | QItemSelectionModel::Rows);
}

QList<int> TableView::shownColumns() const
{
    QList<int> columns;
    for (int visual = 0; visual < horizontalHeader()->count(); ++visual) {
        const int column = horizontalHeader()->logicalIndex(visual);
        if (!isColumnHidden(column)) {
            columns.append(column);
        }
    }
    return columns;
}

QList<int> TableView::rowsToCopy() const
{
    QList<int> rows;
    for (int row = 0; row < m_proxy->rowCount(); ++row) {
        if (!selectionModel()->hasSelection() || selectionModel()->isRowSelected(row)) {
            rows.append(row);
        }
    }
    return rows;
}

QString TableView::selectionAsText() const
{
    return m_model ? tableAsText(*m_proxy, rowsToCopy(), shownColumns()) : QString();
}

QString TableView::selectionAsCsv() const
{
    return m_model ? tableAsCsv(*m_proxy, rowsToCopy(), shownColumns()) : QString();
}

void TableView::fillColumnMenu(QMenu& menu)
{
    if (!m_model) {
        return;
    }
    for (int column = 0; column < int(m_model->columns().size()); ++column) {
        QAction* action = menu.addAction(m_model->columns()[size_t(column)].title);
        action->setVisible(!action->text().isEmpty());
        action->setCheckable(true);
        action->setChecked(!isColumnHidden(column));
        action->setEnabled(isColumnHidden(column) || shownColumns().size() > 1); // one must stay
        connect(action, &QAction::toggled, this, [this, column](bool shown) {
            m_dropped.erase(column);
            m_toggled.insert(column);
            setColumnHidden(column, !shown);
            spreadColumns();
        });
    }
    menu.addSeparator();
    QAction* fit = menu.addAction(tr("Fit column widths"));
    connect(fit, &QAction::triggered, this, &TableView::fitColumns);
}

void TableView::rememberLayout(QSettings* settings, const QString& key)
{
    m_settings = settings;
    m_layoutKey = key;
    if (settings == nullptr || !m_model) {
        return;
    }
    const QStringList ids = columnIds(*m_model); // a layout saved for different columns is ignored
    if (settings->value(key + QStringLiteral("/columns")).toStringList() == ids) {
        m_isFitting = true;
        m_fitted = horizontalHeader()->restoreState(
            settings->value(key + QStringLiteral("/header")).toByteArray());
        m_widthsAreChosen =
            m_fitted && settings->value(key + QStringLiteral("/widthsAreChosen")).toBool();
        m_fitted = m_widthsAreChosen;
        m_isFitting = false;
        if (!m_fitted) { // order and visibility are always restored, widths only if user-set
            fitColumns();
        }
    }
}

void TableView::saveLayout()
{
    if (!m_settings || !m_model) {
        return;
    }
    const QStringList ids = columnIds(*m_model);
    m_settings->setValue(m_layoutKey + QStringLiteral("/columns"), ids);
    const auto hideDropped = [this](bool hidden) {
        for (const int column : m_dropped) {
            setColumnHidden(column, hidden);
        }
    };
    hideDropped(false); // the next window may be wider
    m_settings->setValue(m_layoutKey + QStringLiteral("/header"), horizontalHeader()->saveState());
    hideDropped(true);
    m_settings->setValue(m_layoutKey + QStringLiteral("/widthsAreChosen"), m_widthsAreChosen);
}

void TableView::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected)
{
    QTableView::selectionChanged(selected, deselected);
    Q_EMIT selectedIdsChanged();
}

QSize TableView::minimumSizeHint() const
{
    const int words = m_empty->isHidden() ? 0 : m_empty->heightForWidth(viewport()->width());
    const int rows = std::max(kRowsLeast, std::min(m_proxy->rowCount(), m_rowsLeast));
    return {m_theme.px(kWidthLeast),
            m_theme.px(kTitleHeight) + std::max(rows * m_theme.rowHeight(), words)};
}

void TableView::resizeEvent(QResizeEvent* event)
{
    spreadColumns(); // first, or a scroll bar appears for columns that are about to shrink
    QTableView::resizeEvent(event);
    keepHeight();
    m_empty->setGeometry(viewport()->rect());
    if (!m_empty->isHidden() && event->oldSize().width() != event->size().width()) {
        updateGeometry(); // the placeholder may wrap differently
    }
}

bool TableView::toggleTicks(const QModelIndexList& cells)
{
    QStringList ids;
    bool isAnyOff = false;
    for (const QModelIndex& cell : cells) {
        if (const auto tick = Tick(cell.data(TickRole).toInt());
            tick == Tick::On || tick == Tick::Off) {
            ids.append(cell.data(IdRole).toString());
            isAnyOff = isAnyOff || tick == Tick::Off;
        }
    }
    if (!ids.isEmpty()) {
        Q_EMIT ticksChosen(ids, isAnyOff);
    }
    return !ids.isEmpty();
}

void TableView::openRowMenu(const QPoint& globalPosition)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (m_fillRowMenu) {
        m_fillRowMenu(*menu, selectedIds());
    }
    if (!menu->isEmpty()) {
        menu->addSeparator();
    }
    menu->addActions({m_copy, m_copyCsv});
    menu->popup(globalPosition);
}

void TableView::contextMenuEvent(QContextMenuEvent* event)
{
    if (event->reason() == QContextMenuEvent::Mouse) {
        openRowMenu(event->globalPos());
        return;
    }
    const QRect row = visualRect(currentIndex());
    openRowMenu(viewport()->mapToGlobal(row.isValid() ? row.bottomLeft() : QPoint()));
}

void TableView::keyPressEvent(QKeyEvent* event)
{
    const bool isShiftF10 = event->key() == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier;
    if (isShiftF10 || event->key() == Qt::Key_Menu) {
        const QRect row = visualRect(currentIndex());
        openRowMenu(viewport()->mapToGlobal(row.isValid() ? row.bottomLeft() : QPoint()));
        event->accept();
        return;
    }
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isEnter && !chosenId().isEmpty()) {
        Q_EMIT idActivated(chosenId());
        return;
    }
    if (event->key() == Qt::Key_Space && event->modifiers() == Qt::NoModifier
        && selectionModel() != nullptr && toggleTicks(selectionModel()->selectedRows())) {
        return;
    }
    QTableView::keyPressEvent(event);
}

} // namespace quorate::ui
