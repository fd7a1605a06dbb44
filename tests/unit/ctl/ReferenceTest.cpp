// SPDX-License-Identifier: GPL-3.0-or-later
// Generates the reference pages of the commands and of each system. To update them:
//     QUORATE_REWRITE=1 build/dev/tests/ctl_unit --gtest_filter='Reference.*'
#include "app/quoratectl/Help.h"
#include "app/quoratectl/commands/task/TaskCommands.h"
#include "core/base/NewFile.h"
#include "core/domain/Hooks.h"
#include "core/system/Folders.h"
#include "core/system/HostChecks.h"
#include "tests/support/Languages.h"
#include "tests/support/Test.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::ctl {
namespace {

using procedure::Block;
using procedure::Procedure;
using systems::Definition;
using TableRows = QList<QStringList>;

QString prose(const Text& text)
{
    static const QRegularExpression markup(uR"(([\\*<\[]|\b_|_\b))"_s);
    return text.english().simplified().replace(markup, uR"(\\1)"_s);
}

/// Empty if the value is.
QString optionally(const char* pattern, const QString& value)
{
    return value.isEmpty() ? QString() : test::text(pattern).arg(value);
}

QString asCode(const QString& text) { return optionally("`%1`", text.trimmed()); }

QString listOf(QStringList parts, const char* separator = ", ")
{
    parts.removeAll(QString());
    parts.removeDuplicates();
    return parts.join(test::text(separator));
}

QString tableOf(const char* head, const TableRows& rows)
{
    QString lines;
    for (QStringList row : rows) {
        lines += u"| %1 |\n"_s.arg(row.replaceInStrings(u"|", u"\\|").join(u" | "));
    }
    const QString rule = u" --- |"_s.repeated(test::text(head).count(u'|') + 1);
    return rows.isEmpty() ? QString() : u"\n| %1 |\n|%2\n%3"_s.arg(test::text(head), rule, lines);
}

QString optionTable(const std::vector<OptionSpec>& options)
{
    TableRows rows;
    for (const OptionSpec& option : options) {
        rows.push_back({asCode(test::text(option.name) + u' ' + test::text(option.value)),
                        prose(option.help)});
    }
    return tableOf("Option | Meaning", rows);
}

QString commandsPage()
{
    Commands sorted = commands();
    std::ranges::sort(sorted, {},
                      [](const CommandSpec& each) { return QLatin1String(each.words); });
    TableRows index;
    QString sections;
    for (const CommandSpec& command : sorted) {
        const QString name = QString::fromLatin1(command.words);
        index.push_back(
            {u"[%1](#%2)"_s.arg(name, QString(name).replace(u' ', u'-')), prose(command.help)});
        sections += u"\n## %1\n\n`quoratectl %2`\n\n%3.\n"_s.arg(name, synopsis(command),
                                                                 prose(command.help))
                    + optionTable(command.options)
                    + optionally("\n```sh\n%1\n```\n", examplesOf(command).join(u'\n'));
    }
    return u"# Reference: commands\n\nThis page is generated from the help of `quoratectl`. Every "
           u"command accepts the "
           "[global options](#global-options).\nFor exit codes and JSON, see [Command line](../guide/command-line.md).\n"_s
           + tableOf("Command | Purpose", index) + u"\n## Global options\n"_s
           + optionTable(commonOptions()) + sections;
}

QString procedureLink(const QString& id) { return optionally("[%1](#%1)", id); }

QString taskSection(const std::vector<systems::Task>& tasks)
{
    TableRows offered;
    TableRows elsewhere;
    QString guides;
    for (const systems::Task& task : tasks) {
        if (task.support != systems::Support::No) {
            offered.push_back(
                {prose(task.title), toString(task.support),
                 asCode(commandFor(task)) + optionally(" runs %1", procedureLink(task.procedure))});
        } else if (!task.elsewhere.isEmpty()) {
            elsewhere.push_back({prose(task.title), prose(task.elsewhere)});
        }
        EXPECT_FALSE(task.hasMethod() && task.support == systems::Support::No)
            << task.procedure.toStdString();
        for (qsizetype at = 0; at < task.steps.size(); ++at) {
            if (at == 0) {
                guides += u"\n### %1\n\n"_s.arg(prose(task.title))
                          + optionally("**Warning:** %1\n\n", prose(task.warning));
            }
            guides += u"%1. %2\n"_s.arg(at + 1).arg(prose(task.steps[at]));
        }
    }
    return u"\n## Tasks\n\nQuorate does an automatic task after you confirm it. In a guided task, "
           u"you do some or all of the work, "
           "and Quorate verifies what it can.\n"_s
           + tableOf("Task | Support | Command", offered)
           + tableOf("Not done by Quorate | Advice", elsewhere) + guides;
}

QString settingSection(const Definition& definition)
{
    TableRows rows;
    for (const systems::Setting& each : definition.settings) {
        const QString secret = each.isOptional ? u"optional secret"_s : u"secret"_s;
        rows.push_back({asCode(each.id), prose(each.title),
                        each.isSecret     ? secret
                        : each.isRequired ? u"required"_s
                                          : asCode(each.defaultValue)});
    }
    return u"\n## Settings\n\nGive a setting with `--setting ID=VALUE`, and a secret with `--secret ID=FILE`.\n"_s
           + tableOf("ID | Meaning | Default", rows);
}

/// The definition's own checks, then the standard ones that any of its actions makes due.
std::vector<systems::HostCheck> hostChecksOf(const Definition& definition)
{
    procedure::InspectionRequest request;
    request.acts.emplace_back(act::Command{.action = kBeforeNode, .takesNodeAway = false});
    for (const auto& [name, action] : definition.actions) {
        request.acts.emplace_back(action);
    }
    Definition bare = definition;
    for (systems::HostCheck& own : bare.preflight) {
        own.before.clear();
    }
    std::vector<systems::HostCheck> all = definition.preflight;
    std::ranges::move(systems::dueChecks(bare, request, {}, {}).checks, std::back_inserter(all));
    return all;
}

QString checkSection(const Definition& definition, const std::vector<Procedure>& procedures)
{
    TableRows ofCluster;
    for (const Procedure& each : procedures) {
        for (const procedure::CheckSpec& check : each.checks) {
            const QStringList row{asCode(check.id), prose(check.title), toString(check.severity)};
            if (!ofCluster.contains(row)) {
                ofCluster.push_back(row);
            }
        }
    }
    std::sort(ofCluster.begin(), ofCluster.end());
    TableRows ofHost;
    for (const systems::HostCheck& check : hostChecksOf(definition)) {
        ofHost.push_back({asCode(check.id), prose(check.title), toString(check.severity),
                          listOf({optionally("before `%1`", check.before.join(u"`, `")),
                                  optionally("after `%1`", check.after.join(u"`, `"))},
                                 "; ")
                              .replace(u"`any`"_s, u"any action"_s)});
    }
    return u"\n## Checks\n\nEach procedure lists the cluster checks that it uses.\n"_s
           + tableOf("Cluster check | What it checks | Severity", ofCluster)
           + optionally("\nThese checks apply to each node, depending on what is done to it.\n%1",
                        tableOf("Node check | What it checks | Severity | When", ofHost));
}

const char* conditionOf(procedure::When when)
{
    using enum procedure::When;
    switch (when) {
    case UpdatesAvailable: return "if updates are available";
    case RebootNeeded: return "if a reboot is needed";
    case NotOnTarget: return "unless the node has the target version";
    case RestartedSinceGate: return "if the node has restarted";
    case Leader: return "if the node is the leader";
    case Undoing: return "only to undo the outage";
    case Always: break;
    }
    return "";
}

QString stepLine(const procedure::StepTemplate& step)
{
    const auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr;
    const QString notes = listOf(
        {test::text(conditionOf(step.when)), optionally("with `%1`", step.onlyWith),
         optionally("without `%1`", step.onlyWithout), optionally("if `%1`", step.data.onlyIf),
         optionally("if the node reports `%1`", step.data.ifFact),
         optionally("unless the node reports `%1`", step.data.unlessFact),
         test::text(step.pointOfNoReturn ? "**point of no return**" : "")},
        "; ");
    const QString line = prose(step.title) + optionally(" (%1)", notes);
    return manual == nullptr ? line
                             : u"**Manual:** %1. %2"_s.arg(line, prose(manual->instructions));
}

QString chosenNodes(const procedure::NodeChoice& nodes)
{
    using enum procedure::NodeChoice::Which;
    const std::map<procedure::NodeChoice::Which, QString> names{
        {Chosen, u"each node"_s},
        {All, u"each node"_s},
        {First, u"the first node"_s},
        {Others, u"the other nodes"_s},
        {Leader, u"the leader"_s},
        {Followers, u"the followers"_s},
        {Named, u"the node given as "_s + asCode(nodes.named)}};
    return names.at(nodes.which) + optionally(" of the kind `%1`", nodes.kinds.join(u"` or `"))
           + optionally(" with the role `%1`", nodes.role)
           + optionally(" reporting `%1`", nodes.fact) + optionally(" except `%1`", nodes.except);
}

QString blockTitle(const Block& block)
{
    using enum procedure::BlockKind;
    switch (block.kind) {
    case EachNode: return u"On %1, one at a time"_s.arg(chosenNodes(block.nodes));
    case OnOneNode: return u"On one node"_s;
    case Repeat: return u"Up to %1 times"_s.arg(block.timesMax);
    case OnNodes: return u"On "_s + chosenNodes(block.nodes);
    case Outage: return u"During the outage"_s;
    case Spread: return u"On one node, from which the product upgrades the others"_s;
    case Once: break;
    }
    return {};
}

QString blockLines(const Block& block, QString indent)
{
    QString lines;
    if (const QString title = blockTitle(block); !title.isEmpty()) {
        lines = u"%1- %2:\n"_s.arg(indent, title);
        indent += u"  ";
    }
    for (const procedure::StepTemplate& step : block.steps) {
        lines += u"%1- %2\n"_s.arg(indent, stepLine(step));
    }
    for (const Block& inner : block.blocks) {
        lines += blockLines(inner, indent);
    }
    return lines;
}

QString procedureSection(const Procedure& each)
{
    QStringList checks;
    for (const procedure::CheckSpec& check : each.checks) {
        checks.append(asCode(check.id));
    }
    TableRows paths;
    if (each.needsPackage || !each.targetFrom.isEmpty()) {
        for (const procedure::SupportedPath& path : each.paths) {
            paths.push_back(
                {asCode(path.from.toString()), asCode(path.to.toString()),
                 listOf({test::text(path.oneMinorAtATime ? "One minor version at a time." : ""),
                         prose(path.notice)},
                        " ")});
        }
    }
    TableRows parameters;
    for (const procedure::ParameterSpec& one : each.parameters) {
        parameters.push_back({asCode(one.id), prose(one.title), asCode(one.defaultValue)});
    }
    return u"\n### %1\n\n%2.%3\n\n"_s.arg(each.id.value, prose(each.title),
                                          optionally(" %1", prose(each.userImpact)))
           + optionally("- **Source:** %1\n",
                        prose(listOf({each.sourceDocument, each.sourceSection}, ": ")))
           + optionally("- **Requires:** %1\n", prose(each.requirements.reason))
           + optionally("- **Checks:** %1\n", listOf(checks))
           + optionally("- **Going back:** %1\n", prose(each.undo))
           + optionally("- **After the point of no return:** %1\n", prose(each.noReturn.text))
           + tableOf("From version | To version | Note", paths)
           + tableOf("Parameter | Meaning | Default", parameters) + u"\nThe steps, in order:\n\n"_s
           + blockLines({.steps = {}, .blocks = each.blocks}, {});
}

QString systemPage(const Definition& definition)
{
    std::vector<Procedure> procedures;
    for (const auto& read : systems::readProcedures(definition)) {
        procedures.push_back(read.value());
    }
    std::ranges::sort(procedures, {}, [](const Procedure& each) { return each.id.value; });
    TableRows index;
    QString sections;
    for (const Procedure& each : procedures) {
        index.push_back({procedureLink(each.id.value), prose(each.title)});
        sections += procedureSection(each);
    }
    return u"# Reference: %1\n\nThis page lists the [tasks](#tasks), [settings](#settings), "
           u"[checks](#checks) and "
           "[procedures](#procedures) of the system `%2`.\nIt is generated from the definition; "
           "Quorate fills in any names in braces. "
           "Read [the system's page](../systems/%2.md) first.\n"_s.arg(definition.title,
                                                                       definition.id)
           + test::text(definition.isTestedOnStandIns
                            ? "\n**This definition has been tested only against stand-ins, never "
                              "against the product.**\n"
                            : "")
           + taskSection(systems::tasksOf(definition, procedures)) + settingSection(definition)
           + checkSection(definition, procedures)
           + u"\n## Procedures\n\nChoose a procedure with `--procedure ID`, and set its parameters with `--param NAME=VALUE`.\n"_s
           + tableOf("ID | Purpose", index) + sections;
}

void expectCurrentPage(const QString& name, const QString& wanted)
{
    const QString path = test::sourcePath(u"docs/reference/%1.md"_s.arg(name));
    if (qEnvironmentVariableIntValue("QUORATE_REWRITE") == 1 && test::textOfFile(path) != wanted) {
        ASSERT_TRUE(saveFile(path, wanted.toUtf8()));
    }
    EXPECT_TRUE(test::textOfFile(path) == wanted)
        << path.toStdString() << " is out of date: run this test with QUORATE_REWRITE=1";
}

TEST(Reference, EveryCommandHasAnEntryInTheSchemaOfItsJson)
{
    QFile file(test::sourcePath(u"docs/quoratectl.schema.json"_s));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QJsonObject entries = QJsonDocument::fromJson(file.readAll())[u"$defs"].toObject();
    for (const CommandSpec& command : commands()) {
        EXPECT_TRUE(entries.contains(test::text(command.words).replace(u' ', u'-')))
            << command.words;
    }
}

TEST(Reference, OfTheCommandsIsCurrent) { expectCurrentPage(u"commands"_s, commandsPage()); }

TEST(Reference, OfEachSystemIsCurrent)
{
    const auto folders = systems::definitionFolders(u":/none"_s);
    ASSERT_FALSE(folders.empty());
    for (const auto& [id, folder] : folders) {
        expectCurrentPage(id, systemPage(*systems::readDefinition(folder).value()));
    }
}

} // namespace
} // namespace quorate::ctl
