// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/Registration.h"

#include "core/net/Certificates.h"
#include "core/net/HttpClient.h"
#include "core/platform/nodeadmin/Decode.h"
#include "core/platform/nodeadmin/NodeAdmin.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::platform::nodeadmin {
namespace {

net::HttpRequest firstQuestion(const QUrl& address, const QString& path)
{
    net::HttpRequest request;
    request.url = address;
    request.url.setPath(QStringLiteral("/api/v1") + path);
    return request;
}

/// Logs come through the API itself. Practice nodes are local processes and have no other doors.
std::vector<NodeDoor> doorsOf(const ClusterFile& file)
{
    using Kind = NodeDoor::Kind;
    const NodeDoor logs{.kind = Kind::Logs};
    if (file.practice) {
        return {logs};
    }
    if (file.system == SystemKind::Mss) { // the appliance's administration console
        return {{.kind = Kind::Console, .path = QStringLiteral("/adminconsole")},
                {.kind = Kind::Shell},
                logs};
    }
    if (file.system == SystemKind::Cm) { // its system administrator may use a shell
        return {{.kind = Kind::Console, .path = QStringLiteral("/")},
                {.kind = Kind::Shell, .user = QStringLiteral("ksadmin")},
                logs};
    }
    return {{.kind = Kind::Shell}, logs};
}

std::unique_ptr<Platform> makePlatform(const std::shared_ptr<const Clock>& clock,
                                       const PlatformRequest& request)
{
    NodeAdminOptions options;
    options.nodes = request.file.nodes;
    options.trust = request.trust;
    options.clock = clock;
    options.doors = doorsOf(request.file);
    options.offersProbe = request.file.practice && request.file.system == SystemKind::Cm;
    std::shared_ptr<const Credentials> credentials;
    if (request.password) {
        credentials =
            std::make_shared<const Credentials>(Credentials{request.user, request.password});
    }
    options.credentials = [credentials] { return credentials; };
    return makeNodeAdminPlatform(std::move(options));
}

Async<bool> reachNode(const Surroundings& around, const ReachRequest& request)
{
    auto* client = new net::HttpClient(request.trust, around.clock, around.root);
    Resolver<bool> out;
    deliver(client->send(firstQuestion(request.address, QStringLiteral("/ping")), {}), client,
            [client, out](const Result<net::HttpResponse>& answer) {
                client->deleteLater();
                if (answer) {
                    out.resolve(true);
                } else {
                    out.resolve(fail(answer.error()));
                }
            });
    return out.future();
}

/// One cluster lookup: signs in and asks the node to describe its cluster.
class LookUp final : public QObject {
public:
    LookUp(const Surroundings& around, const PlatformRequest& request)
        : QObject(around.root)
        , m_request(request)
        , m_address(request.file.nodes.front().address)
        , m_client(request.trust, around.clock)
    {}

    Async<ClusterFile> start()
    {
        const QJsonObject credentials{
            {QStringLiteral("user"), m_request.user},
            {QStringLiteral("password"), QString::fromUtf8(m_request.password->reveal())}};
        net::HttpRequest login = firstQuestion(m_address, QStringLiteral("/session"));
        login.method = "POST";
        login.body = QJsonDocument(credentials).toJson(QJsonDocument::Compact);
        deliver(m_client.send(std::move(login), {}), this,
                [this](const Result<net::HttpResponse>& answer) {
                    auto session = answer ? decodeWith(*answer, decodeSession)
                                          : Result<SessionAnswer>(fail(answer.error()));
                    if (session) {
                        askCluster(session->token);
                    } else {
                        finish(fail(std::move(session).error()));
                    }
                });
        return m_out.future();
    }

private:
    template <typename Decode>
    static auto decodeWith(const net::HttpResponse& answer, Decode decode)
        -> decltype(decode(QJsonObject()))
    {
        auto object = net::jsonBody(answer);
        if (!object) {
            return fail(std::move(object).error());
        }
        return decode(*object);
    }

    void askCluster(std::shared_ptr<const Secret> token)
    {
        net::HttpRequest request = firstQuestion(m_address, QStringLiteral("/cluster"));
        request.bearer = std::move(token);
        deliver(m_client.send(std::move(request), {}), this,
                [this](const Result<net::HttpResponse>& answer) {
                    if (!answer) {
                        finish(fail(answer.error()));
                        return;
                    }
                    finish(decodeWith(*answer,
                                      [](const QJsonObject& object) { return fileOf(object); }));
                });
    }

    /// Builds a cluster file from the node's member list, validated as strictly as a user's file.
    [[nodiscard]] static Result<ClusterFile> fileOf(const QJsonObject& object)
    {
        QJsonArray nodes;
        for (const QJsonValue member : object.value(QLatin1String("members")).toArray()) {
            nodes.append(QJsonObject{
                {QStringLiteral("id"), member[QLatin1String("id")]},
                {QStringLiteral("name"), member[QLatin1String("name")]},
                {QStringLiteral("address"),
                 QStringLiteral("https://") + member[QLatin1String("address")].toString()}});
        }
        const QJsonObject file{{QStringLiteral("format"), QStringLiteral("quorate-cluster/1")},
                               {QStringLiteral("name"), object.value(QLatin1String("name"))},
                               {QStringLiteral("system"), object.value(QLatin1String("system"))},
                               {QStringLiteral("platform"), QStringLiteral("nodeadmin")},
                               {QStringLiteral("nodes"), nodes}};
        return ClusterFile::parse(QJsonDocument(file).toJson(), QStringLiteral("/"));
    }

    void finish(Result<ClusterFile> file)
    {
        m_out.resolve(std::move(file));
        deleteLater();
    }

    PlatformRequest m_request;
    QUrl m_address;
    net::HttpClient m_client;
    Resolver<ClusterFile> m_out;
};

} // namespace

Registration registration(const Surroundings& around)
{
    Registration out;
    out.make = [clock = around.clock](const PlatformRequest& request) {
        return makePlatform(clock, request);
    };
    out.reach = [around](const ReachRequest& request) { return reachNode(around, request); };
    out.fetchCertificates = [](const ReachRequest& request) {
        return net::fetchCertificates(request.address.host(), request.address.port(443), {});
    };
    out.lookUp = [around](const PlatformRequest& request) {
        return (new LookUp(around, request))->start();
    };
    return out;
}

} // namespace quorate::platform::nodeadmin
