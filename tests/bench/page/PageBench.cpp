// SPDX-License-Identifier: GPL-3.0-or-later
// How long the window takes to show a change of a run on 300 nodes (docs/benchmarks.md).
#include "app/screenshots/Scenes.h"
#include "tests/bench/support/Bench.h"
#include "tests/fixtures/ManyWorkers.h"
#include "ui/upgrade/UpgradePane.h"

#include <QAbstractButton>
#include <QApplication>

namespace quorate::bench {
namespace {

constexpr int kWorkers = 300;
constexpr int kBatch = 30;
constexpr int kUpdates = 15;
constexpr double kNoticedMs = 100; ///< a person notices a longer delay

/// In each update, one more worker is done and the next one begins.
void measureUpdates(scenes::Stage& stage, const QString& figure)
{
    Series series(figure, u"ms"_s);
    for (int update = 0; update < kUpdates; ++update) {
        run::RunView view = fixtures::runInBatches(kWorkers, kWorkers / 2 + update, kBatch);
        series.add(millisecondsOf([&] {
            stage.runs.update(std::move(view));
            QCoreApplication::processEvents();
            stage.window->repaint();
        }));
    }
    series.print();
    addRow({.figure = figure,
            .ours = series.medianText(),
            .target = u"≤ %1 ms"_s.arg(kNoticedMs),
            .met = series.median() <= kNoticedMs});
}

} // namespace
} // namespace quorate::bench

int main(int argc, char** argv)
{
    using namespace quorate;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    ui::Theme theme;
    theme.install(app);
    scenes::Stage stage(theme, {fixtures::manyWorkers(bench::kWorkers)});
    const run::RunView first = fixtures::runInBatches(bench::kWorkers, 1, bench::kBatch);
    stage.runs.add(first);
    stage.window->resize(1366, 768);
    stage.window->show();
    stage.window->showPane(u"upgradePane"_s);
    stage.window->upgradePane().showRun(first.id);
    QCoreApplication::processEvents();
    bench::measureUpdates(stage, u"An update of the run's page, with 300 nodes"_s);
    for (const QString& name : {u"runStepsFold"_s, u"runTimelineFold"_s, u"runDetailsFold"_s}) {
        stage.window->findChild<QAbstractButton*>(name)->setChecked(true);
    }
    bench::measureUpdates(stage, u"The same with every section open"_s);
    return 0;
}
