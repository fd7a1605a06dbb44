// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/api/Routes.h"

#include "app/sandbox/Files.h"
#include "core/base/Json.h"
#include "core/base/Secret.h"
#include "core/base/Time.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

namespace quorate::sandbox {

namespace {

QString requestId(const httplib::Request& in)
{
    static const QRegularExpression allowed(QStringLiteral("^[A-Za-z0-9._-]{1,64}$"));
    const QString given = header(in, "X-Request-Id");
    return allowed.match(given).hasMatch() ? given : randomHex(8);
}

QString httpDate(TimePoint time)
{
    return QLocale::c().toString(
        QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), kUtc),
        QStringLiteral("ddd, dd MMM yyyy HH:mm:ss 'GMT'"));
}

void installSession(Api& api, Http& server)
{
    server.Post(
        "/api/v1/session",
        api.writing(
            [&api](const httplib::Request& in, httplib::Response& out, const Reader& reader) {
                std::optional<QByteArray> body = readBody(in, reader);
                if (!body) {
                    sendProblem(in, out, 413, QStringLiteral("body-too-large"),
                                QStringLiteral("At most 1 MiB"));
                    return;
                }
                api.logIn(in, out, *body);
                wipeBytes(*body);
            },
            Auth::None));
}

void installInternal(Api& api, Http& server)
{
    server.Get("/internal/status",
               api.reading(
                   [&api](const httplib::Request&, httplib::Response& out) {
                       const QJsonObject self = api.node().views().self();
                       sendJson(out, 200,
                                {{QStringLiteral("leader"), api.node().leader()},
                                 {QStringLiteral("state"), self[QLatin1String("state")]},
                                 {QStringLiteral("version"), self[QLatin1String("version")]}});
                   },
                   Auth::Cluster));
    server.Post(
        "/internal/(heartbeat|vote|lead)",
        api.writing(
            [&api](const httplib::Request& in, httplib::Response& out, const Reader& reader) {
                const std::optional<QByteArray> body = readBody(in, reader);
                const Result<QJsonObject> object = parseJsonObject(body.value_or(QByteArray()));
                if (!object) {
                    sendProblem(in, out, 400, QStringLiteral("body-invalid"),
                                object.error().message.english());
                    return;
                }
                sendJson(out, 200, api.node().received(matched(in, 1), *object));
            },
            Auth::Cluster));
}

} // namespace

void installRoutes(Api& api, Http& server)
{
    server.set_default_headers(
        {{"Server", "quorate-sandbox (practice cluster)"}, {"X-Quorate-Practice", "true"}});
    server.set_post_routing_handler([&api](const httplib::Request& in, httplib::Response& out) {
        out.set_header("Date", httpDate(api.node().clock().now()).toStdString());
        out.set_header("X-Request-Id", requestId(in).toStdString());
    });
    server.set_error_handler(httplib::Server::Handler([](const httplib::Request& in,
                                                         httplib::Response& out) {
        if (out.body.empty() && in.method != "HEAD") {
            const bool missing = out.status == 404;
            sendProblem(in, out, out.status,
                        missing ? QStringLiteral("not-found") : QStringLiteral("request-invalid"),
                        missing ? QStringLiteral("There is nothing here")
                                : QStringLiteral("The request cannot be read"));
        }
    }));
    server.Get("/api/v1/ping", api.reading(
                                   [&api](const httplib::Request&, httplib::Response& out) {
                                       sendJson(out, 200,
                                                {{QStringLiteral("status"), QStringLiteral("ok")},
                                                 {QStringLiteral("node"), api.node().id()},
                                                 {QStringLiteral("sandbox"), true}});
                                   },
                                   Auth::None));
    installSession(api, server);
    installNode(api, server);
    installCluster(api, server);
    installLease(api, server);
    installCertificates(api, server);
    installUploads(api, server);
    installPackages(api, server);
    installMetering(api, server);
    installProducts(api, server);
    installInternal(api, server);
}

} // namespace quorate::sandbox
