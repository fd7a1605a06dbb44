// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/RunHold.h"

#include <algorithm>

namespace quorate::service {

bool RunHold::hasTakenOut(const NodeId& node) const
{
    return std::ranges::count(nodesOut, node) > 0;
}

bool RunHold::hasCaused(const quorum::Problem& problem) const
{
    // A task that was opened on a node has the ID "paused/host-2", but its effect may show on all.
    return std::ranges::any_of(
        tasks, [&problem](const QString& task) { return task.section(u'/', 0, 0) == problem.id; });
}

Text RunHold::sentenceOn(const std::vector<NodeId>& nodes) const
{
    QStringList names;
    for (const NodeId& node : nodes) {
        if (hasTakenOut(node)) {
            names.append(node.value);
        }
    }
    if (names.isEmpty()) {
        return {};
    }
    return Text::tr("Run %1 has taken %2 out of service").arg(run.value, Text::list(names));
}

void attributeProblems(quorum::Assessment& assessment, const RunHold& hold)
{
    for (quorum::Problem& problem : assessment.service.problems) {
        if (!hold.hasCaused(problem)) {
            continue;
        }
        const Text plain = problem.text;
        problem.text = Text::sentences(
            {plain, Text::tr("Run %1 has done this on purpose").arg(hold.run.value)});
        std::ranges::replace(assessment.reasons, plain, problem.text);
        for (Text* text : {&assessment.service.headline, &assessment.sentence.head}) {
            if (*text == plain) {
                *text = problem.text;
            }
        }
    }
}

Text leaveCleanupText()
{
    return Text::tr("Leave the cleanup to the run as long as it can be resumed or cancelled");
}

} // namespace quorate::service
