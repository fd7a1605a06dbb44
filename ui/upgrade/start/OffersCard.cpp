// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/start/OffersCard.h"

#include "core/domain/KeptNode.h"
#include "core/product/RepositoryState.h"
#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"
#include "core/service/alert/UpdateWatch.h"
#include "core/service/plan/Patching.h"
#include "ui/cluster/Practice.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Restyle.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"

#include <QGridLayout>
#include <QPushButton>

namespace quorate::ui {
namespace {

bool isSecurityFix(const UpdateSurvey& hosts, const QString& package, const QString& version)
{
    return std::ranges::any_of(hosts, [&](const HostUpdates& host) {
        return std::ranges::any_of(host.updates, [&](const PackageUpdate& update) {
            return update.isSecurity && update.name == package && update.to == version;
        });
    });
}

void addVersionOffers(const UpdateSurvey& hosts, std::vector<UpgradeOffer>& offers)
{
    for (const product::VersionOffer& offer : product::versionOffers(hosts)) {
        const Component& component = offer.component;
        for (const QString& version :
             {offer.latest(), component.otherSeries.isEmpty() ? offer.beyondSeries() : QString()}) {
            if (version.isEmpty()) {
                continue;
            }
            offers.push_back(
                {QStringLiteral("%1 %2 → %3")
                     .arg(component.title.isEmpty() ? offer.package : component.title.translated(),
                          offer.installed.first(), version),
                 version == offer.latest()
                     ? QString()
                     : OffersCard::tr("A newer series. Read its release notes first."),
                 isSecurityFix(hosts, offer.package, version) ? OffersCard::tr("security")
                                                              : QString(),
                 OffersCard::tr("Upgrade…"), component.procedure, version});
        }
    }
}

/// The upgrade can be planned only with the result of a rehearsal, which therefore comes first.
void addSeriesOffers(const product::VersionOffer& offer,
                     const std::vector<procedure::Procedure>& procedures,
                     const ClusterSnapshot& snapshot, std::vector<UpgradeOffer>& offers)
{
    const auto upgrade =
        std::ranges::find(procedures, offer.component.seriesProcedure, &procedure::Procedure::id);
    if (upgrade == procedures.end() || offer.installed.isEmpty()) {
        return;
    }
    for (const QString& series : offer.newerSeries) {
        const QString result = rehearsalResult(snapshot, series);
        const bool isReady = upgrade->rehearsal.isEmpty() || !result.isEmpty();
        UpgradeOffer row{
            .title =
                QStringLiteral("%1 %2 → %3")
                    .arg(offer.component.title.translated(),
                         seriesOf(offer.installed.first(), offer.component.seriesNumbers), series),
            .detail =
                result.isEmpty()
                    ? OffersCard::tr("A new major version. A rehearsal shows what would fail and "
                                     "how long the outage would be, and leaves the service alone.")
                    : OffersCard::tr("Rehearsed. Expected outage: %1.").arg(result),
            .version = series};
        if (!upgrade->rehearsal.isEmpty()) {
            row.action = OffersCard::tr("Rehearse…");
            row.procedure = upgrade->rehearsal;
            row.isSecondary = isReady;
            offers.push_back(row);
            row.continuesRow = true;
        }
        if (isReady) {
            row.action = OffersCard::tr("Upgrade…");
            row.procedure = upgrade->id;
            row.isSecondary = false;
            offers.push_back(row);
        }
    }
}

std::vector<UpgradeOffer> endingOffers(const KeptNode& kept, TimePoint now)
{
    return {{.title = kept.sentence(now).translated(),
             .detail = OffersCard::tr("After finishing, you cannot roll back. Rolling back loses "
                                      "every write since the upgrade."),
             .action = OffersCard::tr("Finish upgrade…"),
             .ending = service::KeptEnding::Finish},
            {.action = OffersCard::tr("Roll back…"),
             .ending = service::KeptEnding::RollBack,
             .continuesRow = true}};
}

void addPatchOffer(const UpdateSurvey& hosts, const ProcedureId& procedure, TimePoint now,
                   std::vector<UpgradeOffer>& offers)
{
    QSet<QString> packages;
    QSet<QString> fixes;
    UpgradeOffer offer{.action = OffersCard::tr("Patch…"), .procedure = procedure};
    for (const HostUpdates& host : hosts) {
        for (const PackageUpdate& update : host.withState(PackageUpdate::State::Ready)) {
            packages.insert(update.name);
            if (update.isSecurity) {
                fixes.insert(update.name);
            }
        }
        if (product::needsPatching(host) || !product::doubtAbout(host, now).isEmpty()) {
            offer.nodes.push_back(host.node);
        }
    }
    const auto reboots = std::ranges::count_if(hosts, &HostUpdates::needsReboot);
    offer.title =
        Text::tr("%n operating system updates", "%n operating system update", packages.size())
            .translated();
    offer.detail =
        reboots == 0
            ? QString()
            : Text::tr("%n hosts need a reboot", "%n host needs a reboot", reboots).translated();
    offer.tag = fixes.isEmpty() ? QString() : OffersCard::tr("%1 security").arg(fixes.size());
    if (packages.isEmpty()) {
        offer.title = std::exchange(offer.detail, {});
    }
    if (!offer.title.isEmpty()) {
        offers.push_back(offer);
    }
}

QString buttonNameOf(const UpgradeOffer& offer)
{
    if (offer.ending) {
        return *offer.ending == service::KeptEnding::Finish ? u"finishUpgradeButton"_s
                                                            : u"rollBackToKeptButton"_s;
    }
    return offer.procedure.isEmpty() ? u"installPracticeButton"_s
                                     : QString(u"install-"_s + offer.procedure.value);
}

} // namespace

OffersCard::OffersCard(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_card(new Card(context.theme, {}, this))
    , m_rows(new QWidget(m_card))
    , m_footer(new QWidget(m_card))
    , m_state(new TextLabel(context.theme, TextStyle::Body, {}, m_footer, Tone::Muted))
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    (new QVBoxLayout(m_rows))->setContentsMargins(0, 0, 0, 0);
    m_rows->layout()->setSpacing(context.theme.px(12));
    layout()->addWidget(m_card);
    m_card->add(m_rows);
    m_card->add(m_footer);
    m_state->setWordWrap(true);
    auto* row = new QHBoxLayout(m_footer);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_state, 1);
    const auto addLink = [&](const char* name, const QString& title, void (OffersCard::*act)()) {
        auto* link = new QPushButton(title, m_footer);
        link->setObjectName(QLatin1String(name));
        link->setProperty("kind", QStringLiteral("link"));
        connect(link, &QPushButton::clicked, this, act);
        row->addWidget(link);
        return link;
    };
    addLink("offerPackagesButton", tr("Show each host"), &OffersCard::packagesRequested);
    m_refresh = addLink("refreshOffersButton", tr("Refresh"), &OffersCard::refreshIndexes);
    hide();
}

void OffersCard::showCluster(service::ClusterService* cluster, bool mayStart)
{
    if (cluster == nullptr) {
        hide();
        return;
    }
    const service::StatusPtr status = cluster->status();
    const TimePoint now = m_context.clock.now();
    const bool hasRepositories =
        m_context.updates != nullptr && service::listsUpdates(cluster->platform().capabilities());
    m_cluster = status->identity.id;
    std::vector<UpgradeOffer> offers;
    if (hasRepositories) {
        const UpdateSurvey& hosts = m_context.updates->of(m_cluster);
        addVersionOffers(hosts, offers);
        const auto procedures = m_context.upgrades.procedures(status->identity.system);
        if (const ProcedureId patch = service::patchProcedureOf(status->identity.system);
            std::ranges::count(procedures, patch, &procedure::Procedure::id) > 0) {
            addPatchOffer(hosts, patch, now, offers);
        }
        std::ranges::stable_sort(offers, {},
                                 [](const UpgradeOffer& offer) { return offer.tag.isEmpty(); });
        if (const auto kept = keptNodeIn(*status->snapshot)) {
            std::ranges::copy(endingOffers(*kept, now), std::inserter(offers, offers.begin()));
        } else {
            for (const product::VersionOffer& offer : product::versionOffers(hosts)) {
                addSeriesOffers(offer, procedures, *status->snapshot, offers);
            }
        }
        m_state->setText(m_isRefreshing
                             ? tr("Refreshing the package indexes…")
                             : product::repositoryState(hosts, !offers.empty(), now).translated());
        m_state->setTone(product::blockedFixesText(hosts).isEmpty() ? Tone::Muted : Tone::Warn);
    } else if (const QString version = practiceVersionOffered(m_context, *cluster);
               !version.isEmpty()) {
        offers.push_back({tr("Version %1").arg(version),
                          tr("A practice package, made on this computer."),
                          {},
                          tr("Upgrade…")});
    }
    m_card->setTitle(hasRepositories ? tr("Available from the hosts' repositories")
                                     : tr("Available"));
    const auto lacksIndex = [now](const HostUpdates& host) {
        return !product::doubtAbout(host, now).isEmpty();
    };
    m_needsRefresh = hasRepositories && offers.empty()
                     && std::ranges::any_of(m_context.updates->of(m_cluster), lacksIndex);
    setStyleProperty(*m_refresh, "kind",
                     m_needsRefresh ? QStringLiteral("primary") : QStringLiteral("link"));
    m_footer->setVisible(hasRepositories);
    m_refresh->setEnabled(!status->readOnly && !m_isRefreshing);
    m_rows->setEnabled(mayStart);
    m_rows->setVisible(!offers.empty());
    setVisible(hasRepositories || !offers.empty());
    setOffers(std::move(offers));
}

void OffersCard::setOffers(std::vector<UpgradeOffer> offers)
{
    if (offers == m_offers) {
        return;
    }
    m_offers = std::move(offers);
    discardWidgets(*m_rows->layout());
    const auto first = std::ranges::find(m_offers, false, &UpgradeOffer::isSecondary);
    QGridLayout* row = nullptr;
    for (auto offer = m_offers.begin(); offer != m_offers.end(); ++offer) {
        row = offer->continuesRow && row != nullptr ? row : addRow(*offer);
        addButton(*row, *offer, offer == first);
    }
}

QGridLayout* OffersCard::addRow(const UpgradeOffer& offer)
{
    const Theme& theme = m_context.theme;
    auto* row = new QWidget(m_rows);
    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(0, 1);
    auto* title = new TextLabel(theme, TextStyle::SentenceStrong, offer.title, row);
    auto* detail = new TextLabel(theme, TextStyle::Body, offer.detail, row, Tone::Muted);
    title->setWordWrap(true);
    detail->setWordWrap(true);
    detail->setVisible(!offer.detail.isEmpty());
    grid->addWidget(title, 0, 0, offer.detail.isEmpty() ? 2 : 1, 1);
    grid->addWidget(detail, 1, 0);
    if (!offer.tag.isEmpty()) {
        grid->addWidget(new TagLabel(theme, offer.tag.toUpper(), Tone::Warn, row), 0, 1, 2, 1);
    }
    m_rows->layout()->addWidget(row);
    return grid;
}

void OffersCard::addButton(QGridLayout& row, const UpgradeOffer& offer, bool isFirst)
{
    constexpr int kFirstButtonColumn = 2;
    auto* button = new QPushButton(offer.action, row.parentWidget());
    button->setObjectName(buttonNameOf(offer));
    button->setAccessibleDescription(visibleText(offer.title));
    button->setProperty("kind", isFirst ? QStringLiteral("primary") : QString());
    connect(button, &QPushButton::clicked, this, [this, offer] { Q_EMIT chosen(offer); });
    row.addWidget(button, 0, std::max(row.columnCount(), kFirstButtonColumn), 2, 1);
}

void OffersCard::refreshIndexes()
{
    m_isRefreshing = true;
    m_refresh->setEnabled(false);
    deliver(m_context.upgrades.updates(m_cluster, /*refreshesIndex=*/true), this,
            [this, cluster = m_cluster](const Result<UpdateSurvey>& hosts) {
                m_isRefreshing = false;
                hosts ? m_context.updates->note(cluster, *hosts)
                      : m_context.dialogs.showError(hosts.error(), [] {});
            });
}

} // namespace quorate::ui
