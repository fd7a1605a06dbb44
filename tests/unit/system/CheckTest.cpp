// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/Check.h"
#include "core/system/Folders.h"
#include "core/system/Library.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::systems::check {
namespace {

constexpr const char* kQueue = R"yaml(format: 2
id: queue
title: Queue
service: queued
package: {kind: deb}
settings: [{id: data-dir, default: /srv/queue}]
poll:
  answers:
    state: {run: queuectl state, as: pairs}
  jq: |
    .state.pairs
    | {ready: (.mode != null), version, leader: (.mode == "head"),
       roles: [select(.mode == "tail") | "follower"], reason: $settings.data_dir}
rules: [{exactly-one: head}, {at-least: 1, role: follower}]
actions:
  hand-over: {run: queuectl resign}
  clean:
    takes-node-away: false
    run: |
      cd "$data_dir"
      SCRIPT
)yaml";

using Edits = std::vector<std::pair<const char*, const char*>>;

class SystemCheck : public testing::Test {
protected:
    /// Everything that the check reports, one line each.
    std::string report(const QString& of, const QString& recordings)
    {
        QObject owner;
        outcome =
            test::waitFor(checkFolder(of, recordings, &owner), std::chrono::minutes(1)).value();
        const TextList all =
            TextList{outcome.invalid.value_or(Error{}).message} + outcome.errors + outcome.mistakes;
        return Text::join(all, "\n").english().remove(folder.path() + u'/').toStdString();
    }

    std::string reportWith(const Edits& edits)
    {
        QByteArray yaml = kQueue;
        for (const auto& [from, to] : edits) {
            EXPECT_TRUE(yaml.contains(from)) << from;
            yaml.replace(from, to);
        }
        folder.write(u"system.yaml"_s, yaml);
        return report(folder.path(), folder.path(u"tests"_s));
    }

    void expectReported(const Edits& edits, std::initializer_list<const char*> messages)
    {
        const std::string found = reportWith(edits);
        for (const char* message : messages) {
            EXPECT_THAT(found, testing::HasSubstr(message));
        }
    }

    test::TempDir folder;
    Outcome outcome;
};

TEST_F(SystemCheck, ShippedDefinitionsHaveNoMistakesAndMatchTheirRecordings)
{
    const QDir recordings(test::sourcePath(u"tests/recordings"_s));
    QStringList replayed;
    for (const auto& [id, shipped] : definitionFolders(folder.path())) {
        EXPECT_EQ(report(shipped, recordings.filePath(id)), "");
        EXPECT_EQ(english(outcome.notes), QStringList());
        if (outcome.recordings > 0) {
            replayed.append(id);
        }
    }
    EXPECT_THAT(replayed, testing::Contains(u"etcd"_s));
    EXPECT_EQ(replayed, recordings.entryList(QDir::Dirs | QDir::NoDotAndDotDot));
}

// tests/library/on-host.sh tries that function on services that crash.
TEST(ShippedStarts, AreCheckedForACrash)
{
    for (const char* id : {"etcd", "galera", "keepalived", "kubeadm", "patroni", "service"}) {
        const auto definition = readDefinition(u":/quorate/systems/"_s + QLatin1String(id)).value();
        EXPECT_TRUE(definition->actions.contains(u"start-stopped"_s)) << id;
        for (const auto& [name, action] : definition->actions) {
            if (name.startsWith(u"start-")) {
                EXPECT_TRUE(unlinked(action.check.text).first.contains(u"service_stays_up"))
                    << id << ' ' << name.toStdString();
            }
        }
    }
}

// A cleanup task stays in the banner until it is closed, even if somebody has started the service.
TEST_F(SystemCheck, NoShippedCleanupTaskCallsAServiceStopped)
{
    int tasks = 0;
    for (const auto& [id, shipped] : definitionFolders(folder.path())) {
        for (const auto& procedure : readProcedures(*readDefinition(shipped).value())) {
            for (const procedure::ObligationSpec& task : procedure.value().obligations) {
                ++tasks;
                for (const char* claim : {"stopped", "powered off", "not running", "shut down"}) {
                    EXPECT_THAT(task.title.english().toStdString(),
                                testing::Not(testing::HasSubstr(claim)))
                        << id.toStdString();
                }
            }
        }
    }
    EXPECT_GT(tasks, 0);
}

TEST_F(SystemCheck, TheTemplateHasNoMistakes)
{
    EXPECT_EQ(report(createDefinition(folder.path(), u"own"_s, {}).value(), folder.path()), "");
    EXPECT_EQ(english(outcome.notes), QStringList());
}

TEST_F(SystemCheck, FurtherShellFilesAreCheckedAndCopied)
{
    folder.write(u"functions.sh"_s, "first() { purge; }\n");
    folder.write(u"functions.d/spool.sh"_s, "purge() {\n  rm -r \"$spool\"/*\n}\n");
    EXPECT_THAT(reportWith({{"SCRIPT", "first"}}),
                testing::HasSubstr("functions.d/spool.sh:2:1: $spool"));
    const QString copy = createDefinition(folder.path(), u"copy"_s, folder.path()).value();
    EXPECT_EQ(readFunctions(copy).value().back().name, u"functions.d/spool.sh");
    const QByteArray digest = readDefinition(folder.path()).value()->digest;
    folder.write(u"functions.d/spool.sh"_s, "purge() { :; }\n");
    EXPECT_NE(readDefinition(folder.path()).value()->digest, digest);
}

TEST_F(SystemCheck, NamesOfTheLibraryAreOnlyNoted)
{
    folder.write(u"functions.sh"_s,
                 "# check_exec\nfirst() { check_space; has_systemd; }\ncheck_space() { :; }\n");
    EXPECT_EQ(reportWith({{"SCRIPT", "first; check_space; have ls; echo 'host_ports'\n"
                                     "      die() { exit 1; }\n      path_chain /"}}),
              "");
    const auto note = [](const char* pattern) { return testing::ContainsRegex(pattern); };
    std::vector<std::string> notes;
    for (const Text& text : outcome.notes) {
        notes.push_back(text.english().toStdString());
    }
    EXPECT_THAT(notes, testing::ElementsAre(note("functions.sh:2:1: .has_systemd. is a private"),
                                            note("functions.sh:3:1: .* also has .*check_space"),
                                            note("system.yaml:22:1: .* also has .*die"),
                                            note("system.yaml:23:1: .*path_chain. is a private")));
}

TEST_F(SystemCheck, WithoutAProgramTheSecuredSettingsCountOnlyWhileNothingIsFound)
{
    ASSERT_TRUE(QDir().mkpath(folder.path(u"tests"_s)));
    folder.write(u"tests/running.yaml"_s, R"yaml(node: host-1
discover:
  answers: {own: {text: dir=/now}, secured: {text: data-dir=/then}}
  expect: {found: true, settings: {data-dir: /now}}
)yaml");
    folder.write(u"tests/stopped.yaml"_s, R"yaml(node: host-1
discover:
  answers: {own: {}, secured: {text: data-dir=/then}}
  expect: {found: false, settings: {data-dir: /then}}
)yaml");
    EXPECT_EQ(reportWith({{"SCRIPT", "true"}, {"poll:", R"yaml(discover:
  answers: {own: {run: queuectl where, as: pairs}}
  jq: '.own.pairs.dir | {found: (. != null), settings: {"data-dir": .}}'
poll:)yaml"}}),
              "");
    EXPECT_EQ(outcome.recordings, 2);
}

TEST_F(SystemCheck, LookAlikesAreNotMistakes)
{
    EXPECT_EQ(reportWith({{".state.pairs",
                           "(.state.json | .header.status) as $x # .stat.ok\n    | .state.pairs"},
                          {"SCRIPT", R"sh(awk '{ print $field }' "$HOME/list" # it's not $here
      while read -r first rest; do echo "$first-$rest \$price $$x [[ a ]]"; done
      for each in a b; do size="$(case $each in a) echo '$one' ;; esac)"; done
      grep [[:space:]] "${optional:-$size}" "$node-old"
      cat <<'END'
      don't $expand
      END
      cat <<END
      reboot
      END
      echo "systemctl stop queued; reboot now"
      test -e /run/reboot-required
      bash -c '[[ $a == b ]]'
      systemctl restart queued-exporter)sh"}}),
              "");
}

TEST_F(SystemCheck, ReportsTheErrorsOfAllFilesAtOnce)
{
    folder.write(u"a.yaml"_s, "format: 1\nid: a\nsystem: queue\ncolour: red\n"
                              "steps: [{once: {steps: [{do: hop}, {do: skip}]}}]");
    expectReported({{"title:", "name:"},
                    {"as: pairs", "as: pears"},
                    {"select(", "choose("},
                    {"SCRIPT", "if true"},
                    {"rules:", "discover: {answers: {a: {run: id}}, jq: '{found'}\nrules:"}},
                   {"name: unknown field", "title: missing", "pears",
                    "system.yaml:13:1: poll.jq: choose/1 is not defined",
                    "system.yaml:14:1: discover.jq: syntax error",
                    "actions.clean.run: ", "a.yaml:4:1: colour", "\"hop\"", "\"skip\""});
}

TEST_F(SystemCheck, FindsMistakesInScripts)
{
    folder.write(u"functions.sh"_s, "# Mixed line ends\rpurge() {\r\n  rm -r \"$spool\"/*\n}\n");
    expectReported(
        {{"SCRIPT",
          R"(echo "it's $data_dri" $data-dir $UNIT $backup ${node//a/b}; [[ a ]]; [ a == b ]; purge; service_chek)"},
         {"queuectl state", "cat $package"},
         {"run: queuectl resign", "request: {url: 'http://$adress/'}"}},
        {"system.yaml:21:1: actions.clean.run: $data_dri", "Did you mean \"data_dir\"?",
         "write $data_dir", "$UNIT is", "$backup is", "\"${node//a/b}\" requires bash", "\"[[\"",
         "\"==\"", "functions.sh:3:1: $spool", "state.run: $package is", "$adress is",
         "Did you mean \"service_check\"?"});
}

TEST_F(SystemCheck, FindsMistakesInPrograms)
{
    expectReported({{".state.pairs", "(.stat.ok // .state.stdout // .state.pairs)"},
                    {", as: pairs", ""},
                    {"settings.data_dir", "settings.folder"},
                    {"version,", "verison,"},
                    {"leader:", "member:"},
                    {"role: follower", "role: standby"}},
                   {"no answer named \"stat\"", "no field \"stdout\"", "needs \"as: pairs\"",
                    "no field \"folder\"", "\"verison\" is not a field",
                    "installs: requires the poll to report \"version\"",
                    "rules: requires the poll to report \"leader\"", "the role \"standby\""});
}

TEST_F(SystemCheck, RunsTheProgramsWithEveryAnswerFailed)
{
    expectReported({{".mode != null", ".mode != \"off\""},
                    {".mode == \"head\"", ".id == .head"},
                    {"rules:", "discover: {answers: {a: {run: id}}, jq: '{found: true}'}\nrules:"}},
                   {"\"ready\" is true", "\"leader\" is true", "\"found\" is true"});
    expectReported({{"version,", "version: (.version | split(\"-\")[0]),"}},
                   {"poll.jq: when every answer fails"});
}

TEST_F(SystemCheck, ComparesFlagsWithCommands)
{
    for (const char* script : {"systemctl -q stop queued.service", "service_restart"}) {
        expectReported({{"SCRIPT", script}}, {"actions.clean.takes-node-away: must be true"});
    }
    expectReported({{"SCRIPT", "sync && sudo -n shutdown -r now"},
                    {"service: queued\npackage: {kind: deb}\n", ""},
                    {"actions:", "actions:\n  bounce: {run: queuectl bounce, restarts: service}"}},
                   {"actions.clean: reboots the host",
                    "bounce.restarts: requires the poll to report \"instance\""});
}

TEST_F(SystemCheck, FindsMistakesInProcedures)
{
    folder.write(u"a.yaml"_s, R"(format: 1
id: a
title: A
system: queue
source: {document: A, section: B}
versions: [{from: ">=1.0.0 <2.0.0", to: ">=1.0.0 <2.0.0"}]
users: {cut-off: false, impact: None}
undo: None
checks: []
steps:
  - each:
      steps:
        - {do: gate, title: Gate, limit: 1 min}
        - {do: run, action: restart, title: "Reread {data_dir}", limit: 1 min}
        - {do: wait-back, title: Wait, limit: 1 min}
)");
    expectReported({{"hand-over:", "resign:"}},
                   {"a.yaml:9:9: checks: the list", "\"installs: true\"", "write {data-dir}",
                    "steps: the head goes offline", "procedures.restart: the head goes offline"});
}

TEST_F(SystemCheck, ReplaysRecordings)
{
    folder.write(u"tests/head.yaml"_s, R"(discover:
  answers: {process: {text: unit=found}}
  expect: {settings: {unit: found}, problems: []}
poll:
  answers: {state: {text: "mode=head\nversion=3.10"}, service: {text: ActiveState=active}}
  expect: {verdict: ready, version: 3.10, leader: True, roles: [], services: [{id: found}]}
)");
    folder.write(u"tests/stopped.yaml"_s, R"(like: head
settings: {unit: given}
poll:
  answers: {service: {text: ActiveState=failed}}
  expect: {verdict: not-ready, version: 3.10, services: [{id: given}]}
)");
    EXPECT_EQ(reportWith({}), "");
    EXPECT_EQ(outcome.recordings, 2);

    folder.write(u"tests/loop.yaml"_s, "like: loop");
    folder.write(u"tests/idle.yaml"_s, "like: head");
    folder.write(u"tests/field.yaml"_s, "poll: {expect: {erors: []}}");
    folder.write(u"tests/answer.yaml"_s,
                 "poll: {answers: {old: {}}, expect: {verdict: not-ready}}");
    expectReported(
        {{".mode != null", "false"}, {"\"tail\"", "\"head\""}},
        {R"(head.yaml:6:21: poll.expect.verdict: expected "ready", but found "not-ready")",
         "poll.expect.roles: expected", "forms a loop", "idle.yaml:1:1: poll: needs",
         "erors: unknown field", "old: unknown field"});
}

} // namespace
} // namespace quorate::systems::check
