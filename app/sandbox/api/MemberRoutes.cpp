// SPDX-License-Identifier: GPL-3.0-or-later
// Cluster membership. The contract is resources/api/node-admin-members-v1.yaml.
#include "app/sandbox/api/Routes.h"

namespace quorate::sandbox {
namespace {

/// The leader changes the membership. The node that got the request tracks it as an operation.
WithBody memberOperation(Api& api, const char* kind)
{
    return api.acting([&api, name = QString::fromLatin1(kind)](
                          const httplib::Request& in, const Request& request) -> Result<Answer> {
        const bool joins = name == QLatin1String("join");
        const QString id =
            joins ? request.body.value(QStringLiteral("id")).toString() : matched(in, 1);
        const Result<Answer> changed = throughLeader(api, name, {{QStringLiteral("id"), id}});
        return begun(changed ? api.node().operations().begin(name, id, request)
                             : fail(changed.error()));
    });
}

} // namespace

void installMembers(Api& api, Http& server)
{
    server.Get("/api/v1/cluster/candidates",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, api.node().members().candidates());
               }));
    server.Post("/api/v1/cluster/members", memberOperation(api, "join"));
    server.Delete("/api/v1/cluster/members/([^/]+)", memberOperation(api, "leave"));
    server.Delete("/api/v1/backups/([^/]+)", api.acting([&api](const httplib::Request& in,
                                                               const Request&) -> Result<Answer> {
        const Result<void> removed = api.node().backups().removeBackup(matched(in, 1));
        return removed ? Result<Answer>(Answer{204, {}, {}, true}) : fail(removed.error());
    }));
}

/// Runs on the leader.
Result<Answer> changeMembers(Api& api, const QString& id, bool joins)
{
    const Result<void> admitted =
        joins ? api.node().members().admitJoin(id) : api.node().members().admitRemoval(id);
    if (!admitted) {
        return fail(admitted.error());
    }
    const Result<void> changed = api.node().changeDocument([&](const QJsonObject& document) {
        return api.node().members().withMember(document, id, joins);
    });
    return changed ? Result<Answer>(Answer{200, {{QStringLiteral("id"), id}}, {}, true})
                   : fail(changed.error());
}

} // namespace quorate::sandbox
