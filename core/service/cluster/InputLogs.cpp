// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/InputLogs.h"

#include "core/domain/HostNotes.h"
#include "core/platform/feature/Inspections.h"

namespace quorate::service {

Async<TextList> inputLogWarnings(const Systems& systems, const ClusterFile& file, QObject* owner)
{
    using procedure::CheckResult;
    const systems::DefinitionPtr found = systems.find(file.system.id).value_or(nullptr);
    if (!found || !found->sudo) {
        return ready<TextList>(TextList());
    }
    systems::Definition definition = *found;
    std::erase_if(definition.settings, std::mem_fn(&systems::Setting::isSecret));
    const std::shared_ptr<platform::Platform> opened =
        systems.open(std::make_shared<const systems::Definition>(definition), file)
            .value_or(nullptr);
    if (!opened) {
        return ready<TextList>(TextList());
    }
    const act::Command test{.check = {QStringLiteral(R"([ -n "$q_logs_input" ])")}};
    std::vector<Async<CheckResult>> asked;
    asked.reserve(file.nodes.size());
    for (const ClusterFileNode& node : file.nodes) {
        asked.push_back(platform::askOffered<platform::Inspections>(
            *opened, [&](platform::Inspections& of) { return of.runCheck(node.id, test); }));
    }
    const auto collect = [nodes = file.nodes](const std::vector<Result<CheckResult>>& results) {
        TextList warnings;
        for (std::size_t at = 0; at < results.size(); ++at) {
            if (results[at] && results[at]->outcome == procedure::CheckOutcome::Passed) {
                warnings.append(Text::layout("%1: %2").arg(nodes[at].id.value, inputLogText()));
            }
        }
        return Result<TextList>(warnings);
    };
    const Resolver<TextList> out;
    deliver(all<CheckResult>(std::move(asked)).then(collect), owner,
            [out, opened](const Result<TextList>& warnings) { out.resolve(warnings); });
    return out.future();
}

} // namespace quorate::service
