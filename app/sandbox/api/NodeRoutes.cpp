// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/api/Routes.h"

#include "app/sandbox/Files.h"
#include "core/base/Json.h"

namespace quorate::sandbox {

namespace {
constexpr qint64 kDownloadMax = 256 * 1024 * 1024;
} // namespace

Result<Answer> begun(const Result<QJsonObject>& operation)
{
    if (!operation) {
        return fail(operation.error());
    }
    Answer answer;
    answer.status = 202;
    answer.body = {{QStringLiteral("operation"), *operation}};
    answer.location =
        QStringLiteral("/api/v1/operations/") + operation->value(QStringLiteral("id")).toString();
    answer.remember = false; // the operation itself remembers its key
    return answer;
}

WithBody operation(Api& api, const char* kind, bool withSubject)
{
    return api.acting([&api, name = QString::fromLatin1(kind), withSubject](
                          const httplib::Request& in, const Request& request) -> Result<Answer> {
        return begun(
            api.node().operations().begin(name, withSubject ? matched(in, 1) : QString(), request));
    });
}

void installNode(Api& api, Http& server)
{
    server.Get("/api/v1/node",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   sendTagged(in, out, api.node().views().self());
               }));
    server.Post("/api/v1/node/drain", operation(api, "drain"));
    server.Post("/api/v1/node/resume", operation(api, "resume"));
    server.Post("/api/v1/node/reboot", operation(api, "reboot"));
    server.Post("/api/v1/node/shutdown", operation(api, "shutdown"));
    server.Get("/api/v1/operations", api.reading([&api](const httplib::Request& in,
                                                        httplib::Response& out) {
        api.answerList(in, out, api.node().operations().list(query(in, "idempotencyKey")));
    }));
    server.Get("/api/v1/operations/([^/]+)",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   const Result<QJsonObject> found =
                       api.node().operations().operation(matched(in, 1));
                   if (found) {
                       sendJson(out, 200, *found);
                   } else {
                       sendError(in, out, found.error());
                   }
               }));
    server.Get("/api/v1/services",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, api.node().services().list());
               }));
    server.Post("/api/v1/services/([^/]+)/start", operation(api, "start-service", true));
    server.Post("/api/v1/services/([^/]+)/stop", operation(api, "stop-service", true));
}

void installCluster(Api& api, Http& server)
{
    server.Get("/api/v1/cluster",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   QJsonObject cluster = api.node().views().cluster();
                   if (in.get_param_value("include") == "node") {
                       cluster.insert(QStringLiteral("node"), api.node().views().self());
                   }
                   sendTagged(in, out, cluster);
               }));
    server.Post("/api/v1/cluster/scale", operation(api, "scale"));
    server.Get("/api/v1/backups",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   api.answerList(in, out, api.node().backups().list());
               }));
    server.Post("/api/v1/backups", operation(api, "backup"));
    server.Get("/api/v1/backups/([^/]+)/(content|key)",
               api.reading([&api](const httplib::Request& in, httplib::Response& out) {
                   const bool key = matched(in, 2) == QLatin1String("key");
                   const QString path =
                       api.node().backups().backupPath(matched(in, 1), key ? ".key" : ".bin");
                   const Result<QByteArray> bytes = path.isEmpty()
                                                        ? fail(ErrorKind::NotFound, {}, {})
                                                        : readFile(path, kDownloadMax);
                   if (!bytes) {
                       sendProblem(in, out, 404, QStringLiteral("backup-unknown"),
                                   QStringLiteral("There is no backup %1").arg(matched(in, 1)));
                       return;
                   }
                   out.status = 200;
                   out.set_header("Cache-Control", "no-store");
                   out.set_content(bytes->toStdString(), "application/octet-stream");
               }));
}

} // namespace quorate::sandbox
