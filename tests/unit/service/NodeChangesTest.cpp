// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/NodeChanges.h"

#include "tests/support/Test.h"

namespace quorate::service {
namespace {

NodeId idOf(const char* name) { return NodeId{QString::fromLatin1(name)}; }

/// Names these as voters; "w" is a worker.
NodeRecord answering(const char* name, std::initializer_list<const char*> members)
{
    NodeRecord record;
    record.id = idOf(name);
    Observation seen;
    for (const char* member : members) {
        PeerView view;
        view.id = idOf(member);
        view.voter = *member != 'w';
        view.address = QStringLiteral("10.0.0.1");
        seen.cluster.members.push_back(view);
    }
    record.last = seen;
    return record;
}

NodeRecord failing(const char* name, ErrorKind kind = ErrorKind::Timeout)
{
    NodeRecord record;
    record.id = idOf(name);
    record.error = makeError(kind, QStringLiteral("x"), {});
    return record;
}

TEST(NodeChange, IsNoneWhileTheListedNodesAreTheVoters)
{
    EXPECT_EQ(nodeChange({answering("a", {"a", "b", "w"}), failing("b")}), QString());
    EXPECT_EQ(nodeChange({failing("a"), failing("b", ErrorKind::Tls)}), QString())
        << "somebody answers, and a person has to look at it";
    EXPECT_EQ(nodeChange({failing("a"), NodeRecord{}}), QString()) << "not asked yet";
    EXPECT_EQ(nodeChange({answering("a", {})}), QString()) << "it cannot list the nodes";
    EXPECT_EQ(nodeChange({}), QString());
}

TEST(NodeChange, TellsWhoHasGoneAndWhoHasCome)
{
    EXPECT_EQ(nodeChange({failing("a"), failing("b")}), QStringLiteral("silent"));
    EXPECT_EQ(nodeChange({answering("a", {"a", "c", "w"}), failing("b")}), QStringLiteral("-b +c"));
    EXPECT_EQ(nodeChange({answering("a", {"z"})}), QStringLiteral("-a +z"))
        << "another machine at the same address";
}

} // namespace
} // namespace quorate::service
