// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ReplicationChanges.h"

#include <algorithm>

namespace quorate::service {

using ReplicationStates = std::vector<product::ReplicationState>;

Async<ReplicationStates> lookAtReplication(ClusterService& cluster)
{
    const auto offered = cluster.platform().offered<platform::Replication>();
    if (!offered) {
        return ready<ReplicationStates>(fail(offered.error()));
    }
    ReplicationStates known;
    std::vector<Async<product::ReplicationState>> asked;
    for (const NodeRecord& node : cluster.status()->snapshot->nodes) {
        if (!node.address.isEmpty()) {
            known.push_back(
                {.node = node.id, .name = node.name.isEmpty() ? node.id.value : node.name});
            asked.push_back((*offered)->replication(node.id, {}));
        }
    }
    Resolver<ReplicationStates> out;
    all<product::ReplicationState>(std::move(asked))
        .then([out, known](const std::vector<Result<product::ReplicationState>>& answers) mutable {
            for (std::size_t at = 0; at < answers.size(); ++at) {
                if (answers[at]) {
                    known[at] = *answers[at];
                } else {
                    known[at].error = answers[at].error();
                }
            }
            const bool isOther = std::ranges::all_of(known, [](const auto& state) {
                return state.error && state.error->kind == ErrorKind::NotFound;
            });
            out.resolve(isOther && !known.empty() ? Result<ReplicationStates>(fail(
                            ErrorKind::Validation, QStringLiteral("not-offered"),
                            Text::tr("These servers form a cluster and do not use replication")))
                                                  : std::move(known));
        });
    return out.future();
}

Change changeReplication(const Text& title, const std::vector<product::ReplicationState>& servers,
                         const std::vector<product::ReplicationStep>& steps,
                         const platform::ReplicationSettings& settings)
{
    Change change;
    change.title = title;
    const bool overwrites = std::ranges::any_of(steps, [](const product::ReplicationStep& step) {
        return step.role == product::ReplicationRole::Replica;
    });
    if (overwrites) {
        change.risks.append(Text::tr(
            "The settings on the primary's Security tab will overwrite those of the replicas."));
    }
    change.consequence =
        overwrites ? Text::tr(
            "Certificates, Security Proxy, Secure Shell and Credential Store are not replicated.")
                   : Text::tr("No users are disconnected. Changes on one server will no longer "
                              "reach the others.");
    change.destructive = overwrites;
    std::optional<Error> refusal;
    for (const product::ReplicationState& server : servers) {
        if (server.error) {
            refusal = makeError(ErrorKind::Precondition, QStringLiteral("replication-unknown"),
                                Text::tr("The replication state of %1 is unknown: %2")
                                    .arg(server.name, server.error->message),
                                Text::tr("Return the server to service first"));
        }
    }
    for (const product::ReplicationStep& each : steps) {
        ChangeStep step;
        step.title = each.text;
        step.request = each.text;
        step.target.node = each.node;
        step.refusal = [refusal](const ClusterStatus&) { return refusal; };
        step.send = [each, settings](platform::Platform& platform,
                                     const platform::IdempotencyKey& key,
                                     const std::stop_token& stop) {
            auto done = platform::askOffered<platform::Replication>(
                platform,
                [&](platform::Replication& of) { return of.carryOut(each, settings, key, stop); });
            return andThen(std::move(done), [](bool) -> Result<OperationStatus> {
                return OperationStatus{.state = OperationStatus::State::Succeeded};
            });
        };
        change.steps.push_back(std::move(step));
    }
    return change;
}

} // namespace quorate::service
