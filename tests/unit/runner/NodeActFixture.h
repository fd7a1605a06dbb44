// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/ActWords.h"
#include "core/service/change/ChangeRun.h"
#include "tests/fixtures/OfflinePlatform.h"
#include "tests/support/Test.h"

#include <deque>

namespace quorate::service {

using test::text;
using State = OperationStatus::State;

/// Only what a single act asks of a platform.
class WatchingPlatform : public fixtures::OfflinePlatform {
public:
    OperationStatus status{.id = OperationId{text("watch")}, .message = text("Reboot node-2 now")};
    std::optional<Error> performError;
    std::deque<Error> sendErrors;            ///< of the first sends, one each
    std::deque<Error> followErrors;          ///< of the first looks
    std::deque<Result<ProbeOutcome>> probes; ///< then it is not done
    double step = 0;                         ///< what each look adds to the progress
    std::deque<Result<bool>> leases; ///< what the first wishes for it get; then it is granted
    bool holdLease = false;          ///< the lease is not answered for
    QStringList leaseOwners;         ///< of each wish
    std::stop_token leaseStop;
    int performed = 0;
    int followed = 0;
    int probed = 0;
    int released = 0;
    QStringList keys; ///< of each send
    std::function<void()> whileLeaseIsAsked;
    std::function<void()> whileSending;

    platform::Capabilities capabilities() const override
    {
        platform::Capabilities can;
        can.byHand = {text("reboot")};
        can.lease = true;
        return can;
    }
    Async<OperationId> perform(ActTarget, Act, platform::IdempotencyKey key,
                               std::stop_token stop) override
    {
        ++performed;
        keys.append(key.value);
        if (whileSending) {
            std::exchange(whileSending, nullptr)();
        }
        stopped = std::move(stop);
        if (!sendErrors.empty()) {
            return ready<OperationId>(fail(taken(sendErrors)));
        }
        return ready<OperationId>(performError ? Result<OperationId>(fail(*performError))
                                               : Result<OperationId>(status.id));
    }
    Async<OperationStatus> follow(ActTarget, OperationId, std::stop_token) override
    {
        ++followed;
        if (!followErrors.empty()) {
            return ready<OperationStatus>(fail(taken(followErrors)));
        }
        status.progress += step;
        if (step > 0 && status.progress >= 1) {
            status.state = State::Succeeded;
        }
        return ready<OperationStatus>(status);
    }
    Async<ProbeOutcome> probe(ActTarget, Act, platform::IdempotencyKey, std::optional<Observation>,
                              std::stop_token) override
    {
        ++probed;
        return ready<ProbeOutcome>(probes.empty() ? Result<ProbeOutcome>(ProbeOutcome::NotDone)
                                                  : taken(probes));
    }
    Async<platform::Lease> acquireLease(QString owner, QString note, std::stop_token stop) override
    {
        leaseOwners.append(owner);
        if (whileLeaseIsAsked) {
            std::exchange(whileLeaseIsAsked, nullptr)();
        }
        leaseStop = std::move(stop);
        if (holdLease) {
            return m_held.future();
        }
        const Result<bool> answer = leases.empty() ? Result<bool>(true) : taken(leases);
        return answer ? ready<platform::Lease>(
                   platform::Lease{.owner = owner, .acquiredAt = {}, .expiresAt = {}, .note = note})
                      : ready<platform::Lease>(fail(answer.error()));
    }
    void answerLease() const
    {
        m_held.resolve(
            platform::Lease{.owner = text("ops"), .acquiredAt = {}, .expiresAt = {}, .note = {}});
    }
    Async<bool> releaseLease(QString, std::stop_token) override
    {
        ++released;
        return ready<bool>(true);
    }

    std::stop_token stopped;

private:
    template <typename T>
    static T taken(std::deque<T>& from)
    {
        T first = std::move(from.front());
        from.pop_front();
        return first;
    }

    Resolver<platform::Lease> m_held;
};

inline const Error kSilent = makeError(ErrorKind::Timeout, text("no-answer"), text("no answer"));
inline const Error kHeld =
    makeError(ErrorKind::Conflict, text("lease-held"), text("ops2 coordinates this cluster"));
inline const Error kBroken = makeError(ErrorKind::Server, text("http-503"), text("no upstream"));

/// One act from its first question to its end.
class NodeActTest : public testing::Test {
protected:
    ChangeRun& begin(bool byHand = true)
    {
        const NodeId node{text("node-2")};
        ChangeStep step{.title = titleOf(node.value, what), .target = {node}};
        step.leaving = leavingBy(node, what, 1);
        step.act = what;
        step.byHand = byHand;
        step.canStop = byHand || canStop;
        step.limit = limit.value_or(timesOf(what).limit);
        act = std::make_unique<ChangeRun>(environment(),
                                          Change{.title = step.title, .steps = {step}}, nullptr);
        QObject::connect(act.get(), &ChangeRun::changed, act.get(), [this] {
            said.append(act->progress().message.english());
            if (stopAtOnce) {
                act->stop();
            }
        });
        outcome = act->start();
        return *act;
    }
    ChangeEnvironment environment()
    {
        return {.platform = platform,
                .clock = clock,
                .leaseOwner = text("ops"),
                .askGate =
                    [this](const ChangeStep&) {
                        const bool isFirst = ++gateAsked == 1;
                        if (isFirst && sleepsAtTheGate) {
                            clock.sleep(Seconds(8));
                        }
                        return ready<std::optional<Error>>(isFirst ? refusal : laterRefusal);
                    },
                .lastObservation = [](const NodeId&) { return std::optional<Observation>(); },
                .note = [this](const Text& line) -> Result<void> {
                    notes.append(line.english());
                    return {};
                },
                .keep = [this](const store::OpenAct& sent) -> Result<void> {
                    open = sent;
                    return {};
                },
                .forget = [this](const ActTarget&) { open.reset(); },
                .findOpen = [this](const ActTarget&, const Act&) { return open; }};
    }
    [[nodiscard]] Result<OperationStatus> end() const { return test::waitFor(outcome); }

    ManualClock clock{TimePoint(Millis(1'795'255'445'000))};
    WatchingPlatform platform;
    Act what = act::Reboot{};
    bool canStop = false;
    bool stopAtOnce = false; ///< as soon as it says anything
    std::optional<Millis> limit;
    bool sleepsAtTheGate = false;
    std::optional<Error> refusal;
    std::optional<Error> laterRefusal; ///< when the gate is asked once more
    int gateAsked = 0;
    std::optional<store::OpenAct> open; ///< what is kept for whoever comes after a crash
    QStringList notes;
    QStringList said;
    std::unique_ptr<ChangeRun> act;
    Async<OperationStatus> outcome;
};

} // namespace quorate::service
