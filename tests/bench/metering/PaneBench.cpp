// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/metering/PaneBench.h"

#include "app/screenshots/Scenes.h"
#include "tests/bench/support/Bench.h"
#include "tests/bench/support/Child.h"
#include "ui/metering/MeteringPane.h"
#include "ui/metering/SessionTable.h"

#include <QApplication>
#include <QLineEdit>

#include <ctime>

#include <unistd.h>

namespace quorate::bench {
namespace {

constexpr int kOpenings = 5;
constexpr int kFilters = 9;
constexpr int kMillionDays = 42; ///< have more than a million of the year's ten

void paintWhen(const std::function<bool()>& isThere)
{
    while (!isThere()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    QCoreApplication::processEvents(); // layout
    QCoreApplication::processEvents(); // paint
}

double threadMs()
{
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return double(used.tv_sec) * 1e3 + double(used.tv_nsec) / 1e6;
}

void addLimited(const char* figure, const Series& series, int most)
{
    series.print();
    addRow({.figure = QString::fromUtf8(figure),
            .ours = series.medianText(),
            .target = QStringLiteral("≤ %1 ms").arg(most),
            .met = series.median() <= most});
}

void changeFilters(ui::MeteringController& controller)
{
    Series series(QStringLiteral("another filter"), QStringLiteral("ms"));
    const QStringList products{QStringLiteral("CAD"), QStringLiteral("Office")};
    for (int round = 0; round < kFilters; ++round) {
        const report::UsageQuestion question{
            .days = 0, .only = {{metering::field::Product, {products[round % 2]}}}};
        series.add(millisecondsOf([&] {
            controller.ask(question);
            paintWhen([&] { return controller.board().selection.only == question.only; });
        }));
        paintWhen([&] { return controller.isWhole(); });
    }
    addLimited("Another filter over the whole year, until the chart is painted", series, 50);
}

void typeIntoFilter(ui::MeteringPane& pane)
{
    auto* table = pane.findChild<ui::SessionTable*>();
    bool isFilled = false;
    const QObject here;
    QObject::connect(&table->model(), &QAbstractItemModel::modelReset, &here,
                     [&] { isFilled = true; });
    pane.controller().ask({.days = kMillionDays});
    pane.focusFilter();
    paintWhen([&] { return std::exchange(isFilled, false); });
    Series series(QStringLiteral("a key in %1 sessions").arg(table->model().rowCount()),
                  QStringLiteral("ms"));
    for (const QChar key : QStringLiteral("user123")) {
        const double before = threadMs();
        table->findChild<QLineEdit*>()->insert(key);
        paintWhen([&] { return std::exchange(isFilled, false); });
        series.add(threadMs() - before);
    }
    addLimited("A million sessions: a key in the filter, on the window's thread", series, 16);
}

} // namespace

void measureMeteringPane(const QString& home)
{
    ui::Theme theme;
    scenes::Stage stage(theme, {});
    stage.context.home = home;
    Series opening(QStringLiteral("opening the pane"), QStringLiteral("ms"));
    std::unique_ptr<ui::MeteringPane> pane;
    for (int round = 0; round < kOpenings; ++round) {
        pane.reset();
        opening.add(millisecondsOf([&] {
            pane = std::make_unique<ui::MeteringPane>(stage.context, nullptr);
            pane->resize(1050, 700);
            pane->show();
            paintWhen([&] { return !pane->controller().board().steps.empty(); });
        }));
        paintWhen([&] { return pane->controller().isWhole(); });
        if (round == 0) {
            const double megabytes =
                double(procNumber(::getpid(), QStringLiteral("status"), "VmRSS")) * 1024 / 1e6;
            addRow({.figure = QStringLiteral("Memory of the window with all of them"),
                    .ours = figureText(megabytes) + QStringLiteral(" MB"),
                    .target = QStringLiteral("< 300 MB"),
                    .met = megabytes < 300});
        }
    }
    addLimited("Opening the pane, until the first chart is painted", opening, 200);
    changeFilters(pane->controller());
    typeIntoFilter(*pane);
}

} // namespace quorate::bench
