// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/screenshots/Scenes.h"

#include "ui/common/table/TableView.h"

namespace quorate::scenes {
namespace {

QWidget* runsOfAllClusters(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    stage = std::make_unique<Stage>(theme, fleet(fixtures::gatewayProd()));
    int number = 90;
    const auto add = [&](run::RunView view, const ClusterIdentity& cluster, int hoursAgo,
                         const Text& users) {
        view.id = RunId{QString::number(++number)};
        view.cluster = cluster;
        view.startedAt = fixtures::sceneTime() - std::chrono::hours(hoursAgo);
        stage->runs.plans[view.id].ticket = u"CHG-"_s + view.id.value;
        stage->runs.users[view.id] = users;
        stage->runs.add(std::move(view));
    };
    const Text served = Text::tr("Served");
    const ClusterIdentity removed{.id = ClusterId{u"9c41e0"_s}, .name = u"edge-test"_s};
    stage->runs.removedClusters.push_back(removed.id);
    run::RunView reverted = fixtures::runSucceeded();
    reverted.rolledBackBy = RunId{u"1"_s};
    reverted.isRolledBack = true;
    add(fixtures::runSucceeded(), fixtures::hostAccess().identity, 2000, served);
    add(fixtures::runSucceeded(), removed, 410, served);
    add(reverted, fixtures::hostAccess().identity, 243, served);
    add(fixtures::runSucceeded(), fixtures::gatewayProd().identity, 74,
        Text::tr("Interrupted for %1").arg(u"7.0 s"_s));
    add(fixtures::runPausedWrongVersion(), fixtures::keysEmea().identity, 1, served);
    stage->window->showPane(u"runsPane"_s);
    stage->window->findChild<ui::TableView*>(u"allRunsTable"_s)->selectId(u"94"_s);
    return stage->window.get();
}

} // namespace

std::vector<Scene> runListScenes() { return {{u"runs"_s, runsOfAllClusters}}; }

} // namespace quorate::scenes
