// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Library.h"
#include "core/base/PlainFile.h"
#include "core/system/ScriptTools.h"
#include "core/system/check/Lint.h"
#include "core/system/check/ShellText.h"
#include "tests/unit/system/LocalHosts.h"

#include <QProcess>

namespace quorate::systems {
namespace {

constexpr const char* kLibraryQueue = R"yaml(format: 2
id: queue
title: Queue
service: queued
package: {kind: deb}
poll: {answers: {state: {run: queuectl state}}, jq: '{ready: .state.ok}'}
rules: [{at-least: 1}]
actions:
  own: {run: 'SCRIPT'}
)yaml";

Definition queueWith(const QByteArray& functions, const QByteArray& script)
{
    return parseDefinition(QByteArray(kLibraryQueue).replace("SCRIPT", script), {},
                           {{.text = functions}})
        .value();
}

/// What the script prints when a shell runs it, as it does on a host.
std::string printedBy(const QString& linked, const QString& variables = {})
{
    QProcess shell;
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.start(u"sh"_s, {u"-ec"_s, variables + u'\n' + linked});
    EXPECT_TRUE(shell.waitForFinished());
    return shell.readAll().trimmed().toStdString();
}

std::string printedByOwn(const QByteArray& functions, const QByteArray& script)
{
    return printedBy(queueWith(functions, script).actions.at(u"own"_s).run.text);
}

TEST(HostLibrary, ThePublicFunctionsAreTheDocumentedOnes)
{
    const QString page =
        QString::fromUtf8(readPlainFile(test::sourcePath(u"docs/reference/library.md"_s),
                                        procedure::yaml::Limits{}.bytesMax)
                              .value());
    const QString code = check::captures(page, R"(`([^`\n]+)`)").join(u' ');
    QStringList documented = Library::standard().names();
    documented.removeIf([&code](const QString& name) { return !check::hasWord(code, name); });
    EXPECT_THAT(Library::publicNames(), testing::UnorderedElementsAreArray(documented));
    EXPECT_THAT(documented, testing::Contains(u"need_space"_s));
}

TEST(HostLibrary, TheLibraryAndTheDefinitionEachCallTheirOwnFunction)
{
    EXPECT_EQ(printedByOwn("have() { echo mine; }\nask() { have; }",
                           "have; ask; need_tools no-such-tool"),
              "mine\nmine\nNot installed: no-such-tool.");
}

TEST(HostLibrary, AFunctionInsideAScriptOrAFunctionReplacesNothingEither)
{
    const char* const expected = "mine\nNot installed: no-such-tool.";
    EXPECT_EQ(printedByOwn("", "have sh; have() { echo mine; }; have; need_tools no-such-tool"),
              expected);
    EXPECT_EQ(printedByOwn("prepare() {\n  have() { echo mine; }\n}",
                           "have sh; prepare; have; need_tools no-such-tool"),
              expected);
}

TEST(HostLibrary, AStandardScriptCallsTheStandardFunction)
{
    const Definition queue = queueWith("package_accept() { echo mine; }", "package_accept");
    EXPECT_EQ(printedBy(queue.actions.at(u"own"_s).run.text), "mine");
    EXPECT_THAT(printedBy(queue.package.accept, u"installed_by=deb program=q package_name=q.rpm"_s),
                testing::HasSubstr("Stage a deb file"));
}

TEST(HostLibrary, AFunctionThatIsPassedToTheLibraryIsTheDefinitions)
{
    EXPECT_EQ(printedByOwn("process_facts() { echo mine; }", "with_proxy process_facts"), "mine");
}

TEST(HostLibrary, APrivateFunctionCanStillBeCalled)
{
    EXPECT_EQ(printedByOwn("", "path_chain /no/such"), "/no/such\n/no");
}

TEST(HostLibrary, OtherScriptsStayAsTheyWere)
{
    const auto restart = [](const QByteArray& functions) {
        return queueWith(functions, ":").actions.at(u"restart"_s).run.text;
    };
    EXPECT_EQ(restart("check_space() { :; }"), restart(""));
    EXPECT_FALSE(restart("").contains(u"q_library_"));
}

TEST(HostLibrary, ARenamedTestForAToolStillMakesItOptional)
{
    const Definition queue = queueWith("have() { :; }", "certificates_valid a; openssl");
    EXPECT_EQ(toolsOf(queue.actions.at(u"own"_s).run.text, {}).certain, QStringList());
}

TEST(HostLibrary, NoFunctionAtAllCanBeReplaced)
{
    const QStringList names = Library::standard().names();
    const QString all = names.join(u'\n');
    Library library = Library::standard();
    procedure::yaml::Report report;
    library.add((names.join(u"() { :; }\n"_s) + u"() { :; }"_s).toUtf8(), report);
    const QStringList before = unlinked(Library::standard().linked(all)).second;
    QStringList after = unlinked(library.linked(library.withStandardCalls(all))).second;
    after.removeIf([](const QString& code) { return code.endsWith(u"() { :; }"); });
    ASSERT_EQ(after.size(), names.size());
    for (qsizetype at = 0; at < after.size(); ++at) {
        EXPECT_EQ(QString(after[at]).remove(u"q_library_"_s), before[at]);
        for (const QString& word :
             check::captures(check::scanShell(after[at]).commands, R"((\w+))")) {
            EXPECT_FALSE(names.contains(word)) << qPrintable(names[at] + u": "_s + word);
        }
    }
}

} // namespace
} // namespace quorate::systems
