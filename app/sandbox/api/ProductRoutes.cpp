// SPDX-License-Identifier: GPL-3.0-or-later
// Activation files, service control and service properties. The contract is
// resources/api/node-admin-products-v1.yaml.
#include "app/sandbox/api/Routes.h"
#include "app/sandbox/node/ServiceSettings.h"
#include "core/base/Json.h"

#include <algorithm>

namespace quorate::sandbox {

namespace {

constexpr int kLogMinutesDefault = 15;
constexpr int kLogMinutesMax = 24 * 60;

bool isService(Node& node, const QString& id)
{
    const std::vector<QJsonObject> services = node.services().list();
    return std::any_of(services.begin(), services.end(), [&id](const QJsonObject& service) {
        return service.value(QStringLiteral("id")).toString() == id;
    });
}

void sendNoService(const httplib::Request& in, httplib::Response& out)
{
    sendProblem(in, out, 404, QStringLiteral("service-unknown"),
                QStringLiteral("There is no service %1").arg(matched(in, 1)));
}

void installServices(Api& api, Http& server)
{
    server.Post("/api/v1/logs/clear", operation(api, "clear-logs"));
    server.Post("/api/v1/services/([^/]+)/redeploy", operation(api, "redeploy-service", true));
    server.Get("/api/v1/services/([^/]+)/logs", api.reading([&api](const httplib::Request& in,
                                                                   httplib::Response& out) {
        if (!isService(api.node(), matched(in, 1))) {
            sendNoService(in, out);
            return;
        }
        const int asked = query(in, "minutes").toInt();
        const int minutes = asked > 0 ? std::min(asked, kLogMinutesMax) : kLogMinutesDefault;
        api.answerList(
            in, out,
            api.node().services().logLines(matched(in, 1), api.node().clock().now()
                                                               - std::chrono::minutes(minutes)));
    }));
    server.Get("/api/v1/services/([^/]+)/properties", api.reading([&api](const httplib::Request& in,
                                                                         httplib::Response& out) {
        if (!isService(api.node(), matched(in, 1))) {
            sendNoService(in, out);
            return;
        }
        const QJsonObject set = propertySet(matched(in, 1), api.node().document());
        out.set_header("ETag",
                       '"' + set.value(QStringLiteral("tag")).toString().toStdString() + '"');
        sendJson(out, 200, set);
    }));
    server.Patch(
        "/api/v1/services/([^/]+)/properties",
        api.acting([&api](const httplib::Request& in, const Request& request) -> Result<Answer> {
            if (!isService(api.node(), matched(in, 1))) {
                return refuse(404, "service-unknown",
                              QStringLiteral("There is no service %1").arg(matched(in, 1)));
            }
            QString tag = header(in, "If-Match");
            if (tag.isEmpty()) {
                return refuse(428, "tag-missing",
                              QStringLiteral("If-Match must name what you have read"));
            }
            QJsonObject body = request.body;
            body.insert(QStringLiteral("service"), matched(in, 1));
            body.insert(QStringLiteral("tag"), tag.remove(QLatin1Char('"')));
            if (query(in, "dryRun") == QLatin1String("true")) {
                const Result<QJsonObject> tried = withProperties(api.node().document(), body);
                return tried ? Result<Answer>(
                           Answer{200, propertySet(matched(in, 1), *tried), {}, false})
                             : fail(tried.error());
            }
            return throughLeader(api, QStringLiteral("properties"), body);
        }));
}

/// Runs on the leader.
Result<Answer> changeShared(Api& api, const QString& topic, const QJsonObject& request)
{
    if (topic == QLatin1String("certificate")) {
        return changeCertificate(api, request);
    }
    if (topic.startsWith(QLatin1String("lease/"))) {
        return changeLease(api, topic.section(u'/', 1), request);
    }
    if (topic == QLatin1String("join") || topic == QLatin1String("leave")) {
        return changeMembers(api, request.value(QStringLiteral("id")).toString(),
                             topic == QLatin1String("join"));
    }
    QJsonObject shown;
    const Result<void> changed = api.node().changeDocument([&](const QJsonObject& document) {
        Result<QJsonObject> made =
            topic == QLatin1String("properties")
                ? withProperties(document, request)
                : Result<QJsonObject>(refuse(404, "not-found", QStringLiteral("No such topic")));
        if (made) {
            shown = propertySet(request.value(QStringLiteral("service")).toString(), *made);
        }
        return made;
    });
    return changed ? Result<Answer>(Answer{200, shown, {}, true}) : fail(changed.error());
}

void installShared(Api& api, Http& server)
{
    server.Post(
        "/internal/document",
        api.writing(
            [&api](const httplib::Request& in, httplib::Response& out, const Reader& reader) {
                const std::optional<QByteArray> body = readBody(in, reader);
                const Result<QJsonObject> object = parseJsonObject(body.value_or(QByteArray()));
                const Result<Answer> answer =
                    object ? changeShared(api, object->value(QStringLiteral("topic")).toString(),
                                          object->value(QStringLiteral("request")).toObject())
                           : fail(object.error());
                if (answer) {
                    sendJson(out, 200,
                             {{QStringLiteral("status"), answer->status},
                              {QStringLiteral("body"), answer->body}});
                } else {
                    sendError(in, out, answer.error());
                }
            },
            Auth::Cluster));
}

} // namespace

void installProducts(Api& api, Http& server)
{
    server.Get("/api/v1/products",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, api.node().products().activations(), true);
               }));
    server.Post("/api/v1/products", operation(api, "activate"));
    server.Delete("/api/v1/products/([^/]+)", operation(api, "deactivate", true));
    server.Get("/api/v1/products/([^/]+)/content", api.reading([&api](const httplib::Request& in,
                                                                      httplib::Response& out) {
        const auto content = api.node().products().activationContent(matched(in, 1));
        if (!content) {
            sendProblem(in, out, 404, QStringLiteral("activation-unknown"),
                        QStringLiteral("There is no activation file %1").arg(matched(in, 1)));
            return;
        }
        out.status = 200;
        out.set_content(content->toStdString(), "application/octet-stream");
    }));
    server.Get("/api/v1/certificates/trusted",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, api.node().products().trustedCertificates());
               }));
    server.Post(
        "/api/v1/certificates/trusted",
        api.acting([&api](const httplib::Request&, const Request& request) -> Result<Answer> {
            const Result<void> taken = api.node().products().trust(
                request.body.value(QStringLiteral("certificates")).toArray());
            const int count = static_cast<int>(api.node().products().trustedCertificates().size());
            return taken
                       ? Result<Answer>(Answer{200, {{QStringLiteral("trusted"), count}}, {}, true})
                       : fail(taken.error());
        }));
    installServices(api, server);
    installShared(api, server);
    installMembers(api, server);
    installReplication(api, server);
}

Result<Answer> throughLeader(Api& api, const QString& topic, const QJsonObject& request)
{
    const QString leader = api.node().leader();
    if (leader == api.node().id()) {
        return changeShared(api, topic, request);
    }
    if (leader.isEmpty()) {
        return refuse(503, "no-quorum", QStringLiteral("The cluster has no leader now"));
    }
    const Result<QJsonObject> answer =
        api.callPeer(leader, QStringLiteral("document"),
                     {{QStringLiteral("topic"), topic}, {QStringLiteral("request"), request}});
    return answer ? Result<Answer>(Answer{answer->value(QStringLiteral("status")).toInt(),
                                          answer->value(QStringLiteral("body")).toObject(),
                                          {},
                                          true})
                  : fail(answer.error());
}

} // namespace quorate::sandbox
