// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/start/UpdatesPage.h"

#include "core/product/UpdateBoard.h"
#include "core/service/alert/UpdateWatch.h"
#include "core/service/plan/Patching.h"
#include "core/service/plan/UpgradeService.h"
#include "ui/cluster/ExclusionActions.h"
#include "ui/cluster/UpdatesCard.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"

#include <QCheckBox>

namespace quorate::ui {
namespace {

constexpr std::chrono::minutes kUpdatesReadEvery{10}; ///< a package manager needs seconds to answer
constexpr int kHostDifferenceLines = 4;
constexpr int kUpdateHostRowsMax = 9;

std::vector<Column<HostUpdates>> hostUpdateColumns(const Clock& clock)
{
    using Row = HostUpdates;
    const auto isAlarming = [&clock](const Row& row) {
        return !product::doubtAbout(row, clock.now()).isEmpty()
               || std::ranges::any_of(row.updates, &PackageUpdate::isSecurity);
    };
    std::vector<Column<Row>> columns;
    columns.push_back({.info = {.id = QStringLiteral("host"), .title = UpdatesPage::tr("Host")},
                       .text = [](const Row& row) { return row.node.value; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("updates"), .title = UpdatesPage::tr("Updates")},
         .text =
             [&clock](const Row& row) {
                 return product::pendingText(row, clock.now()).translated();
             },
         .sortValue = [](const Row& row) { return QVariant(qint64(row.updates.size())); },
         .tone =
             [isAlarming](const Row& row) { return isAlarming(row) ? Tone::Warn : Tone::Plain; },
         .glyph = [isAlarming](
                      const Row& row) { return isAlarming(row) ? Glyph::Triangle : Glyph::None; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("reboot"), .title = UpdatesPage::tr("Reboot")},
         .text = [](const Row& row) { return product::rebootText(row).translated(); },
         .tone = [](const Row& row) { return row.needsReboot() ? Tone::Warn : Tone::Plain; },
         .glyph = [](const Row& row) { return row.needsReboot() ? Glyph::Triangle : Glyph::None; },
         .toolTip = [](const Row& row) { return row.rebootReason.value_or(QString()); }});
    columns.push_back(
        {.info = {.id = QStringLiteral("product"), .title = UpdatesPage::tr("Product")},
         .text = &Row::product});
    columns.push_back({.info = {.id = QStringLiteral("os"),
                                .title = UpdatesPage::tr("Operating system"),
                                .stretch = true},
                       .text = &Row::os});
    columns.push_back(
        {.info = {.id = QStringLiteral("kernel"), .title = UpdatesPage::tr("Kernel"), .spare = 2},
         .text = &Row::kernel});
    columns.push_back({.info = {.id = QStringLiteral("index"),
                                .title = UpdatesPage::tr("Index refreshed"),
                                .spare = 1},
                       .text = [](const Row& row) {
                           return row.indexedAt ? dateTimeText(*row.indexedAt) : QString();
                       }});
    return columns;
}

} // namespace

UpdatesPage::UpdatesPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_survey(
          *this, context.clock,
          [this](service::ClusterService& of) {
              m_headline->setContent({Glyph::Turning, Tone::Accent, tr("Checking for updates…")});
              return m_context.upgrades.updates(of.status()->identity.id,
                                                std::exchange(m_refreshesIndex, false));
          },
          [this] { showSurvey(); }, kUpdatesReadEvery)
{
    const Theme& theme = context.theme;
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    m_headline = new HeadlineBar(theme, "updatesHeadline", this);
    column->addWidget(m_headline);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("updatesNotice"));
    column->addWidget(m_notice);
    m_model = new SnapshotTableModel<HostUpdates>(
        hostUpdateColumns(context.clock), [](const HostUpdates& row) { return row.node.value; },
        this);
    auto* card = new Card(theme, {}, this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("updateHostTable"));
    m_table->setAccessibleName(tr("Hosts"));
    m_table->setTable(m_model);
    m_table->setEmptyText(tr("The updates have not been loaded yet."), {});
    connect(m_table, &TableView::selectedIdsChanged, this, &UpdatesPage::refresh);
    card->add(m_table);
    column->addWidget(card);
    m_updates = new UpdatesCard(theme, tr("Pending updates"), this);
    m_updates->table().setObjectName(QStringLiteral("pendingUpdatesTable"));
    m_updates->table().setRowMenu([this](QMenu& menu, const QStringList& ids) {
        if (cluster() != nullptr) {
            addExclusionItem(menu, m_context, cluster()->status()->identity.id,
                             m_updates->packagesOf(ids));
        }
    });
    m_securityOnly = m_updates->offerChoice(this);
    column->addWidget(m_securityOnly);
    column->addWidget(m_updates);
    m_differencesCard = new Card(theme, tr("Differences between hosts"), this);
    m_differences =
        new CodeView(theme, CodeView::Mode::Text, kHostDifferenceLines, m_differencesCard);
    m_differences->setAccessibleName(tr("Differences between hosts"));
    m_differencesCard->add(m_differences);
    column->addWidget(m_differencesCard);
    column->addStretch(1);
}

void UpdatesPage::takeFocus() { m_table->setFocus(); }

QStringList UpdatesPage::hostsToPatch() const
{
    QStringList needy;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const HostUpdates& host = m_model->rowAt(row);
        if (product::needsPatching(host)
            || !product::doubtAbout(host, m_context.clock.now()).isEmpty()) {
            needy.append(host.node.value);
        }
    }
    return m_table->selectedIds().isEmpty() ? needy : m_table->selectedIds();
}

void UpdatesPage::onOtherCluster()
{
    m_refreshesIndex = false;
    m_survey.forget();
    m_updates->setChoice({});
    showSurvey();
}

void UpdatesPage::showEvent(QShowEvent* event)
{
    m_survey.askSoon(); // a run may have installed the updates
    Pane::showEvent(event);
}

void UpdatesPage::refresh()
{
    using enum BarAction::Rank;
    m_survey.keepUp(cluster());
    const bool mayChange = cluster() != nullptr && !cluster()->status()->readOnly;
    const QString readOnly = mayChange ? QString() : tr("The cluster is read-only");
    BarActions actions{{QStringLiteral("closeUpdatesButton"), tr("Back"),
                        [this] { Q_EMIT linkChosen(QStringLiteral("upgrade")); }, Beside},
                       {QStringLiteral("refreshIndexesButton"), tr("Refresh package indexes"),
                        [this] {
                            m_refreshesIndex = true;
                            m_survey.askSoon();
                            refresh();
                        },
                        Beside, readOnly, mayChange}};
    if (!m_procedure.isEmpty() && !hostsToPatch().isEmpty()) {
        actions.push_back(
            {QStringLiteral("patchHostsButton"), tr("Patch hosts…"), [this] { patchHosts(); },
             Primary, tr("Creates a plan for the selected hosts, or else for those that need it"),
             mayChange});
    }
    if (cluster() != nullptr) {
        actions.push_back(exclusionsAction(m_context, cluster()->status()->identity.id));
        if (const QStringList now = cluster()->clusterFile().excludedPackages;
            std::exchange(m_excluded, now) != now) {
            showPackages();
        }
    }
    m_headline->setActions(std::move(actions));
}

void UpdatesPage::patchHosts()
{
    WorkLink link{
        .procedure = m_procedure, .packages = m_updates->choice(), .stopsAtOptions = true};
    for (const QString& host : hostsToPatch()) {
        link.nodes.push_back(NodeId{host});
    }
    m_updates->setChoice({}); // it applies once
    Q_EMIT linkChosen(link.target());
}

UpdateSurvey UpdatesPage::knownHosts() const
{
    return m_survey.error() ? UpdateSurvey() : m_survey.value().value_or(UpdateSurvey());
}

void UpdatesPage::showPackages()
{
    m_updates->setRows(updateRows(knownHosts(), m_excluded, m_context.clock.now()));
    m_securityOnly->setVisible(!m_updates->isHidden() || m_securityOnly->isChecked());
}

void UpdatesPage::showSurvey()
{
    const TimePoint now = m_context.clock.now();
    const UpdateSurvey hosts = knownHosts();
    const bool isUrgent = !product::patchNews(hosts, now).parts().isEmpty();
    m_headline->setContent(
        {isUrgent ? Glyph::Triangle : Glyph::None, Tone::Warn,
         hosts.empty() ? QString() : product::updatesSentence(hosts, now).translated()});
    if (m_survey.error()) {
        m_notice->setError(*m_survey.error());
    } else {
        m_notice->setNotice(Glyph::Triangle, Tone::Warn,
                            translated(product::doubtsAbout(hosts, now)).join(u'\n'));
    }
    m_model->setRows(hosts);
    m_table->fitHeight(std::clamp(m_model->rowCount(), 2, kUpdateHostRowsMax));
    showPackages();
    TextList differences;
    std::ranges::transform(product::differencesBetween(hosts), std::back_inserter(differences),
                           &product::VersionDifference::text);
    m_differences->showText(translated(differences).join(u'\n'));
    m_differencesCard->setVisible(!differences.isEmpty());
    m_procedure = {};
    if (cluster() != nullptr && !hosts.empty()) {
        if (m_context.updates != nullptr) {
            m_context.updates->note(cluster()->status()->identity.id, hosts);
        }
        const SystemKind system = cluster()->status()->identity.system;
        const ProcedureId id = service::patchProcedureOf(system);
        if (std::ranges::count(m_context.upgrades.procedures(system), id, &procedure::Procedure::id)
            > 0) {
            m_procedure = id;
        }
    }
    refresh();
}

} // namespace quorate::ui
