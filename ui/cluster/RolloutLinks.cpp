// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/RolloutLinks.h"

#include "core/rollout/RolloutWords.h"
#include "core/service/rollout/RolloutService.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::ui {

QString rolloutPlanLink(const rollout::Request& request)
{
    QJsonArray leftOut;
    for (const ClusterId& cluster : request.leftOut) {
        leftOut.append(cluster.value);
    }
    const QJsonObject fields{{u"isUpgrade"_s, request.kind == rollout::Request::Kind::Upgrade},
                             {u"system"_s, request.system},
                             {u"component"_s, request.component},
                             {u"to"_s, request.to},
                             {u"securityOnly"_s, request.securityOnly},
                             {u"excluded"_s, QJsonArray::fromStringList(request.excluded)},
                             {u"isPractice"_s, request.isPractice()},
                             {u"leftOut"_s, leftOut}};
    return kRolloutPlanLink
           + QString::fromUtf8(QJsonDocument(fields).toJson(QJsonDocument::Compact));
}

rollout::Request rolloutRequestOf(const QString& link)
{
    using Kind = rollout::Request::Kind;
    const auto fields = QJsonDocument::fromJson(link.mid(kRolloutPlanLink.size()).toUtf8());
    rollout::Request request{.kind = fields[u"isUpgrade"].toBool() ? Kind::Upgrade : Kind::Patch,
                             .system = fields[u"system"].toString(),
                             .component = fields[u"component"].toString(),
                             .to = fields[u"to"].toString(),
                             .securityOnly = fields[u"securityOnly"].toBool(),
                             .excluded = fields[u"excluded"].toVariant().toStringList()};
    if (fields[u"isPractice"].toBool()) {
        request.environments = {Environment::Practice};
    }
    for (const QString& id : fields[u"leftOut"].toVariant().toStringList()) {
        request.leftOut.push_back(ClusterId{id});
    }
    return request;
}

StateMark markOf(const rollout::Rollout& rollout)
{
    using enum rollout::Rollout::Phase;
    const QString word = rollout::phaseText(rollout).translated();
    switch (rollout.phase) {
    case Planned:
    case Done: return {Glyph::Check, Tone::Ok, word};
    case AwaitingApproval:
    case Paused: return {Glyph::Pause, Tone::Warn, word};
    case Halted: return {Glyph::Cross, Tone::Bad, word};
    case Cancelled: return {Glyph::Stop, Tone::Muted, word};
    case Downloading:
    case Working:
    case Soaking: break;
    }
    return {Glyph::Turning, Tone::Accent, word};
}

bool waitsForPerson(const rollout::Rollout& rollout)
{
    using enum rollout::Rollout::Phase;
    return rollout.phase == AwaitingApproval || rollout.phase == Paused || rollout.phase == Halted;
}

std::vector<service::RolloutPtr> unfinishedRollouts(const UiContext& context)
{
    if (context.rollouts == nullptr) {
        return {};
    }
    return context.rollouts->unfinished();
}

} // namespace quorate::ui
