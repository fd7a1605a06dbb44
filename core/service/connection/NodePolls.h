// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Overload.h"
#include "core/domain/ClusterFile.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/platform/Platform.h"
#include "core/platform/feature/Pulses.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <stop_token>
#include <vector>

namespace quorate::service {

/// Polls each node of a cluster independently: a slow node never delays another, and each response
/// is applied as it arrives. Responses to superseded requests are dropped; a gap
/// (Clock::awakeSince) supersedes all requests. Responsive nodes are polled together, so that their
/// responses are assessed and shown in one pass. Lives on the platform's thread.
///
/// If the platform offers Pulses, a node that has responded rests: it gets a pulse at each
/// foreground interval, and a poll after a change or when the processor budget allows one.
class NodePolls final : public QObject {
    Q_OBJECT
public:
    struct Limits {
        Millis foreground = Seconds(2);  ///< docs/limits.md, k9s
        Millis background = Seconds(10); ///< docs/limits.md, IBM COSS
        /// Response timeout. A node that hangs is noticed after this plus the poll interval. Our
        /// own choice.
        Millis answer{2500};
        /// If longer, the timeout until a node's first result, which includes logging in.
        Millis first{0};
        Millis namedAfter = Seconds(2);   ///< delay before `waiting`
        bool rests = false;               ///< see platform::restAfterPoll
        std::function<bool()> isAtWork{}; ///< while true, pulses do not replace polls
        /// Counts the nodes that the whole program polls in the foreground. Many small clusters
        /// are polled no more often than one large one.
        std::size_t* crowd = nullptr;
    };

    NodePolls(platform::Platform& platform, const Clock& clock,
              const std::vector<ClusterFileNode>& nodes, Limits limits, QObject* parent = nullptr);
    ~NodePolls() override;

    void start();
    void setForeground(bool foreground);
    [[nodiscard]] const std::vector<NodeRecord>& records() const { return m_records; }
    /// The same, but while this computer is overloaded, a response that is overdue has that error.
    [[nodiscard]] std::vector<NodeRecord> shownRecords() const;
    /// When a poll last waited for this computer.
    [[nodiscard]] TimePoint delayedAt() const { return m_delayedAt; }
    [[nodiscard]] bool isEveryNodeTried() const;
    [[nodiscard]] bool isAnyReachable() const;
    [[nodiscard]] bool isAnyUnderWay() const;
    /// True if a poll is due within half a second, or started less than half a second ago.
    [[nodiscard]] bool isAnswerNear() const;
    /// Polls every node now; resolves when a fresh poll of each has succeeded or failed.
    [[nodiscard]] Async<bool> pollAll();
    /// Takes the response to somebody else's poll, such as a run's, in place of the next one.
    void adopt(const Observation& seen, TimePoint askedAt);
    /// Polls the resting nodes soon, and then at intervals that double.
    void hurry();

Q_SIGNALS:
    void changed(); ///< a record has changed
    /// Names the nodes whose first result is late; empty once none is left.
    void waiting(const quorate::Text& what);

private:
    struct Poll {
        int generation = 0; ///< numbers the current or latest request
        int answered = 0;   ///< generation of the last completed request
        TimePoint startedAt{};
        TimePoint dueAt{}; ///< when `next` fires, if it is active; while resting, the earliest poll
        std::stop_source stop{std::nostopstate};
        QTimer* next = nullptr;
        QTimer* limit = nullptr; ///< times one part of the response timeout
        int partsLeft = 0;
        TimePoint partSince{};
        FairTimeout fairness{};
        bool isAdopted = false;
        bool signedInLate = false; ///< sign-in was still in progress at the last timeout
        std::optional<platform::PollBaseline> resting{};
        bool awaitsPulse = false;
        [[nodiscard]] bool isUnderWay() const { return answered != generation; }
    };
    struct Waiter {
        std::vector<int> generations;
        Resolver<bool> resolver;
    };

    void ask(std::size_t index);
    bool noticeGap();
    void onAnswer(std::size_t index, int generation, Result<Observation> answer);
    [[nodiscard]] Millis limitOf(const Poll& poll) const;
    void sayWaiting();
    void startLimit(Poll& poll);
    void startPart(Poll& poll);
    void onPartOver(std::size_t index);
    void apply(std::size_t index, Result<Observation> answer);
    void scheduleNext(std::size_t index);
    void beat();
    [[nodiscard]] Millis calmInterval() const;
    void takePulse(std::size_t index);
    void answerWaiters();
    [[nodiscard]] Millis interval() const;
    [[nodiscard]] Millis intervalInCrowd() const;
    void joinCrowd(bool joins);
    [[nodiscard]] TimePoint dueTogether(std::size_t index, TimePoint now, TimePoint latest) const;

    platform::Platform& m_platform;
    const Clock& m_clock;
    Limits m_limits;
    bool m_foreground = true;
    bool m_started = false;
    bool m_isWaitNamed = false;
    TimePoint m_awakeSince;
    TimePoint m_createdAt;
    TimePoint m_changedAt{};
    TimePoint m_delayedAt{};
    QTimer m_beat;
    std::vector<NodeRecord> m_records;
    std::vector<Poll> m_polls; ///< parallel to m_records
    std::vector<Waiter> m_waiters;
};

} // namespace quorate::service
