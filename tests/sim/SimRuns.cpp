// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/SimRuns.h"

#include "core/domain/BackupPackage.h"
#include "core/domain/KeptNode.h"
#include "core/procedure/Paths.h"
#include "core/procedure/plan/Planner.h"
#include "core/simulate/ModelAnswers.h"
#include "core/system/Folders.h"

#include "tests/unit/run/RunPlans.h"

namespace quorate::test {

using namespace simulate;

namespace {

constexpr int kNodesMax = 7;
constexpr int kFaultsMax = 3;
constexpr int kCommandsMax = 4;
constexpr qsizetype kTraceLines = 60;

constexpr Millis kLastingEver = std::chrono::hours(24 * 365); ///< longer than any run

/// The durations to try for a fault. 0: until repaired, or the fault is instantaneous.
std::vector<Millis> lastings(FaultKind kind)
{
    switch (kind) {
    case FaultKind::Unreachable: return {kLastingShort, kLastingLong, kLastingEver};
    case FaultKind::PeerDies: return {kLastingShort, kLastingLong, Millis(0)};
    case FaultKind::CoordinatorKilled: return {};
    case FaultKind::NeverReturns:
    case FaultKind::ReturnsOld:
    case FaultKind::VerifyFails:
    case FaultKind::OperationFails:
    case FaultKind::DiskFull:
    case FaultKind::LeaderMoves:
    case FaultKind::JobLost:
    case FaultKind::NoOutput:
    case FaultKind::NotServing:
    case FaultKind::CannotStart:
    case FaultKind::LosesService:
    case FaultKind::AnswerLost: return {Millis(0)};
    }
    return {};
}

/// The exhaustive proof: every fault on every node at every step, relevant or not, with short, long
/// and permanent variants where they differ. Also kills the coordinator at every record.
std::vector<Scenario> allSingleFaults(const procedure::Plan& plan, quint64 seed, int records)
{
    std::vector<Scenario> scenarios;
    for (int step = 0; step < static_cast<int>(plan.steps.size()); ++step) {
        for (const NodeId& node : plan.order) {
            for (const FaultKind kind : faultKindsOf(plan)) {
                for (const Millis lasting : lastings(kind)) {
                    scenarios.push_back({.seed = seed, .faults = {{kind, step, node, lasting}}});
                }
            }
        }
    }
    addKills(scenarios, seed, records);
    return scenarios;
}

const run::detail::Guards& allGuards()
{
    static const run::detail::Guards guards;
    return guards;
}

QString titleOf(const procedure::Plan& plan)
{
    return QStringLiteral("%1 steps on %2 nodes").arg(plan.steps.size()).arg(plan.voters);
}

/// True when no invariant was broken.
bool count(SimTally& tally, const procedure::Plan& plan, Scenario scenario, const QString& title)
{
    const Outcome outcome = Driver(plan, allGuards(), scenario).run();
    ++tally.runs;
    ++tally.ends[run::isEnded(outcome.phase) ? run::toString(outcome.phase) : outcome.attention];
    if (outcome.violations.empty()) {
        return true;
    }
    scenario.traced = true;
    tally.failure =
        QStringLiteral("%1, %2:\n%3")
            .arg(title, titleOf(plan), describeOutcome(Driver(plan, allGuards(), scenario).run()));
    return false;
}

QString titleOf(const Fault& fault)
{
    return fault.kind == FaultKind::CoordinatorKilled
               ? QStringLiteral("killed at record %1, effects %2")
                     .arg(fault.record)
                     .arg(fault.afterEffects ? QStringLiteral("begun")
                                             : QStringLiteral("not begun"))
               : QStringLiteral("%1 on %2 at step %3 for %4 ms")
                     .arg(toString(fault.kind), fault.node.value)
                     .arg(fault.step + 1)
                     .arg(fault.lasting.count());
}

template <typename T>
T required(Result<T> result)
{
    if (!result) {
        qFatal("%s", qUtf8Printable(describe(result.error()).english()));
    }
    return *std::move(result);
}

/// Two versions that the procedure leads from and to.
std::pair<Version, Version> versionsFor(const procedure::Procedure& each)
{
    if (each.paths.empty()) {
        return {Version{1, 1, 1}, Version{1, 1, each.isDowngrade ? 0 : 2}};
    }
    for (const procedure::SupportedPath& path : each.paths) {
        const Version from = path.from.from.isNull() ? Version{0, 1} : path.from.from;
        if (const Version patched{from.major, from.minor, from.patch + 1};
            each.isDowngrade && supportsPath(each.paths, patched, from)) {
            return {patched, from};
        }
        for (const Version& to : {Version{from.major, from.minor + 1}, path.to.from,
                                  Version{from.major, from.minor, from.patch + 1}}) {
            if ((each.isDowngrade ? to < from : to > from) && supportsPath(each.paths, from, to)) {
                return {from, to};
            }
        }
    }
    qFatal("%s has no path to try", qUtf8Printable(each.id.value));
}

/// Makes the node and the parameters fit whatever the blocks choose their nodes by.
void satisfy(const std::vector<procedure::Block>& blocks, NodeSelf& self, Variables& parameters)
{
    for (const procedure::Block& block : blocks) {
        self.roles.append(block.nodes.role);
        self.facts[block.nodes.fact] = QStringLiteral("true");
        for (const QString& parameter : {block.nodes.named, block.nodes.except}) {
            if (!parameter.isEmpty() && block.kind != procedure::BlockKind::Spread) {
                parameters[parameter] = QStringLiteral("node-1");
            }
        }
        satisfy(block.blocks, self, parameters);
    }
}

/// For a system whose first rule counts no ordinary member. Nodes beyond the third do not vote.
NodeKinds kindsFor(const systems::Definition& system, const std::vector<NodeId>& nodes)
{
    NodeKinds kinds;
    for (const NodeId& node : system.rules.front().counts({}) ? std::vector<NodeId>() : nodes) {
        const bool votes = kinds.size() < 3;
        for (const auto& [id, kind] : system.kinds) {
            if (id != kOrdinaryKind && kind.isVoter == votes) {
                kinds[node] = {id, votes, kind.isUpgraded};
            }
        }
    }
    return kinds;
}

int usualSizeOf(const AvailabilityRules& rules)
{
    if (rules.size() == 1 && ownerRule(rules) != nullptr) {
        return 2;
    }
    return rules.front().counts({}) ? 3 : 4;
}

enum class Down { None, One, All };

procedure::PlanOptions optionsFor(const systems::Definition& system,
                                  const procedure::Procedure& each, const procedure::Plan& like,
                                  const Variables& chosen)
{
    procedure::PlanOptions options;
    options.parameters = chosen;
    options.backupFolder = QStringLiteral("backups");
    options.variables = required(systems::settingVariables(system, {}));
    for (const systems::Setting& setting : system.settings) {
        if (setting.isHost) {
            options.variables[variableName(setting.id)] = like.order.front().value;
        }
    }
    for (const procedure::ParameterSpec& parameter : each.parameters) {
        if (parameter.id == each.targetFrom) {
            options.parameters[parameter.id] = versionsFor(each).second.toString();
        } else if (parameter.type == procedure::ParameterType::Text
                   && parameter.defaultValue.isEmpty()) {
            options.parameters[parameter.id] =
                parameter.example.isEmpty() ? like.order.front().value : parameter.example;
        }
    }
    return options;
}

Result<procedure::Plan> planOfSystem(const systems::Definition& system,
                                     const procedure::Procedure& each, std::optional<int> nodes,
                                     Down down = Down::None, const OnPlanned& onPlanned = {},
                                     const Variables& chosen = {})
{
    const procedure::Requirements& needs = each.requirements;
    const int usual = usualSizeOf(system.rules);
    procedure::Plan like = cmPlan(std::min(std::max(nodes.value_or(usual), needs.nodesMin),
                                           needs.nodesMax.value_or(kNodesMax)));
    like.cluster.system = each.system;
    like.cluster.platform = each.platform;
    like.cluster.rules = system.rules;
    like.cluster.definitionSha256 = system.sha256;
    like.kinds = kindsFor(system, {like.order.rbegin(), like.order.rend()});
    const auto versions = versionsFor(each);
    for (auto& [node, version] : like.sourceVersions) {
        version = versions.first;
        for (const AvailabilityRule& rule : system.rules) {
            like.roles[node].append(rule.role);
        }
    }
    procedure::PlanOptions options = optionsFor(system, each, like, chosen);
    const ModelCluster model(like, like.plannedAt, 1);
    ClusterSnapshot snapshot{.identity = like.cluster, .takenAt = like.plannedAt};
    for (const ModelNode& node : model.nodes()) {
        Observation seen = ModelAnswers(model).observe(node, like.plannedAt);
        satisfy(each.blocks, seen.self, options.parameters);
        if (!each.keptFrom.isEmpty()) {
            options.parameters[each.keptFrom] =
                like.order.size() > 1 ? like.order.front().value : procedure::kNoNode;
        }
        if (!each.releasedFrom.isEmpty() && node.id == like.order.front()) {
            seen.self.facts[kKeptPrefix + u"version"_s] = u"1"_s;
        }
        seen.self.roles.append(needs.role);
        seen.self.roles.removeAll(QString());
        seen.self.facts[needs.fact] = QStringLiteral("true");
        seen.self.facts[needs.withoutFact] = QStringLiteral("false");
        if (down == Down::All || (down == Down::One && node.id == like.order.front())) {
            seen.self.state = NodeState::NotReady;
            seen.self.version = {};
            seen.self.leader = false;
            seen.self.roles.clear();
            seen.self.service.serving = false;
        }
        snapshot.nodes.push_back({.id = node.id,
                                  .name = node.id.value,
                                  .address = node.id.value,
                                  .last = seen,
                                  .attemptedAt = like.plannedAt});
    }
    const bool isBackup = each.purpose == procedure::Purpose::Restore;
    const Package package{
        .manifest = {isBackup ? QString(system.id + kBackupPackageSuffix) : system.id, each.system,
                     isBackup ? versions.first : versions.second},
        .sha256 = QByteArray(32, 'p'),
        .files = {{.name = QStringLiteral("package.deb"), .sha256 = QByteArray(32, 'p')}}};
    auto plan = procedure::makePlan(
        each, snapshot, each.needsPackage ? std::optional(package) : std::nullopt, options);
    if (plan && onPlanned) {
        onPlanned(*plan, each, snapshot, options);
    }
    return plan;
}

} // namespace

std::vector<Result<procedure::Plan>> plansOfSystem(const systems::Definition& system)
{
    std::vector<Result<procedure::Plan>> plans;
    for (const Result<procedure::Procedure>& read : systems::readProcedures(system)) {
        plans.push_back(read.and_then([&system](const procedure::Procedure& each) {
            return planOfSystem(system, each, std::nullopt);
        }));
    }
    return plans;
}

std::vector<procedure::Plan> batchPlans(int workers, const QString& batch,
                                        const OnPlanned& onPlanned)
{
    constexpr int kControlPlanes = 3;
    const auto folders = systems::definitionFolders(QStringLiteral(":/no-home"));
    const auto system = required(systems::readDefinition(folders.at(QStringLiteral("kubeadm"))));
    std::vector<procedure::Plan> plans;
    for (const Result<procedure::Procedure>& read : systems::readProcedures(*system)) {
        procedure::Procedure each = required(read);
        each.requirements.nodesMax = kControlPlanes + workers;
        if (std::ranges::count(each.parameters, QStringLiteral("batch"),
                               &procedure::ParameterSpec::id)
            > 0) {
            plans.push_back(
                required(planOfSystem(*system, each, kControlPlanes + workers, Down::None,
                                      onPlanned, {{QStringLiteral("batch"), batch}})));
        }
    }
    return plans;
}

std::vector<procedure::Plan> systemPlansFor(std::optional<int> nodes, const OnPlanned& onPlanned)
{
    std::vector<procedure::Plan> all;
    for (const auto& [id, folder] : systems::definitionFolders(QStringLiteral(":/no-home"))) {
        const systems::DefinitionPtr system = required(systems::readDefinition(folder));
        for (const Result<procedure::Procedure>& each : systems::readProcedures(*system)) {
            if (const auto plan =
                    planOfSystem(*system, required(each), nodes, Down::None, onPlanned);
                plan || !nodes) {
                all.push_back(forModel(required(plan)));
            }
        }
    }
    return all;
}

procedure::Plan repairPlan(const QString& system, const QString& id)
{
    const systems::DefinitionPtr definition =
        required(systems::readDefinition(QLatin1String(":/quorate/systems/") + system));
    for (const Result<procedure::Procedure>& each : systems::readProcedures(*definition)) {
        if (required(each).id.value == system + u'-' + id) {
            return forModel(required(
                planOfSystem(*definition, *each, {}, id == u"rollback" ? Down::One : Down::All)));
        }
    }
    qFatal("%s has no procedure %s", qUtf8Printable(system), qUtf8Printable(id));
}

const std::vector<procedure::Plan>& systemPlans()
{
    static const std::vector<procedure::Plan> plans = systemPlansFor(std::nullopt);
    return plans;
}

const std::vector<procedure::Plan>& simulatedPlans()
{
    static const std::vector<procedure::Plan> plans = [] {
        std::vector<procedure::Plan> all;
        for (int nodes = 1; nodes <= kNodesMax; ++nodes) {
            all.push_back(cmPlan(nodes));
            all.push_back(mssPlan(nodes));
        }
        return all;
    }();
    return plans;
}

SimTally runSeeded(quint64 seed, int runs)
{
    std::vector<int> records;
    for (const procedure::Plan& plan : simulatedPlans()) {
        records.push_back(Driver(plan, allGuards(), {}).run().records);
    }
    std::mt19937_64 seeds(seed);
    SimTally tally;
    for (int index = 0; index < runs; ++index) {
        const std::size_t which = static_cast<std::size_t>(index) % simulatedPlans().size();
        const procedure::Plan& plan = simulatedPlans()[which];
        Scenario scenario = sampled(plan, seeds(), kFaultsMax, records[which]);
        scenario.commandsMax = index % 3 == 0 ? kCommandsMax : 0;
        const QString title = QStringLiteral("run %1 of seed %2 (scenario %3, %4 commands)")
                                  .arg(index + 1)
                                  .arg(seed)
                                  .arg(scenario.seed)
                                  .arg(scenario.commandsMax);
        if (!count(tally, plan, std::move(scenario), title)) {
            break;
        }
    }
    return tally;
}

SimTally runEverySingleFault(const procedure::Plan& plan, SimPart part)
{
    const int records = Driver(plan, allGuards(), {}).run().records;
    SimTally tally;
    int index = 0;
    for (Scenario& scenario : allSingleFaults(plan, 1, records)) {
        const QString title = titleOf(scenario.faults.front());
        if (index++ % part.count == part.index && !count(tally, plan, std::move(scenario), title)) {
            break;
        }
    }
    return tally;
}

QString describeOutcome(const Outcome& outcome)
{
    QStringList lines =
        outcome.trace.mid(std::max<qsizetype>(0, outcome.trace.size() - kTraceLines));
    for (const QString& violation : outcome.violations) {
        lines.append(QStringLiteral("violation: ") + violation);
    }
    lines.append(QStringLiteral("%1 %2 %3")
                     .arg(run::toString(outcome.phase), outcome.attention, outcome.essence));
    return lines.join(QLatin1Char('\n'));
}

} // namespace quorate::test
