// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/NodeLabel.h"

#include "tests/support/Test.h"

namespace quorate::quorum {
namespace {

std::string labelName(const NodeRecord& record, std::optional<VoterReason> reason,
                      Standing standing = Standing::Member)
{
    VoterVerdict verdict;
    verdict.reason = reason.value_or(VoterReason::NeverSeen);
    return labelOf(record, reason ? &verdict : nullptr, standing).name.english().toStdString();
}

NodeRecord answering(bool serves = true)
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
    EXPECT_EQ(labelName(answering(), VoterReason::SaysReady), "Ready");
    EXPECT_EQ(labelName(answering(), VoterReason::IsolatedFromPeers), "Isolated from peers");
    EXPECT_EQ(labelName(answering(), VoterReason::NoMajority), "No contact with majority");
    EXPECT_EQ(labelName(answering(), VoterReason::Stale), "No recent status");
    EXPECT_EQ(labelName(answering(), VoterReason::SaysNotReady), "Not serving");
    EXPECT_EQ(labelName(answering(), std::nullopt, Standing::NotMember), "Not a member");
    EXPECT_EQ(labelName(answering(), std::nullopt, Standing::Joining), "Joining");
}

TEST(NodeLabel, ANodeThatDoesNotServeIsNotReadyWithOrWithoutAVerdict)
{
    EXPECT_EQ(labelName(answering(false), VoterReason::SaysReady), "Not serving");
    EXPECT_EQ(labelName(answering(false), std::nullopt), "Not serving");
}

TEST(NodeLabel, SilenceIsNamedByItsCause)
{
    EXPECT_EQ(labelName({}, VoterReason::NeverSeen), "No response yet");
    EXPECT_EQ(labelName(failing(ErrorKind::Timeout), VoterReason::NeverSeen), "Unreachable");
    EXPECT_EQ(labelName(failing(ErrorKind::Timeout), VoterReason::PeersSayDown), "Down");
    EXPECT_EQ(labelName(failing(ErrorKind::Unauthorized), VoterReason::NeverSeen), "Unknown");
}

} // namespace
} // namespace quorate::quorum
