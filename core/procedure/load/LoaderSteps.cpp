// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/LoaderSteps.h"

#include "core/procedure/Parameters.h"
#include "core/procedure/StepEffects.h"
#include "core/procedure/Words.h"
#include "core/procedure/load/LoaderGuided.h"
#include "core/procedure/load/LoaderRules.h"
#include "core/procedure/load/SchemaFields.h"

#include <algorithm>
#include <array>

namespace quorate::procedure::detail {
namespace {

constexpr int kStepsMax = 300;    ///< per procedure; the longest shipped one has 25. Our own bound
constexpr int kTimesMax = 10;     ///< rounds of one repeat. Our own bound
constexpr int kAttemptsMax = 64;  ///< docs/limits.md: retries per node (CAU)
constexpr int kBlockDepthMax = 1; ///< a repeat inside each; nothing needs more

/// The context of a step list, which determines what it may contain.
struct Place {
    QString path;
    bool inEach = false;
    bool hasNode = false; ///< inside each or on-one: steps are about one node
    int depth = 0;
    bool inOutage = false;
    bool inSpread = false;
    bool inBatches = false;
};

class StepReader {
public:
    StepReader(yaml::Report& report, const Procedure& head, const SystemActions* system)
        : m_report(report)
        , m_head(head)
        , m_system(system)
        , m_rules(head)
        , m_guided(head, system)
    {}

    std::vector<Block> topBlocks(const yaml::Node& list);

private:
    Block block(const yaml::Node& item, const Place& place);
    void fill(Block& block, const yaml::Node& list, const Place& place);
    StepTemplate step(const yaml::Node& item, const Place& place);
    std::optional<Act> act(yaml::MapReader& in, StepTemplate& step, const QString& name);
    std::optional<Act> drain(yaml::MapReader& in, StepTemplate& step);
    std::optional<Act> command(yaml::MapReader& in);
    bool isParameter(yaml::MapReader& in, const QString& key, ParameterType type,
                     StepTemplate& step);
    QString parameterNamed(yaml::MapReader& in, const QString& key);
    NodeChoice nodeChoice(yaml::MapReader& in);
    QString nodeParameter(yaml::MapReader& in, const QString& key);
    void refuseNesting(const yaml::Entry& entry, BlockKind kind, const Place& place,
                       const QString& path);
    RetryPolicy retry(yaml::MapReader& in);
    void refuseMisplaced(yaml::MapReader& in, const StepTemplate& step, const Place& place);
    [[nodiscard]] const ParameterSpec* parameter(const QString& id) const;

    yaml::Report& m_report;
    const Procedure& m_head;
    const SystemActions* m_system; ///< null unless the system has a definition
    LoaderRules m_rules;
    GuidedReader m_guided;
    int m_count = 0;
    Text m_phase; ///< lasts until a step names the next one
};

bool isBlock(const yaml::Node& item)
{
    return item.kind == yaml::Kind::Map && !item.entries.empty()
           && field::block().contains(item.entries.front().key);
}

bool isAboutNode(const StepTemplate& step)
{
    if (step.kind == StepKind::Gate || step.kind == StepKind::WaitBack) {
        return true;
    }
    return step.act
           && (takesVoterAway(*step.act) || infoOf(*step.act).scope == ActInfo::Scope::Node);
}

const ParameterSpec* StepReader::parameter(const QString& id) const
{
    const auto found = std::ranges::find(m_head.parameters, id, &ParameterSpec::id);
    return found == m_head.parameters.end() ? nullptr : &*found;
}

/// "$grace": the parameter fills the field in when the plan is made.
bool StepReader::isParameter(yaml::MapReader& in, const QString& key, ParameterType type,
                             StepTemplate& step)
{
    const yaml::Node* value = in.node().find(key);
    if (value == nullptr || !value->text.startsWith(QLatin1Char('$'))) {
        return false;
    }
    const QString id = value->text.mid(1);
    const ParameterSpec* known = parameter(id);
    if (known == nullptr) {
        in.reject(key, Text::tr("\"%1\" is not defined under \"parameters\"").arg(id.left(60)));
    } else if (known->type != type) {
        in.reject(key, Text::tr("the parameter \"%1\" has the wrong type for this field").arg(id));
    }
    step.fromParameters[key] = id;
    return true;
}

QString StepReader::parameterNamed(yaml::MapReader& in, const QString& key)
{
    if (!in.has(key)) {
        return {};
    }
    const QString id = in.idText(key);
    if (parameter(id) == nullptr) {
        in.reject(key, Text::tr("\"%1\" is not defined under \"parameters\"").arg(id.left(60)));
    }
    return id;
}

std::optional<Act> StepReader::drain(yaml::MapReader& in, StepTemplate& step)
{
    const auto flag = [&](const char* key) {
        return !isParameter(in, word(key), ParameterType::Flag, step)
               && in.flagOr(word(key), false);
    };
    const auto seconds = [&](const char* key) -> std::optional<int> {
        if (!in.has(word(key)) || isParameter(in, word(key), ParameterType::Duration, step)) {
            return std::nullopt;
        }
        const Text problem =
            parameterProblem(ParameterType::Duration, in.node().find(word(key))->text);
        const Millis read = in.durationOr(word(key), Millis(0));
        if (!problem.isEmpty()) {
            in.reject(word(key), problem);
            return std::nullopt;
        }
        return int(std::chrono::duration_cast<Seconds>(read).count());
    };
    act::Drain out;
    out.unmanagedToo = flag("unmanaged-too");
    out.localDataToo = flag("local-data-too");
    out.graceSeconds = seconds("grace");
    out.limitSeconds = seconds("drain-limit").value_or(0);
    return out;
}

std::optional<Act> StepReader::command(yaml::MapReader& in)
{
    if (m_system == nullptr) {
        in.reject(word("do"), Text::tr("requires a system with a system definition"));
        return std::nullopt;
    }
    QStringList names;
    for (const auto& [name, action] : m_system->actions) {
        names.append(name);
    }
    const auto found = m_system->actions.find(in.choice(word("action"), names));
    if (found == m_system->actions.end()) {
        return std::nullopt;
    }
    const act::Command& action = found->second;
    const bool usesFile = mentionsVariable(action.run.text, word("package"))
                          || mentionsVariable(action.run.text, word("package_dir"));
    const bool doesWithout = action.run.text.contains(word("${package_dir-}"))
                             || action.run.text.contains(word(" package_dir="));
    if (usesFile && !doesWithout && !m_head.needsPackage) {
        in.reject(word("action"), Text::tr("requires a package, but needs-package is false"));
    } else if (action.installs && !m_head.needsPackage && m_head.targetFrom.isEmpty()) {
        in.reject(word("action"),
                  Text::tr("installs a version, so the procedure needs a package or a target"));
    } else if (!action.backup.isEmpty() && !m_head.wantsBackup) {
        in.reject(word("action"), Text::tr("creates a backup, so wants-backup must be true"));
    }
    return action;
}

RetryPolicy StepReader::retry(yaml::MapReader& in)
{
    RetryPolicy policy;
    if (in.has(word("retry"))) {
        yaml::MapReader inner(m_report, in.map(word("retry")), in.path(word("retry")),
                              fieldsOf("retry"));
        policy.attemptsMax =
            int(inner.integerOr(word("attempts-max"), policy.attemptsMax, 1, kAttemptsMax));
        policy.pause = inner.durationOr(word("pause"), policy.pause);
    }
    return policy;
}

std::optional<Act> StepReader::act(yaml::MapReader& in, StepTemplate& step, const QString& name)
{
    const StepKind kind = step.kind;
    const bool wantsService = name == word("start-service") || name == word("stop-service");
    const auto only = [&in](const QString& key, bool isAllowed, const char* where) {
        if (in.has(key) && !isAllowed) {
            in.reject(key, Text::tr("allowed only in steps of type %1")
                               .arg(yaml::oneOf(word(where).split(u' '))));
        }
    };
    only(word("service"), wantsService, "start-service stop-service");
    for (const char* key : {"instructions", "question", "takes-node-away", "link", "look-for",
                            "proof", "installs", "restarts"}) {
        only(word(key), kind == StepKind::Manual, "manual");
    }
    for (const QString& key : field::ofDrain()) {
        only(key, name == word("drain"), "drain");
    }
    only(word("action"), name == word("run"), "run");
    if (name == word("run")) {
        return command(in);
    }
    if (kind == StepKind::Act && m_system != nullptr) {
        in.reject(word("do"),
                  Text::tr("must be \"run\", with the name of one of this system's actions"));
    }
    if (name == word("drain")) {
        return drain(in, step);
    }
    if (kind == StepKind::Manual) {
        return act::Manual{in.prose(word("instructions")), in.prose(word("question"))};
    }
    if (kind != StepKind::Act) {
        return std::nullopt;
    }
    QJsonObject object{{word("act"), name}};
    if (wantsService) {
        object[word("service")] = in.idText(word("service"));
    } else if (name == word("install-package") || name == word("stage-package")) {
        object[word("package")] = QString(); // the planner fills it in
        if (!m_head.needsPackage) {
            in.reject(word("do"), Text::tr("requires a package, but needs-package is false"));
        }
    }
    auto read = actFromJson(object);
    return read ? std::optional(*read) : std::nullopt;
}

void StepReader::refuseMisplaced(yaml::MapReader& in, const StepTemplate& step, const Place& place)
{
    if (!place.hasNode && isAboutNode(step)) {
        in.reject(word("do"),
                  Text::tr("applies to a single node, so it must be in an each or on-one block"));
    }
    if (!place.hasNode && step.when != When::Always) {
        in.reject(word("when"),
                  Text::tr("is evaluated on a node, so it must be in an each or on-one block"));
    }
    if (!place.hasNode && !(step.data.ifFact + step.data.unlessFact).isEmpty()) {
        in.reject(
            word("do"),
            Text::tr("depends on a node's facts, so it must be in a block that selects nodes"));
    }
    if (effectsOf(step).takesAway && !place.inEach && !place.inOutage && !place.inSpread) {
        in.reject(word("do"), Text::tr("takes a voter offline, so it must be in an each block"));
    }
    if (step.isTogether && !place.inBatches) {
        in.reject(word("together"), Text::tr("allowed only in an each block that has \"batch\""));
    }
    if (place.inBatches && (step.kind == StepKind::Manual || step.kind == StepKind::WaitAllReady)) {
        in.reject(
            word("do"),
            Text::tr("cannot be done for several nodes at once; remove \"batch\" from the block"));
    }
    if (step.warnAfter >= step.limit && step.warnAfter.count() > 0) {
        in.reject(word("warn-after"), Text::tr("must be shorter than \"limit\""));
    }
    if (step.limit.count() == 0) {
        in.reject(word("limit"), Text::tr("must be longer than 0 s"));
    }
}

StepTemplate StepReader::step(const yaml::Node& item, const Place& place)
{
    yaml::MapReader in(m_report, item, place.path, fieldsOf("step"));
    StepTemplate step;
    const QString name = in.choice(word("do"), stepWords());
    step.kind = stepKindFrom(name).value_or(StepKind::Checks);
    step.title = in.prose(word("title"));
    step.phase = m_phase = in.has(word("phase")) ? in.prose(word("phase")) : m_phase;
    step.act = act(in, step, name);
    step.takesNodeAway = in.flagOr(word("takes-node-away"), false);
    step.onlyWith = parameterNamed(in, word("only-with"));
    step.onlyWithout = parameterNamed(in, word("only-without"));
    step.when = whenFrom(in.choiceOr(word("when"), whenWords(), toString(When::Always)))
                    .value_or(When::Always);
    step.expected = in.durationOr(word("expected"), Millis(0));
    step.warnAfter = in.durationOr(word("warn-after"), Millis(0));
    step.limit = in.duration(word("limit"));
    step.retry = retry(in);
    step.pointOfNoReturn = in.flagOr(word("point-of-no-return"), false);
    step.isTogether = in.flagOr(word("together"), false);
    m_guided.add(in, step);
    refuseMisplaced(in, step, place);
    if (!m_report.error) { // the order cannot be judged after an invalid step
        m_rules.add(in, step);
    }
    if (++m_count > kStepsMax) {
        in.reject(word("do"), Text::tr("the procedure has more than %1 steps").arg(kStepsMax));
    }
    return step;
}

/// Plain steps before the first inner block belong to this block. Later ones are wrapped in a
/// `once`, because a block's steps run before its inner blocks.
void StepReader::fill(Block& block, const yaml::Node& list, const Place& place)
{
    if (list.items.empty()) {
        m_report.reject(list.line, list.column, place.path,
                        Text::tr("must have at least one step"));
    }
    for (std::size_t at = 0; at < list.items.size() && m_count <= kStepsMax; ++at) {
        const yaml::Node& item = list.items[at];
        Place inner = place;
        inner.path = QStringLiteral("%1[%2]").arg(place.path).arg(at);
        if (isBlock(item)) {
            ++inner.depth;
            block.blocks.push_back(this->block(item, inner));
        } else if (block.blocks.empty()) {
            block.steps.push_back(step(item, inner));
        } else {
            if (block.blocks.back().kind != BlockKind::Once) {
                block.blocks.emplace_back();
            }
            block.blocks.back().steps.push_back(step(item, inner));
        }
    }
}

QString StepReader::nodeParameter(yaml::MapReader& in, const QString& key)
{
    const QString text = in.textOr(key, {});
    const ParameterSpec* known = text.startsWith(u'$') ? parameter(text.mid(1)) : nullptr;
    if (!text.isEmpty() && (known == nullptr || known->type != ParameterType::Text)) {
        in.reject(key, Text::tr("must name a text parameter, such as $primary"));
    }
    return text.mid(1);
}

NodeChoice StepReader::nodeChoice(yaml::MapReader& in)
{
    static const QStringList words = word("all first others leader followers").split(u' ');
    NodeChoice choice{.except = nodeParameter(in, word("except")),
                      .role = optionalText(in, "role"),
                      .fact = optionalText(in, "fact"),
                      .isOptional = in.flagOr(word("optional"), false),
                      .kinds = in.has(word("kinds")) ? readKinds(in, m_head) : m_head.blockKinds};
    if (in.textOr(word("nodes"), {}).startsWith(u'$')) {
        choice.which = NodeChoice::Which::Named;
        choice.named = nodeParameter(in, word("nodes"));
    } else if (!in.has(word("nodes"))) {
        choice.which = NodeChoice::Which::Chosen;
    } else {
        const qsizetype index = words.indexOf(in.choiceOr(word("nodes"), words, words.first()));
        choice.which = NodeChoice::Which(std::max<qsizetype>(index, 0));
    }
    return choice;
}

void StepReader::refuseNesting(const yaml::Entry& entry, BlockKind kind, const Place& place,
                               const QString& path)
{
    const auto refuse = [&](const Text& why) {
        m_report.reject(entry.line, entry.column, path, why);
    };
    if (place.inOutage) {
        if (kind != BlockKind::OnNodes || place.hasNode) {
            refuse(Text::tr("an outage block can contain only steps and on-nodes blocks"));
        }
    } else if (place.depth > kBlockDepthMax) {
        refuse(Text::tr("repeat blocks cannot be nested"));
    } else if (place.depth > 0 && kind != BlockKind::Repeat) {
        refuse(Text::tr("only a repeat block can be nested in another block"));
    } else if (kind == BlockKind::Repeat && !place.inEach) {
        refuse(Text::tr("a repeat block must be in an each block"));
    } else if (kind == BlockKind::Outage && (!m_head.cutsUsersOff || m_system == nullptr)) {
        refuse(
            Text::tr("requires users.cut-off to be true, and a system with a system definition"));
    }
}

Block StepReader::block(const yaml::Node& item, const Place& place)
{
    yaml::MapReader in(m_report, item, place.path, field::block());
    const yaml::Entry& entry = item.entries.front();
    Block out;
    out.kind = BlockKind(field::block().indexOf(entry.key));
    Place inner = place;
    inner.path = in.path(entry.key);
    if (item.entries.size() > 1) {
        const yaml::Entry& second = item.entries[1];
        m_report.reject(
            second.line, second.column, in.path(second.key),
            Text::tr("a block must have exactly one key, such as once, each, on-one or repeat"));
    }
    refuseNesting(entry, out.kind, place, inner.path);
    yaml::MapReader body(m_report, entry.value, inner.path, fieldsOf(entry.key));
    inner.inEach = place.inEach || out.kind == BlockKind::EachNode;
    inner.inOutage = place.inOutage || out.kind == BlockKind::Outage;
    inner.inSpread = out.kind == BlockKind::Spread;
    inner.hasNode = out.kind != BlockKind::Once && out.kind != BlockKind::Outage;
    if (out.kind == BlockKind::EachNode) {
        body.choiceOr(word("order"), {word("leader-last")}, word("leader-last"));
        body.integerOr(word("parallel"), 1, 1, 1);
        out.nodes = nodeChoice(body);
        out.nodes.batch = nodeParameter(body, word("batch"));
        inner.inBatches = !out.nodes.batch.isEmpty();
        if (inner.inBatches && !out.nodes.role.isEmpty()) {
            body.reject(word("batch"), Text::tr("cannot be combined with \"role\"; use \"kinds\""));
        }
    } else if (out.kind == BlockKind::Repeat) {
        out.timesMax = int(body.integer(word("times-max"), 1, kTimesMax));
    } else if (out.kind == BlockKind::OnNodes) {
        out.nodes = nodeChoice(body);
    } else if (out.kind == BlockKind::Spread) {
        out.nodes.named = nodeParameter(body, word("nodes"));
    }
    const yaml::Node& steps = body.sequence(word("steps"));
    inner.path = body.path(word("steps"));
    m_rules.enter(out.kind);
    fill(out, steps, inner);
    if (!m_report.error) {
        m_rules.leave(out.kind, m_report, steps, inner.path);
    }
    return out;
}

std::vector<Block> StepReader::topBlocks(const yaml::Node& list)
{
    std::vector<Block> out;
    for (std::size_t at = 0; at < list.items.size() && m_count <= kStepsMax; ++at) {
        const yaml::Node& item = list.items[at];
        const Place place{QStringLiteral("steps[%1]").arg(at)};
        if (!isBlock(item)) {
            m_report.reject(item.line, item.column, place.path,
                            Text::tr("must be a block: %1").arg(yaml::oneOf(field::block())));
            break;
        }
        out.push_back(block(item, place));
    }
    if (list.items.empty()) {
        m_report.reject(list.line, list.column, word("steps"),
                        Text::tr("must have at least one block"));
    }
    if (!m_report.error) {
        m_rules.finish(m_report, list);
    }
    return out;
}

} // namespace

QStringList readKinds(yaml::MapReader& in, const Procedure& head)
{
    QStringList kinds = in.texts(word("kinds"));
    for (const QString& kind : kinds) {
        if (kind != kOrdinaryKind && !head.kinds.contains(kind)) {
            in.reject(word("kinds"),
                      Text::tr("the system definition has no kind \"%1\"").arg(kind.left(60)));
        }
    }
    return kinds;
}

std::vector<Block> readBlocks(yaml::Report& report, const yaml::Node& list, const Procedure& head,
                              const SystemActions* system)
{
    StepReader reader(report, head, system);
    return reader.topBlocks(list);
}

} // namespace quorate::procedure::detail
