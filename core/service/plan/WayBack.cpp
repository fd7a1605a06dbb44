// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/WayBack.h"

#include "core/service/cluster/CheckVerdict.h"

namespace quorate::service {

Async<procedure::Plan> withWayBack(Context& context, ClusterService& cluster,
                                   const procedure::Plan& plan)
{
    static constexpr QLatin1String kCheck("way-back"); // resources/standard/package.yaml
    Async<procedure::Plan> all = ready<procedure::Plan>(plan);
    for (const procedure::PlanStep& step : plan.steps) {
        const act::Command* command = commandIn(step.act);
        if (command == nullptr || command->action != u"secure-version" || !step.node
            || plan.sourceVersions.at(*step.node) == plan.targetVersion) {
            continue;
        }
        const Resolver<Text> obstacle;
        deliver(inspect(context, cluster,
                        {.node = *step.node,
                         .acts = {*step.act},
                         .variables = command->variables,
                         .only = kCheck}),
                &cluster, [obstacle](const Result<procedure::Inspection>& found) {
                    const auto checks = found.value_or(procedure::Inspection{}).checks;
                    const auto result =
                        std::ranges::find(checks, kCheck, &procedure::CheckResult::id);
                    obstacle.resolve(result != checks.end()
                                             && result->outcome == procedure::CheckOutcome::Failed
                                         ? findingText(*result)
                                         : Text());
                });
        all = andThen(all, [answer = obstacle.future()](const procedure::Plan& soFar) {
            return andThen(answer, [soFar](const Text& text) -> Result<procedure::Plan> {
                procedure::Plan noted = soFar;
                if (!text.isEmpty()) {
                    noted.warnings.push_back({kCheck, Severity::Info, text});
                }
                return noted;
            });
        });
    }
    return all;
}

} // namespace quorate::service
