// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ServerTable.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/change/ReplicationChanges.h"
#include "ui/common/dialog/Dialogs.h"

#include <algorithm>

namespace quorate::ui {
namespace {

product::MarkedText serverRole(const product::ReplicationState& server)
{
    if (server.error) {
        return {Text::tr("Unknown"), product::Mark::Unknown};
    }
    return {
        Text::layout("%1 (%2)").arg(displayName(server.role), product::vendorWord(server.role))};
}

product::MarkedText peerTest(const product::ReplicationPeer& peer)
{
    if (peer.outcome.isEmpty()) {
        return {Text::tr("not tested"), product::Mark::Unknown};
    }
    return {peer.text, peer.outcome == u"passed" ? product::Mark::Good : product::Mark::Bad};
}

product::MarkedText serverTests(const product::ReplicationState& server)
{
    product::Mark worst = product::Mark::Plain;
    int passed = 0;
    for (const product::ReplicationPeer& peer : server.peers) {
        const product::Mark mark = peerTest(peer).mark;
        worst = std::max(worst, mark);
        passed += mark == product::Mark::Good ? 1 : 0;
    }
    return {server.peers.empty() ? Text() : Text::tr("%1 of %2").arg(passed, server.peers.size()),
            worst};
}

} // namespace

ServerTable::ServerTable(const UiContext& context, QWidget* page)
    : ItemTable(context, Text::tr("the state of the replication"), page)
    , m_states(*page, context.clock, service::lookAtReplication, [this] { showServers(); })
{
    follow(m_states);
    makeView("replicationTable", tr("Replication"),
             {{.id = u"name"_s, .title = tr("Server"), .stretch = true},
              {.id = u"role"_s, .title = tr("Replication"), .stretch = true},
              {.id = u"tests"_s, .title = tr("Tests passed"), .isOptional = true}});
}

/// Only servers that are not clustered run this service.
bool ServerTable::isOffered() const
{
    const auto runsIt = [](const NodeRecord& node) {
        return node.last
               && std::ranges::count(node.last->self.services, u"replication"_s, &ServiceState::id)
                      > 0;
    };
    const auto status = cluster()->status();
    return !quorate::factsOf(status->identity.platform).offersTasks
           && std::ranges::any_of(status->snapshot->nodes, runsIt);
}

void ServerTable::showServers()
{
    const States servers = m_states.value().value_or(States{});
    std::vector<ItemRow> rows;
    rows.reserve(servers.size());
    for (const product::ReplicationState& server : servers) {
        rows.push_back(
            {server.node.value, {{server.name}, serverRole(server), serverTests(server)}});
    }
    setItems(std::move(rows), product::summaryOf(servers));
}

BarActions ServerTable::pageActions(const product::Finding&)
{
    const States servers = m_states.value().value_or(States{});
    const auto steps = product::takeApartSteps(servers);
    if (steps.empty()) {
        return {};
    }
    const auto disable = [this, servers, steps] {
        ask(service::changeReplication(Text::tr("Disable replication"), servers, steps,
                                       {.transport = QStringLiteral("https")}),
            tr("Disable replication"));
    };
    return {action("takeApartButton", tr("Disable replication…"), disable, BarAction::Rank::More,
                   whyNotChange())};
}

ItemDetails ServerTable::details(const QString& id)
{
    const product::ReplicationState& server = m_states.value()->at(std::size_t(model().rowOf(id)));
    ItemDetails shown{.title = server.name,
                      .actions = {action(
                          "makePrimaryButton", tr("Make primary…"),
                          [this, node = server.node] { askPassphrase(node); },
                          BarAction::Rank::Beside, whyNotChange())}};
    if (server.error) {
        shown.facts = {factOf(tr("Status"), {server.error->message, product::Mark::Unknown})};
        return shown;
    }
    shown.facts = {{tr("Transport"), server.transport.toUpper()},
                   {tr("Lock timeout"), tr("%1 s").arg(server.lockSeconds)}};
    for (const product::ReplicationPeer& peer : server.peers) {
        shown.facts.push_back(factOf(tr("Test to %1").arg(peer.id.value), peerTest(peer)));
    }
    return shown;
}

void ServerTable::askPassphrase(const NodeId& primary)
{
    context().dialogs.askText(
        {.title = tr("Make %1 the primary").arg(primary.value),
         .label = tr("Shared passphrase for all servers (at least 8 characters)"),
         .action = tr("Next"),
         .secret = true},
        [guard = QPointer(this), primary](const QString& text) {
            if (!guard || text.isEmpty() || !guard->m_states.value()) {
                return;
            }
            const States& servers = *guard->m_states.value();
            const platform::ReplicationSettings settings{
                .transport = QStringLiteral("https"),
                .passphrase = std::make_shared<const Secret>(text.toUtf8())};
            guard->ask(service::changeReplication(
                           Text::tr("Make %1 the primary").arg(primary.value), servers,
                           product::setUpSteps(servers, primary), settings),
                       tr("Make primary"));
        });
}

} // namespace quorate::ui
