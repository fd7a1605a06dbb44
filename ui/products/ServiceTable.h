// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Inventory.h"
#include "core/product/Properties.h"
#include "ui/products/ItemTable.h"

class QDialog;

namespace quorate::ui {

/// A cluster's services or workloads, with the properties, log and events of each.
class ServiceTable final : public ItemTable {
    Q_OBJECT

public:
    ServiceTable(const UiContext& context, QWidget* page);
    [[nodiscard]] bool isOffered() const override;
    [[nodiscard]] BarActions pageActions(const product::Finding& headline) override;
    [[nodiscard]] ItemDetails details(const QString& id) override;

private:
    using Sets = std::vector<product::PropertySet>;
    void showServices();
    [[nodiscard]] const Workload* workloadOf(const QString& id) const;
    [[nodiscard]] bool offersTasks() const;
    [[nodiscard]] BarAction redeployAction(const char* name, const Workload& workload,
                                           BarAction::Rank rank);
    [[nodiscard]] ItemDetails::Part propertiesOf(const product::ServiceId& service);
    [[nodiscard]] ItemDetails::Part eventsOf(const Workload& workload) const;
    void showAllEvents();
    void openDialog(QDialog* dialog);

    Reading<Inventory> m_inventory;
    Reading<Sets> m_sets;
    /// Whose properties `m_sets` reads.
    std::pair<ClusterId, product::ServiceId> m_setsOwner;
};

} // namespace quorate::ui
