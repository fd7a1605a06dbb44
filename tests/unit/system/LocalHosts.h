// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/DescribedPlatform.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QDir>

namespace quorate::platform::described {

inline systems::DefinitionPtr definitionOf(const QByteArray& yaml)
{
    const auto read = systems::parseDefinition(yaml, u"system.yaml"_s);
    EXPECT_TRUE(read.has_value()) << describe(read.error()).english().toStdString();
    return std::make_shared<const systems::Definition>(read.value_or(systems::Definition{}));
}

inline QByteArray definitionText(const QByteArray& more = {},
                                 const QByteArray& jq = "{ready: .a.ok, version: \"1.0\"}",
                                 const QByteArray& answers = "a: {run: 'true'}")
{
    return "format: 1\nid: x\ntitle: X\nrules: [{at-least: 1}]\npoll:\n  answers: {" + answers
           + "}\n  jq: |\n    " + jq + '\n' + more;
}

/// The hosts "a" and "b", reached through the stand-in for ssh. The scripts for nodes are real.
class LocalHosts : public testing::Test {
protected:
    void SetUp() override
    {
        for (const char* folder : {"a", "b", "local", "remote"}) {
            QDir().mkpath(path(folder));
        }
        QFile::copy(test::sourcePath(u"tests/unit/system/stand-in-ssh.sh"_s), path("local/ssh"));
        write("remote/id", "#!/bin/sh\necho 1000\n");
        for (const char* program : {"local/ssh", "remote/id"}) {
            QFile::setPermissions(path(program), QFile::ReadOwner | QFile::ExeOwner);
        }
        qputenv("STAND_IN_HOSTS", m_folder.path().toUtf8());
        qputenv("PATH", path("local").toUtf8() + QDir::listSeparator().toLatin1() + m_searchPath);
    }
    void TearDown() override { qputenv("PATH", m_searchPath); }

    /// Each platform has connections of its own, like a second console or a restarted one.
    std::unique_ptr<Platform> open(const QByteArray& yaml = definitionText(),
                                   const Variables& settings = {})
    {
        const auto prompter = [this](const Prompt& prompt) {
            prompts.push_back(prompt);
            return replies.isEmpty()
                       ? ready<ssh::SecretPtr>(
                           fail(ErrorKind::Unauthorized, u"prompt-declined"_s, u"No"_s))
                       : ready<ssh::SecretPtr>(std::make_shared<const Secret>(replies.takeFirst()));
        };
        opening.file.settings = settings;
        opening.definition = definitionOf(yaml);
        return makeDescribedPlatform(
            opening, *new Connections({.clock = clock, .root = &m_root, .prompter = prompter}));
    }

    [[nodiscard]] QString path(const char* name) const { return m_folder.path(test::text(name)); }
    void write(const char* name, const QByteArray& bytes) const
    {
        m_folder.write(test::text(name), bytes);
    }
    /// Empty if there is no such file.
    [[nodiscard]] QByteArray read(const char* name) const
    {
        return m_folder.readIfPresent(test::text(name));
    }

    /// Follows the action on host "a" until `isWanted`, by default until it has ended.
    OperationStatus follow(Platform& platform, const QString& key,
                           const std::function<bool(const OperationStatus&)>& isWanted = {})
    {
        OperationStatus status;
        test::waitUntil([&] {
            status = test::waitFor(platform.follow({a}, {key}, {})).value_or(status);
            return isWanted ? isWanted(status) : status.state != OperationStatus::State::Running;
        });
        return status;
    }

    OperationStatus carryOut(Platform& platform, const Act& act, const QString& key = u"run/1"_s)
    {
        const auto started = test::waitFor(platform.perform({a}, act, {key}, {}));
        return started ? follow(platform, key)
                       : OperationStatus{.state = OperationStatus::State::Failed,
                                         .error = started.error()};
    }

    static QString codeOf(const OperationStatus& status)
    {
        return status.error.value_or(Error{}).code;
    }

    const NodeId a{u"a"_s};
    const NodeId b{u"b"_s};
    PlatformRequest opening{
        .file = {.nodes = {{a, u"a"_s, QUrl(u"ssh://a"_s)}, {b, u"b"_s, QUrl(u"ssh://b"_s)}}}};
    std::shared_ptr<ManualClock> clock = std::make_shared<ManualClock>();
    std::vector<Prompt> prompts;
    QByteArrayList replies;

private:
    test::TempDir m_folder;
    QByteArray m_searchPath = qgetenv("PATH");
    QObject m_root;
};

} // namespace quorate::platform::described
