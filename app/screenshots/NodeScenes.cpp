// SPDX-License-Identifier: GPL-3.0-or-later
// Restarting nodes, and what the node table says in an outage.
#include "app/screenshots/Scenes.h"

#include "tests/fixtures/CancelledRestart.h"

namespace quorate::scenes {
namespace {

QWidget* showEtcdPane(std::unique_ptr<Stage>& stage, ui::Theme& theme,
                      const service::ClusterStatus& status, const char* pane)
{
    stage = std::make_unique<Stage>(theme, fleet(status));
    fixtures::equipEtcd(stage->clusters.at(0), stage->upgrades, {});
    stage->clusters.at(0).offline().hostsSay = QString();
    stage->clusters.at(0).setStatus(status);
    stage->window->showPane(QLatin1String(pane));
    return stage->window.get();
}

QWidget* showRestartRun(std::unique_ptr<Stage>& stage, ui::Theme& theme, const run::RunView& view)
{
    showEtcdPane(stage, theme, fixtures::runningEtcd(), "upgradePane");
    stage->runs.add(view);
    stage->window->showRun(view.id);
    return stage->window.get();
}

QWidget* restartableNodes(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showEtcdPane(stage, theme, fixtures::runningEtcd(), "nodesPane");
}

QWidget* nodesInOutage(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showEtcdPane(stage, theme, fixtures::etcdWithoutQuorum(), "nodesPane");
}

QWidget* overviewWithoutQuorum(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showEtcdPane(stage, theme, fixtures::etcdWithoutQuorum(), "overviewPane");
}

QWidget* damagedMember(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showEtcdPane(stage, theme, fixtures::etcdWithDamagedMember(), "overviewPane");
}

QWidget* restartPaused(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showRestartRun(stage, theme, fixtures::pausedRestart());
}

QWidget* restartCancelled(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    return showRestartRun(stage, theme, fixtures::cancelledRestart());
}

} // namespace

std::vector<Scene> nodeScenes()
{
    return {{QStringLiteral("nodes-restart"), restartableNodes},
            {QStringLiteral("nodes-outage"), nodesInOutage},
            {QStringLiteral("overview-without-quorum"), overviewWithoutQuorum},
            {QStringLiteral("overview-damaged-member"), damagedMember},
            {QStringLiteral("run-paused-on-request"), restartPaused},
            {QStringLiteral("run-cancelled"), restartCancelled}};
}

} // namespace quorate::scenes
