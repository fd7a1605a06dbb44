// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/NodeLabel.h"

#include "tests/support/Test.h"

namespace quorate::quorum {
namespace {

std::string nameOf(const NodeRecord& record, std::optional<VoterReason> reason,
                   Standing standing = Standing::Member)
{
    VoterVerdict verdict;
    verdict.reason = reason.value_or(VoterReason::NeverSeen);
    return labelOf(record, reason ? &verdict : nullptr, standing).name.english().toStdString();
}

NodeRecord ready(bool serves = true)
{
    Observation answer;
    answer.self.state = NodeState::Ready;
    answer.self.service.serving = serves;
    return {.last = answer};
}

NodeRecord failing(ErrorKind kind)
{
    return {.error = makeError(kind, test::text("failed"), test::text("Failed"))};
}

TEST(NodeLabel, TheVerdictOverrulesWhatANodeSaysOfItself)
{
    EXPECT_EQ(nameOf(ready(), VoterReason::SaysReady), "Ready");
    EXPECT_EQ(nameOf(ready(), VoterReason::IsolatedFromPeers), "Isolated from peers");
    EXPECT_EQ(nameOf(ready(), VoterReason::NoMajority), "No contact with majority");
    EXPECT_EQ(nameOf(ready(), VoterReason::Stale), "No recent status");
    EXPECT_EQ(nameOf(ready(), VoterReason::SaysNotReady), "Not serving");
    EXPECT_EQ(nameOf(ready(), std::nullopt, Standing::NotMember), "Not a member");
    EXPECT_EQ(nameOf(ready(), std::nullopt, Standing::Joining), "Joining");
}

TEST(NodeLabel, ANodeThatDoesNotServeIsNotReadyWithOrWithoutAVerdict)
{
    EXPECT_EQ(nameOf(ready(false), VoterReason::SaysReady), "Not serving");
    EXPECT_EQ(nameOf(ready(false), std::nullopt), "Not serving");
}

TEST(NodeLabel, SilenceIsNamedByItsCause)
{
    EXPECT_EQ(nameOf({}, VoterReason::NeverSeen), "No response yet");
    EXPECT_EQ(nameOf(failing(ErrorKind::Timeout), VoterReason::NeverSeen), "Unreachable");
    EXPECT_EQ(nameOf(failing(ErrorKind::Timeout), VoterReason::PeersSayDown), "Down");
    EXPECT_EQ(nameOf(failing(ErrorKind::Unauthorized), VoterReason::NeverSeen), "Unknown");
}

} // namespace
} // namespace quorate::quorum
