// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/base/RunProgram.h"

namespace quorate {
namespace {

using test::waitFor;

ProgramCall shellCall(const char* script)
{
    return {.program = QStringLiteral("sh"),
            .arguments = {QStringLiteral("-c"), QString::fromLatin1(script)}};
}

ProgramEnd endOfCall(ProgramCall call)
{
    return waitFor(quorate::runProgram(std::move(call), nullptr)).value();
}

TEST(RunProgram, PassesInputAndReturnsOutputAndTheEndOfTheErrors)
{
    ProgramCall call = shellCall("cat; printf 'long complaint' >&2; exit 3");
    call.input = "in";
    call.errorBytesMax = 9;
    const ProgramEnd end = endOfCall(call);
    EXPECT_EQ(end.how, ProgramEnd::How::Exited);
    EXPECT_EQ(end.exitCode, 3);
    EXPECT_EQ(end.output->reveal(), "in");
    EXPECT_EQ(end.errors, "complaint");
    EXPECT_FALSE(end.hasSucceeded());
    EXPECT_TRUE(endOfCall(shellCall("cat")).hasSucceeded());
}

TEST(RunProgram, OutputThatGoesToTheErrorsHasNoLimit)
{
    ProgramCall call = shellCall("printf a; printf b >&2; printf c");
    call.outputToErrors = true;
    call.outputBytesMax = 1;
    const ProgramEnd end = endOfCall(call);
    EXPECT_TRUE(end.hasSucceeded());
    EXPECT_EQ(end.errors, "abc");
}

TEST(RunProgram, SaysHowAProgramFailed)
{
    EXPECT_EQ(endOfCall(shellCall("kill -9 $$")).how, ProgramEnd::How::Crashed);
    EXPECT_EQ(endOfCall(shellCall("yes")).how, ProgramEnd::How::TooMuchOutput);
    ProgramCall slow = shellCall("sleep 600");
    slow.timeout = Millis(20);
    EXPECT_EQ(endOfCall(slow).how, ProgramEnd::How::TimedOut);
    for (const QString& program : {QStringLiteral("/no/such/program"), QString()}) {
        const ProgramEnd absent = endOfCall({.program = program});
        EXPECT_EQ(absent.how, ProgramEnd::How::NotStarted);
        EXPECT_FALSE(absent.errors.isEmpty());
    }
}

TEST(RunProgram, IsCancelledByAStopOrWithItsOwner)
{
    std::stop_source stop;
    auto owner = std::make_unique<QObject>();
    const auto stopped = quorate::runProgram(shellCall("sleep 600"), nullptr, stop.get_token());
    const auto owned = quorate::runProgram(shellCall("sleep 600"), owner.get());
    stop.request_stop();
    owner.reset();
    for (const auto& future : {stopped, owned}) {
        const auto end = waitFor(future);
        ASSERT_FALSE(end.has_value());
        EXPECT_EQ(end.error().kind, ErrorKind::Cancelled);
    }
}

} // namespace
} // namespace quorate
