// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/NodeChoice.h"

#include "ui/cluster/NodeActions.h"
#include "ui/cluster/Pane.h"
#include "ui/common/table/TableView.h"

#include <QScopedValueRollback>

namespace quorate::ui {

NodeChoice::NodeChoice(TableView& table, NodeActions& actions)
    : QObject(&table)
    , m_table(table)
    , m_actions(actions)
{
    connect(&table, &TableView::selectedIdsChanged, this, &NodeChoice::tell);
    connect(&actions, &NodeActions::nodeChanged, this, &NodeChoice::follow);
    connect(&actions, &NodeActions::nodeLost, this, &NodeChoice::forget); // even while hidden
}

void NodeChoice::tell()
{
    if (!m_isFollowing && m_table.isVisible()) {
        m_actions.setNode(m_table.chosenId());
    }
}

void NodeChoice::follow()
{
    if (isPutAside(m_table)) {
        return;
    }
    const QScopedValueRollback following(m_isFollowing, true);
    const QString node = m_actions.node();
    if (node != m_table.chosenId() && (m_table.isVisible() || !node.isEmpty())) {
        m_table.selectId(node);
    }
}

void NodeChoice::changeRows(const std::function<void()>& change)
{
    {
        const QScopedValueRollback following(m_isFollowing, true);
        change();
    }
    if (m_actions.node().isEmpty()) {
        tell(); // use the selection from when the table was last visible
        return;
    }
    follow();
    if (m_table.isVisible() && m_table.chosenId() != m_actions.node()) {
        m_actions.loseNode();
    }
}

void NodeChoice::forget()
{
    if (isPutAside(m_table)) {
        return;
    }
    const QScopedValueRollback following(m_isFollowing, true);
    m_table.selectionModel()->clear();
}

} // namespace quorate::ui
