// SPDX-License-Identifier: GPL-3.0-or-later
// The widths, visibility and saved layout of a TableView's columns.
#include "ui/common/table/TableView.h"

#include "ui/common/table/StateDelegate.h"

#include <QHeaderView>
#include <QMenu>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace quorate::ui {
namespace {

constexpr int kColumnMax = 420;
constexpr int kFitRowsMax = 200;    // rows sampled to find a width
constexpr int kStretchMin = 110;    // a stretch column can shrink to this width
constexpr int kStretchWished = 180; // spare columns give way to this much of a stretch column

} // namespace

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
    return std::min(width + m_theme.px(8), m_theme.px(kColumnMax));
}

void TableView::dropSpareColumns()
{
    const auto& infos = m_model->columns();
    const auto wished = [&](int column) {
        const int natural = m_natural[size_t(column)];
        return infos[size_t(column)].stretch ? std::min(natural, m_theme.px(kStretchWished))
                                             : natural;
    };
    int excess = -viewport()->width();
    std::vector<std::pair<int, int>> spares; // rank, column
    for (int column = 0; column < int(infos.size()); ++column) {
        if (isColumnHidden(column) && !m_dropped.contains(column)) {
            continue;
        }
        excess += wished(column);
        if (infos[size_t(column)].spare > 0 && !m_toggled.contains(column)) {
            spares.emplace_back(infos[size_t(column)].spare, column);
        }
    }
    std::ranges::sort(spares, std::ranges::greater());
    const bool wasFitting = std::exchange(m_isFitting, true);
    m_dropped.clear();
    for (const auto& [rank, column] : spares) {
        const bool drops = excess > 0;
        if (drops) {
            m_dropped.insert(column);
            excess -= wished(column);
        }
        setColumnHidden(column, drops);
    }
    m_isFitting = wasFitting;
}
/// Gives spare space to the stretch columns, or to all columns proportionally. Any shortfall is
/// taken from the stretch columns.
void TableView::spreadColumns()
{
    if (m_widthsAreChosen || m_natural.empty()) {
        return;
    }
    if (m_model && m_proxy->rowCount() > 0) {
        dropSpareColumns();
    }
    int used = 0;
    int sharing = 0;
    const QList<int> shown = shownColumns();
    const auto stretches = [this](int column) {
        return m_model->columns()[size_t(column)].stretch;
    };
    const bool hasStretch = std::ranges::any_of(shown, stretches);
    for (const int column : shown) {
        used += m_natural[size_t(column)];
        if (!hasStretch || stretches(column)) {
            sharing += m_natural[size_t(column)];
        }
    }
    int left = viewport()->width() - used;
    m_isFitting = true;
    for (const int column : shown) {
        const int natural = m_natural[size_t(column)];
        int width = natural;
        if ((hasStretch && stretches(column)) || (!hasStretch && left > 0)) {
            const int share = sharing > 0 ? left * natural / sharing : 0;
            sharing -= natural;
            width = std::max(
                {natural + share, std::min(natural, m_theme.px(kStretchMin)), titleWidth(column)});
            left -= width - natural; // carry the remainder over to the next column
        }
        setColumnWidth(column, width);
    }
    m_isFitting = false;
}

void TableView::fillColumnMenu(QMenu& menu)
{
    if (!m_model) {
        return;
    }
    for (int column = 0; column < int(m_model->columns().size()); ++column) {
        QAction* action = menu.addAction(m_model->columns()[size_t(column)].title);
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
    QStringList ids; // a layout saved for different columns is ignored
    for (const ColumnInfo& info : m_model->columns()) {
        ids.append(info.id);
    }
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
    QStringList ids;
    for (const ColumnInfo& info : m_model->columns()) {
        ids.append(info.id);
    }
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

} // namespace quorate::ui
