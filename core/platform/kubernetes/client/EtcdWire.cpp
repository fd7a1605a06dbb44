// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/EtcdWire.h"

#include "core/base/VisibleText.h"

#include <QtEndian>

#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

using protozero::pbf_reader;

constexpr qsizetype kFrameHead = 5; ///< a flag for compression, and the length in four bytes
constexpr qsizetype kGrpcReasonMax = 200;

constexpr std::uint32_t numberField(std::uint32_t number)
{
    return protozero::tag_and_type(number, protozero::pbf_wire_type::varint);
}

constexpr std::uint32_t bytesField(std::uint32_t number)
{
    return protozero::tag_and_type(number, protozero::pbf_wire_type::length_delimited);
}

Error badEtcdAnswer(const Text& what)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("bad-etcd-answer"),
                     Text::tr("The response from etcd is not valid: %1").arg(what),
                     Text::tr("Check that the address is an etcd client address"));
}

QString textField(pbf_reader& in)
{
    const protozero::data_view view = in.get_view();
    return QString::fromUtf8(view.data(),
                             std::min<qsizetype>(static_cast<qsizetype>(view.size()), kTextMax));
}

EtcdMember memberIn(pbf_reader in)
{
    EtcdMember member;
    while (in.next()) {
        switch (in.tag_and_type()) {
        case numberField(1): member.id = QString::number(in.get_uint64()); break;
        case bytesField(2): member.name = textField(in); break;
        case bytesField(3): member.peerUrls.append(textField(in)); break;
        case bytesField(4): member.clientUrls.append(textField(in)); break;
        case numberField(5): member.isLearner = in.get_uint64() != 0; break;
        default: in.skip();
        }
    }
    return member;
}

QString senderIn(pbf_reader header)
{
    return header.next(2, protozero::pbf_wire_type::varint) ? QString::number(header.get_uint64())
                                                            : QString();
}

EtcdStatus statusIn(pbf_reader in)
{
    EtcdStatus status;
    while (in.next()) {
        switch (in.tag_and_type()) {
        case bytesField(1): status.memberId = senderIn(in.get_message()); break;
        case bytesField(2): status.version = textField(in); break;
        case numberField(4): status.leaderId = QString::number(in.get_uint64()); break;
        case numberField(6): status.raftTerm = in.get_uint64(); break;
        case numberField(7): status.appliedIndex = in.get_uint64(); break;
        case bytesField(8): status.errors.append(textField(in).trimmed()); break;
        case numberField(10): status.isLearner = in.get_uint64() != 0; break;
        default: in.skip();
        }
    }
    // Etcd lists "etcdserver: no leader" among the alarms; `leaderId` says that already.
    status.errors.removeIf(
        [](const QString& error) { return !error.contains(QLatin1String("alarm:")); });
    return status;
}

pbf_reader fieldsOf(const QByteArray& message)
{
    return {message.constData(), static_cast<std::size_t>(message.size())};
}

} // namespace

QByteArray grpcFrame(const QByteArray& message)
{
    QByteArray frame(kFrameHead, '\0');
    qToBigEndian(static_cast<quint32>(message.size()), frame.data() + 1);
    return frame + message;
}

Result<GrpcReply> grpcReply(const net::HttpResponse& response)
{
    bool hasCode = false;
    GrpcReply reply{.code = response.header("grpc-status").toInt(&hasCode)};
    if (!hasCode) {
        return fail(badEtcdAnswer(Text::tr("it is not a gRPC response")));
    }
    if (reply.code != GrpcReply::Ok) {
        reply.reason = visibleText(
            QUrl::fromPercentEncoding(response.header("grpc-message")).left(kGrpcReasonMax));
        return reply;
    }
    reply.message = response.body.mid(kFrameHead);
    if (grpcFrame(reply.message) != response.body) {
        return fail(badEtcdAnswer(Text::tr("it is incomplete")));
    }
    return reply;
}

QByteArray encodeHealthRead()
{
    std::string message;
    protozero::pbf_writer(message).add_bytes(1, "health");
    return QByteArray::fromStdString(message);
}

QByteArray encodeMemberId(const QString& id)
{
    std::string message;
    protozero::pbf_writer(message).add_uint64(1, id.toULongLong());
    return QByteArray::fromStdString(message);
}

Result<std::vector<EtcdMember>> decodeMembers(const QByteArray& message)
{
    std::vector<EtcdMember> members;
    try {
        pbf_reader in = fieldsOf(message);
        while (in.next(2, protozero::pbf_wire_type::length_delimited)) {
            members.push_back(memberIn(in.get_message()));
            if (members.back().id.isEmpty()) {
                return fail(badEtcdAnswer(Text::tr("a member has no ID")));
            }
        }
    } catch (const protozero::exception&) {
        return fail(badEtcdAnswer(Text::tr("it is incomplete")));
    }
    if (members.empty()) {
        return fail(badEtcdAnswer(Text::tr("it lists no members")));
    }
    return members;
}

Result<EtcdStatus> decodeEtcdStatus(const QByteArray& message)
{
    try {
        EtcdStatus status = statusIn(fieldsOf(message));
        if (status.memberId.isEmpty() || status.version.isEmpty()) {
            return fail(badEtcdAnswer(Text::tr("it does not identify the member")));
        }
        return status;
    } catch (const protozero::exception&) {
        return fail(badEtcdAnswer(Text::tr("it is incomplete")));
    }
}

} // namespace quorate::platform::kubernetes
