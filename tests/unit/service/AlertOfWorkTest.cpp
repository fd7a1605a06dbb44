// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/WorkFixture.h"

#include "core/service/Services.h"
#include "core/service/alert/AlertNews.h"
#include "core/service/alert/Alerts.h"
#include "core/service/alert/WorkAlerts.h"
#include "core/service/work/Choice.h"
#include "tests/support/TempDir.h"

namespace quorate::service {
namespace {

using procedure::Work;
using procedure::WorkKind;
using testing::ElementsAre;

class UndoneWork : public WorkFixture {
protected:
    /// Whether `done` resolves the alert that `raise` has raised.
    bool resolves(const std::function<void(Alerts&)>& raise, const Work& done)
    {
        const test::TempDir home;
        const auto services = Services::open({.home = home.path(), .useKeychain = false}).value();
        std::vector<bool> resolutions;
        QObject::connect(&services->runAlerts(), &Alerts::reported, [&](const Alert& alert) {
            resolutions.push_back(alert.resolvedAt.has_value());
        });
        raise(services->runAlerts());
        EXPECT_THAT(resolutions, ElementsAre(false));
        reportWork(services->runAlerts(), cluster.status().get(), done, std::nullopt);
        return resolutions.size() == 2;
    }
    bool resolves(const Work& refused, const Work& done)
    {
        const Error why = makeError(ErrorKind::Precondition, u"checks-failed"_s, u"No"_s);
        return resolves(
            [&](Alerts& alerts) { reportWork(alerts, cluster.status().get(), refused, why); },
            done);
    }
    Work asked(WorkKind kind, const char* component, const char* to)
    {
        return workAskedFor(kind, {.to = test::text(to), .component = test::text(component)},
                            upgrades.shipped);
    }
};

TEST_F(UndoneWork, IsResolvedOnlyByTheSameWork)
{
    const Work minor = asked(WorkKind::Upgrade, "PostgreSQL", "latest");
    const Work major = asked(WorkKind::Upgrade, "postgresql", "17");
    const Work rehearsal = asked(WorkKind::Rehearse, "postgresql", "17");
    const Work patroni = asked(WorkKind::Upgrade, "patroni", "latest");
    EXPECT_FALSE(resolves(minor, patroni));
    EXPECT_FALSE(resolves(minor, rehearsal));
    EXPECT_FALSE(resolves(major, rehearsal));
    EXPECT_FALSE(resolves(major, minor));
    EXPECT_FALSE(resolves(patroni, Work{WorkKind::Patch}));
    EXPECT_TRUE(resolves(major, major));
    EXPECT_TRUE(resolves(rehearsal, major));
    EXPECT_TRUE(resolves(patroni, asked(WorkKind::Upgrade, "", "4.0.7")));
    EXPECT_TRUE(
        resolves(asked(WorkKind::Upgrade, "postgresql", "71"), shipped("major-upgrade").work));
    EXPECT_TRUE(resolves(shipped("major-finish").work, shipped("major-rollback").work));
    EXPECT_FALSE(resolves(shipped("major-finish").work, minor));
    const RunViewPtr inWindow = runs.view(addRun("update-postgresql"));
    EXPECT_TRUE(resolves(minor, workDoneBy(*inWindow, *cluster.status(), {}).value()));
}

TEST_F(UndoneWork, SaysWhichWorkItIs)
{
    const auto title = [this](const char* name) {
        return undoneWorkNeed(shipped(name).work, {}, nullptr).title.english().section(u' ', 5);
    };
    EXPECT_EQ(title("upgrade"), u"upgrade");
    EXPECT_EQ(title("patch-os"), u"patch");
    EXPECT_EQ(title("major-rollback"), u"upgrade (rollback, postgresql)");
}

TEST_F(UndoneWork, AnAlertOfRelease06IsResolvedByAnyUpgrade)
{
    const auto raise = [this](Alerts& alerts) {
        alerts.raise({.id = undoneWorkId(cluster.status()->identity.id.value, u"upgrade"_s)});
    };
    EXPECT_TRUE(resolves(raise, asked(WorkKind::Upgrade, "postgresql", "latest")));
    EXPECT_FALSE(resolves(raise, asked(WorkKind::Rehearse, "postgresql", "17")));
}

} // namespace
} // namespace quorate::service
