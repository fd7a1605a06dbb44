// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/LoaderRules.h"

#include "core/procedure/StepEffects.h"
#include "core/procedure/Words.h"

#include <algorithm>

namespace quorate::procedure::detail {

namespace {

bool isUnconditional(const StepTemplate& step)
{
    return step.when == When::Always
           && (step.data.onlyIf + step.data.ifFact + step.data.unlessFact).isEmpty();
}

bool isAlwaysDone(const StepTemplate& step)
{
    return isUnconditional(step) && step.onlyWith.isEmpty() && step.onlyWithout.isEmpty();
}

} // namespace

bool LoaderRules::knowsObligation(const QString& id) const
{
    return std::ranges::find(m_head.obligations, id, &ObligationSpec::id)
           != m_head.obligations.end();
}

void LoaderRules::enter(BlockKind kind)
{
    if (kind == BlockKind::Repeat) {
        return;
    }
    m_each = kind == BlockKind::EachNode  ? ++m_eachCount
             : kind == BlockKind::OnNodes ? kOnNodes
                                          : 0;
    m_asked = false;
    m_out = false;
    m_starts = false;
    m_owed.clear();
    if (kind == BlockKind::Outage || kind == BlockKind::Spread) {
        m_span = kind;
        m_spanEnded = false;
        m_isPastNoReturn = false;
    }
}

void LoaderRules::leave(BlockKind kind, yaml::Report& report, const yaml::Node& at,
                        const QString& path)
{
    if (kind == BlockKind::EachNode) {
        leaveEach(report, at, path);
    } else if (kind == BlockKind::OnNodes) {
        m_each = 0;
    } else if (kind == m_span) {
        if (!m_spanEnded) {
            report.reject(at.line, at.column, path,
                          Text::tr("must end with an unconditional wait-all-ready"));
        }
        m_span.reset();
    }
}

void LoaderRules::followOutage(yaml::MapReader& in, const StepTemplate& step)
{
    const auto refuse = [&in](const Text& why) { in.reject(word("do"), why); };
    if (step.closesObligation && m_stops.erase(*step.closesObligation) > 0) {
        m_starts = true;
    }
    const StepEffects effects = effectsOf(step);
    if (effects.takesAway && step.opensObligation) {
        m_stops.insert(*step.opensObligation);
    } else if (effects.takesAway && !step.closesObligation && !effects.installs
               && !effects.restarts) {
        refuse(Text::tr(
            "stops something during an outage, so it must open a cleanup task with \"opens\""));
    }
    if (step.kind == StepKind::Gate || step.kind == StepKind::Checks) {
        refuse(Text::tr("cannot pass during an outage; move it before the block"));
    } else if (step.kind == StepKind::WaitBack && m_starts) {
        refuse(
            Text::tr("waits for one node before the others are started; move it to a later block"));
    } else if (step.kind == StepKind::WaitAllReady && m_each != 0) {
        refuse(Text::tr("must be the last step of the outage, outside on-nodes"));
    } else if (step.kind == StepKind::WaitAllReady && !m_stops.empty()) {
        refuse(Text::tr("waits while the cleanup task \"%1\" is still open").arg(*m_stops.begin()));
    }
}

void LoaderRules::followSpread(yaml::MapReader& in, const StepTemplate& step)
{
    if (m_out
        && (step.kind == StepKind::Gate || step.kind == StepKind::Checks
            || step.kind == StepKind::WaitBack || effectsOf(step).takesAway)) {
        in.reject(word("do"),
                  Text::tr("cannot run while the product is upgrading the other nodes"));
    } else if (effectsOf(step).takesAway && !effectsOf(step).declaresInstall) {
        in.reject(
            word("do"),
            Text::tr("takes the node offline in a spread block, so it must install a version"));
    } else if (step.kind == StepKind::WaitAllReady && !m_out) {
        in.reject(
            word("do"),
            Text::tr("must follow a step that takes the node offline and installs a version"));
    }
    followNode(in, step);
}

void LoaderRules::leaveEach(yaml::Report& report, const yaml::Node& at, const QString& path)
{
    if (m_out) {
        report.reject(at.line, at.column, path,
                      Text::tr("takes a node offline without waiting for it; add an unconditional "
                               "wait-back after the last such step"));
    }
    for (const auto& [id, opener] : m_opened) {
        if (opener == m_each && m_closed.count(id) == 0) {
            report.reject(
                at.line, at.column, path,
                Text::tr("opens the cleanup task \"%1\" for each node, so it must also close it")
                    .arg(id));
        }
    }
    if (!m_owed.isEmpty()) {
        report.reject(
            at.line, at.column, path,
            Text::tr("disables something on each node; add an unconditional \"%1\" step after it")
                .arg(m_owed.first()));
    }
    m_each = 0;
}

void LoaderRules::readObligation(yaml::MapReader& in, const QString& key, StepTemplate& step)
{
    if (!in.has(key)) {
        return;
    }
    const bool opens = key == word("opens");
    const QString id = in.idText(key);
    const auto opened = m_opened.find(id);
    if (!knowsObligation(id)) {
        in.reject(key, Text::tr("\"%1\" is not defined under \"obligations\"").arg(id.left(60)));
    } else if (!opens && opened == m_opened.end()) {
        in.reject(key, Text::tr("\"%1\" is closed before it is opened").arg(id));
    } else if (opened != m_opened.end() && (opened->second == kOnNodes) != (m_each == kOnNodes)) {
        in.reject(key,
                  Text::tr("\"%1\" must be both opened and closed in on-nodes blocks").arg(id));
    } else if (!opens && !step.data.onlyIf.isEmpty()) {
        in.reject(key, Text::tr("must not depend on a captured value"));
    } else if (opened != m_opened.end() && opened->second != m_each
               && (opened->second != 0 || m_each != 0)) {
        in.reject(key, Text::tr("\"%1\" must be opened and closed in the same \"each\" block, or "
                                "outside any \"each\" block")
                           .arg(id));
    }
    if (opens) {
        m_opened.try_emplace(id, m_each);
    } else {
        m_closed.insert(id);
    }
    (opens ? step.opensObligation : step.closesObligation) = id;
}

void LoaderRules::followNode(yaml::MapReader& in, const StepTemplate& step)
{
    if (step.kind == StepKind::Gate) {
        m_asked = true;
    } else if (step.kind == StepKind::WaitBack && isUnconditional(step)) {
        m_asked = false;
        m_out = false;
    } else if (effectsOf(step).takesAway) {
        if (!m_asked) {
            in.reject(
                word("do"),
                Text::tr(
                    "takes the node offline, so it needs a quorum check (do: gate) before it"));
        }
        m_out = true;
    }
}

/// Tracks what is switched off on a node. It must be switched on again before the next node's turn,
/// or the node would be ready but serve nobody.
void LoaderRules::followSwitches(yaml::MapReader& in, const StepTemplate& step)
{
    const auto* stop = step.act ? std::get_if<act::StopService>(&*step.act) : nullptr;
    if (stop != nullptr && servesUsers(stop->service)) {
        if (!m_head.cutsUsersOff) {
            in.reject(word("do"),
                      Text::tr("disconnects the users of %1, so users.cut-off must be true")
                          .arg(stop->service));
        }
        m_owed.append(word("start-service ") + stop->service);
    } else if (step.act && std::holds_alternative<act::Cordon>(*step.act)) {
        m_owed.append(word("resume"));
    } else if (step.act && isAlwaysDone(step)) {
        const auto* start = std::get_if<act::StartService>(&*step.act);
        m_owed.removeAll(start ? word("start-service ") + start->service : actName(*step.act));
    }
}

void LoaderRules::add(yaml::MapReader& in, StepTemplate& step)
{
    readObligation(in, word("opens"), step);
    readObligation(in, word("closes"), step);
    if (m_span && m_spanEnded) {
        in.reject(word("do"), Text::tr("cannot follow the wait-all-ready that ends this block"));
    }
    if (step.when == When::Undoing
        && (m_span != BlockKind::Outage || !m_isPastNoReturn || !step.closesObligation)) {
        in.reject(word("when"),
                  Text::tr("is only for a step of an outage that closes a cleanup task, and stands "
                           "after the step with \"point-of-no-return\""));
    }
    m_isPastNoReturn = m_isPastNoReturn || step.pointOfNoReturn;
    if (m_span == BlockKind::Outage) {
        followOutage(in, step);
    } else if (m_span == BlockKind::Spread) {
        followSpread(in, step);
    } else if (m_each > 0) {
        followNode(in, step);
        followSwitches(in, step);
    } else if (m_each == 0 && step.guide.installs.value_or(false)
               && step.when != When::NotOnTarget) {
        in.reject(word("installs"),
                  Text::tr("allowed only in an each, on-nodes, outage or spread block"));
    }
    if (m_span && step.kind == StepKind::WaitAllReady) {
        m_spanEnded = true;
        if (!isAlwaysDone(step)) {
            in.reject(word("do"), Text::tr("ends this block, so it must be unconditional"));
        }
    }
}

void LoaderRules::finish(yaml::Report& report, const yaml::Node& list) const
{
    for (const ObligationSpec& known : m_head.obligations) {
        if (m_opened.count(known.id) == 0) {
            report.reject(list.line, list.column, word("steps"),
                          Text::tr("no step opens the cleanup task \"%1\"").arg(known.id));
        } else if (m_closed.count(known.id) == 0) {
            report.reject(list.line, list.column, word("steps"),
                          Text::tr("no step closes the cleanup task \"%1\"").arg(known.id));
        }
    }
}

} // namespace quorate::procedure::detail
