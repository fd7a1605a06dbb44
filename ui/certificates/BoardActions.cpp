// SPDX-License-Identifier: GPL-3.0-or-later
// What BoardPage offers, and which of it comes first.
#include "ui/certificates/BoardPage.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/certificate/ByHand.h"
#include "core/service/certificate/ImportParts.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/task/ClusterTasks.h"
#include "ui/certificates/Authorities.h"
#include "ui/certificates/ExchangeDialog.h"
#include "ui/cluster/ActiveExchange.h"
#include "ui/cluster/TaskBar.h"

#include <algorithm>

namespace quorate::ui {

using ActionRank = BarAction::Rank;

void BoardPage::findOffer()
{
    const ClusterId id = target();
    service::ClusterService* cluster = m_context.clusters.service(id);
    if (cluster == nullptr || m_context.exchanges == nullptr) {
        m_offer = {.whyNot = tr("Select a certificate that belongs to a cluster")};
        return;
    }
    const service::BoardPtr board = m_certificates.board();
    const bool isSame = m_offer.cluster == id;
    if (!isVisible() || (isSame && (board->waiting > 0 || board->takenAt == m_offer.scan))) {
        return; // asking again would examine the hosts again
    }
    // On hosts, it depends on what discovery has found.
    const bool isOnHosts = factsOf(cluster->status()->identity.platform).findsCertificates;
    if (!isSame || !isOnHosts) {
        m_offer = {.cluster = id, .canReplace = !isOnHosts, .canRestore = !isOnHosts};
    }
    m_offer.scan = board->takenAt;
    m_offer.tasks = service::tasksOf(*cluster, m_context.upgrades);
    std::erase_if(m_offer.tasks, [](const systems::Task& task) {
        return task.page != u"certificates" || !task.hasMethod();
    });
    deliver(m_context.exchanges->pairs(id), this,
            [this, id, isOnHosts](const Result<std::vector<platform::CertificatePair>>& pairs) {
                if (id != m_offer.cluster) {
                    return;
                }
                m_offer.pairs = pairs.value_or(std::vector<platform::CertificatePair>());
                if (isOnHosts) {
                    m_offer.canReplace = !m_offer.pairs.empty();
                    m_offer.canRestore = platform::areOnHosts(m_offer.pairs);
                    m_offer.whyNot = pairs ? QString() : describe(pairs.error()).translated();
                }
                refresh();
            });
}

QStringList BoardPage::neededNames() const
{
    return service::namesToRequest(service::pairAt(m_offer.pairs, chosenEndpoint()),
                                   chosen() == nullptr ? nullptr : chosen()->leaf());
}

BarActions BoardPage::rowActions()
{
    const ClusterId id = target();
    const certificate::Entry* entry = chosen();
    const certificate::Certificate* root = entry == nullptr ? nullptr : untrustedRootOf(*entry);
    const ExchangeDialog* dialog = ExchangeDialog::existing(*this, id);
    const bool hasWork =
        activeExchange(m_context, id) != nullptr || (dialog != nullptr && dialog->hasOutcome());
    const bool isDue = entry != nullptr && standingOf(*entry) >= certificate::Standing::Warning;
    const ActionRank rank =
        hasWork || (isDue && root == nullptr) ? ActionRank::Primary : ActionRank::Beside;
    const bool canReplace = m_offer.canReplace || hasWork;
    BarActions actions;
    if (root != nullptr) {
        actions.push_back(
            {QStringLiteral("trustRootButton"), tr("Add as trusted CA…"),
             [this, own = *root] { confirmAuthorities(m_context, {.certificates = {own}}); },
             hasWork ? ActionRank::Beside : ActionRank::Primary});
    }
    bool isRenewed = false;
    for (const systems::Task& task : m_offer.tasks) {
        const bool isInstead = !canReplace && !isRenewed && !task.procedure.isEmpty();
        isRenewed |= isInstead;
        const auto start = [this, id, link = taskLink(task.id, {})] {
            if (m_cluster.isEmpty()) { // a task runs on the cluster's own pages
                Q_EMIT linkChosen(QLatin1String("cluster:") + id.value);
            }
            Q_EMIT linkChosen(link);
        };
        actions.push_back({QLatin1String("task-") + task.id, task.title.translated() + u'…', start,
                           isInstead ? rank : ActionRank::More});
    }
    actions.push_back({QStringLiteral("exchangeButton"),
                       hasWork ? tr("Show the installation…") : tr("Replace…"),
                       [this] { Q_EMIT exchangeRequested(); }, canReplace ? rank : ActionRank::More,
                       m_offer.whyNot, canReplace});
    actions.push_back({QStringLiteral("requestButton"), tr("Create a request…"),
                       [this] { Q_EMIT requestRequested(); },
                       isRenewed || entry == nullptr ? ActionRank::More : ActionRank::Beside});
    actions.push_back({QStringLiteral("boardRestoreButton"), tr("Roll back…"),
                       [this] { Q_EMIT restoreRequested(); }, ActionRank::More,
                       m_offer.canRestore ? QString() : describe(service::noFormer()).translated(),
                       m_offer.canRestore});
    return actions;
}

BarActions BoardPage::pageActions()
{
    const service::BoardPtr board = m_certificates.board();
    const bool isUnknown = chosen() != nullptr
                               ? standingOf(*chosen()) == certificate::Standing::Unknown
                               : !board->takenAt;
    return {
        {QStringLiteral("lookButton"), tr("Check now"), [this] { look(); },
         isUnknown && board->waiting == 0 ? ActionRank::Primary : ActionRank::More},
        {QStringLiteral("endpointsButton"), tr("Additional endpoints…"),
         [this] { editEndpoints(); }},
        {QStringLiteral("judgeButton"), tr("Verify a certificate…"),
         [this] { Q_EMIT judgeRequested(); }},
        {QStringLiteral("serverTrustButton"), tr("Check trust between servers…"),
         [this] { Q_EMIT trustRequested(); }},
        {QStringLiteral("addAuthorityButton"), tr("Add CA…"),
         [this] { addAuthorities(m_context, this); }},
        {QStringLiteral("removeAuthorityButton"),
         tr("Remove CA…"),
         [this] { removeAuthority(m_context); },
         ActionRank::More,
         {},
         m_hasAuthorities},
        {QStringLiteral("exportCalendarButton"), tr("Export calendar…"), [this] { save(true); }},
        {QStringLiteral("exportCsvButton"), tr("Export CSV…"), [this] { save(false); }}};
}

} // namespace quorate::ui
