// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/work/Consents.h"

#include "core/service/cluster/Environments.h"
#include "core/service/plan/ProductionHosts.h"

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::Purpose;
using procedure::WorkKind;

/// Where a warning needs no acceptance of its own.
struct Cover {
    std::optional<Channel> channel; ///< nullopt: both
    bool (*applies)(const procedure::Plan&, const Circumstances&, const QString& warning);
    QByteArrayList warnings;
};

/// docs/guide/consents.md shows this table. A warning of lost data is never in it.
const std::vector<Cover>& covers()
{
    static const std::vector<Cover> table{
        // The operator types the cluster's name below the sentence that says who is disconnected.
        {Channel::Window,
         [](const auto& plan, const auto&, const auto&) { return disconnectsUsers(plan); },
         {"users-cut-off"}},
        // A restore is always confirmed with the name.
        {std::nullopt,
         [](const auto& plan, const auto&, const auto&) {
             return plan.purpose == Purpose::Restore;
         },
         {"users-cut-off", "outage"}},
        // There are no users left to disconnect.
        {std::nullopt,
         [](const auto& plan, const auto& now, const auto&) {
             return plan.purpose == Purpose::Recovery && now.isDown;
         },
         {"users-cut-off", "outage"}},
        // No timer starts these, so an operator is present, and is told of them.
        {Channel::Script,
         [](const auto& plan, const auto&, const auto&) {
             return plan.purpose == Purpose::Recovery || plan.purpose == Purpose::Restore;
         },
         {"manual-steps", "no-lease"}},
        // The confirmation before the old CA is dropped is part of what was asked for.
        {Channel::Script,
         [](const auto& plan, const auto&, const auto&) {
             return workOf(plan).kind == WorkKind::ReplaceCertificates;
         },
         {"manual-steps"}},
        // These describe the cluster, which is the same on the way there and back.
        {Channel::Script,
         [](const auto&, const auto& now, const auto& warning) {
             return std::ranges::count(now.acceptedForUpgrade, warning) > 0;
         },
         {"gate-will-refuse", "held-connection", "manual-steps", "no-lease", "single-node",
          "unsupported-path", "version-unverified"}}};
    return table;
}

bool isCovered(const QString& warning, const procedure::Plan& plan, const Circumstances& now)
{
    return std::ranges::any_of(covers(), [&](const Cover& cover) {
        return cover.channel.value_or(now.channel) == now.channel
               && cover.warnings.contains(warning.toLatin1()) && cover.applies(plan, now, warning);
    });
}

/// Whoever accepts an outage has accepted that of the only voter.
std::vector<QString> withImplied(std::vector<QString> accepted)
{
    if (std::ranges::count(accepted, QStringLiteral("outage")) > 0) {
        accepted.push_back(QStringLiteral("single-node"));
    }
    return accepted;
}

Error notAccepted(const std::vector<Consent>& lacking)
{
    TextList sentences;
    for (const Consent& each : lacking) {
        sentences.append(Text::tr("Warning %1 has not been accepted: %2").arg(each.id, each.text));
    }
    return makeError(ErrorKind::Precondition, QStringLiteral("warnings-not-accepted"),
                     Text::join(sentences, "\n"), Text::tr("Accept the warning, or fix its cause"));
}

} // namespace

Circumstances circumstancesOf(Channel channel, const procedure::Plan& plan,
                              const ClusterStatus& status, const RunService& runs)
{
    const RunViewPtr upgrade = runs.view(plan.rollsBack);
    const bool reachesProduction =
        std::ranges::contains(plan.warnings, kProductionHosts, &procedure::PlanWarning::id);
    return {.channel = channel,
            .environment =
                reachesProduction ? Environment::Production : status.identity.environment,
            .isDown = status.assessment.service.state == quorum::ServiceLevel::NotServing,
            .acceptedForUpgrade =
                upgrade ? withImplied(upgrade->acceptedWarnings) : std::vector<QString>()};
}

Consents consentsFor(const procedure::Plan& plan, const Admission& admission,
                     const Circumstances& circumstances)
{
    Consents out{.whyNamed = whyNamed(circumstances.channel, circumstances.environment,
                                      workOf(plan), disconnectsUsers(plan))};
    for (const Consent& each : admission.consents) {
        if (each.kind == Consent::Kind::Outage) {
            out.outage = each.text;
        } else if (isCovered(each.id, plan, circumstances)) {
            out.covered.push_back(each.id);
        } else if (each.kind == Consent::Kind::Warning || each.id == u"snapshot-taken"
                   || circumstances.channel == Channel::Window) { // else a script is only told
            out.warnings.push_back(each);
        }
    }
    return out;
}

Result<void> Consents::judge(const Answers& answers) const
{
    if (auto named = judgeName(whyNamed, answers); !named) {
        return named;
    }
    const std::vector<QString> accepted = withImplied(answers.acceptedWarnings);
    std::vector<Consent> lacking = warnings;
    std::erase_if(lacking, [&accepted](const Consent& each) {
        return std::ranges::count(accepted, each.id) > 0;
    });
    if (!lacking.empty()) {
        if (answers.onUnaccepted) {
            answers.onUnaccepted(lacking);
        }
        return fail(notAccepted(lacking));
    }
    if (outage && !answers.consented) {
        return fail(ErrorKind::Precondition, QStringLiteral("no-consent"),
                    Text::tr("This plan disconnects users: %1").arg(*outage),
                    Text::tr("Confirm that users may be disconnected"));
    }
    return {};
}

Result<Consents> judgeStart(const procedure::Plan& plan, const Admission& admission,
                            const Answers& answers, const ClusterStatus& status,
                            const RunService& runs)
{
    if (!admission.blockers.empty()) {
        return fail(admission.blockers.front());
    }
    Consents consents =
        consentsFor(plan, admission, circumstancesOf(answers.channel, plan, status, runs));
    return consents.judge(answers).map([&consents] { return std::move(consents); });
}

Text whyNamed(Channel channel, Environment environment, const procedure::Work& work,
              bool cutsUsersOff)
{
    if (work.kind == WorkKind::Restore) {
        return Text::tr("A restore must be confirmed with the cluster's name");
    }
    const bool isWindow = channel == Channel::Window;
    if (countsAsProduction(environment) && (isWindow || work.releasesKeptNode())) {
        return Text::tr("In production, this must be confirmed with the cluster's name");
    }
    if (isWindow && cutsUsersOff) {
        return Text::tr("An outage must be confirmed with the cluster's name");
    }
    return {};
}

Result<void> judgeName(const Text& whyNamed, const Answers& answers)
{
    if (!whyNamed.isEmpty() && !answers.isNamed) {
        return fail(ErrorKind::Precondition, kNameNeeded, whyNamed);
    }
    return {};
}

bool disconnectsUsers(const procedure::Plan& plan)
{
    return plan.cutsUsersOff || plan.purpose == Purpose::Restore;
}

} // namespace quorate::service
