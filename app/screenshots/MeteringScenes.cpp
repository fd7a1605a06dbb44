// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/screenshots/Scenes.h"

#include "core/base/NewFile.h"
#include "tests/fixtures/FixtureUsage.h"
#include "tests/fixtures/Workbooks.h"
#include "ui/common/table/TableView.h"
#include "ui/metering/ImportDialog.h"
#include "ui/metering/MeteringPane.h"
#include "ui/metering/PoolDialog.h"
#include "ui/metering/UsageWords.h"

#include <QCoreApplication>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

namespace quorate::scenes {
namespace {

using fixtures::UsageWish;

void processUntil(const std::function<bool()>& isThere)
{
    while (!isThere()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents); // an answer arrives
    }
}

report::UsageDataPtr withFiles(report::UsageData data)
{
    data.files = {{QStringLiteral("CAD"), {QStringLiteral("usage.csv")}},
                  {QStringLiteral("Terminal emulator, production"), {QStringLiteral("lmgrd.log")}}};
    return std::make_shared<const report::UsageData>(std::move(data));
}

/// The metering pane with injected data. Waits until the pane has its results.
Scene usageScene(const char* name, const UsageWish& wish, int days)
{
    return {QString::fromLatin1(name),
            [=](std::unique_ptr<Stage>& stage, ui::Theme& theme) -> QWidget* {
                stage = std::make_unique<Stage>(theme, fleet(fixtures::hostAccess()));
                stage->window->showPane(QStringLiteral("meteringPane"));
                auto* pane = stage->window->findChild<ui::MeteringPane*>();
                if (wish.days == 0) {
                    return stage->window.get();
                }
                pane->controller().ask({.days = days});
                UsageWish made = wish;
                made.until = stage->clock.now();
                pane->controller().setData(withFiles(*fixtures::usageData(made)));
                processUntil([pane] { return pane->controller().isWhole(); });
                return stage->window.get();
            }};
}

/// The pane with its sessions grouped by `title`, which fills the table with this name.
Scene groupScene(const char* name, const QString& title, const char* table)
{
    return {QString::fromLatin1(name),
            [=](std::unique_ptr<Stage>& stage, ui::Theme& theme) -> QWidget* {
                QWidget* window = usageScene("", {.days = 7}, 7).build(stage, theme);
                window->setAttribute(Qt::WA_DontShowOnScreen);
                window->show(); // folded tables are computed only while they are visible
                window->findChild<ui::MeteringPane*>()->focusFilter();
                QMenu* menu =
                    window->findChild<QPushButton*>(QStringLiteral("groupButton"))->menu();
                Q_EMIT menu->aboutToShow();
                const QList<QAction*> items = menu->actions();
                (*std::ranges::find(items, title, &QAction::text))->trigger();
                const auto* view = window->findChild<ui::TableView*>(QLatin1String(table));
                processUntil([view] { return view->proxy()->rowCount() > 0; });
                return window;
            }};
}

QWidget* limitDialog(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    QWidget* window = usageScene("", {.days = 7}, 7).build(stage, theme);
    ui::MeteringController& controller = window->findChild<ui::MeteringPane*>()->controller();
    auto* dialog = new ui::PoolDialog(stage->context, controller,
                                      controller.board().facts.pools.back(), window);
    dialog->setAttribute(Qt::WA_DontShowOnScreen);
    dialog->show();
    const auto* meaning = dialog->findChild<QLabel*>(QStringLiteral("poolMeaning"));
    processUntil([meaning] { return !meaning->text().isEmpty(); });
    return dialog;
}

Scene importScene(const char* name, const char* file, const QByteArray& bytes,
                  const metering::ReadOptions& options)
{
    return {QString::fromLatin1(name),
            [=](std::unique_ptr<Stage>& stage, ui::Theme& theme) -> QWidget* {
                stage = std::make_unique<Stage>(theme, fleet(fixtures::hostAccess()));
                stage->folder = std::make_unique<QTemporaryDir>();
                const QString path = stage->folder->filePath(QString::fromLatin1(file));
                static_cast<void>(saveFile(path, bytes));
                auto* dialog = new ui::ImportDialog(stage->context, metering::Zone(), path,
                                                    {options}, stage->window.get());
                dialog->setAttribute(Qt::WA_DontShowOnScreen);
                dialog->show();
                while (!dialog->controller().preview()) {
                    QCoreApplication::processEvents( // scenes have no event loop of their own
                        QEventLoop::WaitForMoreEvents);
                }
                return dialog;
            }};
}

} // namespace

std::vector<Scene> meteringScenes()
{
    constexpr auto kUnknownHeaders = "Who;Arrived;Left;Tool;Site\n"
                                     "berta;02.03.2026 08:12;02.03.2026 11:40;CAD;Ulm\n"
                                     "bert;02.03.2026 08:30;02.03.2026 17:05;CAD;Ulm\n"
                                     "eva;02.03.2026 09:01;;CAD;Berlin\n"
                                     "jan;unknown;02.03.2026 12:00;CAM;Berlin\n";
    return {
        usageScene("metering-empty", {.days = 0}, 30),
        usageScene("metering-week", {.days = 21}, 7),
        usageScene("metering", {.days = 200, .peak = 76, .growth = 0.9}, 30),
        usageScene("metering-year", {.days = 365, .peak = 40, .growth = 0.9}, 365),
        usageScene("metering-over", {.days = 60, .peak = 118}, 30),
        usageScene("metering-gap", {.days = 60, .gapFrom = 40}, 30),
        groupScene("metering-hosts", metering::Names().titleOf(metering::field::Host).translated(),
                   "hostTable"),
        groupScene("metering-peaks", ui::periodWords(metering::Period::Day), "peakTable"),
        {QStringLiteral("metering-pool"), limitDialog},
        importScene("metering-import", "march.csv", kUnknownHeaders, {.zone = metering::Zone()}),
        importScene("metering-import-chosen", "march.csv", kUnknownHeaders,
                    {.zone = metering::Zone(),
                     .columns = {{QStringLiteral("user"), QStringLiteral("Who")},
                                 {QStringLiteral("start"), QStringLiteral("Arrived")},
                                 {QStringLiteral("end"), QStringLiteral("Left")},
                                 {QStringLiteral("product"), QStringLiteral("Tool")},
                                 {QStringLiteral("Site"), QStringLiteral("Site")}}}),
        importScene(
            "metering-import-sheets", "march.xlsx",
            test::workbook({{"Usage", "User|Product|Start|Duration\neva|CAD|2026-03-02 09:01|=90"},
                            {"Contracts", "Product|Start|End\nCAD|2026-01-01|2026-12-31"}}),
            {.zone = metering::Zone(), .sheets = {QStringLiteral("Usage")}}),
    };
}

} // namespace quorate::scenes
