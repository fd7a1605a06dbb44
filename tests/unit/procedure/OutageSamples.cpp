// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/procedure/OutageSamples.h"

namespace quorate::test {
namespace {

constexpr auto kAppHead = R"(format: 1
id: app-upgrade
title: Upgrade
system: app
source: {document: Manual, section: Upgrades}
versions: [{from: ">=14.0 <15", to: ">=14.0 <15", one-minor-at-a-time: true}]
users: {cut-off: true, impact: Nobody can work.}
stabilisation: 10 s
undo: Never.
parameters: [{id: primary, type: text, title: Primary}]
checks: []
)";

constexpr auto kAppOutage = R"yaml(values:
  - {id: max-jobs, title: Maximum jobs, format: '[0-9]+'}
  - {id: commands, title: Commands, format: '.*'}
obligations:
  - {id: limit, title: "The limit is 0, and was {max-jobs}"}
  - {id: backend, title: The back end is stopped, if-connection-lost: "Use the console of {node}."}
steps:
  - on-nodes:
      nodes: first
      steps:
        - {do: run, action: read, title: Read, capture: max-jobs, pattern: 'limit=(\S*)', limit: 2 min}
  - once:
      steps:
        - {do: manual, title: Lower, instructions: "Set {max-jobs} to 0.", question: "Done?", opens: limit,
           link: "https://{first-address}:9443/", look-for: It shows 0., limit: 1 h}
  - outage:
      steps:
        - on-nodes:
            role: back end
            steps:
              - {do: run, action: stop, title: Stop, opens: backend, expected: 1 min, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: install, title: Install, when: not-on-target, capture: commands,
                 pattern: '(?s)BEGIN(.*)END', expected: 10 min, limit: 1 h}
              - {do: manual, title: Migrate, only-if: commands, instructions: "Run {commands}", question: "Done?", limit: 1 h}
        - on-nodes:
            role: back end # again
            steps:
              - {do: run, action: start, title: Start, closes: backend, expected: 1 min, limit: 5 min}
        - {do: wait-all-ready, title: Wait, expected: 1 min, limit: 10 min}
  - once:
      steps:
        - {do: manual, title: Restore, instructions: "Set it to {max-jobs}.", question: "Done?", closes: limit,
           proof: has-limit, limit: 1 h}
)yaml";

constexpr auto kAppSpread = R"(steps:
  - spread:
      nodes: $primary
      steps:
        - {do: gate, title: Gate, limit: 2 min}
        - {do: manual, title: Install, instructions: Install it., question: "Started?", installs: true,
           takes-node-away: true, expected: 5 min, limit: 1 h}
        - {do: wait-all-ready, title: Wait, expected: 10 min, limit: 1 h}
)";

constexpr auto kAppReading = R"(needs-package: false
steps:
  - on-nodes:
      steps:
        - {do: run, action: read, title: Read, limit: 2 min}
  - on-nodes: # again
      steps:
        - {do: run, action: read, title: Verify, limit: 2 min}
)";

constexpr auto kAppUndoable = R"(needs-package: false
rehearsal: {procedure: app-rehearsal, result: $forecast}
keeps: {node: $keep, finish: app-finish}
rollback: app-rollback
parameters:
  - {id: version, type: text, title: Version, default: "15"}
  - {id: keep, type: text, title: Kept node, default: ""}
  - {id: forecast, type: text, title: Forecast, default: ""}
obligations: [{id: stopped, title: The service is stopped}]
steps:
  - outage:
      steps:
        - on-nodes:
            steps:
              - {do: run, action: stop, title: Stop, opens: stopped, expected: 1 min, limit: 5 min}
        - on-nodes:
            nodes: leader
            steps:
              - {do: run, action: read, title: Convert, expected: 1 min, limit: 5 min}
              - {do: run, action: start, title: Commit, point-of-no-return: true, closes: stopped, limit: 5 min}
        - on-nodes:
            nodes: followers
            steps:
              - {do: run, action: start, title: Copy, closes: stopped, expected: 1 min, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: start, title: Undo, when: undoing, closes: stopped, limit: 5 min}
        - {do: wait-all-ready, title: Wait, expected: 1 min, limit: 10 min}
)";

Result<procedure::Procedure> appProcedure(const char* steps, const TextEdits& edits)
{
    procedure::SystemActions app{.sha256 = QByteArray(32, 'd')};
    const auto add = [&app](const char* name, const char* script, act::Command command) {
        command.action = QLatin1String(name);
        (command.repeatable ? command.check : command.run).text = QLatin1String(script);
        app.actions[QLatin1String(name)] = command;
    };
    add("read", "app get limit", {.takesNodeAway = false});
    add("stop", "app stop", {});
    add("install", "app install \"$package\"", {.installs = true});
    add("start", "app start --seed \"$first_node\"", {.takesNodeAway = false});
    add("has-limit", "app has \"$max_jobs\"", {.takesNodeAway = false, .repeatable = true});
    QByteArray text = QByteArray(kAppHead) + steps;
    for (const auto& [before, after] : edits) {
        if (!text.contains(before)) {
            qFatal("The sample does not contain %s", before);
        }
        text.replace(before, after);
    }
    return procedure::parseProcedure(text, QStringLiteral("app.yaml"),
                                     [&app](const QString&) { return &app; });
}

} // namespace

Result<procedure::Procedure> outageProcedure(const TextEdits& edits)
{
    return appProcedure(kAppOutage, edits);
}

Result<procedure::Procedure> spreadProcedure(const TextEdits& edits)
{
    return appProcedure(kAppSpread, edits);
}

Result<procedure::Procedure> readingProcedure(TextEdits edits)
{
    edits.insert(edits.end(), {{"versions:", "# versions:"}, {"parameters:", "# parameters:"}});
    return appProcedure(kAppReading, edits);
}

Result<procedure::Procedure> undoableProcedure(TextEdits edits)
{
    edits.insert(edits.end(), {{"versions:", "# versions:"}, {"parameters: [", "# parameters: ["}});
    return appProcedure(kAppUndoable, edits);
}

ClusterSnapshot appSnapshot(int nodes)
{
    ClusterSnapshot snapshot{.identity = {.system = SystemKind{QStringLiteral("app")},
                                          .rules = {{AvailabilityRule::Kind::AtLeast}},
                                          .definitionSha256 = QByteArray(32, 'd')},
                             .takenAt = TimePoint(std::chrono::hours(500'000))};
    ClusterView members;
    for (int number = 1; number <= nodes; ++number) {
        members.members.push_back(
            {.id = NodeId{QStringLiteral("node-%1").arg(number)}, .voter = true});
    }
    for (const PeerView& member : members.members) {
        const bool isFirst = snapshot.nodes.empty();
        const NodeSelf self{
            .state = NodeState::Ready,
            .version = {14, 1, 0},
            .voter = true,
            .leader = isFirst,
            .roles = {isFirst ? QStringLiteral("front end") : QStringLiteral("back end")}};
        snapshot.nodes.push_back({.id = member.id,
                                  .name = member.id.value,
                                  .address = member.id.value + QLatin1String(".test:2222"),
                                  .last = Observation{member.id, snapshot.takenAt, self, members},
                                  .attemptedAt = snapshot.takenAt});
    }
    return snapshot;
}

Result<procedure::Plan> appPlan(const Result<procedure::Procedure>& procedure,
                                const procedure::PlanOptions& options,
                                const ClusterSnapshot& snapshot, const Version& target)
{
    const Package package{
        .manifest = {QStringLiteral("app"), snapshot.identity.system, target},
        .sha256 = QByteArray(32, 'p'),
        .files = {{.name = QStringLiteral("app.tar"), .sha256 = QByteArray(32, 'p')}}};
    return procedure.and_then([&](const procedure::Procedure& read) {
        return makePlan(read, snapshot, package, options);
    });
}

} // namespace quorate::test
