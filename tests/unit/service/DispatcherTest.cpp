// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of the outbox, one at a time. OutboxSimulationTest.cpp mixes the faults.
#include "core/service/alert/Dispatcher.h"

#include "core/service/alert/AlertCommand.h"
#include "core/service/alert/OutboxJson.h"
#include "core/service/alert/PoolWatch.h"
#include "tests/support/Test.h"

#include <list>

namespace quorate::service {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

class Dispatching : public testing::Test {
protected:
    struct Process {
        std::optional<Dispatcher> dispatcher{};
        std::vector<Need> sees{};
        std::vector<Dispatcher::Attempt> sending{};
        bool isWatcher = true;
        bool isRunning = true;
        bool canWrite = true;
    };

    Process& start(const QStringList& channels, AlertSender sender = {.isWatcher = true},
                   const Outbox& first = {})
    {
        Process& process = processes.emplace_back();
        process.isWatcher = sender.isWatcher;
        const auto replace = [this, &process](const QString& former,
                                              const QString& text) -> Result<bool> {
            if (!process.canWrite) {
                return fail(ErrorKind::Storage, u"store-failed"_s, {});
            }
            return former == stored && !(stored = text).isEmpty();
        };
        process.dispatcher.emplace(
            QString::number(processes.size()), clock,
            Dispatcher::Ports{
                .place = {[this] { return Result<QString>(stored); }, replace},
                .send = [&process](const auto& attempt) { process.sending.push_back(attempt); },
                .tell = [](const Alert&) {},
                .warn = [this](const Error& error) { warnings.append(error.code); }},
            first);
        for (const QString& channel : channels) {
            sender.channels.push_back({channel, AlertChannel::Resolutions::All});
        }
        process.dispatcher->setSender(sender);
        return process;
    }
    void answer(Process& process)
    {
        while (!process.sending.empty()) {
            for (const Dispatcher::Attempt& attempt : std::exchange(process.sending, {})) {
                const bool isAccepted = !refusing.contains(attempt.channel);
                if (isAccepted) {
                    got[attempt.channel].push_back(attempt.alert);
                }
                process.dispatcher->finish(attempt, isAccepted);
            }
        }
    }
    void pass(Millis time)
    {
        for (Millis passed{0}; passed < time; passed += Seconds(5)) {
            clock.advance(Seconds(5));
            for (Process& process : processes) {
                if (process.isRunning && process.isWatcher) {
                    process.dispatcher->observe(process.sees, process.sees, [](const Need& need) {
                        return !isUndoneWork(need);
                    });
                    answer(process);
                }
            }
        }
    }
    /// What the channel has got since the last call: "+id" for an alert, "-id" for its end.
    std::string take(const char* channel = "a")
    {
        QStringList words;
        for (const Alert& alert : std::exchange(got[QLatin1String(channel)], {})) {
            words.append((alert.resolvedAt ? u'-' : u'+') + alert.need.id);
        }
        return words.join(u' ').toStdString();
    }
    [[nodiscard]] Need need(Need::Kind kind, const QString& id, const QString& words = {}) const
    {
        return {.id = id,
                .kind = kind,
                .cluster = ClusterId{u"c"_s},
                .title = id,
                .text = words,
                .since = clock.now()};
    }
    [[nodiscard]] Need lost() const { return need(Need::Kind::Quorum, u"c/lost"_s); }

    ManualClock clock;
    QString stored;
    std::list<Process> processes;
    QStringList refusing;
    QStringList warnings;
    std::map<QString, std::vector<Alert>> got;
};

TEST_F(Dispatching, AStoppedRunAlertsOnceMoreWhenItBecomesAnOutage)
{
    Process& watcher = start({u"a"_s});
    watcher.sees = {need(Need::Kind::Run, u"c/run/1"_s)};
    for (const auto& [severity, sent] :
         {std::pair(Severity::Warning, "+c/run/1"), std::pair(Severity::Error, "+c/run/1"),
          std::pair(Severity::Warning, ""), std::pair(Severity::Error, "")}) {
        watcher.sees.front().severity = severity;
        pass(minutes(1));
        EXPECT_EQ(take(), sent);
    }
}

TEST_F(Dispatching, TroubleThatComesAndGoesIsOneAlertUntilItHasStayedAway)
{
    Process& monitor = start({u"a"_s});
    for (int flap = 0; flap < 10; ++flap) {
        monitor.sees = {lost()};
        pass(minutes(2));
        monitor.sees = {};
        pass(Seconds(10));
    }
    EXPECT_EQ(take(), "+c/lost");
    pass(Seconds(10));
    monitor.sees = {lost()};
    pass(Seconds(5));
    EXPECT_EQ(take(), "-c/lost +c/lost");
}

TEST_F(Dispatching, APoolIsToldOfOnceAtEachThreshold)
{
    Process& monitor = start({u"a"_s});
    const auto at = [&](int inUse) {
        monitor.sees = poolNeeds({{u"CAD"_s, 10, inUse}}, ClusterId{u"c"_s}, u"c"_s);
        pass(minutes(1));
        return take();
    };
    EXPECT_EQ(at(7), "");
    EXPECT_EQ(at(8), "+c/pool/CAD");
    EXPECT_EQ(at(9), "");
    EXPECT_EQ(at(10), "+c/pool/CAD/full");
    EXPECT_EQ(at(9), "");
    EXPECT_EQ(at(3), "-c/pool/CAD -c/pool/CAD/full");
    EXPECT_EQ(at(12), "+c/pool/CAD/full");
    EXPECT_EQ(at(9), "") << "it was full before";
}

TEST_F(Dispatching, ARunThatWaitsAgainIsNewAlsoWhenItNeverStoppedWaiting)
{
    Process& monitor = start({u"a"_s});
    const auto waits = [&](const QString& why) {
        monitor.sees = {need(Need::Kind::Run, u"c/run/1"_s, why)};
        pass(Seconds(5));
        return take();
    };
    EXPECT_EQ(waits(u"node-1 is silent."_s), "+c/run/1");
    EXPECT_EQ(waits(u"node-2 is silent."_s), "+c/run/1");
    monitor.sees = {};
    pass(Seconds(5));
    EXPECT_EQ(waits(u"node-2 is silent."_s), "+c/run/1") << "it was resumed, and has failed again";
}

TEST_F(Dispatching, ACertificateIsToldOnceAtEachReminderOverRestartsToo)
{
    const auto restartWith = [this](const QString& id) {
        clock.advance(hours(48));
        Process& monitor = start({u"a"_s});
        monitor.sees = {need(Need::Kind::Certificate, id)};
        pass(minutes(1));
        monitor.isRunning = false;
        return take();
    };
    EXPECT_EQ(restartWith(u"c/certificate/ab/30"_s), "+c/certificate/ab/30");
    EXPECT_EQ(restartWith(u"c/certificate/ab/30"_s), "");
    EXPECT_EQ(restartWith(u"c/certificate/ab/7"_s), "+c/certificate/ab/7");
}

TEST_F(Dispatching, ANewerVersionResolvesNothingAndOnlyThoseWhoAskAreTold)
{
    start({u"b"_s});
    Process& monitor = start({u"a"_s}, {.isWatcher = true, .reportsUpdates = true});
    monitor.sees = {need(Need::Kind::Updates, u"c/updates/etcd/1.1/"_s)};
    pass(minutes(1));
    monitor.sees = {need(Need::Kind::Updates, u"c/updates/etcd/1.2/"_s)};
    pass(minutes(1));
    monitor.isRunning = false;
    pass(minutes(5));
    EXPECT_EQ(take(), "+c/updates/etcd/1.1/ +c/updates/etcd/1.2/");
    monitor.isRunning = true;
    monitor.sees = {need(Need::Kind::Updates, u"c/updates/reboot"_s)};
    pass(minutes(1));
    EXPECT_EQ(take(), "+c/updates/reboot -c/updates/etcd/1.1/ -c/updates/etcd/1.2/");
    EXPECT_EQ(take("b"), "");
}

TEST_F(Dispatching, AWindowThatSeesTheClusterDoesNotResolveABlindMonitorsAlert)
{
    start({});
    start({u"a"_s}).sees = {need(Need::Kind::Access, u"c/ssh"_s)};
    pass(minutes(10));
    EXPECT_EQ(take(), "+c/ssh");
}

TEST_F(Dispatching, TheStopThatACommandCouldNotSendIsSentOnceByAMonitor)
{
    const Need stop = need(Need::Kind::Run, u"c/run/1"_s);
    Process& command = start({u"a"_s}, {});
    refusing = {u"a"_s};
    command.dispatcher->raise(stop);
    answer(command);
    command.dispatcher->leave();
    refusing.clear();
    start({u"a"_s, u"b"_s}).sees = {stop};
    pass(minutes(2));
    EXPECT_EQ(take(), "+c/run/1");
    EXPECT_EQ(take("b"), "+c/run/1");
}

TEST_F(Dispatching, ACorrectedChannelGetsWhatHasReachedNobody)
{
    Process& wrong = start({u"wrong"_s});
    refusing = {u"wrong"_s};
    wrong.sees = {lost()};
    pass(minutes(1));
    wrong.sees = {};
    pass(minutes(1));
    wrong.dispatcher->leave();
    wrong.isRunning = false;
    const Process& window = start({});
    pass(Seconds(5));
    EXPECT_TRUE(window.dispatcher->state().isFailing);
    start({u"a"_s});
    pass(Seconds(10));
    EXPECT_EQ(take(), "+c/lost -c/lost");
    EXPECT_EQ(window.dispatcher->state(), DeliveryState{.owed = 1});
}

TEST_F(Dispatching, ALateResolutionSaysThatTheTroubleHasReturned)
{
    Process& monitor = start({u"a"_s});
    monitor.sees = {lost()};
    pass(minutes(1));
    refusing = {u"a"_s};
    monitor.sees = {};
    pass(minutes(3));
    refusing.clear();
    monitor.sees = {lost()};
    pass(minutes(1));
    ASSERT_EQ(got[u"a"_s].size(), 3U);
    EXPECT_TRUE(toJson(got[u"a"_s].back()).contains("It has returned since."));
    EXPECT_EQ(take(), "+c/lost +c/lost -c/lost");
}

TEST_F(Dispatching, WhatWasSentWithoutTheStoreIsNotRepeatedWhenItWorksAgain)
{
    Process& monitor = start({u"a"_s});
    start({u"b"_s});
    pass(Seconds(5));
    monitor.canWrite = false;
    monitor.sees = {lost()};
    pass(minutes(3));
    EXPECT_EQ(take(), "+c/lost");
    monitor.canWrite = true;
    pass(minutes(1));
    monitor.isRunning = false;
    start({u"a"_s});
    pass(minutes(2));
    EXPECT_EQ(take(), "-c/lost");
    EXPECT_EQ(take("b"), "+c/lost -c/lost");
    EXPECT_EQ(warnings, QStringList{u"store-failed"_s});
}

TEST_F(Dispatching, AFullOutboxDropsTheOldestAndSaysSo)
{
    Outbox full;
    for (std::size_t number = 0; number < Outbox::kAlertsMax; ++number) {
        const QString name = u"run-%1"_s.arg(number);
        full.alerts.push_back(
            {.key = name,
             .need = need(Need::Kind::RunEnded, name),
             .raisedAt = clock.now(),
             .entries = {{u"gone"_s, {}}, {u"a"_s, {.got = OutboxEntry::Got::Alert}}}});
    }
    Process& monitor = start({u"a"_s}, {.isWatcher = true}, full);
    monitor.sees = {lost()};
    pass(Seconds(5));
    ASSERT_GE(got[u"a"_s].size(), 2U);
    const QJsonObject notice = alertFacts(got[u"a"_s].at(1));
    EXPECT_EQ(notice[u"kind"], u"alerts-dropped"_s);
    EXPECT_TRUE(notice[u"text"].toString().contains(u"The oldest: run-0."));
    EXPECT_EQ(take(), "+c/lost +alerts-dropped");
    EXPECT_EQ(warnings, QStringList{u"alert-dropped"_s});

    clock.advance(Outbox::kOwedMax);
    pass(Seconds(5));
    EXPECT_EQ(take(), "+alerts-dropped");
    EXPECT_EQ(monitor.dispatcher->state(), (DeliveryState{.dropped = 500, .hasJustDropped = true}));
}

TEST_F(Dispatching, WhatEarlierReleasesOnlyRememberedIsNotSentAgain)
{
    const Need stop = need(Need::Kind::Run, u"c/run/1"_s, u"It failed."_s);
    Process& monitor =
        start({u"a"_s}, {.isWatcher = true},
              legacyOutbox({}, uR"({"c/certificate/ab/30": "2027-01-01T00:00:00Z"})"_s,
                           eventOf(stop) + QString(64, u'0')));
    monitor.sees = {stop, need(Need::Kind::Certificate, u"c/certificate/ab/30"_s)};
    pass(minutes(1));
    monitor.sees = {};
    pass(minutes(1));
    ASSERT_EQ(got[u"a"_s].size(), 1U);
    EXPECT_EQ(got[u"a"_s].front().key, legacyKey(stop));
    EXPECT_EQ(take(), "-c/run/1");
}

TEST_F(Dispatching, AnAttemptThatHangsIsFailingBeforeItsTimeIsUp)
{
    const Process& window = start({});
    Process& command = start({u"a"_s}, {});
    command.dispatcher->raise(lost());
    pass(Seconds(10));
    EXPECT_FALSE(window.dispatcher->state().isFailing);
    pass(Seconds(5));
    EXPECT_TRUE(window.dispatcher->state().isFailing);
    answer(command);
    pass(Seconds(5));
    EXPECT_FALSE(window.dispatcher->state().isFailing);
}

TEST_F(Dispatching, ADamagedOutboxIsReportedOnceAndWhatCanBeReadIsSent)
{
    const QString owed = uR"({"key": "k", "need": {"id": "owed"}, "raisedAt": 9223372036854775807,
        "entries": [{"channel": "a", "failures": 2147483647, "dueAt": -9223372036854775807}]})"_s;
    for (const QString& damaged :
         {uR"({"alerts": [{)"_s, u"[]"_s, uR"({"alerts": 1})"_s, QString(64, QChar(0)),
          uR"({"alerts": [%1, %1]})"_s.arg(owed),
          uR"({"alerts": [null, {"key": "x"}, %1], "senders": [7]})"_s.arg(owed)}) {
        processes.clear();
        stored = damaged;
        start({u"a"_s}).sees = {lost()};
        const Process& window = start({});
        pass(minutes(1));
        EXPECT_EQ(take(),
                  std::string(damaged.contains(owed) ? "+owed " : "") + "+c/lost +alerts-dropped")
            << damaged.toStdString();
        EXPECT_EQ(window.dispatcher->state(),
                  (DeliveryState{.dropped = 1, .hasJustDropped = true}));
        EXPECT_FALSE(outboxFrom(stored).value().isDamaged);
    }
}

} // namespace
} // namespace quorate::service
