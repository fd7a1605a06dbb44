// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/quorum/Quorum.h"

#include <functional>

namespace quorate::service {

struct ClusterStatus;

/// One request of a change. It can be resent with the same key: the receiver will not act twice.
struct ChangeStep {
    Text title{};       ///< "Remove node-3 from the cluster": shown and logged
    Text request{};     ///< shown in the preview: "POST /products → node-3"
    ActTarget target{}; ///< passed to `Platform::follow`
    /// Which node's vote or service the step takes away, and how. The gate is asked right before
    /// sending.
    std::optional<quorum::GateRequest> leaving{};
    /// An extra check on the fresh status, before the gate. Returns nullopt to allow the step.
    std::function<std::optional<Error>(const ClusterStatus& fresh)> refusal{};
    /// Like `refusal`, and asked before it, for what the status does not contain.
    std::function<Async<std::optional<Error>>(platform::Platform&)> precheck{};
    /// Resolves to Running with an operation to follow, or directly to Succeeded.
    std::function<Async<OperationStatus>(platform::Platform&, platform::IdempotencyKey,
                                         std::stop_token)>
        send{};
    /// Alternative to `send`: the platform performs the act and can probe it later, so it can be
    /// recovered after a crash (store::OpenAct).
    std::optional<Act> act{};
    QString whom{};       ///< display name, "node-2"; empty: derived from `target`
    bool byHand = false;  ///< a person does it: nothing is sent
    bool canStop = false; ///< at any time: it is done by hand, or the platform stops it
    /// The activity gets the plain title before sending, and no entry for success: the caller
    /// records the result.
    bool logsTitleOnly = false;
    Millis limit = std::chrono::minutes(20); ///< timeout of the step; shorter on a practice cluster
    Text remedy{};                           ///< what to do if the change fails at this step
    /// Receives the operation's last status, whether it succeeded or failed. An error fails the
    /// step.
    std::function<Result<void>(const OperationStatus&)> onEnd{};
    /// Asked again and again once the request has succeeded, until it is true or fails.
    std::function<Async<bool>()> postcheck{};
};

/// Facts to compare before confirming a change.
struct ChangeTable {
    TextList head{};
    std::vector<TextList> rows{};
};

/// What a person changes on a cluster in one go: a sequence of steps under one lease. It stops at
/// the first failure and does not roll back. An act on one node is a change with one step.
struct Change {
    Text title{};       ///< "Install 2 activation files"
    Text consequence{}; ///< what it does to users, and what cannot be undone
    std::vector<ChangeStep> steps{};
    bool destructive = false; ///< production clusters ask for a typed name
    /// Allowed while a node fails the TLS check, which the change may fix. That node is sent
    /// nothing.
    bool despiteTlsErrors = false;
    TextList risks{}; ///< what can be lost or disrupted; whole sentences, shown first
    ChangeTable table{};
    bool isHarmless = false; ///< it leaves the service alone, so a stopped run does not block it
    QStringList overrides{}; ///< the problems of the service that do not close the gate
};

/// What a change would mean at this moment.
struct ChangePreview {
    Text refusal{};              ///< why it is refused, and what to do; empty: allowed
    Text sentence{};             ///< the quorum sentence during the change
    Text whatIsSent{};           ///< one line per request
    bool needsTypedName = false; ///< the operator must type the cluster's name
    bool operator==(const ChangePreview&) const = default;
};

struct ChangeProgress {
    Text title{}; ///< title of the change
    Text step{};  ///< title of the current step
    int done = 0; ///< completed steps
    int steps = 0;
    double progress = 0; ///< within the current step
    Text message{};
    bool ended = false;
    std::optional<Error> error{};
    bool operator==(const ChangeProgress&) const = default;
};

} // namespace quorate::service
