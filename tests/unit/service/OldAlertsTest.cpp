// SPDX-License-Identifier: GPL-3.0-or-later
// In tests/golden/store/release-0af48196-alerts.tar.xz, `quoratectl monitor --alert-updates` of 0.5
// watched four clusters behind the stand-in for ssh, and was stopped with five alerts open. Its
// channels were a command and a webhook on loopback in PagerDuty's format.
//   home/      its store, without the webhook's settings and CA, and the definition of the clusters
//   a/ to e/   the hosts, with the files that cause the trouble
//   sent.json  each request that the webhook got, with the status of the response
// The alerts, by cluster and hosts:
//   lost (a)     majority-lost
//   pair (b, c)  node-down, which the webhook refused
//   aging (d)    updates and certificate-ends
//   stopped (e)  run-waits, which the quoratectl that drove the run had sent
// Never regenerate it. The tests write only to the store as 0.5 left it, and then judge by what the
// channels receive, so that they hold however alerts are stored later.
#include "tests/support/StandInHosts.h"
#include "tests/transport/FakeServer.h"
#include "tests/unit/service/ReleaseArchive.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlDatabase>
#include <QSqlQuery>

namespace quorate::service {
namespace {

using test::text;

class OldAlerts : public testing::Test {
protected:
    /// The keys of PagerDuty's events, by "CLUSTER KIND".
    using Keys = std::multimap<std::string, std::string>;

    void SetUp() override
    {
        ASSERT_NO_FATAL_FAILURE(test::unpackRelease("0af48196-alerts", hosts.path(".")));
        // Hosts of one name would be one machine, whose updates are listed once.
        hosts.write("remote/uname", "#!/bin/sh\necho \"${HOST##*/}\"\n");
        QFile::setPermissions(hosts.path("remote/uname"), QFile::ReadOwner | QFile::ExeOwner);
        server.onRequest([](const test::FakeRequest&, QSslSocket* socket) {
            test::FakeServer::answer(socket, 202, {});
        });
        // The variables would choose PagerDuty's format only for PagerDuty's own address.
        editStore(text("INSERT OR REPLACE INTO settings VALUES ('alerts/format', 'pagerduty'), "
                       "('alerts/webhook', '%1'), ('alerts/routing-key', '%2'), "
                       "('alerts/command', 'tee -a \"%3\"')")
                      .arg(server.url(text("/v2/enqueue")).toString(), QString(32, u'k'),
                           hosts.path("commands")));
        // Discovery has found the certificate in the folder where the hosts were at the time.
        editStore(text("DELETE FROM settings WHERE key = 'system/watched/found/d/'"));
    }

    void editStore(const QString& statement) const
    {
        const QString connection = text("old-alerts");
        {
            QSqlDatabase store = QSqlDatabase::addDatabase(text("QSQLITE"), connection);
            store.setDatabaseName(hosts.path("home/quorate.db"));
            ASSERT_TRUE(store.open());
            QSqlQuery query(store);
            EXPECT_TRUE(query.exec(statement) && query.numRowsAffected() > 0)
                << statement.toStdString();
        }
        QSqlDatabase::removeDatabase(connection);
    }
    /// After a long time without a watcher, 0.5 itself takes the same trouble for news.
    void pretendItWasJustStopped() const
    {
        const QString now = text("strftime('%Y-%m-%dT%H:%M:%fZ', 'now')");
        editStore(text("UPDATE settings SET value = json_set(value, '$.at', ") + now
                  + text(") WHERE key = 'alerts/open'"));
        editStore(text("UPDATE settings SET value = (SELECT json_group_object(told.key, ") + now
                  + text(") FROM json_each(settings.value) AS told) WHERE key = 'alerts/told'"));
    }

    void start(test::ChildProcess& process, const QStringList& words) const
    {
        process.start(test::buildPath(text("bin/quoratectl")),
                      words + QStringList{text("--home"), hosts.path("home")});
    }
    void call(const QStringList& words) const
    {
        test::ChildProcess process;
        start(process, words);
        EXPECT_EQ(process.waitForEnd(), 0) << (process.output() + process.errors()).toStdString();
    }
    void trustWebhook() const
    {
        hosts.write("ca.pem", authority.certificate().toPem());
        call({text("cert"), text("ca"), hosts.path("ca.pem")});
    }
    void startMonitor()
    {
        start(monitor,
              {text("monitor"), text("--alert-updates"), text("--metrics"), hosts.path("metrics")});
    }
    /// It delivers what is on its way first.
    void stopMonitor()
    {
        monitor.terminate();
        EXPECT_EQ(monitor.waitForEnd(), 0) << monitor.errors().toStdString();
    }
    [[nodiscard]] bool monitorSees(const char* gauge) const
    {
        return QString::fromUtf8(hosts.read("metrics")).contains(QRegularExpression(text(gauge)));
    }

    static void addKey(Keys& keys, const QJsonValue& event, const char* action)
    {
        if (event[u"event_action"] == text(action)) {
            const QJsonValue facts = event[u"payload"][u"custom_details"];
            const QString kind = facts[u"resolves"].toString(facts[u"kind"].toString());
            keys.emplace((facts[u"cluster"].toString() + u' ' + kind).toStdString(),
                         event[u"dedup_key"].toString().toStdString());
        }
    }
    [[nodiscard]] Keys received(const char* action) const
    {
        Keys keys;
        for (const test::FakeRequest& request : server.requests()) {
            addKey(keys, QJsonDocument::fromJson(request.body).object(), action);
        }
        return keys;
    }
    /// Matches an entry of `Keys` that has the key which 0.5 sent.
    [[nodiscard]] auto asSent(const char* alert) const
    {
        Keys keys;
        for (const auto& request : QJsonDocument::fromJson(hosts.read("sent.json")).array()) {
            addKey(keys, request.toObject().value(u"body"), "trigger");
        }
        const auto found = keys.find(alert);
        return testing::Pair(alert, found == keys.end() ? "never sent" : found->second);
    }

    /// Ends every trouble, and returns the keys of the resolutions.
    Keys resolveAll()
    {
        constexpr std::size_t kOpenAlerts = 5;
        for (const char* cause : {"a/down", "c/down", "d/outdated", "e/fails"}) {
            EXPECT_TRUE(QFile::remove(hosts.path(cause))) << cause;
        }
        hosts.write("d/server.pem", authority.issue({.toDays = 300}).certificate.toPem());
        trustWebhook();
        call({text("run"), text("retry"), text("--cluster"), text("stopped")});
        startMonitor();
        test::waitUntil([this] { return received("resolve").size() >= kOpenAlerts; }, kPatience);
        stopMonitor();
        return received("resolve");
    }

    static constexpr Millis kPatience = Seconds(45); ///< a resolution waits for 15 s of calm

    test::StandInHosts hosts;
    const test::TestAuthority authority{text("Hooks")};
    test::FakeServer server{authority.issue()};
    test::ChildProcess monitor;
};

TEST_F(OldAlerts, OnlyTheRefusedOneIsSentAgain)
{
    pretendItWasJustStopped();
    trustWebhook();
    startMonitor();
    ASSERT_TRUE(test::waitUntil(
        [this] {
            return monitorSees(R"(quorate_serving\{cluster="lost"\} 0)")
                   && monitorSees(R"(quorate_pending_security_updates\{cluster="aging".*\} 1)")
                   && monitorSees(R"(quorate_certificate_expiry\w*\{cluster="aging".*\} \d)")
                   && received("trigger").contains("pair node-down");
        },
        kPatience))
        << (hosts.read("metrics") + monitor.errors()).toStdString();

    // By the time that a new trouble is reported, the old ones would have been.
    hosts.write("b/down", "");
    test::waitUntil([this] { return received("trigger").contains("pair majority-lost"); },
                    kPatience);
    stopMonitor();
    EXPECT_THAT(received("trigger"),
                testing::UnorderedElementsAre(asSent("pair node-down"),
                                              testing::Key("pair majority-lost")));
    EXPECT_THAT(received("resolve"), testing::IsEmpty());
    const QByteArray commands = hosts.read("commands");
    EXPECT_EQ(commands.count('\n'), 1) << commands.toStdString();
}

TEST_F(OldAlerts, AreResolvedWithTheKeysThatWereSent)
{
    EXPECT_THAT(resolveAll(), testing::UnorderedElementsAre(
                                  asSent("lost majority-lost"), asSent("pair node-down"),
                                  asSent("aging certificate-ends"), asSent("stopped run-waits"),
                                  testing::Key("aging updates")));
    const QByteArray commands = hosts.read("commands");
    EXPECT_EQ(commands.count(R"("kind":"resolved")"), 5) << commands.toStdString();
}

TEST_F(OldAlerts, TheOneOfUpdatesIsResolvedWithTheKeyThatWasSent)
{
    EXPECT_THAT(resolveAll(), testing::Contains(asSent("aging updates")));
}

} // namespace
} // namespace quorate::service
