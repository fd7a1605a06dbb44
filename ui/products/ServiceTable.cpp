// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ServiceTable.h"

#include "core/domain/PlatformFacts.h"
#include "core/platform/LeaseRefusal.h"
#include "core/platform/feature/Properties.h"
#include "core/platform/feature/Workloads.h"
#include "core/product/RunningServices.h"
#include "core/service/change/ProductChanges.h"
#include "core/service/change/ServiceChanges.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/products/LogDialog.h"
#include "ui/products/PropertyDialog.h"
#include "ui/products/WebServerDialog.h"

#include <algorithm>
#include <functional>
#include <span>

namespace quorate::ui {
namespace {

using Rank = BarAction::Rank;

constexpr std::size_t kItemLinesMax = 12; ///< in a fold; a dialog has the rest
constexpr qsizetype kValueShownMax = 80;  ///< characters; a ConfigMap may hold whole files
constexpr std::size_t kAllEventsMax = 200;
/// Reading properties may run a command on a host, and they rarely change.
constexpr Millis kPropertiesEvery = std::chrono::minutes(1);

product::ServiceId serviceIdOf(const Workload& workload)
{
    return {workload.kind, workload.nameSpace, workload.name};
}

QString restartsText(const Workload& workload)
{
    return workload.restarts < 0 ? QString() : QString::number(workload.restarts);
}

QString eventText(const ClusterEvent& event)
{
    // These are the operation kinds of the Node Admin API that concern products and members.
    const QHash<QString, QString> names{
        {QStringLiteral("start-service"), ServiceTable::tr("Service start")},
        {QStringLiteral("stop-service"), ServiceTable::tr("Service stop")},
        {QStringLiteral("redeploy-service"), ServiceTable::tr("Redeploy")},
        {QStringLiteral("activate"), ServiceTable::tr("Product installation")},
        {QStringLiteral("deactivate"), ServiceTable::tr("Product removal")},
        {QStringLiteral("join"), ServiceTable::tr("Member addition")},
        {QStringLiteral("leave"), ServiceTable::tr("Member removal")}};
    return dotted(
        {QStringLiteral("%1: %2").arg(names.value(event.reason, event.reason), event.message),
         event.object, event.count > 1 ? QStringLiteral("%1×").arg(event.count) : QString()});
}

} // namespace

ServiceTable::ServiceTable(const UiContext& context, QWidget* page)
    : ItemTable(context, Text::tr("the services"), page)
    , m_inventory(*page, context.clock, service::lookAtServices, [this] { showServices(); })
    , m_sets(
          *page, context.clock,
          [this](service::ClusterService& cluster) {
              return platform::askOffered<platform::Properties>(
                  cluster.platform(), [this](platform::Properties& of) {
                      return of.propertySets(m_setsOwner.second, {});
                  });
          },
          [this] { Q_EMIT changed(); }, kPropertiesEvery)
{
    follow(m_inventory);
    makeView(
        "workloadTable", tr("Services"),
        {{.id = u"name"_s, .title = tr("Service"), .stretch = true},
         {.id = u"namespace"_s, .title = tr("Namespace"), .isOptional = true},
         {.id = u"ready"_s, .title = tr("Running"), .stretch = true},
         {.id = u"image"_s, .title = tr("Version"), .spare = 1, .isOptional = true},
         {.id = u"kind"_s, .title = tr("Kind"), .shownAtFirst = false},
         {.id = u"restarts"_s, .title = tr("Restarts"), .numeric = true, .shownAtFirst = false},
         {.id = u"since"_s, .title = tr("Latest start"), .shownAtFirst = false},
         {.id = u"nodes"_s, .title = tr("Nodes"), .shownAtFirst = false}});
}

bool ServiceTable::offersTasks() const
{
    return quorate::factsOf(cluster()->status()->identity.platform).offersTasks;
}

bool ServiceTable::isOffered() const
{
    return !offersTasks() || cluster()->platform().offered<platform::Workloads>().has_value();
}

/// Uses the cluster's terms: an appliance has services, but no workloads or images.
void ServiceTable::showServices()
{
    if (cluster() == nullptr) {
        return;
    }
    const Inventory inventory = m_inventory.value().value_or(Inventory{});
    std::vector<ItemRow> rows;
    bool areWorkloads = false;
    for (const Workload& each : inventory.workloads) {
        areWorkloads = areWorkloads || !each.nameSpace.isEmpty();
        rows.push_back({product::itemOf(each),
                        {{each.name},
                         {each.nameSpace},
                         product::readinessOf(each),
                         {each.images.join(u", ")},
                         {each.kind},
                         {restartsText(each)},
                         {each.since ? dateTimeText(*each.since) : QString()},
                         {each.nodes.join(u", ")}}});
    }
    model().renameColumn(u"name"_s, areWorkloads ? tr("Workload") : tr("Service"));
    model().renameColumn(u"image"_s, areWorkloads ? tr("Image") : tr("Version"));
    view().setAccessibleName(areWorkloads ? tr("Workloads") : tr("Services"));
    setItems(std::move(rows), product::summaryOf(inventory, *cluster()->status()->snapshot));
}

const Workload* ServiceTable::workloadOf(const QString& id) const
{
    const int row = model().rowOf(id); // The model keeps the order of the inventory.
    return row < 0 ? nullptr : &m_inventory.value()->workloads.at(std::size_t(row));
}

BarAction ServiceTable::redeployAction(const char* name, const Workload& workload, Rank rank)
{
    QString refusal = whyNotChange();
    if (refusal.isEmpty()) {
        const auto able = cluster()->platform().capabilities();
        if (const auto found = able.forbidden.find(actName(act::Redeploy{}));
            found != able.forbidden.end()) {
            refusal = found->second.translated();
        } else if (const auto lease = platform::leaseRefusal(able)) {
            refusal = lease->message.translated();
        }
    }
    const auto redeploy = [this, id = serviceIdOf(workload)] {
        ask(service::redeployService(id, *cluster()->status()), tr("Redeploy"));
    };
    return action(name, tr("Redeploy…"), redeploy, rank, refusal);
}

BarActions ServiceTable::pageActions(const product::Finding& headline)
{
    BarActions actions;
    const Workload* pending = workloadOf(headline.item);
    if (pending != nullptr && headline.remedy == product::Finding::Remedy::Redeploy) {
        actions.push_back(redeployAction("pendingRedeployButton", *pending, Rank::Primary));
    }
    const auto hasServices = [](const NodeRecord& node) {
        return node.last && !node.last->self.services.empty();
    };
    if (!offersTasks() && std::ranges::any_of(cluster()->status()->snapshot->nodes, hasServices)) {
        const auto open = [this] { openDialog(new WebServerDialog(context(), *cluster(), this)); };
        actions.push_back(
            action("webServerButton", tr("Use a front-end web server…"), open, Rank::More));
    }
    if (m_inventory.value() && !m_inventory.value()->events.empty()) {
        actions.push_back(action(
            "allEventsButton", tr("Show all events"), [this] { showAllEvents(); }, Rank::More));
    }
    return actions;
}

ItemDetails ServiceTable::details(const QString& id)
{
    const Workload workload = *workloadOf(id);
    const product::ServiceId serviceId = serviceIdOf(workload);
    const TimePoint now = context().clock.now();
    const bool isService = workload.nameSpace.isEmpty();
    ItemDetails shown{
        .title = workload.name,
        .facts = {{tr("Kind"), isService ? QString() : workload.kind},
                  {tr("Status"), workload.progress.translated()},
                  {tr("Nodes"), workload.nodes.join(u", ")},
                  {tr("Image"), isService ? QString() : workload.images.join(u", ")},
                  {tr("Latest start"),
                   workload.since ? sensibleTimeText(*workload.since, now) : QString()},
                  {tr("Restarts"), restartsText(workload)}},
        .events = eventsOf(workload)};
    const bool tells = cluster()->platform().offered<platform::Properties>().has_value();
    // A system definition says which of these it has, and its redeploy is a task.
    const auto definition = offersTasks() ? cluster()->platform().definition() : nullptr;
    if (tells && (!definition || !definition->logs.isEmpty())) {
        const auto open = [this, serviceId] {
            openDialog(new LogDialog(context(), *cluster(), serviceId, this));
        };
        shown.actions.push_back(action("logsButton", tr("Show log"), open, Rank::Beside));
    }
    if (!offersTasks()) {
        shown.actions.push_back(redeployAction("redeployButton", workload, Rank::Beside));
    }
    if (tells && (!definition || !definition->properties.source.isEmpty())) {
        shown.properties = propertiesOf(serviceId);
    }
    return shown;
}

ItemDetails::Part ServiceTable::propertiesOf(const product::ServiceId& service)
{
    const std::pair owner(cluster()->status()->identity.id, service);
    if (std::exchange(m_setsOwner, owner) != owner) {
        m_sets.forget();
    }
    m_sets.keepUp(cluster());
    const auto edit = [this, service] {
        openDialog(new PropertyDialog(context(), *cluster(), service, this));
    };
    ItemDetails::Part part{
        .title = tr("Properties"),
        .actions = {action("propertiesButton", tr("Edit properties…"), edit, Rank::Beside)}};
    if (const auto& error = m_sets.error()) {
        part.title = dotted({part.title, tr("unknown")});
        part.lines.push_back(factOf(tr("Status"), {error->message, product::Mark::Unknown}));
        return part;
    }
    std::vector<product::Property> all;
    for (const product::PropertySet& set : m_sets.value().value_or(Sets())) {
        all.insert(all.end(), set.properties.begin(), set.properties.end());
    }
    const auto isChanged = [](const product::Property& each) {
        return each.usual && *each.usual != each.value;
    };
    std::stable_partition(all.begin(), all.end(), isChanged);
    if (const auto count = std::ranges::count_if(all, isChanged); count > 0) {
        part.title = dotted({part.title, Text::tr("%n differ from the default",
                                                  "%n differs from the default", count)
                                             .translated()});
    }
    for (const product::Property& each :
         std::span(all).first(std::min(all.size(), kItemLinesMax))) {
        QString value = product::isSecret(each.key, each.value) ? tr("(hidden)") : each.value;
        if (value.size() > kValueShownMax) {
            value = value.left(kValueShownMax) + u'…';
        }
        part.lines.push_back(
            {each.key, value, isChanged(each) ? TextStyle::Strong : TextStyle::Body});
    }
    if (all.size() > kItemLinesMax) {
        part.lines.push_back({u"…"_s, tr("%1 more").arg(all.size() - kItemLinesMax)});
    }
    return part;
}

ItemDetails::Part ServiceTable::eventsOf(const Workload& workload) const
{
    std::vector<ClusterEvent> events = product::eventsOf(workload, *m_inventory.value());
    if (events.empty()) {
        return {};
    }
    const auto warnings = std::ranges::count_if(events, &ClusterEvent::warning);
    const Text count =
        warnings == 0 ? Text::tr("no warnings") : Text::tr("%n warnings", "%n warning", warnings);
    ItemDetails::Part part{.title = dotted({tr("Events"), count.translated()})};
    events.resize(std::min(events.size(), kItemLinesMax));
    for (const ClusterEvent& event : events) {
        const auto mark = event.warning ? product::Mark::Warning : product::Mark::Plain;
        part.lines.push_back(factOf(sensibleTimeText(event.lastAt, context().clock.now()),
                                    {eventText(event), mark}));
    }
    return part;
}

void ServiceTable::showAllEvents()
{
    std::vector<ClusterEvent> events = m_inventory.value().value_or(Inventory{}).events;
    std::stable_partition(events.begin(), events.end(), std::mem_fn(&ClusterEvent::warning));
    const std::size_t count = std::min(events.size(), kAllEventsMax);
    Message message{.title = tr("Events"),
                    .text = tr("%1 of %2 events, warnings first.").arg(count).arg(events.size()),
                    .table = {.head = {tr("Last seen"), tr("Type"), tr("Message")}}};
    for (const ClusterEvent& event : std::span(events).first(count)) {
        message.table.rows.push_back(QStringList{dateTimeText(event.lastAt),
                                                 event.warning ? tr("Warning") : QString(),
                                                 eventText(event)});
    }
    context().dialogs.showMessage(message, [] {});
}

void ServiceTable::openDialog(QDialog* dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::finished, this, [this] {
        m_sets.askSoon();
        askSoon();
    });
    dialog->open();
}

} // namespace quorate::ui
