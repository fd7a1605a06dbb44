// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/DrainPlan.h"

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

/// "a/b, c/d and 3 more".
Text someOf(const QStringList& names)
{
    constexpr qsizetype kShown = 5; // our own choice: readable at a glance
    if (names.size() <= kShown) {
        return names.join(QStringLiteral(", "));
    }
    return Text::tr("%1 and %2 more")
        .arg(names.mid(0, kShown).join(QStringLiteral(", ")))
        .arg(names.size() - kShown);
}

} // namespace

PodFate fateOf(const PodObject& pod, const act::Drain& drain)
{
    if (pod.isMirror) {
        return PodFate::Mirror;
    }
    if (pod.controller && pod.controller->kind == QLatin1String("DaemonSet") && !pod.isFinished()) {
        return PodFate::DaemonSet;
    }
    if (pod.isLeaving()) {
        return PodFate::Leaving;
    }
    if (pod.isFinished()) {
        return PodFate::Evict;
    }
    if (!pod.controller && !drain.unmanagedToo) {
        return PodFate::Unmanaged;
    }
    return pod.emptyDir && !drain.localDataToo ? PodFate::LocalData : PodFate::Evict;
}

std::optional<Error> DrainPlan::refusal(const QString& node) const
{
    if (unmanaged.isEmpty() && localData.isEmpty()) {
        return std::nullopt;
    }
    TextList parts{Text::tr("Draining %1 requires your consent").arg(node)};
    if (!unmanaged.isEmpty()) {
        parts.append(Text::tr("These pods have no controller and will not be recreated: %1",
                              "This pod has no controller and will not be recreated: %1",
                              unmanaged.size())
                         .arg(someOf(unmanaged)));
    }
    if (!localData.isEmpty()) {
        parts.append(Text::tr("These pods will lose their local data: %1",
                              "This pod will lose its local data: %1", localData.size())
                         .arg(someOf(localData)));
    }
    return makeError(ErrorKind::Conflict, QStringLiteral("consent-needed"), Text::join(parts, ". "),
                     Text::tr("Move the pods first, or drain the node again and accept the loss"));
}

QString podsOf(const QString& node) { return QStringLiteral("spec.nodeName=") + node; }

std::vector<PodObject> podsIn(const QJsonArray& items)
{
    std::vector<PodObject> pods;
    for (const QJsonValue value : items) {
        if (auto pod = decodePod(value.toObject())) {
            pods.push_back(*std::move(pod));
        }
    }
    return pods;
}

DrainPlan planDrain(const std::vector<PodObject>& pods, const act::Drain& drain)
{
    DrainPlan plan;
    for (const PodObject& pod : pods) {
        switch (fateOf(pod, drain)) {
        case PodFate::Evict: plan.evict.push_back(pod); break;
        case PodFate::Leaving: plan.leaving.push_back(pod); break;
        case PodFate::DaemonSet:
        case PodFate::Mirror: plan.left.append(pod.fullName()); break;
        case PodFate::Unmanaged: plan.unmanaged.append(pod.fullName()); break;
        case PodFate::LocalData: plan.localData.append(pod.fullName()); break;
        }
    }
    std::ranges::sort(plan.evict, {}, &PodObject::fullName);
    plan.left.sort();
    plan.unmanaged.sort();
    plan.localData.sort();
    return plan;
}

namespace {

/// An eviction creates an object, and a terminating namespace accepts no new objects.
bool isNamespaceGoing(const KubeStatus& answer)
{
    return answer.hasCause(QStringLiteral("NamespaceTerminating"))
           || answer.message.contains(QLatin1String("because it is being terminated"));
}

} // namespace

Text reasonOf(const PodObject& pod, const KubeStatus& answer)
{
    return isNamespaceGoing(answer)
               ? Text::tr("Namespace %1 is being deleted").arg(pod.meta.nameSpace)
               : answer.message;
}

EvictionOutcome outcomeOf(int status, const KubeStatus& answer)
{
    if (status / 100 == 2) {
        return EvictionOutcome::Accepted;
    }
    switch (status) {
    case 404: return EvictionOutcome::Gone;
    case 409: return EvictionOutcome::Gone; // the uid differs, so our pod is gone
    case 429:
        // Since 1.18 the cause says that a budget blocks; before, the message does.
        return answer.hasCause(QStringLiteral("DisruptionBudget"))
                       || answer.message.contains(QLatin1String("disruption budget"))
                   ? EvictionOutcome::Blocked
                   : EvictionOutcome::Later;
    case 403: return isNamespaceGoing(answer) ? EvictionOutcome::Later : EvictionOutcome::Refused;
    case 502:
    case 503:
    case 504: return EvictionOutcome::Later;
    default: return EvictionOutcome::Refused;
    }
}

QJsonObject evictionBody(const PodObject& pod, const QString& groupVersion, const act::Drain& drain)
{
    QJsonObject options;
    if (drain.graceSeconds) {
        options.insert(QStringLiteral("gracePeriodSeconds"), *drain.graceSeconds);
    }
    options.insert(QStringLiteral("preconditions"),
                   QJsonObject{{QStringLiteral("uid"), pod.meta.uid}});
    return {{QStringLiteral("apiVersion"), groupVersion},
            {QStringLiteral("kind"), QStringLiteral("Eviction")},
            {QStringLiteral("metadata"),
             QJsonObject{{QStringLiteral("name"), pod.meta.name},
                         {QStringLiteral("namespace"), pod.meta.nameSpace}}},
            {QStringLiteral("deleteOptions"), options}};
}

TextList blockers(const PodObject& pod, const std::vector<DisruptionBudget>& budgets)
{
    TextList all;
    TextList exhausted;
    for (const DisruptionBudget& budget : budgets) {
        if (budget.covers(pod)) {
            all.append(budget.text());
            if (budget.allowed == 0) {
                exhausted.append(budget.text());
            }
        }
    }
    return exhausted.isEmpty() ? all : exhausted;
}

} // namespace quorate::platform::kubernetes
