// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Summary.h"
#include "core/system/Tasks.h"
#include "ui/cluster/Pane.h"
#include "ui/common/widget/ActionBar.h"

#include <array>

namespace quorate::ui {

class ActivationTable;
class ChangeRow;
class FilterBar;
class HeadlineBar;
class ItemCard;
class ItemTable;
class NoticeBar;
struct ItemDetails;

/// "Products": a headline, the tables that the cluster has, and the selected item's details.
/// Activation files can be dropped on it.
class ProductsPane final : public Pane {
    Q_OBJECT

public:
    ProductsPane(const UiContext& context, QWidget* parent);
    /// False for a system that is one plain service, about which the Nodes tab says everything.
    [[nodiscard]] static bool hasPages(service::ClusterService& cluster);
    void focusFilter() override;

protected:
    void refresh() override;
    void onOtherCluster() override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    [[nodiscard]] QWidget* makeTables();
    void watch(ItemTable& table);
    void showPage();
    void fitTables();
    void selectFor(const product::Finding& headline);
    [[nodiscard]] ItemTable* chosenTable() const;
    [[nodiscard]] ItemDetails chosenDetails();
    [[nodiscard]] BarActions taskActions(const product::Finding& headline);
    void startTask(const systems::Task& task);

    const UiContext& m_context;
    HeadlineBar* m_headline;
    ChangeRow* m_change;
    NoticeBar* m_outcome;
    FilterBar* m_filter = nullptr;
    ActivationTable* m_activations = nullptr;
    std::array<ItemTable*, 4> m_tables{}; ///< services, products, licences and servers
    ItemCard* m_card = nullptr;
    systems::DefinitionPtr m_definition; ///< that `m_tasks` come from
    std::vector<systems::Task> m_tasks;
    bool m_isChosenByUser = false; ///< otherwise the selection follows the headline
    bool m_isFilterWanted = false;
    bool m_isShowing = false;
};

} // namespace quorate::ui
