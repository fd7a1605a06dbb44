// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Tasks.h"

#include "tests/support/Test.h"

namespace quorate::systems {
namespace {

Result<Definition> definitionWithTasks(const QByteArray& more)
{
    return parseDefinition("format: 2\nid: own\ntitle: Own\nrules: [{at-least: 1}]\n"
                           "poll: {answers: {up: {run: 'true'}}, jq: '{ready: .up.ok}'}\n"
                           "actions: {halt: {run: halt}, look: {check: ls}, set-property: {run: "
                           "put, takes-node-away: false}}\n"
                               + more,
                           u"system.yaml"_s);
}

TEST(Tasks, MistakesAndWaysAroundTheGateAreRejected)
{
    for (const auto& [task, error] :
         {std::pair{"reboot: {action: halt}", "needs a procedure"},
          {"logs: {steps: [a], proof: set-property}", "only a check"},
          {"logs: {steps: [a], proof: lok}", "no action named"},
          {"logs: {steps: [a], action: look}", "exactly one of"},
          {"logs: {procedure: a, check-before: look}", "has no effect"},
          {"logs: {steps: [a], takes-node-away: true}", "format: node"},
          {"logs: {steps: ['{servce}']}", "neither an input"},
          {"logs: {steps: [a], link: 'file:///a'}", "must start with http"},
          {"logs: {steps: [a], inputs: [{id: a, title: A, format: '('}]}", "regular expression"},
          {"lgos: {steps: [a]}", "tasks.lgos.title"}}) {
        const auto read = definitionWithTasks(QByteArray("tasks: {") + task + '}');
        ASSERT_FALSE(read) << task;
        EXPECT_THAT(read.error().message.english().toStdString(), testing::HasSubstr(error));
    }
}

TEST(Tasks, OnlyNewCommandsNeedANewAcceptance)
{
    const QByteArray digest = definitionWithTasks({}).value().digest;
    EXPECT_EQ(definitionWithTasks("tasks: {logs: {action: look}}").value().digest, digest);
    const Definition more = definitionWithTasks("properties: {run: list-them, jq: .json}").value();
    EXPECT_NE(more.digest, digest);
    EXPECT_TRUE(commandsText(more).contains(u"list-them"));
}

} // namespace
} // namespace quorate::systems
