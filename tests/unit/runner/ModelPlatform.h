// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/platform/feature/ClientProbes.h"
#include "core/run/Journal.h"
#include "core/simulate/ModelAnswers.h"
#include "core/simulate/ModelCluster.h"
#include "tests/unit/runner/ManualTime.h"

#include <algorithm>

namespace quorate::test {

/// The simulator's cluster behind the real interface, with answers that can hang or be garbage.
class ModelPlatform final : public platform::Platform {
public:
    platform::ClientProbes* probes = nullptr;
    Result<void*> findOffered(std::type_index type) override
    {
        return probes != nullptr && type == typeid(platform::ClientProbes) ? Result<void*>(probes)
                                                                           : notOffered();
    }

    ModelPlatform(const procedure::Plan& plan, ManualTime& time)
        : cluster(plan, time.clock.now(), 1)
        , m_time(time)
    {
        can.lease = true;
    }

    simulate::ModelCluster cluster;
    platform::Capabilities can;
    bool hang = false;            ///< nobody ever answers an observation
    std::optional<Error> garbage; ///< every observation ends with this
    std::optional<Error> leaseError;
    bool leaseIfAsked = false; ///< there is a lease, which is known only after prepare()
    int prepareErrors = 0;     ///< so often nobody says what may be done
    int leasesTaken = 0;
    QString leaseOwner;             ///< the last one
    std::vector<QString> performed; ///< "key act"
    int released = 0;
    int releaseErrors = 0; ///< so often the cluster cannot take the lease back
    std::vector<std::stop_token> stops;
    std::vector<std::pair<QString, std::stop_token>> actStops; ///< of each act
    std::function<void()> onAsked; ///< before the answer to a question, a wish or an act
    int sentOnOldAnswers = 0; ///< acts that came before the lease and every node were asked again

    [[nodiscard]] platform::Capabilities capabilities() const override { return can; }
    [[nodiscard]] Async<bool> prepare(std::stop_token) override
    {
        if (prepareErrors > 0) {
            --prepareErrors;
            return ready<bool>(
                fail(ErrorKind::Transport, QStringLiteral("silent"), QStringLiteral("silent")));
        }
        can.lease = can.lease || leaseIfAsked;
        return ready<bool>(true);
    }
    [[nodiscard]] Async<Observation> observe(NodeId node, std::stop_token stop) override
    {
        stops.push_back(stop);
        m_askedIn[node] = m_time.clock.awakeSince();
        asked();
        if (hang) {
            m_hanging.emplace_back();
            return m_hanging.back().future();
        }
        if (garbage) {
            return ready<Observation>(fail(*garbage));
        }
        cluster.advance(m_time.clock.now());
        const simulate::ModelNode& asked = *cluster.node(node);
        if (!asked.answers()) {
            return ready<Observation>(
                fail(ErrorKind::Timeout, QStringLiteral("no-answer"), QStringLiteral("silent")));
        }
        return ready<Observation>(
            simulate::ModelAnswers(cluster).observe(asked, m_time.clock.now()));
    }
    [[nodiscard]] Async<OperationId>
    perform(ActTarget target, Act act, platform::IdempotencyKey key, std::stop_token stop) override
    {
        actStops.emplace_back(actName(act), std::move(stop));
        performed.push_back(key.value + QLatin1Char(' ') + actName(act));
        const auto isOld = [this](const auto& asked) {
            return asked.second != m_time.clock.awakeSince();
        };
        sentOnOldAnswers += isOld(std::pair(0, m_leasedIn))
                            || m_askedIn.size() < cluster.nodes().size()
                            || std::ranges::any_of(m_askedIn, isOld);
        asked();
        cluster.advance(m_time.clock.now());
        return ready<OperationId>(cluster.perform(target, act, key.value, m_time.clock.now()));
    }
    [[nodiscard]] Async<OperationStatus> follow(ActTarget target, OperationId operation,
                                                std::stop_token) override
    {
        cluster.advance(m_time.clock.now());
        return ready<OperationStatus>(simulate::ModelAnswers(cluster).follow(target, operation));
    }
    [[nodiscard]] Async<ProbeOutcome> probe(ActTarget target, Act, platform::IdempotencyKey key,
                                            std::optional<Observation>, std::stop_token) override
    {
        cluster.advance(m_time.clock.now());
        return ready<ProbeOutcome>(simulate::ModelAnswers(cluster).probe(target, key.value));
    }
    [[nodiscard]] Async<std::vector<StagedPackage>>
    stage(Package, std::vector<NodeId>, platform::StagingListener, std::stop_token) override
    {
        return ready<std::vector<StagedPackage>>(std::vector<StagedPackage>{});
    }
    [[nodiscard]] Async<platform::Lease> acquireLease(QString owner, QString note,
                                                      std::stop_token) override
    {
        m_leasedIn = m_time.clock.awakeSince();
        asked();
        if (leaseError) {
            return ready<platform::Lease>(fail(*leaseError));
        }
        ++leasesTaken;
        leaseOwner = owner;
        // The cluster's clock is an hour off; only the life of the lease may count.
        const TimePoint theirs = m_time.clock.now() - std::chrono::hours(1);
        return ready<platform::Lease>(
            platform::Lease{owner, theirs, theirs + Seconds(180), note, true});
    }
    [[nodiscard]] Async<platform::Lease> renewLease(QString owner, std::stop_token stop) override
    {
        return acquireLease(std::move(owner), {}, stop);
    }
    [[nodiscard]] Async<bool> releaseLease(QString, std::stop_token) override
    {
        if (releaseErrors > 0) {
            --releaseErrors;
            Error error = makeError(ErrorKind::Server, QStringLiteral("no-quorum"),
                                    QStringLiteral("The cluster has no leader now"));
            error.retryable = true;
            return ready<bool>(fail(std::move(error)));
        }
        ++released;
        return ready<bool>(true);
    }
    [[nodiscard]] Async<std::optional<platform::Lease>> readLease(std::stop_token) override
    {
        return ready<std::optional<platform::Lease>>(std::optional<platform::Lease>());
    }

private:
    void asked() const
    {
        if (onAsked) {
            onAsked();
        }
    }

    ManualTime& m_time;
    std::map<NodeId, TimePoint> m_askedIn; ///< Clock::awakeSince when each was asked last
    TimePoint m_leasedIn;
    std::vector<Resolver<Observation>> m_hanging;
};

/// A journal in memory that can be full.
class MemoryJournal final : public run::Journal {
public:
    std::vector<run::JournalRecord> records;
    bool full = false;
    std::function<void()> onAppend;

    [[nodiscard]] Result<void> append(const RunId&,
                                      const std::vector<run::JournalRecord>& more) override
    {
        if (full) {
            return fail(ErrorKind::Storage, QStringLiteral("disk-full"),
                        QStringLiteral("No space left"));
        }
        records.insert(records.end(), more.begin(), more.end());
        if (onAppend) {
            onAppend();
        }
        return {};
    }
    [[nodiscard]] Result<std::vector<run::JournalRecord>> read(const RunId&) override
    {
        return records;
    }
    [[nodiscard]] Result<void> keepSecrets(const RunId&, const QStringList& all) override
    {
        m_secrets = all;
        return {};
    }
    [[nodiscard]] Result<QStringList> secrets(const RunId&) override { return m_secrets; }

private:
    QStringList m_secrets;
};

} // namespace quorate::test
