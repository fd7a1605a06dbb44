// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Words.h"
#include "core/procedure/plan/PlanFields.h"
#include "core/procedure/plan/PlannerJudge.h"

#include <QJsonArray>

#include <algorithm>

namespace quorate::procedure {
namespace {

/// The same lines that `toYaml` writes, so that people can find them in the file.
QStringList linesOf(const Plan& plan, const QString& hash)
{
    return QString::fromUtf8(detail::planText(plan, detail::PlanTextParts::All, hash))
        .split(QLatin1Char('\n'));
}

Text cureFor(const Plan& plan)
{
    return Text::tr("Create a new plan with the procedure \"%1\" and review it")
        .arg(plan.procedure.value);
}

Result<void> judgeText(const Plan& plan, const Plan& now)
{
    const QString hash = planHash(plan);
    if (planHash(now) == hash) {
        return {};
    }
    const QStringList said = linesOf(plan, hash);
    const QStringList wanted = linesOf(now, hash);
    const auto [here, there] = std::ranges::mismatch(said, wanted);
    const auto quoted = [](auto line, auto end) {
        return line == end ? Text::tr("nothing") : Text::layout("\"%1\"").arg(line->trimmed());
    };
    return detail::refuse(
        "plan-outdated",
        Text::tr("The plan is out of date: line %1 has %2, but a new plan would have %3")
            .arg(here - said.begin() + 1)
            .arg(quoted(here, said.end()), quoted(there, wanted.end())),
        cureFor(plan));
}

/// Whether `saved` mentions every name, address and setting that `now` was filled in with.
bool hasSameValues(const TextList& now, const TextList& saved)
{
    const QString said = english(saved).join(u'\n');
    return std::ranges::all_of(now, [&said](const Text& text) {
        const QJsonArray values = text.toJson()[u"arguments"].toArray();
        return std::all_of(values.begin(), values.end(), [&said](const QJsonValue& value) {
            return said.contains(value.toString());
        });
    });
}

template <typename T, typename Visit>
void visitPairs(std::vector<T>& now, const std::vector<T>& saved, const Visit& visit)
{
    for (std::size_t at = 0; at < std::min(now.size(), saved.size()); ++at) {
        visit(now[at], saved[at]);
    }
}

/// Gives a plan made now the wording of a saved one, where an earlier version may have worded it
/// differently. Whatever still differs afterwards is a difference in what is done.
class Wording {
public:
    /// `isFormer`: the procedure was reworded since. Otherwise only Quorate's own texts may differ.
    Wording(const Plan& saved, bool isFormer)
        : m_saved(saved)
        , m_isFormer(isFormer)
    {}

    /// `automated` is the same plan for a platform that can perform every act.
    void applyTo(Plan& now, const Plan& automated) const
    {
        take(now.procedureTitle, m_saved.procedureTitle);
        take(now.userImpact, m_saved.userImpact);
        take(now.undo, m_saved.undo);
        for (PlanWarning& warning : now.warnings) {
            const auto saved = std::ranges::find(m_saved.warnings, warning.id, &PlanWarning::id);
            warning.text = saved == m_saved.warnings.end() ? warning.text : saved->text;
        }
        visitPairs(now.values, m_saved.values, [this](ValueSpec& value, const ValueSpec& saved) {
            take(value.title, saved.title);
        });
        visitPairs(now.checks, m_saved.checks, [this](CheckSpec& check, const CheckSpec& saved) {
            take(check.title, saved.title);
            take(check.cure, saved.cure);
        });
        visitPairs(now.obligations, m_saved.obligations,
                   [this](ObligationSpec& obligation, const ObligationSpec& saved) {
                       take(obligation.title, saved.title);
                       take(obligation.ifConnectionLost, saved.ifConnectionLost);
                   });
        std::size_t at = 0;
        visitPairs(now.steps, m_saved.steps, [&](PlanStep& step, const PlanStep& saved) {
            takeInstructions(step, saved, automated.steps.at(at++).kind == StepKind::Act);
            take(step.title, saved.title);
            take(step.waitsFor, saved.waitsFor, true);
            if (m_isFormer && m_saved.estimates.contains(estimateKey(saved))) {
                step.expected = saved.expected;
            }
        });
    }

private:
    void take(Text& now, const Text& saved, bool isBuiltIn = false) const
    {
        if (now.isEmpty() == saved.isEmpty()
            && (m_isFormer || isBuiltIn || now.english() == saved.english().trimmed())) {
            now = saved;
        }
    }

    void takeInstructions(PlanStep& step, const PlanStep& saved, bool isBuiltIn) const
    {
        auto* now = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr;
        const auto* then = saved.act ? std::get_if<act::Manual>(&*saved.act) : nullptr;
        if (now != nullptr && then != nullptr
            && hasSameValues({now->instructions, now->question, step.guide.lookFor},
                             {then->instructions, then->question, saved.guide.lookFor})) {
            take(now->instructions, then->instructions, isBuiltIn);
            take(now->question, then->question, isBuiltIn);
            take(step.guide.lookFor, saved.guide.lookFor);
        }
    }

    const Plan& m_saved;
    bool m_isFormer;
};

/// A plan file can claim any earlier wording, so the operator is never given its instructions.
Plan withCurrentInstructions(Plan plan, const Plan& now)
{
    visitPairs(plan.steps, now.steps, [](PlanStep& step, const PlanStep& current) {
        if (step.act && std::holds_alternative<act::Manual>(*step.act)) {
            step.title = current.title;
            step.act = current.act;
            step.guide = current.guide;
        }
    });
    visitPairs(plan.obligations, now.obligations,
               [](ObligationSpec& saved, const ObligationSpec& current) {
                   saved.ifConnectionLost = current.ifConnectionLost;
               });
    applyTextSources(plan, textSources(now));
    return plan;
}

void takeChoices(PlanOptions& options, const Plan& plan, const Procedure& procedure)
{
    options.policy.reserve = plan.policy.reserve;
    options.backupFolder = plan.backupFolder;
    options.parameters = plan.parameters;
    options.order = plan.order;
    options.window = plan.window;
    options.estimates = plan.estimates;
    if (!procedure.needsPackage && procedure.targetFrom.isEmpty()) {
        options.nodes = plan.order;
    }
}

} // namespace

Result<Plan> judgePlan(const Plan& plan, const Procedure* procedure,
                       const ClusterSnapshot& snapshot, const std::optional<Package>& package,
                       PlanOptions options)
{
    if (procedure == nullptr) {
        return detail::refuse(
            "procedure-gone",
            Text::tr("The plan's procedure \"%1\" is missing or cannot be read")
                .arg(plan.procedure.value),
            Text::tr("Restore the procedure file, or create a new plan with another procedure"));
    }
    const bool isFormer = procedure->formerSha256.contains(plan.procedureSha256);
    if (procedure->sha256 != plan.procedureSha256 && !isFormer) {
        return detail::refuse(
            "procedure-changed",
            Text::tr("The procedure \"%1\" has changed since this plan was created")
                .arg(plan.procedure.value),
            cureFor(plan));
    }
    takeChoices(options, plan, *procedure);
    if (isFormer) {
        options.estimates.clear(); // their keys are the former titles
    }
    auto now = makePlan(*procedure, snapshot, package, options);
    options.capabilities.insert(actWords().begin(), actWords().end());
    const auto automated =
        now.and_then([&](const Plan&) { return makePlan(*procedure, snapshot, package, options); });
    if (!automated) {
        return fail(automated.error());
    }
    Plan toRun = withCurrentInstructions(plan, *now);
    Wording(plan, isFormer).applyTo(*now, *automated);
    now->plannedAt = plan.plannedAt;
    if (isFormer) {
        now->procedureSha256 = plan.procedureSha256;
        now->estimates = plan.estimates;
    }
    if (procedure->formerDefinitionSha256.contains(plan.cluster.definitionSha256)) {
        now->cluster.definitionSha256 = plan.cluster.definitionSha256;
    }
    // It changes as time passes, and the run itself checks the window before each node.
    std::erase_if(now->warnings, [](const PlanWarning& warning) {
        return warning.id == QLatin1String("window-too-short");
    });
    if (std::ranges::all_of(now->warnings, [&plan](const PlanWarning& warning) {
            return std::ranges::find(plan.warnings, warning) != plan.warnings.end();
        })) {
        now->warnings = plan.warnings;
    }
    return judgeText(plan, *now).map([&toRun] { return std::move(toRun); });
}

} // namespace quorate::procedure
