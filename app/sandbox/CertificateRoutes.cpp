// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/ClusterCertificate.h"
#include "app/sandbox/Routes.h"

namespace quorate::sandbox {

/// Any node takes a change, its leader makes it.
Result<Answer> changeCertificate(Api& api, const QJsonObject& change)
{
    const QString leader = api.node().leader();
    if (leader.isEmpty()) {
        return refuse(503, "no-quorum", QStringLiteral("The cluster has no leader now"));
    }
    ClusterCertificate certificate(api.node());
    if (leader == api.node().id()) {
        const Result<void> used = certificate.use(change);
        return used ? Result<Answer>(Answer{200, certificate.toJson(), {}, true})
                    : fail(used.error());
    }
    const Result<QJsonObject> answer =
        api.callPeer(leader, QStringLiteral("certificate"), {{QStringLiteral("request"), change}});
    if (!answer) {
        return fail(answer.error());
    }
    return Answer{200, answer->value(QStringLiteral("body")).toObject(), {}, true};
}

void installCertificates(Api& api, Http& server)
{
    server.Get("/api/v1/certificates/cluster",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   sendTagged(in, out, ClusterCertificate(api.node()).toJson());
               }));
    server.Post(
        "/api/v1/certificates/cluster/check",
        api.acting([&api](const httplib::Request&, const Request& request) -> Result<Answer> {
            const Result<QJsonObject> good = ClusterCertificate(api.node()).check(request.body);
            return good ? Result<Answer>(Answer{200, *good, {}, false}) : fail(good.error());
        }));
    server.Put(
        "/api/v1/certificates/cluster",
        api.acting([&api](const httplib::Request&, const Request& request) -> Result<Answer> {
            const Result<QString> kept = ClusterCertificate(api.node()).keep(request.body);
            if (!kept) {
                return fail(kept.error());
            }
            return changeCertificate(
                api, {{QStringLiteral("sha256"), *kept},
                      {QStringLiteral("replaces"), request.body[QLatin1String("replaces")]}});
        }));
    server.Post("/api/v1/certificates/cluster/restore",
                api.acting([&api](const httplib::Request&, const Request& request) {
                    return changeCertificate(api, {{QStringLiteral("replaces"),
                                                    request.body[QLatin1String("replaces")]}});
                }));
}

} // namespace quorate::sandbox
