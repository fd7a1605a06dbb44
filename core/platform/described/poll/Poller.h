// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Throttle.h"
#include "core/platform/described/poll/Observer.h"
#include "core/platform/described/record/KnownRecords.h"
#include "core/platform/feature/Pulses.h"
#include "core/platform/feature/Trials.h"
#include "core/system/Jq.h"

namespace quorate::platform::described {

/// Polls a node: collects its answers, and has jq judge them.
class Poller final : public Trials, public Pulses {
public:
    Poller(Hosts& hosts, KnownRecords& records)
        : m_hosts(hosts)
        , m_records(records)
        , m_jq(hosts.definition(), hosts.jq())
        , m_observer(hosts)
    {
        hosts.setTrials(*this);
    }

    [[nodiscard]] Async<Trial> trial(NodeId node) override;
    [[nodiscard]] QByteArray withoutSecrets(QByteArray text) const override;
    [[nodiscard]] Async<Observation> observe(const NodeId& node);
    [[nodiscard]] PollBaseline baseline(const NodeId& node) override;
    [[nodiscard]] Async<LifeSigns> pulse(const NodeId& node, Millis timeout) override;
    /// Whether the node's poll waits for its turn, or for jq.
    [[nodiscard]] bool isQueued(const NodeId& node) const;
    [[nodiscard]] Observer& observer() { return m_observer; }

private:
    /// Callers that arrive during a poll share the next one, which starts after they asked.
    struct Waiting {
        std::vector<Resolver<Observation>> current;
        std::vector<Resolver<Observation>> next;
        std::shared_ptr<Text> shellFailure = std::make_shared<Text>(); ///< for collectAnswers
        int queued = 0;
    };

    struct Watched {
        QByteArray command = "q_pulse"; ///< with the services of the latest poll
        PollBaseline baseline{};
    };

    void keepBaseline(const Observation& seen, const PollOutput& poll);
    void startPoll(const NodeId& node);
    [[nodiscard]] Async<Trial> poll(const NodeId& node);
    [[nodiscard]] Async<Trial> pollNow(const NodeId& node);
    /// The input of the jq program: the answers, and what the observer reports.
    [[nodiscard]] Async<QJsonObject> inputFor(const NodeId& node, const PollOutput& poll);

    /// In one cluster, however long they take, because its hosts may all ask the same server.
    static constexpr std::size_t kPollsAtOnceMax = 48;

    Hosts& m_hosts;
    Throttle m_throttle{kPollsAtOnceMax};
    KnownRecords& m_records;
    systems::Jq m_jq;
    Observer m_observer; ///< if the definition has `observe`
    std::map<NodeId, Waiting> m_waiting;
    std::map<NodeId, Watched> m_watched;
    bool m_isCompiled = false;
};

} // namespace quorate::platform::described
