// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/EtcdWire.h"

#include "tests/support/Test.h"

namespace quorate::platform::kubernetes {
namespace {

using test::text;

/// A field with a length, which must be below 128.
QByteArray wireBytes(int number, const QByteArray& value)
{
    return static_cast<char>(number * 8 + 2) + (static_cast<char>(value.size()) + value);
}

QByteArray wireStatus() { return wireBytes(1, "\x08\x01\x10\x05") + wireBytes(2, "3.6.5"); }

TEST(EtcdWire, NoLeaderIsNoAlarm)
{
    const auto alone = decodeEtcdStatus(wireStatus() + wireBytes(8, "etcdserver: no leader"));
    ASSERT_TRUE(alone);
    EXPECT_EQ(alone->memberId, text("5"));
    EXPECT_FALSE(alone->knowsLeader());
    EXPECT_TRUE(alone->errors.isEmpty());

    const auto full = decodeEtcdStatus(wireStatus() + "\x20\x05\x30\x07\x38\x62"
                                       + wireBytes(8, "memberID:5 alarm:NOSPACE ")
                                       + wireBytes(11, "a field of a later release"));
    ASSERT_TRUE(full);
    EXPECT_TRUE(full->knowsLeader());
    EXPECT_EQ(full->raftTerm, 7U);
    EXPECT_EQ(full->appliedIndex, 98U);
    EXPECT_EQ(full->errors, QStringList{text("memberID:5 alarm:NOSPACE")});
}

TEST(EtcdWire, MemberIdsKeepAll64Bits)
{
    const QString id = text("18446744073709551615");
    const QByteArray list = wireBytes(2, encodeMemberId(id) + wireBytes(2, "cp-1") + "\x28\x01");
    const auto members = decodeMembers(list);
    ASSERT_TRUE(members);
    EXPECT_EQ(*members, (std::vector<EtcdMember>{{id, text("cp-1"), {}, {}, true}}));
    EXPECT_FALSE(decodeMembers(list.chopped(1)));
    EXPECT_FALSE(decodeMembers(wireBytes(2, wireBytes(2, "no id"))));
    EXPECT_FALSE(decodeMembers({}));
    EXPECT_FALSE(decodeEtcdStatus({}));
}

TEST(EtcdWire, AReplyIsWholeOrCarriesEtcdsReason)
{
    net::HttpResponse response;
    response.body = grpcFrame(wireStatus());
    EXPECT_FALSE(grpcReply(response)) << "it was cut before the trailers";
    response.headers = {{"grpc-status", "0"}};
    EXPECT_EQ(grpcReply(response).value_or(GrpcReply{}).message, wireStatus());
    response.body.chop(1);
    EXPECT_FALSE(grpcReply(response));
    response.headers = {{"grpc-status", "5"}, {"grpc-message", "etcdserver: member%20not found"}};
    EXPECT_EQ(grpcReply(response).value_or(GrpcReply{}).reason,
              text("etcdserver: member not found"));
}

} // namespace
} // namespace quorate::platform::kubernetes
