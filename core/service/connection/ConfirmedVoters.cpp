// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/ConfirmedVoters.h"

#include "core/base/Log.h"
#include "core/domain/ControlPlane.h"
#include "core/service/Context.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::service {
namespace {

/// Its value is the mark, a space, and the text of VoterList::confirmed.
QString votersKey(const ClusterId& cluster) { return QStringLiteral("voters/") + cluster.value; }
/// The same text, for translation (Text::toJson).
QString votersTextKey(const ClusterId& cluster)
{
    return QStringLiteral("voters-text/") + cluster.value;
}

QString votersMarkOf(const Observation& seen)
{
    const auto found = seen.self.facts.find(kVotersMark);
    return found == seen.self.facts.end() ? QString() : found->second;
}

Result<void> keepVoters(Context& context, const ClusterId& cluster, const QString& value,
                        const Text& activity)
{
    return context.store.setSetting(votersKey(cluster), value).and_then([&] {
        return context.store.log().addActivity(context.actor(), cluster, QStringLiteral("setting"),
                                               activity);
    });
}

} // namespace

VoterList assumedVoters(const ClusterSnapshot& snapshot)
{
    VoterList out;
    for (const NodeRecord& record : snapshot.nodes) {
        if (!record.isReachable() || !record.last->cluster.majority.value_or(false)) {
            continue;
        }
        const Observation& seen = *record.last;
        const Condition* confirmed = conditionOf(seen, kVotersConfirmed);
        const QString mark = votersMarkOf(seen);
        const bool isProved = seen.cluster.proofMissing.isEmpty() && confirmed == nullptr;
        if (isProved || mark.isEmpty() || (!out.mark.isEmpty() && out.mark != mark)) {
            return {};
        }
        out = {.mark = mark, .confirmed = confirmed != nullptr ? confirmed->text : Text()};
        for (const PeerView& member : seen.cluster.members) {
            if (member.voter) {
                out.names.append(member.name);
            }
        }
    }
    out.names.sort();
    return out;
}

Result<void> recordVoters(Context& context, const ClusterSnapshot& snapshot,
                          const QStringList& names)
{
    const ClusterId& cluster = snapshot.identity.id;
    if (names.isEmpty()) {
        return keepVoters(context, cluster, QStringLiteral(""),
                          Text::tr("Withdrew the confirmation of the voters"));
    }
    const VoterList assumed = assumedVoters(snapshot);
    if (assumed.names.isEmpty()) {
        return fail(ErrorKind::Precondition, QStringLiteral("nothing-to-confirm"),
                    Text::tr("There are no voters to confirm: the cluster either reports its "
                             "voters itself or is not responding normally"),
                    Text::tr("Check the cluster's status"));
    }
    QStringList given = names;
    given.removeDuplicates();
    given.sort();
    const QString list = assumed.names.join(QStringLiteral(", "));
    if (given != assumed.names) {
        return fail(ErrorKind::Validation, QStringLiteral("other-voters"),
                    Text::tr("The nodes marked as voters are %1, not %2")
                        .arg(list, given.join(QStringLiteral(", "))),
                    Text::tr("Specify exactly these nodes. If etcd has other members, connect with "
                             "the etcd client certificate instead"));
    }
    const Text confirmed = Text::tr("the voters were confirmed by %1 on %2, not read from etcd")
                               .arg(context.actor(), toIso(context.clock->now()).left(10));
    const QByteArray stored =
        QJsonDocument(confirmed.toJson().toObject()).toJson(QJsonDocument::Compact);
    return context.store.setSetting(votersTextKey(cluster), QString::fromUtf8(stored))
        .and_then([&] {
            return keepVoters(context, cluster,
                              assumed.mark + QLatin1Char(' ') + confirmed.english(),
                              Text::tr("Confirmed that these are all the voters: %1").arg(list));
        });
}

Result<void> forgetVoters(Context& context, const ClusterId& cluster)
{
    return context.store.setSetting(votersKey(cluster), QStringLiteral(""));
}

void applyConfirmedVoters(Context& context, const ClusterId& cluster, Observation& seen)
{
    const QString mark = votersMarkOf(seen);
    if (mark.isEmpty()) {
        return;
    }
    // Read every time: another process may have confirmed or withdrawn it.
    const QString kept = context.store.setting(votersKey(cluster), {}).value_or(QString());
    if (kept.section(QLatin1Char(' '), 0, 0) == mark) {
        if (!seen.cluster.proofMissing.isEmpty()) {
            const QString stored =
                context.store.setting(votersTextKey(cluster), {}).value_or(QString());
            seen.cluster.proofMissing = {};
            seen.self.conditions.push_back(
                {kVotersConfirmed, Severity::Info,
                 Text::fromJson(QJsonDocument::fromJson(stored.toUtf8()).object(),
                                kept.section(QLatin1Char(' '), 1))});
        }
    } else if (!kept.isEmpty() && seen.cluster.majority.value_or(false)) {
        // For good: a node that joins and is deleted again may leave its etcd member behind.
        const auto voided = keepVoters(context, cluster, QStringLiteral(""),
                                       Text::tr("The confirmation of the voters no longer applies, "
                                                "because the control-plane nodes changed"));
        if (!voided) {
            log::failure(voided.error());
        }
    }
}

} // namespace quorate::service
