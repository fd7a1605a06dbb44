// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/RunChoice.h"

#include <algorithm>

namespace quorate::ctl {
namespace {

/// The last argument of `run override` is its check.
QString runName(const Arguments& arguments)
{
    const bool isCheck =
        arguments.command() == QLatin1String("run override") && arguments.positional(1).isEmpty();
    return isCheck ? QString() : arguments.positional(0);
}

/// Returns the unfinished run, or else the newest. Validation error if several are unfinished.
Result<service::RunSummaryPtr> latestRun(const std::vector<service::RunSummaryPtr>& runs)
{
    std::vector<service::RunSummaryPtr> open;
    QStringList choices;
    for (const service::RunSummaryPtr& view : runs) {
        if (!run::isEnded(view->phase)) {
            open.push_back(view);
            choices.append(QStringLiteral("%1 (%2)").arg(view->id.value, view->cluster.name));
        }
    }
    if (open.size() > 1) {
        return fail(usage(
            Text::tr("More than one run is unfinished: %1").arg(choices.join(QStringLiteral(", "))),
            Text::tr("Specify the run, or its cluster with --cluster")));
    }
    return !open.empty() ? open.front() : runs.empty() ? service::RunSummaryPtr() : runs.front();
}

/// Returns the named run, or else the latest, limited to the named cluster if any. Null if there is
/// no readable run.
Result<service::RunSummaryPtr> chosenSummary(Session& session)
{
    const auto cluster = session.namedCluster();
    if (!cluster) {
        return fail(cluster.error());
    }
    const auto isElsewhere = [&cluster](const service::RunSummaryPtr& view) {
        return *cluster && view->cluster.id != **cluster;
    };
    std::vector<service::RunSummaryPtr> runs = session.services().runs().runs();
    const QString name = runName(session.arguments());
    if (name.isEmpty()) {
        std::erase_if(runs, isElsewhere);
        return latestRun(runs);
    }
    const auto named = std::ranges::find_if(
        runs, [&name](const service::RunSummaryPtr& view) { return view->id.value == name; });
    if (named == runs.end()) {
        return service::RunSummaryPtr();
    }
    if (isElsewhere(*named)) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("other-cluster"),
            Text::tr("Run %1 belongs to a different cluster, %2").arg(name, (*named)->cluster.name),
            Text::tr("Specify that cluster, or omit --cluster"));
    }
    return *named;
}

void endUnknownRun(Session& session)
{
    const QString name = runName(session.arguments());
    if (const auto problem = session.services().runs().problemOf(RunId{name});
        problem && !name.isEmpty()) {
        session.endWith(*problem);
        return;
    }
    session.endWith(makeError(ErrorKind::NotFound, QStringLiteral("run-unknown"),
                              name.isEmpty() ? Text::tr("No runs were found")
                                             : Text::tr("Run \"%1\" was not found").arg(name),
                              Text::tr("List the runs with quoratectl run list")));
}

} // namespace

Result<service::RunViewPtr> chosenRun(Session& session)
{
    return chosenSummary(session).and_then(
        [&](const service::RunSummaryPtr& chosen) -> Result<service::RunViewPtr> {
            if (!chosen) {
                return nullptr;
            }
            const service::RunService& runs = session.services().runs();
            if (const auto problem = runs.problemOf(chosen->id)) {
                return fail(*problem);
            }
            return runs.view(chosen->id);
        });
}

service::RunViewPtr chosenRunOrEnd(Session& session)
{
    const auto view = chosenRun(session);
    if (!view) {
        session.endWith(view.error());
    } else if (!*view) {
        endUnknownRun(session);
    }
    return view.value_or(nullptr);
}

} // namespace quorate::ctl
