// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/EtcdClient.h"

namespace quorate::platform::kubernetes {
namespace {

constexpr char kEtcdRead[] = "KV/Range";
constexpr char kEtcdStatus[] = "Maintenance/Status";
constexpr char kEtcdMembers[] = "Cluster/MemberList";
constexpr qint64 kEtcdBytesMax = 256LL * 1024; ///< a member list takes about 100 bytes per member

net::HttpRoute routeOf(const KubernetesOptions& options)
{
    net::HttpRoute route;
    route.identity = options.etcd->identity;
    route.proxy = net::proxyOfUrl(options.proxy);
    return route;
}

void takeHealth(EtcdAnswers& answers, const GrpcReply& reply)
{
    // Etcd checks permissions after it has reached a majority. A learner serves no such read.
    if (!reply.reason.contains(QLatin1String("not supported for learner"))) {
        const bool ok = reply.code == GrpcReply::Ok || reply.code == GrpcReply::PermissionDenied;
        answers.health = HealthCheck{QStringLiteral("etcd"), ok, ok ? QString() : reply.reason};
    }
}

void takeStatus(EtcdAnswers& answers, const GrpcReply& reply)
{
    if (auto status = decodeEtcdStatus(reply.message)) {
        answers.status = *std::move(status);
    }
}

void takeMembers(EtcdAnswers& answers, const GrpcReply& reply)
{
    if (auto members = decodeMembers(reply.message)) {
        answers.members = *std::move(members);
    }
}

/// With TLS 1.3 a server rejects a client certificate only after the handshake. We then get its
/// alert, or just a closed connection if our request was already in flight.
Error explained(const Error& error)
{
    const bool refused = error.code == QLatin1String("client-certificate-refused");
    const bool hungUp = error.code == QLatin1String("connection-cut");
    if (!refused && !hungUp) {
        return error;
    }
    Error out = makeError(
        ErrorKind::Tls, QStringLiteral("etcd-refuses-certificate"),
        refused ? Text::tr("etcd rejected the client certificate")
                : Text::tr("etcd closed the connection after the client certificate was sent"),
        Text::tr("Use a client certificate signed by the etcd CA"));
    out.endpoint = error.endpoint;
    return out;
}

/// Decodes the response to a promotion; false if the member's state does not allow it yet.
Result<bool> decodePromotion(const GrpcReply& reply)
{
    if (reply.code == GrpcReply::Ok || reply.code == GrpcReply::FailedPrecondition) {
        return reply.code == GrpcReply::Ok;
    }
    return fail(ErrorKind::Server, QStringLiteral("promotion-refused"),
                Text::tr("etcd did not promote the member to voter: %1").arg(reply.reason),
                Text::tr("Check the etcd member list, then try again"));
}

Result<bool> decodeRemoval(const GrpcReply& reply)
{
    if (reply.code == GrpcReply::Ok) {
        return true;
    }
    Error error = makeError(ErrorKind::Server, QStringLiteral("removal-refused"),
                            Text::tr("etcd did not remove the member: %1").arg(reply.reason),
                            Text::tr("Check the etcd member list, then try again"));
    error.retryable = reply.code == GrpcReply::Unavailable;
    return fail(std::move(error));
}

/// Prefers the error that the user can fix.
bool saysMore(const Error& later, const std::optional<Error>& before)
{
    return !before || (later.kind == ErrorKind::Tls && before->kind != ErrorKind::Tls);
}

} // namespace

struct EtcdClient::Round {
    EtcdAnswers answers;
    std::optional<Error> error;
    Millis limit{0};
    std::stop_token stop;
    int open = 0;
    Resolver<EtcdAnswers> out;
};

EtcdClient::EtcdClient(const KubernetesOptions& options, const QString& host, QObject* parent)
    : QObject(parent)
    , m_client(options.etcd->trust, routeOf(options), options.clock)
{
    m_url.setScheme(QStringLiteral("https"));
    m_url.setHost(host);
    m_url.setPort(options.etcd->port);
}

Async<EtcdAnswers> EtcdClient::ask(Millis limit, std::stop_token stop)
{
    auto round = std::make_shared<Round>();
    round->limit = limit;
    round->stop = std::move(stop);
    round->open = 1; // held until all requests are sent
    auto future = round->out.future();
    send(round, kEtcdRead, encodeHealthRead(), &takeHealth);
    send(round, kEtcdStatus, {}, &takeStatus);
    send(round, kEtcdMembers, {}, &takeMembers);
    part(*round);
    return future;
}

Async<GrpcReply> EtcdClient::call(const char* method, const QByteArray& message, Millis limit,
                                  std::stop_token stop)
{
    net::HttpRequest request;
    request.method = "POST";
    request.url = m_url;
    request.url.setPath(QStringLiteral("/etcdserverpb.") + QLatin1String(method));
    request.http2 = true;
    request.contentType = "application/grpc";
    request.headers.emplaceBack("TE", "trailers");
    if (method == kEtcdRead) { // fail at once rather than wait for an election
        request.headers.emplaceBack("hasleader", "true");
    }
    request.body = grpcFrame(message);
    request.limits.connect = limit;
    request.limits.total = limit;
    request.limits.bodyBytesMax = kEtcdBytesMax;
    request.isPoll = method == kEtcdRead || message.isEmpty();
    return andThen(m_client.send(std::move(request), std::move(stop)), &grpcReply);
}

Async<bool> EtcdClient::removeMember(const QString& id, Millis limit, std::stop_token stop)
{
    return andThen(call("Cluster/MemberRemove", encodeMemberId(id), limit, std::move(stop)),
                   &decodeRemoval);
}

Async<bool> EtcdClient::promoteMember(const QString& id, Millis limit, std::stop_token stop)
{
    return andThen(call("Cluster/MemberPromote", encodeMemberId(id), limit, std::move(stop)),
                   &decodePromotion);
}

void EtcdClient::send(const RoundPtr& round, const char* method, const QByteArray& message,
                      Take take)
{
    ++round->open;
    deliver(call(method, message, round->limit, round->stop), this,
            [round, take](const Result<GrpcReply>& answer) {
                if (answer) {
                    take(round->answers, *answer);
                } else if (Error error = explained(answer.error()); saysMore(error, round->error)) {
                    round->error = std::move(error);
                }
                part(*round);
            });
}

void EtcdClient::part(Round& round)
{
    if (--round.open > 0) {
        return;
    }
    EtcdAnswers& answers = round.answers;
    if (!answers.health && !answers.status && !answers.members) {
        answers.trouble =
            round.error.value_or(makeError(ErrorKind::Protocol, QStringLiteral("bad-etcd-answer"),
                                           Text::tr("etcd rejects all requests")));
    }
    round.out.resolve(std::move(answers));
}

} // namespace quorate::platform::kubernetes
