// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/FixtureUsage.h"
#include "tests/support/TempDir.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/metering/ImportDialog.h"
#include "ui/metering/MeteringPane.h"

#include <QComboBox>
#include <QMenu>
#include <QPushButton>

namespace quorate::ui {

using test::text;

/// The metering pane on its own.
class Metering : public testing::Test {
protected:
    void open(const fixtures::UsageWish& wish)
    {
        pane = std::make_unique<MeteringPane>(context, nullptr);
        pane->resize(1280, 700);
        pane->show();
        if (wish.days > 0) {
            pane->controller().setData(fixtures::usageData(wish));
            settle();
        }
    }
    void settle()
    {
        ASSERT_TRUE(test::waitUntil([this] { return pane->controller().isWhole(); }));
        test::drainEvents();
    }
    template <typename T>
    T& find(const char* name)
    {
        return *pane->findChild<T*>(QString::fromLatin1(name));
    }
    /// Chooses an entry of the menu with this name, or of a button's menu.
    void choose(const char* name, int at)
    {
        const auto* button = pane->findChild<QPushButton*>(text(name));
        QMenu* menu = button != nullptr ? button->menu() : &find<QMenu>(name);
        Q_EMIT menu->aboutToShow();
        menu->actions().at(at)->trigger();
    }
    /// Opens the preview of a file.
    void preview(const char* name, const QByteArray& bytes)
    {
        ASSERT_TRUE(test::waitUntil([this] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            return importDialog() == nullptr;
        }));
        dialogs.fileAnswers.push_back(home.write(text(name), bytes));
        find<QAbstractButton>("importUsageButton").click();
        ASSERT_TRUE(test::waitUntil([this] {
            return importDialog() != nullptr && importDialog()->controller().preview();
        }));
    }
    ImportDialog* importDialog() { return pane->findChild<ImportDialog*>(); }
    /// Confirms the preview and waits for this many sessions in all.
    void confirmImport(std::size_t sessions)
    {
        ASSERT_TRUE(
            test::waitUntil([this] { return find<QAbstractButton>("importButton").isEnabled(); }));
        find<QAbstractButton>("importButton").click();
        ASSERT_TRUE(test::waitUntil([&] {
            return pane->controller().data()
                   && pane->controller().data()->sessions.sessions().size() == sessions;
        }));
        settle();
    }
    void pick(const char* name, int at)
    {
        auto& combo = find<QComboBox>(name);
        combo.setCurrentIndex(at);
        Q_EMIT combo.activated(at);
        Q_EMIT combo.textActivated(combo.currentText());
    }
    /// Three at once in February, two in March, four from the first moment of April on.
    void openThreeMonths()
    {
        context.home = home.path();
        open({.days = 0});
        QByteArray rows = "user,host,product,start,end\n";
        for (const auto& [day, users] :
             {std::pair("02-28", 3), {"03-01", 1}, {"03-31", 2}, {"04-01", 4}}) {
            for (int user = 0; user < users; ++user) {
                rows +=
                    text("u%1,h,P,2025-%2 00:00,2025-%2 23:00\n").arg(user).arg(text(day)).toUtf8();
            }
        }
        pane->controller().importFile(home.write(text("u.csv"), rows),
                                      {.zone = pane->controller().zone()});
        ASSERT_TRUE(test::waitUntil([&] { return pane->controller().board().facts.peak == 4; }));
    }
    QString exported(int table)
    {
        QFile file(home.path(text("%1.csv").arg(table)));
        dialogs.fileAnswers.push_back(file.fileName());
        choose("csvMenu", table);
        EXPECT_TRUE(test::waitUntil([&] { return file.exists(); })
                    && file.open(QIODevice::ReadOnly));
        return QString::fromUtf8(file.readAll());
    }
    /// Unfolds the sessions and groups them.
    void groupBy(const char* title)
    {
        pane->focusFilter();
        QMenu* menu = find<QPushButton>("groupButton").menu();
        Q_EMIT menu->aboutToShow();
        const QList<QAction*> items = menu->actions();
        const auto item = std::ranges::find(items, text(title), &QAction::text);
        ASSERT_NE(item, items.end()) << title;
        (*item)->trigger();
    }
    QString headline() { return find<HeadlineBar>("usageHeadline").text(); }
    QString findings() { return find<TextLabel>("usageFindings").text(); }

    Theme theme;
    DialogsFake dialogs;
    ManualClock clock{fixtures::sceneTime()};
    fixtures::FixtureRegistry clusters{{fixtures::gatewayProd()}};
    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    service::ActivityFeed activity;
    test::TempDir home;
    service::Attention attention{clusters, runs, clock};
    service::Timeline timeline{clusters, runs, clock, service::Timeline::Keep{}};
    UiContext context{.theme = theme,
                      .dialogs = dialogs,
                      .clock = clock,
                      .clusters = clusters,
                      .upgrades = upgrades,
                      .runs = runs,
                      .activity = activity,
                      .attention = attention,
                      .timeline = timeline,
                      .evidence = {},
                      .userName = text("ops1")};
    std::unique_ptr<MeteringPane> pane;
};

} // namespace quorate::ui
