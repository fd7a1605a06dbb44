// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ProductsPane.h"

#include "core/domain/PlatformFacts.h"
#include "core/platform/feature/Licences.h"
#include "core/platform/feature/Products.h"
#include "core/platform/feature/Workloads.h"
#include "core/service/plan/UpgradeService.h"
#include "ui/cluster/StateWords.h"
#include "ui/cluster/TaskBar.h"
#include "ui/products/ActivationsPage.h"
#include "ui/products/LicencesPage.h"
#include "ui/products/ReplicationPage.h"
#include "ui/products/ServicesPage.h"

#include <algorithm>

namespace quorate::ui {
namespace {

/// Only non-clustered servers run this service.
bool replicates(service::ClusterService* cluster)
{
    const auto runsIt = [](const NodeRecord& node) {
        return node.last
               && std::ranges::any_of(node.last->self.services, [](const ServiceState& service) {
                      return service.id == QLatin1String("replication");
                  });
    };
    return cluster != nullptr && !quorate::factsOf(cluster->status()->identity.platform).offersTasks
           && std::ranges::any_of(cluster->status()->snapshot->nodes, runsIt);
}

} // namespace

ProductsPane::ProductsPane(const UiContext& context, QWidget* parent)
    : TabbedPane(context, "productTabs", parent)
{
    auto* services = new ServicesPage(context, this);
    auto* licences = new LicencesPage(context, this);
    taskBar().setSelection([services, licences](const QString& input) {
        return input == u"service" ? services->chosenService().value_or(product::ServiceId{}).name
               : input == u"name" && licences->isVisible() ? licences->chosenName()
                                                           : QString();
    });
    addPage(
        "servicesPage", tr("Services"), services,
        [](service::ClusterService* cluster) {
            return cluster == nullptr
                   || !quorate::factsOf(cluster->status()->identity.platform).offersTasks
                   || offers<platform::Workloads>(cluster);
        },
        "services");
    addPage("activationsPage", tr("Products"), new ActivationsPage(context, this),
            offers<platform::Products>, "products");
    addPage("replicationPage", tr("Replication"), new ReplicationPage(context, this), replicates,
            "replication");
    addPage("licencesPage", tr("Licences"), licences, offers<platform::Licences>, "licences");
}

bool ProductsPane::hasPages(service::ClusterService& cluster)
{
    return offers<platform::Workloads>(&cluster) || offers<platform::Products>(&cluster)
           || offers<platform::Licences>(&cluster);
}

} // namespace quorate::ui
