// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/StepEffects.h"
#include "core/system/check/Lint.h"

namespace quorate::systems::check {
namespace {

using Steps = std::vector<procedure::StepTemplate>;

Steps stepsIn(const std::vector<procedure::Block>& blocks)
{
    Steps steps;
    for (const procedure::Block& block : blocks) {
        std::ranges::copy(block.steps, std::back_inserter(steps));
        std::ranges::copy(stepsIn(block.blocks), std::back_inserter(steps));
    }
    return steps;
}

/// A person may do anything, so no mistake is inferred from a manual step.
bool isManual(const procedure::StepTemplate& step)
{
    return step.kind == procedure::StepKind::Manual;
}

bool takesOffline(const procedure::StepTemplate& step)
{
    return !isManual(step) && effectsOf(step).takesAway;
}

bool mayInstall(const procedure::StepTemplate& step)
{
    return isManual(step) || effectsOf(step).installs;
}

bool lacksHandover(const procedure::Block& block)
{
    // A selection of nodes may well leave the leader out.
    if (block.kind != procedure::BlockKind::EachNode || !block.nodes.role.isEmpty()
        || (!block.nodes.kinds.isEmpty() && !block.nodes.kinds.contains(kOrdinaryKind))) {
        return false;
    }
    const Steps steps = stepsIn({block});
    return std::ranges::any_of(steps, takesOffline)
           && std::ranges::none_of(
               steps, [](const auto& step) { return isManual(step) || effectsOf(step).handsOver; });
}

/// The loader rejects unknown placeholders, but takes {target_version} for ordinary text.
Variables misspeltPlaceholders(const Definition& definition, const procedure::Procedure& of,
                               const Steps& steps)
{
    QStringList known =
        definition.settingIds
        + word("node nodes address first-node first-address target-version package-name")
              .split(u' ');
    std::ranges::transform(of.parameters, std::back_inserter(known), &procedure::ParameterSpec::id);
    std::ranges::transform(of.values, std::back_inserter(known), &procedure::ValueSpec::id);
    TextList texts;
    for (const procedure::StepTemplate& step : steps) {
        texts += {step.title, step.guide.link, step.guide.lookFor};
        if (const auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr) {
            texts += {manual->instructions, manual->question};
        }
    }
    Variables found;
    for (const QString& name : captures(english(texts).join(u'\n'), R"((?<!\$)\{([\w -]+)\})")) {
        const QString hyphenated = name.trimmed().replace(u'_', u'-');
        const QString meant = known.contains(hyphenated) ? hyphenated : nearest(hyphenated, known);
        if (!meant.isEmpty() && meant != name) {
            found[name] = meant;
        }
    }
    return found;
}

void lintTasks(const Subject& subject, Outcome& out)
{
    for (const TaskSpec& task : subject.definition->tasks) {
        if (task.procedure.isEmpty()) {
            continue;
        }
        const QString field = word("tasks.") + task.id;
        const auto named = std::ranges::find(subject.procedures, ProcedureId{task.procedure},
                                             &procedure::Procedure::id);
        if (named == subject.procedures.end()) {
            out.errors.append(subject.file.at(
                field, Text::tr("Procedure \"%1\" was not found").arg(task.procedure)));
        } else if (!task.parameter.isEmpty()
                   && std::ranges::count(named->parameters, task.parameter,
                                         &procedure::ParameterSpec::id)
                          == 0) {
            out.errors.append(subject.file.at(
                field,
                Text::tr("\"%1\" has no parameter \"%2\"").arg(task.procedure, task.parameter)));
        }
    }
}

} // namespace

void lintProcedures(const Subject& subject, Outcome& out)
{
    lintTasks(subject, out);
    for (const procedure::Procedure& each : subject.procedures) {
        const auto own =
            std::ranges::find(subject.procedureFiles, each.id.value,
                              [](const SourceFile& file) { return file.text(word("id")); });
        const auto flag = [&](const char* field, const Text& message) {
            out.mistakes.append(
                own != subject.procedureFiles.end()
                    ? own->at(word(field), message)
                    : subject.file.at(word("procedures.")
                                          + each.id.value.mid(subject.definition->id.size() + 1),
                                      message));
        };
        const Steps steps = stepsIn(each.blocks);
        if (each.checks.empty() && std::ranges::any_of(steps, [](const auto& step) {
                return step.kind == procedure::StepKind::Checks || takesOffline(step);
            })) {
            flag("checks", Text::tr("the list of checks is empty; add at least all-nodes-ready"));
        }
        if ((each.needsPackage || !each.targetFrom.isEmpty())
            && each.purpose != procedure::Purpose::Restore
            && std::ranges::none_of(steps, mayInstall)) {
            flag("steps", Text::tr("the procedure has a target version, but runs no action with "
                                   "\"installs: true\""));
        }
        if (const AvailabilityRule* rule = ownerRule(subject.definition->rules);
            rule != nullptr && !each.cutsUsersOff
            && std::ranges::any_of(each.blocks, lacksHandover)) {
            flag("steps", Text::tr("the %1 goes offline without a handover; first run an action "
                                   "with \"hands-over: true\", or set users.cut-off")
                              .arg(rule->role));
        }
        for (const auto& [written, meant] :
             misspeltPlaceholders(*subject.definition, each, steps)) {
            flag("steps", Text::tr("{%1} is not a placeholder; write {%2}").arg(written, meant));
        }
    }
}

} // namespace quorate::systems::check
