// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

namespace quorate::ui {

class NodeActions;
class TableView;

/// Keeps a node table's selected row and the node in NodeActions in sync, both ways. The selection
/// of a hidden table is ignored. Lives as long as the table.
class NodeChoice final : public QObject {
    Q_OBJECT

public:
    NodeChoice(TableView& table, NodeActions& actions);
    /// Runs `change`, which updates the rows, without selecting a different node. Clears the
    /// selection if the selected node's row disappears.
    void changeRows(const std::function<void()>& change);

private:
    void follow();
    void forget();
    void tell();

    TableView& m_table;
    NodeActions& m_actions;
    bool m_isFollowing = false;
};

} // namespace quorate::ui
