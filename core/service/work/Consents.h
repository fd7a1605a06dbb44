// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/Admission.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// What a start's consents depend on, beside its plan.
struct Circumstances {
    Channel channel = Channel::Script;
    Environment environment = Environment::Untagged;
    bool isDown = false;                       ///< users are known not to be served
    std::vector<QString> acceptedForUpgrade{}; ///< in the run that the plan rolls back
};
[[nodiscard]] Circumstances circumstancesOf(Channel channel, const procedure::Plan& plan,
                                            const ClusterStatus& status, const RunService& runs);

/// What the operator must say before a plan starts.
struct Consents {
    std::vector<Consent> warnings{}; ///< each is accepted by its ID
    std::vector<QString> covered{};  ///< the warnings that another answer stands for
    Text whyNamed{};                 ///< why the cluster's name must be typed; empty: it need not
    std::optional<Text> outage{};    ///< who is disconnected; the start must then be confirmed

    /// Precondition errors: kNameNeeded, "warnings-not-accepted", "no-consent".
    [[nodiscard]] Result<void> judge(const Answers& answers) const;
};
inline constexpr QLatin1String kNameNeeded("name-needed");

/// The one place that decides it, for every way to start. RunService::start enforces it.
[[nodiscard]] Consents consentsFor(const procedure::Plan& plan, const Admission& admission,
                                   const Circumstances& circumstances);

/// The consents, if the admission has no blocker and the answers give them all.
[[nodiscard]] Result<Consents> judgeStart(const procedure::Plan& plan, const Admission& admission,
                                          const Answers& answers, const ClusterStatus& status,
                                          const RunService& runs);

/// The part of the consents that is known before there is a plan.
[[nodiscard]] Text whyNamed(Channel channel, Environment environment, const procedure::Work& work,
                            bool cutsUsersOff);
[[nodiscard]] Result<void> judgeName(const Text& whyNamed, const Answers& answers);

[[nodiscard]] bool disconnectsUsers(const procedure::Plan& plan);

} // namespace quorate::service
