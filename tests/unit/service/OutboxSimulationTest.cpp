// SPDX-License-Identifier: GPL-3.0-or-later
// Real dispatchers share an outbox, while problems, receivers and processes do what a seed says.
// The verdict comes only from what the receivers see. QUORATE_SEEDS sets the number of seeds.
#include "core/service/alert/AlertCommand.h"
#include "core/service/alert/Dispatcher.h"
#include "tests/support/Test.h"

#include <array>
#include <list>
#include <random>

namespace quorate::service {
namespace {

constexpr int kDailySeeds = 60;
constexpr int kStormSeconds = 900; ///< faults happen until then, and all is well afterwards
constexpr int kCalmSeconds = 240;
constexpr int kHangSeconds = 60;
constexpr int kPromptSeconds = 60;
constexpr std::array kSimulatedChannels{"command-a", "webhook-b", "webhook-c"};

class AlertWorld {
public:
    explicit AlertWorld(unsigned seed)
        : m_random(seed)
    {
        for (int number = 0; number < 6; ++number) {
            const int begin = between(10, kStormSeconds - 200);
            m_problems.push_back({u"c/down/%1"_s.arg(number), begin, begin + between(10, 200)});
        }
        for (std::size_t index = 0; index < kSimulatedChannels.size(); ++index) {
            Receiver& receiver = m_receivers[QLatin1String(kSimulatedChannels.at(index))];
            receiver.rejected = oneIn(2) ? m_problems.at(index).id : QString();
        }
        // The first has no channel, like a window with the default settings.
        m_slots = {{},
                   {.channels = {u"command-a"_s}},
                   {.channels = {u"command-a"_s, u"webhook-b"_s}},
                   {.channels = {oneIn(2) ? u"webhook-b"_s : u"command-a"_s, u"webhook-c"_s}}};
    }

    /// Returns the broken promises.
    QStringList run()
    {
        for (m_second = 0; m_second < kStormSeconds + kCalmSeconds; ++m_second) {
            m_clock.advance(Seconds(1));
            changeReceivers();
            for (Slot& slot : m_slots) {
                changeProcess(slot);
                work(slot);
            }
            checkPromptness();
        }
        checkEnd();
        return m_broken;
    }

    std::map<std::string, int> happened; ///< to prove that the faults occur

private:
    enum class Mode { Accepts, Fails, Answers429, Hangs };
    struct Problem {
        QString id{};
        int begin = 0;
        int end = 0;
        std::optional<int> seenAt{};
    };
    /// An alert or its resolution, at one receiver.
    struct Message {
        int attempts = 0;
        int accepted = 0;
        int unknown = 0; ///< attempts whose outcome the sender could not record in time
    };
    struct Receiver {
        Mode mode = Mode::Accepts;
        QString rejected{}; ///< it answers 400 to this problem throughout the storm
        std::optional<int> knownSince{};
        int readySince = 0; ///< since then it accepts, and a process has run that has it
        std::map<QString, std::array<Message, 2>> messages{};
        std::map<QString, QString> keys{};
    };
    struct Request {
        Dispatcher::Attempt attempt{};
        int endsAt = 0;
        bool isDelivered = false;
        bool isUnknown = false;
    };
    struct Slot {
        QStringList channels{};
        std::shared_ptr<Dispatcher> dispatcher{}; ///< null: it is not running
        std::list<Request> requests{};
        std::vector<Need> sees{};
        int suspendedUntil = 0;
        int nextTick = 0;
        bool isViewOld = false;
        bool isBusy = false;
    };

    int between(int low, int high) { return low + int(m_random() % unsigned(high - low + 1)); }
    bool oneIn(int count) { return between(1, count) == 1; }
    [[nodiscard]] bool isStorm() const { return m_second < kStormSeconds; }
    [[nodiscard]] bool isRunning(const Slot& slot) const
    {
        return slot.dispatcher && slot.suspendedUntil <= m_second;
    }
    [[nodiscard]] TimePoint timeAt(int second) const { return m_start + Seconds(second + 1); }
    void expect(bool isKept, const char* promise, const QString& channel, const QString& problem)
    {
        if (!isKept) {
            m_broken.append(
                u"%1 (%2 to %3, at %4 s)"_s.arg(QLatin1String(promise), problem, channel)
                    .arg(m_second));
        }
    }

    void changeReceivers()
    {
        for (auto& [id, receiver] : m_receivers) {
            if (!isStorm()) {
                receiver.mode = Mode::Accepts;
            } else if (oneIn(receiver.mode == Mode::Accepts ? 200 : 70)) {
                receiver.mode =
                    receiver.mode == Mode::Accepts ? Mode(between(1, 3)) : Mode::Accepts;
            }
            const bool isServed =
                std::ranges::any_of(m_slots, [this, &channel = id](const Slot& slot) {
                    return isRunning(slot) && slot.channels.contains(channel);
                });
            if (receiver.mode != Mode::Accepts || !isServed) {
                receiver.readySince = m_second + 1;
            }
        }
    }

    void changeProcess(Slot& slot)
    {
        if (!slot.dispatcher) {
            if (!isStorm() || oneIn(m_second < 10 ? 3 : 60)) {
                start(slot);
            }
            return;
        }
        // A fault is most telling while a request is under way.
        if (!isStorm() || !oneIn(slot.requests.empty() ? 300 : 20)) {
            return;
        }
        for (Request& request : slot.requests) {
            loseOutcome(request);
        }
        if (oneIn(2)) {
            ++happened["kill"];
            slot = {.channels = slot.channels};
            return;
        }
        ++happened["suspension"];
        slot.suspendedUntil = std::min(m_second + between(5, 400), kStormSeconds);
        slot.isViewOld = true;
    }

    void start(Slot& slot)
    {
        const auto replace = [this](const QString& former, const QString& text) {
            // Another process may write between this one's read and its write.
            if (Slot& other = m_slots.at(std::size_t(between(0, 3)));
                oneIn(4) && isRunning(other)) {
                tick(other);
            }
            if (former != m_stored) {
                ++happened["conflict"];
                return Result<bool>(false);
            }
            m_stored = text;
            return Result<bool>(true);
        };
        slot.dispatcher = std::make_shared<Dispatcher>(
            QString::number(++m_started), m_clock,
            Dispatcher::Ports{
                .place = {[this] { return Result<QString>(m_stored); }, replace},
                .send = [this, &slot](const auto& attempt) { receive(slot, attempt); },
                .tell = [](const Alert&) {},
                .warn = [this](const Error& error) { m_broken.append(error.code); }});
        AlertSender sender{.isWatcher = true};
        for (const QString& channel : slot.channels) {
            sender.channels.push_back({channel, AlertChannel::Resolutions::All});
            Receiver& receiver = m_receivers[channel];
            receiver.knownSince = receiver.knownSince.value_or(m_second);
        }
        slot.dispatcher->setSender(sender);
    }

    void work(Slot& slot)
    {
        if (!isRunning(slot)) {
            return;
        }
        for (auto request = slot.requests.begin(); request != slot.requests.end();) {
            if (request->endsAt > m_second) {
                ++request;
                continue;
            }
            slot.isBusy = true;
            slot.dispatcher->finish(request->attempt, request->isDelivered);
            slot.isBusy = false;
            request = slot.requests.erase(request);
        }
        if (m_second >= slot.nextTick) {
            slot.nextTick = m_second + 5;
            look(slot);
            tick(slot);
        }
    }

    /// A process that wakes up has its old view at first. Each one words a problem differently.
    void look(Slot& slot)
    {
        if (std::exchange(slot.isViewOld, false)) {
            return;
        }
        slot.sees.clear();
        for (Problem& problem : m_problems) {
            if (problem.begin <= m_second && m_second < problem.end) {
                problem.seenAt = problem.seenAt.value_or(m_second);
                slot.sees.push_back({.id = problem.id,
                                     .kind = Need::Kind::Node,
                                     .cluster = ClusterId{u"c"_s},
                                     .text = slot.channels.join(u' '),
                                     .since = timeAt(problem.begin)});
            }
        }
    }

    void tick(Slot& slot)
    {
        if (!std::exchange(slot.isBusy, true)) {
            slot.dispatcher->observe(slot.sees, slot.sees, [](const Need&) { return true; });
            slot.isBusy = false;
        }
    }

    Message& messageOf(const Dispatcher::Attempt& attempt)
    {
        return m_receivers[attempt.channel].messages[attempt.alert.need.id].at(
            attempt.alert.resolvedAt ? 1 : 0);
    }

    void loseOutcome(Request& request)
    {
        if (!std::exchange(request.isUnknown, true)) {
            ++messageOf(request.attempt).unknown;
        }
    }

    void receive(Slot& slot, const Dispatcher::Attempt& attempt)
    {
        check(attempt);
        const Receiver& receiver = m_receivers[attempt.channel];
        Message& message = messageOf(attempt);
        ++message.attempts;
        Request request{.attempt = attempt, .endsAt = m_second + between(1, 3)};
        if (isStorm() && receiver.rejected == attempt.alert.need.id) {
            ++happened["400"];
            request.endsAt += oneIn(2) ? kHangSeconds : 0;
        } else if (receiver.mode == Mode::Hangs) {
            ++happened["hang"];
            request.endsAt = m_second + kHangSeconds;
            message.accepted += between(0, 1);
            loseOutcome(request);
        } else if (receiver.mode == Mode::Accepts) {
            happened["repeat"] += message.accepted;
            ++message.accepted;
            request.isDelivered = true;
        } else {
            ++happened[receiver.mode == Mode::Fails ? "failure" : "429"];
        }
        slot.requests.push_back(request);
    }

    void check(const Dispatcher::Attempt& attempt)
    {
        const Alert& alert = attempt.alert;
        const Problem& problem = *std::ranges::find(m_problems, alert.need.id, &Problem::id);
        Receiver& receiver = m_receivers[attempt.channel];
        const auto& [raised, resolved] = receiver.messages[problem.id];
        const auto promise = [&](bool isKept, const char* what) {
            expect(isKept, what, attempt.channel, problem.id);
        };
        promise(receiver.keys.try_emplace(problem.id, alert.key).first->second == alert.key,
                "one key");
        promise(messageOf(attempt).accepted <= messageOf(attempt).unknown,
                "a repeat only after an unknown outcome");
        if (alert.resolvedAt) {
            promise(raised.accepted > 0, "the alert comes first");
            promise(m_second >= problem.end, "resolved only after the end");
            return;
        }
        promise(resolved.attempts == 0, "no alert after its resolution");
        if (m_second - problem.seenAt.value_or(m_second) > kPromptSeconds) {
            ++happened["late"];
            promise(
                alertFacts(alert).value(u"text").toString().contains(toIso(timeAt(problem.begin))),
                "a late alert says when it happened");
        }
    }

    /// Neither a rejected alert nor a process that stands still may hold up another alert.
    void checkPromptness()
    {
        for (const Problem& problem : m_problems) {
            if (problem.seenAt != m_second - kPromptSeconds) {
                continue;
            }
            for (auto& [channel, receiver] : m_receivers) {
                if (receiver.readySince <= problem.seenAt && receiver.rejected != problem.id) {
                    ++happened["prompt"];
                    expect(receiver.messages[problem.id][0].accepted > 0, "within a minute",
                           channel, problem.id);
                }
            }
        }
    }

    void checkEnd()
    {
        for (const Problem& problem : m_problems) {
            for (auto& [channel, receiver] : m_receivers) {
                const auto& [raised, resolved] = receiver.messages[problem.id];
                const bool isOwed = problem.seenAt && receiver.knownSince < problem.end;
                expect(!isOwed || raised.accepted > 0, "the alert arrives", channel, problem.id);
                expect(raised.accepted == 0 || resolved.accepted > 0, "the resolution arrives",
                       channel, problem.id);
            }
        }
        expect(m_slots.front().dispatcher->state() == DeliveryState{}, "nothing stays owed", {},
               {});
    }

    std::mt19937 m_random;
    ManualClock m_clock;
    TimePoint m_start = m_clock.now();
    int m_second = 0;
    int m_started = 0;
    QString m_stored;
    std::vector<Problem> m_problems;
    std::map<QString, Receiver> m_receivers;
    std::vector<Slot> m_slots;
    QStringList m_broken;
};

TEST(OutboxSimulation, EachChannelGetsEachAlertAndThenItsResolution)
{
    const int wanted = qEnvironmentVariableIntValue("QUORATE_SEEDS");
    const int seeds = wanted > 0 ? wanted : kDailySeeds;
    std::map<std::string, int> happened;
    for (int seed = 1; seed <= seeds; ++seed) {
        AlertWorld world{unsigned(seed)};
        const QStringList broken = world.run();
        EXPECT_TRUE(broken.isEmpty()) << "seed " << seed << ": " << broken.first().toStdString();
        for (const auto& [what, count] : world.happened) {
            happened[what] += count;
        }
    }
    std::cout << seeds << " seeds: " << testing::PrintToString(happened) << '\n';
    for (const char* what : {"400", "429", "conflict", "failure", "hang", "kill", "late", "prompt",
                             "repeat", "suspension"}) {
        EXPECT_GT(happened[what], 0) << what;
    }
}

} // namespace
} // namespace quorate::service
