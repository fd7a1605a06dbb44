// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/WorkAlerts.h"

#include "core/product/RepositoryState.h"
#include "core/product/UpdateBoard.h"
#include "core/service/alert/AlertNews.h"
#include "core/service/alert/Alerts.h"
#include "core/service/plan/UpdateNotices.h"
#include "core/service/work/Choice.h"
#include "core/service/work/Consents.h"

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::Work;
using procedure::WorkKind;

constexpr QLatin1String kNewSeries(":series/");

QString commandOfWork(WorkKind kind)
{
    if (kind == WorkKind::Patch) {
        return toString(kind);
    }
    return kind == WorkKind::RenewCertificates ? QStringLiteral("cert renew")
                                               : toString(WorkKind::Upgrade);
}

/// `upgrade` runs any plan, so the command alone would pass a rollback off as an upgrade.
QString titleOfWork(const Work& work)
{
    const QString command = commandOfWork(work.kind);
    QStringList details{work.component};
    if (work.kind != WorkKind::RenewCertificates && toString(work.kind) != command) {
        details.prepend(toString(work.kind));
    }
    details.removeAll(QString());
    return details.isEmpty() ? command
                             : QStringLiteral("%1 (%2)").arg(command, details.join(u", "));
}

/// "upgrade:postgresql". The IDs of patches and renewals are stored as their commands.
QString subjectOfWork(const Work& work)
{
    switch (work.kind) {
    case WorkKind::Patch:
    case WorkKind::RenewCertificates: return commandOfWork(work.kind);
    case WorkKind::Upgrade:
    case WorkKind::Rehearse: return toString(work.kind) + u':' + work.component;
    default: return toString(work.kind) + u':';
    }
}

/// Work on chosen nodes says nothing about the others, so it has an ID below the whole cluster's.
QString withNodeNames(const QString& id, const std::vector<NodeId>& nodes)
{
    QStringList names;
    std::ranges::transform(nodes, std::back_inserter(names), &NodeId::value);
    names.sort();
    return names.isEmpty() ? id : QString(id + u'/' + names.join(u','));
}

/// A further component's bare number may be a new major version, which `latest` never reaches.
QString seriesAskedFor(const Work& work)
{
    return !work.component.isEmpty() && !work.releasesKeptNode() && work.to.toInt() > 0
               ? QString(kNewSeries + work.to)
               : QString();
}

bool isKnownToBePatched(const NodeId& node, const UpdateSurvey& updates, TimePoint now)
{
    const auto host = std::ranges::find(updates, node, &HostUpdates::node);
    return host != updates.end() && !product::needsPatching(*host)
           && product::doubtAbout(*host, now).isEmpty()
           && product::blockedFixesText({*host}).isEmpty();
}

} // namespace

Need undoneWorkNeed(const Work& work, const Text& why, const ClusterStatus* status)
{
    Need need{.title = Text::tr("Work left undone by quoratectl %1").arg(titleOfWork(work)),
              .text = Text::sentences({why})};
    if (status == nullptr) { // then the component is not known either
        need.id = needsEndedBy({}, work).first();
        return need;
    }
    need.cluster = status->identity.id;
    need.clusterName = status->identity.name;
    need.id = withNodeNames(
        undoneWorkId(need.cluster.value, subjectOfWork(work) + seriesAskedFor(work)), work.nodes);
    // A refusal may only say that nodes are unknown, and not why.
    if (const auto& cause = status->connectionError;
        cause && !need.text.english().contains(cause->message.english())) {
        need.text = Text::sentences({cause->message, need.text});
    }
    return need;
}

QStringList needsEndedBy(const ClusterId& cluster, const Work& work)
{
    if (cluster.isEmpty()) {
        return {withNodeNames(undoneWorkId({}, commandOfWork(work.kind)), work.nodes)};
    }
    QStringList subjects{subjectOfWork(work)};
    if (work.kind == WorkKind::Upgrade) {
        subjects.append(subjectOfWork({WorkKind::Rehearse, work.component}));
    }
    for (const QString& subject : work.component.isEmpty() ? QStringList() : subjects) {
        // Once it has reached a new major version, which other one was asked for does not matter.
        subjects.append(work.isMajor ? QString(subject + kNewSeries.chopped(1))
                                     : QString(subject + kNewSeries + work.to.section(u'.', 0, 0)));
    }
    if (work.isMajor && work.kind != WorkKind::Rehearse) { // no earlier upgrade waits any more
        subjects.append(subjectOfWork({WorkKind::Finish}));
    }
    if (work.kind == WorkKind::Upgrade || work.kind == WorkKind::Finish) {
        subjects.append(commandOfWork(work.kind)); // as 0.6 stored it, without a component
    }
    QStringList ids;
    for (const QString& subject : subjects) {
        ids.append(withNodeNames(undoneWorkId(cluster.value, subject), work.nodes));
    }
    return ids;
}

std::optional<Work> workDoneBy(const run::RunView& run, const ClusterStatus& status,
                               const UpdateSurvey& updates)
{
    if (run.phase != run::RunPhase::Succeeded || run.hasBlockedFix
        || run.work.kind == WorkKind::Other) {
        return std::nullopt;
    }
    // Work on some nodes says nothing about the others, unless they needed none.
    const NodeKinds& kinds = status.assessment.kinds;
    const auto isSettled = [&](const NodeRecord& node) {
        if (std::ranges::count(run.order, node.id) > 0) {
            return true;
        }
        if (run.work.kind == WorkKind::Patch) {
            return isKnownToBePatched(node.id, updates, status.assessedAt);
        }
        return std::ranges::none_of(run.order, [&](const NodeId& done) {
            return kindOf(kinds, done).id == kindOf(kinds, node.id).id;
        });
    };
    Work work = run.work;
    if (std::ranges::all_of(status.snapshot->nodes, isSettled)) {
        work.nodes.clear();
    }
    return work;
}

bool isMistakeInRequest(const Error& error)
{
    static const QByteArrayList codes{
        "bad-address",       "bad-parameter",        "component-unknown", "no-cluster-file",
        "node-unknown",      "nodes-not-choosable",  "nothing-kept",      "parameter-unknown",
        "procedure-unknown", "several-clusters",     "several-nodes",     "usage",
        kNameNeeded.data(),  kProcedureNeeded.data()};
    return codes.contains(error.code.toLatin1());
}

void reportWork(Alerts& alerts, const ClusterStatus* status, const Work& work,
                const std::optional<Error>& whyUndone)
{
    // Updates that only may be security fixes are not known to be undone work.
    if (!whyUndone || whyUndone->code == kUnclassified) {
        for (const QString& id :
             needsEndedBy(status != nullptr ? status->identity.id : ClusterId(), work)) {
            alerts.resolve(id);
        }
    } else if (!isMistakeInRequest(*whyUndone)) {
        alerts.raise(undoneWorkNeed(work, describe(*whyUndone), status));
    }
}

} // namespace quorate::service
