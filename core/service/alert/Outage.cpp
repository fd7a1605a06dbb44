// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/Outage.h"

#include "core/domain/Observation.h"
#include "core/service/alert/IncidentStates.h"
#include "core/service/connection/HistoryKeeper.h"

#include <map>

namespace quorate::service {
namespace {

int badness(const QString& state)
{
    return states::cutsUsersOff(state) || state == states::kDown ? 3
           : state == states::kCutOff                            ? 2
           : states::isUncertain(state)                          ? 0
                                                                 : 1;
}

/// `lasts`: the outage is ongoing.
Text nodeOutageText(const Outage& outage, bool lasts, const Text& duration)
{
    const auto say = [&](const Text& ongoing, const Text& over) {
        return (lasts ? ongoing : over).arg(outage.name, duration);
    };
    if (outage.state == states::kDown) {
        return say(Text::tr("%1 has been down for %2"), Text::tr("%1 was down for %2"));
    }
    if (outage.state == states::kCutOff) {
        return say(Text::tr("%1 has been isolated for %2"), Text::tr("%1 was isolated for %2"));
    }
    if (outage.state == states::kSilent) {
        return say(Text::tr("%1 has been unreachable for %2"),
                   Text::tr("%1 was unreachable for %2"));
    }
    if (outage.state == states::kUnknown) {
        return say(Text::tr("The state of %1 has been unknown for %2"),
                   Text::tr("The state of %1 was unknown for %2"));
    }
    if (outage.state == toString(NodeState::Restarting)) {
        return say(Text::tr("%1 has been restarting for %2"), Text::tr("%1 was restarting for %2"));
    }
    return say(Text::tr("%1 has been in the state \"%3\" for %2"),
               Text::tr("%1 was in the state \"%3\" for %2"))
        .arg(storedStateName(outage.state));
}

/// The state is unchanged: the outage is no longer planned, or monitoring has resumed.
bool isContinuation(const store::Incident& incident) { return incident.from == incident.to; }

/// The outage continues, and no run or action accounts for it.
bool isOverdue(const store::Incident& incident)
{
    return isContinuation(incident) && incident.plannedBy.isEmpty();
}

/// Whether the incident begins or ends an outage.
bool isBoundary(const store::Incident& incident)
{
    return !isContinuation(incident)
           && (states::endsOutage(incident.from) || states::endsOutage(incident.to));
}

/// Zero if the change was seen as it happened.
Millis gapBefore(const store::Incident& incident)
{
    const Millis gap = incident.at - incident.knownUntil;
    return incident.knownUntil != TimePoint{} && gap > kUnobservedMax ? gap : Millis(0);
}

/// A range if part of the outage was not monitored.
Text outageDuration(const Outage& outage, TimePoint now)
{
    const TimePoint end = outage.end.value_or(now);
    const Millis monitored = end - outage.start - outage.unmonitored;
    if (!outage.hasKnownStart && monitored < Seconds(1)) { // two texts, as German inflects them
        return outage.end ? Text::tr("an unknown period") : Text::tr("an unknown time");
    }
    const QString least = toDurationText(monitored);
    if (!outage.hasKnownStart) {
        return Text::tr("at least %1").arg(least);
    }
    if (!outage.notBefore && outage.unmonitored == Millis(0)) {
        return least;
    }
    return Text::tr("%1 to %2")
        .arg(least, upperBoundText(end - outage.notBefore.value_or(outage.start)));
}

} // namespace

void followOutage(std::optional<Outage>& outage, const store::Incident& incident)
{
    if (incident.to == states::kNewLeader) {
        return;
    }
    if (states::isGood(incident.to)) {
        outage.reset();
        return;
    }
    if (!outage) {
        outage = Outage{.cluster = incident.cluster,
                        .name = incident.node.isEmpty() ? QString() : incident.name,
                        .start = incident.at,
                        .plannedBy = incident.plannedBy};
    }
    if (isOverdue(incident)) {
        outage->plannedBy = {};
    }
    outage->state = incident.to;
    outage->seenBy = incident.seenBy;
}

std::vector<Outage> outagesOf(const std::vector<store::Incident>& incidents)
{
    std::vector<Outage> outages;
    std::map<std::pair<ClusterId, NodeId>, std::size_t> open;
    for (const store::Incident& incident : incidents) {
        if (incident.to == states::kNewLeader) {
            outages.push_back({.cluster = incident.cluster,
                               .name = incident.name,
                               .start = incident.knownUntil,
                               .end = incident.at,
                               .state = incident.to,
                               .seenBy = incident.seenBy,
                               .plannedBy = incident.plannedBy});
            continue;
        }
        const std::pair key{incident.cluster, incident.node};
        auto found = open.find(key);
        if (found != open.end()) {
            outages[found->second].unmonitored += gapBefore(incident);
        }
        if (found != open.end() && isBoundary(incident)) {
            outages[found->second].end = incident.at;
            open.erase(std::exchange(found, open.end()));
        }
        if (states::isGood(incident.to)) {
            continue;
        }
        if (found == open.end()) {
            open[key] = outages.size();
            outages.push_back({.cluster = incident.cluster,
                               .name = incident.node.isEmpty() ? QString() : incident.name,
                               .start = incident.at,
                               .state = incident.to,
                               .seenBy = incident.seenBy,
                               .plannedBy = incident.plannedBy,
                               .hasKnownStart = !incident.from.isEmpty() && isBoundary(incident)});
            if (outages.back().hasKnownStart && gapBefore(incident) > Millis(0)) {
                outages.back().notBefore = incident.knownUntil;
            }
        } else if (isOverdue(incident)) {
            outages[found->second].plannedBy = {};
        } else if (badness(incident.to) > badness(outages[found->second].state)) {
            outages[found->second].state = incident.to;
            outages[found->second].seenBy = incident.seenBy;
        }
    }
    return outages;
}

Text storedStateName(const QString& state)
{
    return state == states::kDown      ? Text::tr("Down")
           : state == states::kCutOff  ? Text::tr("Isolated")
           : state == states::kUnknown ? Text::tr("Unknown")
           : state == states::kSilent
               ? Text::tr("Unreachable")
               : displayName(nodeStateFrom(QString(state).replace(u' ', u'-')));
}

Text textOf(const Outage& outage, TimePoint now)
{
    const Text lasted = outageDuration(outage, now);
    const bool lasts = !outage.end;
    Text text;
    if (outage.state == states::kNewLeader) {
        text = outage.end == outage.start
                   ? outage.seenBy
                   : Text::tr("%1, after an interruption of up to %2").arg(outage.seenBy, lasted);
    } else if (outage.state == states::kLost) {
        text = (lasts ? Text::tr("The cluster has been without quorum for %1")
                      : Text::tr("The cluster was without quorum for %1"))
                   .arg(lasted);
    } else if (outage.state == states::kRuleBroken) {
        text = (lasts ? Text::tr("An availability rule has been broken for %1")
                      : Text::tr("An availability rule was broken for %1"))
                   .arg(lasted);
    } else if (outage.state == states::kNotServing) {
        text = (lasts ? Text::tr("Users have not been served for %1: %2")
                      : Text::tr("Users were not served for %1: %2"))
                   .arg(lasted, outage.seenBy);
    } else if (outage.state == states::kDegraded) {
        text = (lasts ? Text::tr("The service has been degraded for %1: %2")
                      : Text::tr("The service was degraded for %1: %2"))
                   .arg(lasted, outage.seenBy);
    } else if (outage.isOfCluster() && outage.state == states::kUnknown) {
        text = (lasts ? Text::tr("The state of the cluster has been unknown for %1")
                      : Text::tr("The state of the cluster was unknown for %1"))
                   .arg(lasted);
    } else if (outage.isOfCluster()) {
        text = (lasts ? Text::tr("All nodes have been unreachable for %1")
                      : Text::tr("All nodes were unreachable for %1"))
                   .arg(lasted);
    } else {
        text = nodeOutageText(outage, lasts, lasted);
    }
    if (!outage.plannedBy.isEmpty()) {
        return Text::tr("%1 (planned: %2)").arg(text, outage.plannedBy);
    }
    const bool isOwnWord =
        outage.seenBy == outage.name || outage.isOfCluster() || outage.state == states::kNewLeader;
    return isOwnWord ? text : Text::tr("%1 (reported by %2)").arg(text, outage.seenBy);
}

} // namespace quorate::service
