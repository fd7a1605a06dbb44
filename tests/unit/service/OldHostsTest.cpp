// SPDX-License-Identifier: GPL-3.0-or-later
// What quoratectl of release 0.6 left on and beside hosts behind the stand-in for ssh. Each archive
// in tests/golden/store has the home with its definition, and the hosts without their leases and
// records of runs. Never regenerate them.
#include "tests/support/StandInHosts.h"
#include "tests/unit/service/ReleaseArchive.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::service {
namespace {

class HostsOfRelease8e7712d8 : public testing::Test {
protected:
    void expectDone(const char* command) const
    {
        test::ChildProcess process;
        process.setEnvironment(u"QUORATE_ALERT_COMMAND"_s,
                               uR"(sh -c ". $STAND_IN_HOSTS/channel.sh")"_s);
        process.start(test::buildPath(u"bin/quoratectl"_s),
                      test::text(command).split(u' ') << u"--home"_s << hosts.path("home"));
        EXPECT_EQ(process.waitForEnd(Seconds(120)), 0)
            << (process.output() + process.errors()).toStdString();
    }
    /// "KIND KEY" of each alert about undone work in a file of the channel.
    [[nodiscard]] QStringList refusalsIn(const char* file) const
    {
        QStringList alerts;
        for (const QByteArray& line : hosts.read(file).split('\n')) {
            const QJsonObject alert = QJsonDocument::fromJson(line).object();
            if (alert[u"kind"] == u"refused"_s || alert[u"resolves"] == u"refused"_s) {
                alerts.append(alert[u"kind"].toString() + u' ' + alert[u"key"].toString());
            }
        }
        return alerts;
    }

    const test::StandInHosts hosts;
};

/// The worker b was done. 0.6 was killed while the batch of c and d was being renewed, and their
/// jobs have ended since. Each job appends its name to the file "events".
TEST_F(HostsOfRelease8e7712d8, AnInterruptedBatchResumesWithoutRepeatingAJob)
{
    ASSERT_NO_FATAL_FAILURE(test::unpackRelease("8e7712d8-batch", hosts.path(".")));
    hosts.write("channel.sh", "cat >/dev/null\n");
    ASSERT_EQ(hosts.read("c/events"), "cordon\nrenew\n");
    expectDone("run resume");
    EXPECT_EQ(hosts.read("b/events"), "renew\n");
    EXPECT_EQ(hosts.read("c/events"), "cordon\nrenew\nuncordon\n");
    EXPECT_EQ(hosts.read("d/events"), "cordon\nrenew\nuncordon\n");
}

/// With c down, 0.6 refused `upgrade --yes` and then `patch --yes`. The alert command, channel.sh,
/// took the first alert into "received". It failed for the second, whose attempts are in "refused".
TEST_F(HostsOfRelease8e7712d8, RefusalsAreDeliveredAndThenResolvedEachByItsOwnWork)
{
    ASSERT_NO_FATAL_FAILURE(test::unpackRelease("8e7712d8-alerts", hosts.path(".")));
    const QString upgrade = refusalsIn("received").value(0).section(u' ', 1);
    const QString patch = refusalsIn("refused").value(0).section(u' ', 1);
    ASSERT_NE(upgrade, patch);
    for (const char* file : {"received", "c/down", "a/outdated"}) {
        ASSERT_TRUE(QFile::remove(hosts.path(file))) << file;
    }

    expectDone("patch --yes");
    QStringList expected{u"refused "_s + patch, u"resolved "_s + patch};
    EXPECT_EQ(refusalsIn("received"), expected);

    hosts.write("b/version", "1.1\n");
    hosts.write("c/version", "1.1\n");
    expectDone("upgrade --procedure pool-install --to 1.1 --accept mixed-versions --yes");
    expected.append(u"resolved "_s + upgrade);
    EXPECT_EQ(refusalsIn("received"), expected);
}

} // namespace
} // namespace quorate::service
