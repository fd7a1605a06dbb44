// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/products/ItemTable.h"

namespace quorate::ui {

/// Replicating servers, with their roles in the vendor's terms and their tests in both directions.
/// Sets up and tears down replication in the order that the vendor requires.
class ServerTable final : public ItemTable {
    Q_OBJECT

public:
    ServerTable(const UiContext& context, QWidget* page);
    [[nodiscard]] bool isOffered() const override;
    [[nodiscard]] BarActions pageActions(const product::Finding& headline) override;
    [[nodiscard]] ItemDetails details(const QString& id) override;

private:
    using States = std::vector<product::ReplicationState>;
    void showServers();
    void askPassphrase(const NodeId& primary);

    Reading<States> m_states;
};

} // namespace quorate::ui
