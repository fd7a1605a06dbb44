// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/InstalledProducts.h"
#include "core/product/Parity.h"
#include "ui/products/ItemTable.h"

namespace quorate::ui {

/// The products that activation files enable. Installs and removes files, and syncs the nodes.
class ActivationTable final : public ItemTable {
    Q_OBJECT

public:
    ActivationTable(const UiContext& context, QWidget* page);
    [[nodiscard]] bool isOffered() const override;
    [[nodiscard]] BarActions pageActions(const product::Finding& headline) override;
    [[nodiscard]] ItemDetails details(const QString& id) override;
    [[nodiscard]] bool canInstall() const;
    /// Reads and checks the files, shows what would happen to each, and asks for confirmation.
    void install(const QStringList& paths);

private:
    using Nodes = std::vector<product::NodeProducts>;
    void showProducts();
    [[nodiscard]] BarAction mendAction(const char* name, BarAction::Rank rank);
    void compare();
    void askFiles();
    void installPracticeFile();
    void askInstall(const product::ActivationChoice& choice);
    void askVersion(const QString& product);
    void askNodes(const product::Activation& file);

    Reading<Nodes> m_nodes;
    std::vector<product::InstalledProduct> m_products;
    product::Matrix m_matrix;
    product::Parity m_parity;
};

} // namespace quorate::ui
