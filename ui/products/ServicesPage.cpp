// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ServicesPage.h"

#include "core/base/VisibleText.h"
#include "core/domain/PlatformFacts.h"
#include "core/platform/LeaseRefusal.h"
#include "core/platform/feature/Properties.h"
#include "core/platform/feature/Workloads.h"
#include "core/service/alert/ActivityFeed.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/change/ServiceChanges.h"
#include "core/service/change/StepEntries.h"
#include "core/service/cluster/StatusWords.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/LogDialog.h"
#include "ui/products/Outcome.h"
#include "ui/products/PropertyDialog.h"
#include "ui/products/WebServerDialog.h"

#include <QCheckBox>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

/// How long this console's actions stay in the event list. Our choice: covers a night on call.
constexpr Millis kOwnEventsAge = std::chrono::hours(24);

Async<Inventory> readInventory(service::ClusterService& cluster)
{
    return platform::askOffered<platform::Workloads>(
        cluster.platform(), [](platform::Workloads& of) { return of.inventory({}); });
}

/// Whether nodes report services of their own, besides workloads. The web server setup needs these.
bool hasServices(const ClusterSnapshot& snapshot)
{
    return std::ranges::any_of(snapshot.nodes, [](const NodeRecord& node) {
        return node.last && !node.last->self.services.empty();
    });
}

product::ServiceId serviceIdOf(const Workload& workload)
{
    return {workload.kind, workload.nameSpace, workload.name};
}

} // namespace

ServicesPage::ServicesPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_inventory(*this, context.clock, readInventory, [this] { onRead(); })
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    m_filter = new FilterBar(theme, this);
    m_warningsOnly = new QCheckBox(tr("Warnings only"), this);
    m_warningsOnly->setObjectName(QStringLiteral("warningsOnlyCheck"));
    m_age = new TextLabel(theme, TextStyle::Caption, {}, this, Tone::Muted);
    m_age->setObjectName(QStringLiteral("inventoryAge"));
    m_filter->addWidget(m_age);
    m_filter->addWidget(m_warningsOnly);
    const auto addButton = [this](const QString& label, const char* name) {
        auto* button = new QPushButton(label, this);
        button->setObjectName(QString::fromLatin1(name));
        m_filter->addWidget(button);
        return button;
    };
    m_logs = addButton(tr("Logs…"), "logsButton");
    m_properties = addButton(tr("Properties…"), "propertiesButton");
    m_redeploy = addButton(tr("Redeploy…"), "redeployButton");
    m_webServer = addButton(tr("Web server…"), "webServerButton");
    m_webServer->setToolTip(tr("Put the cluster behind a web server such as IIS"));
    column->addWidget(m_filter);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("servicesNotice"));
    column->addWidget(m_notice);
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->setHandleWidth(theme.px(14));
    m_card = new Card(theme, {}, this, Card::Padding::Flush);
    makeTable();
    splitter->addWidget(m_card);
    splitter->addWidget(makeEvents());
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    column->addWidget(splitter, 1);

    connect(m_filter, &FilterBar::textChanged, this, [this](const QString& text) {
        m_workloads->proxy()->setFilterText(text);
        m_events->proxy()->setFilterText(text);
        m_filter->setCounts(m_workloads->proxy()->rowCount(), m_workloadModel->rowCount());
    });
    connect(m_filter, &FilterBar::leaveDown, this, [this] { m_workloads->setFocus(); });
    connect(m_warningsOnly, &QCheckBox::toggled, this, &ServicesPage::showInventory);
    connect(m_redeploy, &QPushButton::clicked, this, [this] {
        if (const auto service = chosenService()) {
            askRedeploy(*service);
        }
    });
    connect(m_notice, &NoticeBar::actionChosen, this, [this] {
        if (const auto pending = pendingRedeploy()) {
            askRedeploy(serviceIdOf(*pending));
        }
    });
    connect(m_logs, &QPushButton::clicked, this, [this] {
        openDialog([this](const product::ServiceId& service) -> QDialog* {
            return new LogDialog(m_context, *cluster(), service, this);
        });
    });
    connect(m_webServer, &QPushButton::clicked, this, [this] {
        auto* dialog = new WebServerDialog(m_context, *cluster(), this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    connect(m_properties, &QPushButton::clicked, this, [this] {
        openDialog([this](const product::ServiceId& service) -> QDialog* {
            return new PropertyDialog(m_context, *cluster(), service, this);
        });
    });
}

/// Uses the cluster's terms: an appliance has services, but no namespaces or images.
void ServicesPage::makeTable()
{
    const bool workloads = m_hasWorkloads;
    const QString title = workloads ? tr("Workloads") : tr("Services");
    m_filter->setPlaceholder(workloads ? tr("Filter workloads and events")
                                       : tr("Filter services and events"));
    m_card->setTitle(title);
    delete m_workloads; // the destructor saves the column layout
    delete m_workloadModel;
    m_workloadModel = workloads ? makeWorkloadTableModel(this) : makeServiceTableModel(this);
    m_workloads = new TableView(m_context.theme, m_card);
    m_workloads->setObjectName(QStringLiteral("workloadTable"));
    m_workloads->setAccessibleName(title);
    m_workloads->setTable(m_workloadModel);
    m_workloads->rememberLayout(m_context.settings, workloads ? QStringLiteral("workloads")
                                                              : QStringLiteral("services"));
    m_workloads->setEmptyText(workloads ? tr("No workloads to show.") : tr("No services to show."),
                              workloads
                                  ? tr("Deployments, stateful sets and daemon sets appear here.")
                                  : tr("The services on the nodes appear here."));
    m_workloads->proxy()->setFilterText(m_filter->text());
    m_card->add(m_workloads, 1);
    connect(m_workloads, &TableView::selectedIdsChanged, this, &ServicesPage::refreshAge);
}

QWidget* ServicesPage::makeEvents()
{
    auto* card = new Card(m_context.theme, tr("Events"), this, Card::Padding::Flush);
    m_eventModel = makeEventTableModel(this);
    m_events = new TableView(m_context.theme, card);
    m_events->setObjectName(QStringLiteral("eventTable"));
    m_events->setAccessibleName(tr("Events"));
    m_events->setTable(m_eventModel);
    m_events->rememberLayout(m_context.settings, QStringLiteral("events"));
    m_events->sortByColumn(0, Qt::DescendingOrder);
    m_events->setEmptyText(tr("No events to show."),
                           tr("Recent activity on the cluster appears here."));
    card->add(m_events, 1);
    return card;
}

void ServicesPage::focusFilter() { m_filter->focusField(); }

void ServicesPage::onOtherCluster()
{
    const bool hasWorkloads =
        cluster() != nullptr
        && quorate::factsOf(cluster()->status()->identity.platform).listsWorkloads;
    if (std::exchange(m_hasWorkloads, hasWorkloads) != hasWorkloads) {
        makeTable();
    }
    m_inventory.forget();
    m_hadError = false;
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    showInventory();
}

void ServicesPage::refresh()
{
    m_inventory.keepUp(cluster());
    refreshAge();
}

void ServicesPage::onRead()
{
    m_context.activity.look();
    const std::optional<Error>& error = m_inventory.error();
    const QString silence = m_hasWorkloads || cluster() == nullptr
                                ? QString()
                                : service::silenceText(*cluster()->status()).translated();
    const std::optional<Workload> pending = pendingRedeploy();
    const bool hadError = std::exchange(m_hadError, error || !silence.isEmpty() || pending);
    if (!error && pending) { // its progress also names the nodes that did not respond
        m_notice->setNotice(
            Glyph::Triangle, Tone::Warn,
            Text::sentences({Text::layout("%1: %2").arg(pending->name, pending->progress)})
                .translated(),
            tr("Redeploy…"));
    } else if (!error && !silence.isEmpty()) {
        m_notice->setNotice(Glyph::Triangle, Tone::Warn, silence);
    } else if (!error) {
        if (hadError) { // an act's result stays until another notice replaces it
            m_notice->setNotice(Glyph::None, Tone::Plain, {});
        }
    } else if (error->code == QLatin1String("not-offered")) {
        m_notice->setNotice(Glyph::None, Tone::Muted, error->message.translated());
    } else if (!m_hasWorkloads && cluster() != nullptr && service::isNoAnswer(*error)
               && std::ranges::none_of(cluster()->status()->snapshot->nodes,
                                       &NodeRecord::isReachable)) {
        m_notice->setNotice(Glyph::Triangle, Tone::Warn,
                            m_inventory.value()
                                ? tr("No node responded. These are the last known services.")
                                : tr("No node responded."));
    } else {
        m_notice->setError(*error);
    }
    showInventory();
}

void ServicesPage::showInventory()
{
    Inventory shown = m_inventory.value().value_or(Inventory{});
    const store::ActivityEntry* later = nullptr; // entries come newest first
    for (const store::ActivityEntry& entry : m_context.activity.entries()) {
        if (cluster() != nullptr && entry.cluster == cluster()->status()->identity.id
            && m_context.clock.now() - entry.at < kOwnEventsAge) {
            if (later == nullptr || !service::isSupersededBy(entry, *later)) {
                shown.events.push_back(operatorEvent(entry));
            }
            later = &entry;
        }
    }
    m_workloadModel->setRows(workloadRows(shown, m_inventory.error().has_value()));
    m_eventModel->setRows(eventRows(shown, m_warningsOnly->isChecked()));
    m_filter->setCounts(m_workloads->proxy()->rowCount(), m_workloadModel->rowCount());
    refreshAge();
}

QString ServicesPage::whyNotRedeploy() const
{
    if (cluster() == nullptr || m_inventory.error() || m_workloads->chosenId().isEmpty()) {
        return m_hasWorkloads ? tr("Select a workload first") : tr("Select a service first");
    }
    if (cluster()->status()->readOnly) {
        return tr("This cluster is read-only. Turn off Read-only in the Cluster menu");
    }
    const auto able = cluster()->platform().capabilities();
    if (const auto found = able.forbidden.find(actName(act::Redeploy{}));
        found != able.forbidden.end()) {
        return found->second.translated();
    }
    const auto lease = platform::leaseRefusal(able);
    return lease ? lease->message.translated() : QString();
}

void ServicesPage::refreshAge()
{
    const QString reason = visibleText(whyNotRedeploy());
    m_redeploy->setEnabled(reason.isEmpty());
    m_redeploy->setToolTip(reason);
    const bool isChosen = cluster() != nullptr && !m_workloads->chosenId().isEmpty();
    const bool tells = isChosen && cluster()->platform().offered<platform::Properties>();
    m_logs->setEnabled(tells);
    m_properties->setEnabled(tells);
    // A system definition provides the rest as tasks.
    const bool offersTasks =
        cluster() != nullptr
        && quorate::factsOf(cluster()->status()->identity.platform).offersTasks;
    m_redeploy->setVisible(!offersTasks);
    const auto definition = offersTasks ? cluster()->platform().capabilities().definition : nullptr;
    m_properties->setVisible(!offersTasks
                             || (definition && !definition->properties.source.isEmpty()));
    m_logs->setVisible(!offersTasks || (definition && !definition->logs.isEmpty()));
    m_webServer->setVisible(cluster() != nullptr && !offersTasks
                            && hasServices(*cluster()->status()->snapshot));
    showAge(*m_age, m_inventory.readAt(), m_context.clock.now());
}

std::optional<product::ServiceId> ServicesPage::chosenService() const
{
    const WorkloadRow* row = m_workloadModel->find(m_workloads->chosenId());
    return row == nullptr || cluster() == nullptr ? std::nullopt
                                                  : std::optional(serviceIdOf(row->workload));
}

std::optional<Workload> ServicesPage::pendingRedeploy() const
{
    if (cluster() == nullptr || quorate::factsOf(cluster()->status()->identity.platform).offersTasks
        || !m_inventory.value()) {
        return std::nullopt;
    }
    const std::vector<Workload>& all = m_inventory.value()->workloads;
    const auto found = std::ranges::find_if(all, needsRedeploy);
    return found == all.end() ? std::nullopt : std::optional(*found);
}

void ServicesPage::openDialog(const std::function<QDialog*(const product::ServiceId&)>& make)
{
    if (const auto service = chosenService()) {
        QDialog* dialog = make(*service);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QDialog::finished, this, [this] { m_inventory.askSoon(); });
        dialog->open();
    }
}

void ServicesPage::askRedeploy(const product::ServiceId& service)
{
    const ClusterId id = cluster()->status()->identity.id;
    const auto change = service::redeployService(service, *cluster()->status());
    const Text title = change.title;
    askChange(m_context, this, {id, change, tr("Redeploy")},
              [this, id, title](const Result<int>& done) {
                  if (cluster() != nullptr && cluster()->status()->identity.id == id) {
                      showOutcome(*m_notice, title, done);
                      m_hadError = false;
                  }
                  m_inventory.askSoon();
              });
}

} // namespace quorate::ui
