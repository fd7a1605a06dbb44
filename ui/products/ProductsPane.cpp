// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ProductsPane.h"

#include "core/platform/feature/KeptBackups.h"
#include "core/platform/feature/Licences.h"
#include "core/platform/feature/Members.h"
#include "core/platform/feature/Products.h"
#include "core/platform/feature/Workloads.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/products/ActivationsPage.h"
#include "ui/products/BackupsPage.h"
#include "ui/products/LicencesPage.h"
#include "ui/products/MembersPage.h"
#include "ui/products/ReplicationPage.h"
#include "ui/products/ServicesPage.h"

#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

template <typename Interface>
std::function<bool(service::ClusterService&)> offers()
{
    return [](service::ClusterService& cluster) {
        return cluster.platform().offered<Interface>().has_value();
    };
}

/// Only non-clustered servers run this service.
bool replicates(service::ClusterService& cluster)
{
    const auto runsIt = [](const NodeRecord& node) {
        return node.last
               && std::ranges::any_of(node.last->self.services, [](const ServiceState& service) {
                      return service.id == QLatin1String("replication");
                  });
    };
    return !usesSsh(cluster.status()->identity)
           && std::ranges::any_of(cluster.status()->snapshot->nodes, runsIt);
}

} // namespace

ProductsPane::ProductsPane(const UiContext& context, QWidget* parent)
    : Pane(parent)
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(8), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    m_tabs = new QTabBar(this);
    m_tabs->setObjectName(QStringLiteral("productTabs"));
    m_tabs->setAccessibleName(tr("Pages"));
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    column->addWidget(m_tabs);
    m_progress = new ProgressRow(theme, this);
    m_progress->setObjectName(QStringLiteral("changeProgress"));
    m_progress->hide();
    column->addWidget(m_progress);
    m_stack = new PageStack(this);
    column->addWidget(m_stack, 1);
    addPage("servicesPage", tr("Services"), new ServicesPage(context, m_stack),
            offers<platform::Workloads>());
    addPage("activationsPage", tr("Products"), new ActivationsPage(context, m_stack),
            offers<platform::Products>());
    addPage("membersPage", tr("Members"), new MembersPage(context, m_stack),
            offers<platform::Members>());
    addPage("backupsPage", tr("Backups"), new BackupsPage(context, m_stack),
            offers<platform::KeptBackups>());
    addPage("replicationPage", tr("Replication"), new ReplicationPage(context, m_stack),
            replicates);
    addPage("licencesPage", tr("Licences"), new LicencesPage(context, m_stack),
            offers<platform::Licences>());
    connect(m_tabs, &QTabBar::currentChanged, m_stack, &PageStack::setCurrentIndex);
    connect(m_progress, &ProgressRow::cancelRequested, this, [this] {
        if (cluster() != nullptr && cluster()->stopChange()) {
            m_progress->setCancellable(false);
        }
    });
}

bool ProductsPane::hasPages(service::ClusterService& cluster)
{
    return offers<platform::Workloads>()(cluster) || offers<platform::Products>()(cluster)
           || offers<platform::Members>()(cluster) || offers<platform::KeptBackups>()(cluster)
           || offers<platform::Licences>()(cluster);
}

void ProductsPane::addPage(const char* name, const QString& title, Pane* page,
                           std::function<bool(service::ClusterService&)> isOffered)
{
    page->setObjectName(QString::fromLatin1(name));
    m_stack->addWidget(page);
    m_tabs->addTab(title);
    m_pages.push_back({page, std::move(isOffered)});
    connect(page, &Pane::linkChosen, this, &Pane::linkChosen);
}

Pane* ProductsPane::shownPage() const
{
    return m_pages[static_cast<std::size_t>(m_stack->currentIndex())].pane;
}

void ProductsPane::focusFilter() { shownPage()->focusFilter(); }

void ProductsPane::onOtherCluster()
{
    disconnect(m_followed);
    m_progress->hide();
    if (cluster() != nullptr) {
        m_followed = connect(cluster(), &service::ClusterService::changeProgressed, this,
                             &ProductsPane::showProgress);
    }
    for (const Page& page : m_pages) {
        page.pane->setCluster(cluster());
    }
}

void ProductsPane::refresh()
{
    refreshTabs();
    if (isVisible()) {
        shownPage()->tick();
    }
}

/// The platform's features are known only after sign-in.
void ProductsPane::refreshTabs()
{
    for (int index = 0; index < m_tabs->count(); ++index) {
        const Page& page = m_pages[static_cast<std::size_t>(index)];
        const bool isDefault =
            index == 0 && (cluster() == nullptr || !usesSsh(cluster()->status()->identity));
        m_tabs->setTabVisible(index,
                              isDefault || (cluster() != nullptr && page.isOffered(*cluster())));
    }
}

void ProductsPane::showProgress(const service::ChangeProgress& progress)
{
    m_progress->setVisible(!progress.ended);
    m_progress->setTitle(progress.title.translated());
    ProgressRow::Progress shown;
    shown.isBytes = false;
    shown.total = 100LL * progress.steps;
    shown.done = 100LL * progress.done + qint64(100 * progress.progress);
    shown.state = tr("Step %1 of %2 · %3 · %4")
                      .arg(std::min(progress.done + 1, progress.steps))
                      .arg(progress.steps)
                      .arg(progress.step.translated(), progress.message.translated());
    m_progress->setProgress(shown);
    m_progress->setCancellable(progress.steps > 1);
}

} // namespace quorate::ui
