// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/api/Routes.h"
#include "app/sandbox/node/ClusterCertificate.h"

namespace quorate::sandbox {

/// Any node accepts the request; the leader applies it.
Result<Answer> changeCertificate(Api& api, const QJsonObject& change)
{
    ClusterCertificate certificate(api.node());
    return certificate.use(change).map([&] { return Answer{200, certificate.toJson(), {}, true}; });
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
            return throughLeader(
                api, QStringLiteral("certificate"),
                {{QStringLiteral("sha256"), *kept},
                 {QStringLiteral("replaces"), request.body[QLatin1String("replaces")]}});
        }));
    server.Post("/api/v1/certificates/cluster/restore",
                api.acting([&api](const httplib::Request&, const Request& request) {
                    return throughLeader(
                        api, QStringLiteral("certificate"),
                        {{QStringLiteral("replaces"), request.body[QLatin1String("replaces")]}});
                }));
}

} // namespace quorate::sandbox
