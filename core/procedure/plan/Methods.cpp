// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Methods.h"

#include <algorithm>

namespace quorate::procedure {

Text withParameters(const Text& text, const Procedure& procedure, const ParameterValues& given)
{
    const QStringList names = detail::placeholdersIn(text.english());
    Text filled = text;
    for (const ParameterSpec& spec : procedure.parameters) {
        if (!names.contains(spec.id)) {
            continue;
        }
        if (given.contains(spec.id)) {
            filled = filled.with(spec.id, given.at(spec.id));
        } else if (!spec.defaultValue.isEmpty()) {
            filled = filled.with(spec.id, spec.defaultValue);
        } else {
            filled = filled.with(spec.id, Text::tr("not yet known"));
        }
    }
    return filled;
}

Method describeMethod(const Procedure& procedure, const ClusterSnapshot& snapshot,
                      const std::optional<Package>& package, PlanOptions options)
{
    std::erase_if(options.parameters, [&procedure](const auto& given) {
        return std::ranges::count(procedure.parameters, given.first, &ParameterSpec::id) == 0;
    });
    Method method{.id = procedure.id,
                  .title = procedure.title,
                  .keepsCluster = procedure.keepsCluster,
                  .skipsVersions = procedure.skipsVersions,
                  .servesUsers = !procedure.cutsUsersOff};
    const Result<Plan> plan = makePlan(procedure, snapshot, package, options);
    if (!plan) {
        method.refusal = plan.error();
        method.needsInput = plan.error().code == QLatin1String("no-package")
                            || plan.error().code == QLatin1String("bad-parameter");
        return method;
    }
    const auto blocked =
        std::ranges::find(plan->warnings, QLatin1String("gate-will-refuse"), &PlanWarning::id);
    if (blocked != plan->warnings.end()) {
        method.refusal = makeError(ErrorKind::Precondition, blocked->id, blocked->text);
        return method;
    }
    // Nobody is served while the only voter is out.
    const auto isOutage = [&plan](const PlanWarning& warning) {
        return warning.id == u"single-node" || (warning.id == u"outage" && !plan->hasOutage());
    };
    method.servesUsers = method.servesUsers && std::ranges::none_of(plan->warnings, isOutage);
    method.duration = plan->expectedDuration();
    method.isMeasured = !plan->estimates.empty();
    return method;
}

} // namespace quorate::procedure
