// SPDX-License-Identifier: GPL-3.0-or-later
// Replication between stand-alone servers. The contract is
// resources/api/node-admin-replication-v1.yaml.
#include "app/sandbox/api/Routes.h"
#include "core/base/Json.h"

#include <algorithm>

namespace quorate::sandbox {

namespace {

QString fieldOf(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toString();
}

bool knows(const QJsonObject& server, const QString& id)
{
    const QJsonArray peers = server.value(QStringLiteral("peers")).toArray();
    return std::any_of(peers.begin(), peers.end(), [&id](const QJsonValue& peer) {
        return fieldOf(peer.toObject(), "id") == id;
    });
}

/// Returns "passed", or the mismatch.
std::pair<const char*, QString> compareServers(const QJsonObject& own,
                                               const Result<QJsonObject>& other)
{
    if (!other) {
        return {"silent", QStringLiteral("The server does not respond")};
    }
    const QString wanted = fieldOf(own, "role") == QLatin1String("primary")
                               ? QStringLiteral("replica")
                               : QStringLiteral("primary");
    if (fieldOf(*other, "role") != wanted) {
        return {
            "role-wrong",
            QStringLiteral("The other server is %1, not %2").arg(fieldOf(*other, "role"), wanted)};
    }
    if (fieldOf(own, "transport") != fieldOf(*other, "transport")) {
        return {"transport-differs", QStringLiteral("One uses HTTP, the other HTTPS")};
    }
    if (fieldOf(own, "passphraseHash") != fieldOf(*other, "passphraseHash")) {
        return {"passphrase-differs", QStringLiteral("The passphrases do not match")};
    }
    return {"passed", QStringLiteral("The connection test passed")};
}

QJsonObject roundOf(const char* what, const char* role)
{
    return {{QLatin1String(what), QLatin1String(role)}};
}

/// A primary must not give up its role before its replicas do: they would get no settings.
Result<void> admitRole(Api& api, const QJsonObject& body)
{
    const QJsonObject own = api.node().replication().describe(false);
    if (fieldOf(own, "role") != QLatin1String("primary")
        || fieldOf(body, "role") == QLatin1String("primary")) {
        return {};
    }
    for (const QJsonValue& peer : own.value(QStringLiteral("peers")).toArray()) {
        const QString id = fieldOf(peer.toObject(), "id");
        const Result<QJsonObject> other = api.callPeer(id, QStringLiteral("replication"), {});
        if (other && fieldOf(*other, "role") == QLatin1String("replica")
            && knows(*other, api.node().id())) {
            return refuse(409, "replicas-first",
                          QStringLiteral("%1 still replicates from this server").arg(id));
        }
    }
    return {};
}

QJsonObject testPeer(Api& api, const QString& id)
{
    const auto [outcome, text] =
        compareServers(api.node().replication().describe(true),
                       api.callPeer(id, QStringLiteral("replication"), {}));
    return api.node().replication().noteReplicationTest(id, QLatin1String(outcome), text);
}

/// Handles a request from a peer or from this server. Returns the resulting replication state.
Result<QJsonObject> replicationOf(Api& api, const QJsonObject& round)
{
    if (const QString role = fieldOf(round, "leaves"); !role.isEmpty()) {
        api.node().replication().leaveReplication(role);
    }
    if (const QString role = fieldOf(round, "rejoins"); !role.isEmpty()) {
        api.node().replication().rejoinReplication(role);
    }
    if (round.contains(QStringLiteral("tests"))) {
        for (const QJsonValue& peer :
             api.node().replication().describe(false).value(QStringLiteral("peers")).toArray()) {
            const QJsonObject tested = testPeer(api, fieldOf(peer.toObject(), "id"));
            if (fieldOf(tested, "outcome") != QLatin1String("passed")) {
                return refuse(409, "test-failed",
                              QStringLiteral("The connection to %1 failed. %2")
                                  .arg(fieldOf(tested, "id"), fieldOf(tested, "text")));
            }
        }
    }
    return api.node().replication().describe(true);
}

Result<void> takeRound(Api& api, const QJsonObject& round)
{
    for (const NodeEntry& server : api.node().settings().nodes) {
        const Result<QJsonObject> done =
            server.id == api.node().id()
                ? replicationOf(api, round)
                : api.callPeer(server.id, QStringLiteral("replication"), round);
        if (!done) {
            Error error = done.error();
            error.message = Text::layout("%1: %2").arg(server.id, error.message);
            return fail(std::move(error));
        }
    }
    return {};
}

Act replicationRounds(Api& api, const char* kind, std::vector<QJsonObject> rounds)
{
    return [&api, name = QString::fromLatin1(kind), rounds = std::move(rounds)](
               const httplib::Request&, const Request& request) -> Result<Answer> {
        for (const QJsonObject& round : rounds) {
            if (const Result<void> taken = takeRound(api, round); !taken) {
                return fail(taken.error());
            }
        }
        return begun(api.node().operations().begin(name, {}, request));
    };
}

WithBody answeringPeers(Api& api)
{
    return api.writing(
        [&api](const httplib::Request& in, httplib::Response& out, const Reader& reader) {
            const auto body = parseJsonObject(readBody(in, reader).value_or(QByteArray()));
            const auto state = replicationOf(api, body.value_or(QJsonObject()));
            if (state) {
                sendJson(out, 200, *state);
            } else {
                sendError(in, out, state.error());
            }
        },
        Auth::Cluster);
}

WithBody replicating(Api& api, Act act)
{
    return api.acting([&api, act = std::move(act)](const httplib::Request& in,
                                                   const Request& request) -> Result<Answer> {
        return api.node().replication().replicates()
                   ? act(in, request)
                   : refuse(
                       404, "replication-unknown",
                       QStringLiteral("This system is a cluster and does not use replication"));
    });
}

} // namespace

void installReplication(Api& api, Http& server)
{
    const auto shown = [&api](const Result<void>& done) -> Result<Answer> {
        return done
                   ? Result<Answer>(Answer{200, api.node().replication().describe(false), {}, true})
                   : fail(done.error());
    };
    server.Get("/api/v1/replication",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   if (api.node().replication().replicates()) {
                       sendJson(out, 200, api.node().replication().describe(false));
                   } else {
                       sendProblem(in, out, 404, QStringLiteral("replication-unknown"),
                                   QStringLiteral("This system does not use replication"));
                   }
               }));
    server.Put("/api/v1/replication",
               replicating(api, [&api, shown](const httplib::Request&, const Request& request) {
                   const Result<void> admitted = admitRole(api, request.body);
                   return shown(admitted ? api.node().replication().setReplication(request.body)
                                         : admitted);
               }));
    server.Post("/api/v1/replication/peers",
                replicating(api, [&api, shown](const httplib::Request&, const Request& request) {
                    return shown(
                        api.node().replication().addReplicationPeer(fieldOf(request.body, "id")));
                }));
    server.Post(
        "/api/v1/replication/peers/([^/]+)/test",
        replicating(api, [&api](const httplib::Request& in, const Request&) -> Result<Answer> {
            const QString id = matched(in, 1);
            if (!knows(api.node().replication().describe(false), id)) {
                return refuse(404, "node-unknown", QStringLiteral("Add the server first"));
            }
            return Answer{200, testPeer(api, id), {}, true};
        }));
    server.Post(
        "/api/v1/replication/package-data",
        replicating(
            api, [&api, shown](const httplib::Request&, const Request& request) -> Result<Answer> {
                const Result<QJsonObject> other =
                    api.callPeer(fieldOf(request.body, "id"), QStringLiteral("replication"), {});
                if (!other) {
                    return fail(other.error());
                }
                const QJsonArray files = other->value(QStringLiteral("packageData")).toArray();
                api.node().replication().takePackageData(
                    fieldOf(files.first().toObject(), "sha256"));
                return shown({});
            }));
    const QJsonObject test{{QStringLiteral("tests"), true}};
    server.Post(
        "/api/v1/replication/split",
        replicating(api, replicationRounds(api, "split-replication",
                                           {roundOf("leaves", "replica"), // in the vendor's order
                                            roundOf("leaves", "primary")})));
    server.Post("/api/v1/replication/restore",
                replicating(api, replicationRounds(api, "restore-replication",
                                                   {roundOf("rejoins", "primary"),
                                                    roundOf("rejoins", "replica"), test})));
    server.Post("/internal/replication", answeringPeers(api));
}

} // namespace quorate::sandbox
