// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/Http.h"
#include "core/platform/kubernetes/client/Health.h"

/// The few gRPC messages of etcd's API that we use. Field numbers are those of its rpc.proto. Pure.
namespace quorate::platform::kubernetes {

/// The outcome of one call, by gRPC's status codes.
struct GrpcReply {
    enum Code { Ok = 0, PermissionDenied = 7, FailedPrecondition = 9, Unavailable = 14 };
    int code = Ok;
    QString reason{};     ///< the server's text if the call failed
    QByteArray message{}; ///< the encoded response if it succeeded
};
/// Wraps an encoded request for the body of a call.
[[nodiscard]] QByteArray grpcFrame(const QByteArray& message);
/// Protocol error "bad-etcd-answer" if the response is not gRPC or is incomplete.
[[nodiscard]] Result<GrpcReply> grpcReply(const net::HttpResponse& response);

/// A linearizable read of a key that does not exist, which is how etcd checks its own health.
[[nodiscard]] QByteArray encodeHealthRead();
/// The request to remove or to promote a member.
[[nodiscard]] QByteArray encodeMemberId(const QString& id);

/// Both fail with the Protocol error "bad-etcd-answer".
[[nodiscard]] Result<std::vector<EtcdMember>> decodeMembers(const QByteArray& message);
[[nodiscard]] Result<EtcdStatus> decodeEtcdStatus(const QByteArray& message);

} // namespace quorate::platform::kubernetes
