// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "core/domain/KeptNode.h"
#include "core/service/alert/UpdateWatch.h"
#include "tests/fixtures/UnpatchedEtcd.h"

namespace quorate::ui {
namespace {

/// A Patroni cluster on PostgreSQL 15, whose hosts offer 17.
class MajorUpgradeWindow : public WindowFixture {
protected:
    void TearDown() override
    {
        window.reset();
        m_watch.reset();
        WindowFixture::TearDown();
    }

    /// The last node reports these facts.
    void show(const std::map<QString, QString>& facts, const QString& pane)
    {
        service::ClusterStatus status = fixtures::runningEtcd();
        status.identity.system = SystemKind{u"patroni"_s};
        auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
        snapshot->nodes.back().last->self.facts.insert(facts.begin(), facts.end());
        status.snapshot = snapshot;
        open(status);
        fixtures::equipEtcd(clusters->at(0), upgrades, {});
        clusters->at(0).offline().able.staging = true;
        for (const NodeRecord& node : snapshot->nodes) {
            HostUpdates host = parseHostUpdates(node.id, u"installed=postgresql-15 15.20"_s, true);
            host.indexedAt = clock.now();
            host.packages = {{.component = {.id = u"postgresql"_s,
                                            .title = u"PostgreSQL"_s,
                                            .seriesNumbers = 1,
                                            .seriesProcedure = ProcedureId{kUpgrade}},
                              .name = u"postgresql-15"_s,
                              .installed = u"15.20"_s,
                              .newerSeries = {u"17"_s}}};
            upgrades.survey.push_back(host);
        }
        m_watch = std::make_unique<service::UpdateWatch>(*clusters, upgrades, runs, clock);
        m_watch->note(status.identity.id, upgrades.survey);
        context->updates = m_watch.get();
        window = std::make_unique<MainWindow>(*context);
        window->showCluster(status.identity.id);
        window->showPane(pane);
        window->show();
    }

    bool shows(const QString& text)
    {
        return test::waitUntil([&] {
            return std::ranges::any_of(window->findChildren<QLabel*>(), [&](const QLabel* label) {
                return label->isVisible() && label->text().contains(text);
            });
        });
    }

    QAbstractButton* button(const QString& title)
    {
        const auto all = window->findChildren<QAbstractButton*>();
        const auto found = std::ranges::find_if(all, [&](const QAbstractButton* each) {
            return each->isVisible() && each->text() == title;
        });
        return found == all.end() ? nullptr : *found;
    }

    /// The procedure whose plan the button asks for.
    QString plannedBy(const QString& title)
    {
        QAbstractButton* found = button(title);
        if (found == nullptr) {
            return {};
        }
        found->click();
        const bool isAsked = test::waitUntil([&] { return !upgrades.asked.empty(); });
        return isAsked ? upgrades.asked.back().procedure.value : QString();
    }

    static constexpr QLatin1String kUpgrade{"patroni-major-upgrade"};

private:
    std::unique_ptr<service::UpdateWatch> m_watch;
};

std::map<QString, QString> keptFacts()
{
    return {{kKeptPrefix + u"version"_s, u"PostgreSQL 15"_s}, {kKeptPrefix + u"since"_s, u"1"_s}};
}

TEST_F(MajorUpgradeWindow, OffersOnlyTheRehearsalAtFirst)
{
    show({}, u"upgradePane"_s);
    ASSERT_TRUE(shows(u"PostgreSQL 15 → 17"_s));
    EXPECT_EQ(button(u"Upgrade…"_s), nullptr);
    EXPECT_EQ(plannedBy(u"Rehearse…"_s), u"patroni-major-rehearsal");
    EXPECT_EQ(upgrades.asked.at(0).parameters.at(u"version"_s), u"17");
}

TEST_F(MajorUpgradeWindow, OffersTheUpgradeWithTheRehearsalsResult)
{
    show({{kRehearsalPrefix + u"version"_s, u"17"_s},
          {kRehearsalPrefix + u"result"_s, u"about 9 s"_s}},
         u"upgradePane"_s);
    ASSERT_TRUE(shows(u"Expected outage: about 9 s"_s));
    EXPECT_EQ(plannedBy(u"Upgrade…"_s), kUpgrade);
}

TEST_F(MajorUpgradeWindow, OverviewFinishes)
{
    show(keptFacts(), u"overviewPane"_s);
    ASSERT_TRUE(shows(u"kv-3 has been kept on PostgreSQL 15 for"_s));
    EXPECT_EQ(plannedBy(u"Finish upgrade…"_s), u"patroni-major-finish");
}

TEST_F(MajorUpgradeWindow, OverviewRollsBack)
{
    show(keptFacts(), u"overviewPane"_s);
    ASSERT_TRUE(shows(u"loses every write since the upgrade"_s));
    EXPECT_EQ(plannedBy(u"Roll back…"_s), u"patroni-major-rollback");
}

} // namespace
} // namespace quorate::ui
