// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/ClusterHeader.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/team/OtherRuns.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/QuorumBanner.h"

#include <QHBoxLayout>
#include <QTabBar>
#include <QVBoxLayout>

#include <iterator>
#include <utility>

namespace quorate::ui {
namespace {

service::RunViewPtr runOfCluster(const service::RunService& runs,
                                 const service::ClusterStatus& status)
{
    const auto active = runs.activeRun(status.identity.id);
    return active ? runs.view(*active) : nullptr;
}

void withdrawAllClear(quorum::Assessment& state, const Text& warning)
{
    const bool isWell = state.state == quorum::ClusterState::Quorate;
    state.sentence.rest = Text::sentences(
        {warning, isWell && state.ready == state.voters ? Text() : state.sentence.rest});
    state.state = isWell ? quorum::ClusterState::AtRisk : state.state;
}

QuorumBannerText bannerWithRun(const service::RunService& runs, service::ClusterStatus status,
                               TimePoint now)
{
    const service::RunViewPtr view = runOfCluster(runs, status);
    if (const Text warning = service::otherWorkWarning(status); !warning.isEmpty()) {
        withdrawAllClear(status.assessment, warning);
    }
    if (view == nullptr) {
        return bannerOf(status, now);
    }
    const bool hasStopped = view->phase == run::RunPhase::Paused;
    std::vector<NodeId> planned = view->nodesDown;
    if (view->nodeOut) {
        planned.push_back(*view->nodeOut);
    }
    quorum::Assessment& state = status.assessment;
    if (!hasStopped && !view->isNodeOverdue && view->nodesSilent.empty() && !planned.empty()
        && state.ready < state.voters) {
        state.sentence = quorum::assess(*status.snapshot, status.assessedAt, {}, planned).sentence;
    }
    if (const auto taken = voterTakenByRun(runs, status);
        taken && state.verdictOf(*taken)->state == quorum::VoterState::Ready) {
        const Text note = hasStopped
                              ? Text::tr("A run has stopped on %1. Keep the other nodes in service")
                              : Text::tr("A run is working on %1, which may go offline at any "
                                         "time. Keep the other nodes in service");
        withdrawAllClear(state, note.arg(state.verdictOf(*taken)->name));
    }
    return bannerOf(status, now);
}

} // namespace

std::optional<NodeId> voterTakenByRun(const service::RunService& runs,
                                      const service::ClusterStatus& status)
{
    const service::RunViewPtr view = runOfCluster(runs, status);
    if (view == nullptr || status.assessment.voters < 2) {
        return std::nullopt;
    }
    std::optional<NodeId> node = view->nodeOut;
    if (const run::StepView* step = run::currentStep(*view);
        !node && step != nullptr && view->stepNumber > 1 && view->phase == run::RunPhase::Running) {
        const run::StepView& before = *std::prev(step);
        const bool hasPassed =
            before.kind == procedure::StepKind::Gate && before.state == run::StepState::Done;
        node = hasPassed ? before.node : std::nullopt;
    }
    return node && status.assessment.verdictOf(*node) != nullptr ? node : std::nullopt;
}

ClusterHeader::ClusterHeader(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("clusterHeader"));
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(12), theme.px(20), 0);
    column->setSpacing(theme.px(8));
    auto* row = new QHBoxLayout;
    row->setSpacing(theme.px(10));
    m_name = new ElidedLabel(theme, {}, this);
    m_name->setTextStyle(TextStyle::Title);
    m_name->setObjectName(QStringLiteral("clusterName"));
    m_tag = new TagLabel(theme, {}, Tone::Muted, this);
    m_tag->setObjectName(QStringLiteral("environmentTag"));
    m_where = new ElidedLabel(theme, {}, this);
    m_where->setTone(Tone::Muted);
    m_where->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // the name has priority
    row->addWidget(m_name);
    row->addWidget(m_tag);
    row->addWidget(m_where, 1);
    column->addLayout(row);
    m_banner = new QuorumBanner(theme, this);
    m_banner->setObjectName(QStringLiteral("quorumBanner"));
    column->addWidget(m_banner);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("clusterNotice"));
    m_tabs = new QTabBar(this);
    m_tabs->setObjectName(QStringLiteral("paneTabs"));
    m_tabs->setAccessibleName(tr("Tabs"));
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    column->addWidget(m_tabs);
    connect(&context.runs, &service::RunService::runsChanged, this, &ClusterHeader::refresh);
    connect(&context.runs, &service::RunService::runChanged, this, &ClusterHeader::refresh);
}

void ClusterHeader::setCluster(service::ClusterService* cluster)
{
    if (m_cluster != nullptr) {
        disconnect(m_cluster, nullptr, this, nullptr);
    }
    if (std::exchange(m_cluster, cluster) != cluster) {
        m_banner->reserveSecondLine(false);
    }
    if (m_cluster != nullptr) {
        connect(m_cluster, &service::ClusterService::statusChanged, this, &ClusterHeader::refresh);
    }
    refresh();
}

void ClusterHeader::refresh()
{
    if (m_cluster == nullptr) {
        m_name->setText(tr("No cluster"));
        m_tag->setVisible(false);
        m_where->setText({});
        m_banner->setText(
            {.head = tr("Not connected"),
             .rest = QStringLiteral(". ") + tr("Connect to a cluster to see its quorum.")});
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
        return;
    }
    const auto status = m_cluster->status();
    m_name->setText(clusterName(m_context.clusters, status->identity));
    const StateMark tag = markOf(status->identity.environment);
    m_tag->setTag(tag.word.toUpper(), tag.tone);
    m_tag->setVisible(!tag.word.isEmpty());
    const char* const platform = factsOf(status->identity.platform).title;
    const systems::DefinitionPtr definition = factsOf(status->identity.platform).hasDefinitions
                                                  ? m_cluster->platform().capabilities().definition
                                                  : nullptr;
    m_where->setText(
        dotted({definition ? definition->title
                : status->identity.system == SystemKind::Generic && *platform != '\0'
                    ? QString::fromUtf8(platform)
                    : displayName(status->identity.system).translated(),
                status->identity.address,
                status->practice ? tr("simulated, %1× speed").arg(status->speed) : QString()}));
    if (m_context.runs.activeRun(status->identity.id)
        || service::otherRunUnderWay(*status)) { // the room is kept when the run ends
        m_banner->reserveSecondLine(true);
    }
    m_banner->setText(bannerWithRun(m_context.runs, *status, m_context.clock.now()));
    refreshNotice(*status);
}

void ClusterHeader::refreshNotice(const service::ClusterStatus& status)
{
    const QString readOnly =
        tr("Read-only mode is on. To make changes, turn it off in the Cluster menu.");
    const TextList debts = service::openObligations(m_context.runs.runs(), status.identity.id);
    if (!debts.isEmpty()) {
        // Obligations can stay open for a long time, so they must not hide the read-only notice.
        constexpr qsizetype kTasksNamedMax = 2;
        const QString open =
            debts.size() > kTasksNamedMax
                ? tr("%1 cleanup tasks are pending. They are listed under Pending cleanup.")
                      .arg(debts.size())
                : tr("Pending cleanup: %1").arg(Text::join(debts, ", ").translated());
        m_notice->setNotice(Glyph::Flag, Tone::Warn,
                            status.readOnly ? open + QLatin1Char('\n') + readOnly : open);
    } else if (status.readOnly) {
        m_notice->setNotice(Glyph::Lock, Tone::Muted, readOnly);
    } else {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    }
}

} // namespace quorate::ui
