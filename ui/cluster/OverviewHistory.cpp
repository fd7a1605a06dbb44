// SPDX-License-Identifier: GPL-3.0-or-later
// The overview's chart of ready voters, and its caption.
#include "ui/cluster/OverviewFacts.h"

#include "core/quorum/Service.h"
#include "core/service/cluster/HistoryKeeper.h"
#include "ui/common/Format.h"

#include <QObject>

#include <algorithm>
#include <optional>

namespace quorate::ui {
namespace {

constexpr std::chrono::hours kHistorySpan{24};
constexpr std::chrono::minutes kHistorySpanMin{10};

bool isDip(const store::HistoryPoint& point)
{
    return service::hasKnownVoters(point) && point.ready < point.voters;
}

/// The time until the next point.
Millis spanOf(const service::ClusterStatus& status, size_t index, TimePoint now)
{
    const TimePoint until = index + 1 < status.history.size() ? status.history[index + 1].at : now;
    return std::max(Millis(0), until - status.history[index].at);
}

int mostVoters(const service::ClusterStatus& status)
{
    int most = std::max(1, status.assessment.voters);
    for (const auto& point : status.history) {
        most = std::max(most, point.voters);
    }
    return most;
}

/// Explains the dips of the chart in which the cluster was smaller, but not degraded.
Text smallerText(const service::ClusterStatus& status, TimePoint now)
{
    const int most = mostVoters(status);
    Millis smaller{0};
    for (size_t index = 0; index < status.history.size(); ++index) {
        const auto& point = status.history[index];
        if (service::hasKnownVoters(point) && !isDip(point) && point.voters < most) {
            smaller += spanOf(status, index, now);
        }
    }
    if (const int voters = status.assessment.voters; voters > 0 && voters < most) {
        return Text::tr("The cluster now has %n voters, down from %1.",
                        "The cluster now has %n voter, down from %1.", voters)
            .arg(most);
    }
    return smaller < Seconds(1)
               ? Text()
               : Text::tr("The cluster also ran with fewer members for %1, all of them ready.")
                     .arg(durationText(smaller));
}

/// The monitored time in this state; nullopt if the state was never recorded.
template <typename State>
std::optional<Millis> timeIn(State state, const service::ClusterStatus& status, TimePoint now)
{
    const QString name = quorum::toString(state);
    std::optional<Millis> total;
    for (size_t index = 0; index < status.history.size(); ++index) {
        const auto& point = status.history[index];
        if (point.state == name) {
            total = total.value_or(Millis(0)) + spanOf(status, index, now);
        }
    }
    return total;
}

Text lostQuorumText(const service::ClusterStatus& status, TimePoint now)
{
    const auto lost = timeIn(quorum::ClusterState::Lost, status, now);
    const bool hasVoters = countsVoters(status.identity.rules);
    if (!lost || isNotInstalled(status.assessment)) {
        return {};
    }
    if (status.assessment.state == quorum::ClusterState::Lost) {
        return hasVoters ? Text::tr("Quorum is still lost.")
                         : Text::tr("An availability rule is still broken.");
    }
    if (*lost < Seconds(1)) {
        return hasVoters ? Text::tr("Quorum was lost at least once.")
                         : Text::tr("An availability rule was broken at least once.");
    }
    return (hasVoters ? Text::tr("Quorum was lost for %1.")
                      : Text::tr("An availability rule was broken for %1."))
        .arg(durationText(*lost));
}

Text notServingText(const service::ClusterStatus& status, TimePoint now)
{
    const auto down = timeIn(quorum::ServiceLevel::NotServing, status, now);
    return !down                ? Text()
           : *down < Seconds(1) ? Text::tr("The service was down at least once.")
                                : Text::tr("The service was down for %1.").arg(durationText(*down));
}

Text unconfirmedText(const service::ClusterStatus& status, TimePoint now)
{
    const Millis unknown = timeIn(quorum::ClusterState::Unknown, status, now).value_or(Millis(0));
    if (unknown < Seconds(1)) {
        return {};
    }
    return (countsVoters(status.identity.rules)
                ? Text::tr("Quorum may have been lost for %1, when too few nodes responded.")
                : Text::tr("An availability rule may have been broken for %1, when too few nodes "
                           "responded."))
        .arg(durationText(unknown));
}

Text dipsText(const service::ClusterStatus& status, int dips, Millis below)
{
    if (isDip(status.history.back())) {
        return Text::tr("A node is still not ready. Including planned work, this has happened %n "
                        "times, for %1 in total.",
                        "A node is still not ready after %1.", dips)
            .arg(durationText(below));
    }
    return below < Seconds(1)
               ? Text::tr("A node was not ready on %n occasions, for less than a second in total.",
                          "A node was not ready once, for less than a second.", dips)
               : Text::tr("A node was not ready on %n occasions, for %1 in total.",
                          "A node was not ready once, for %1.", dips)
                     .arg(durationText(below));
}

} // namespace

StepChartData historyOf(const service::ClusterStatus& status, TimePoint now)
{
    StepChartData data;
    // Round up to the minute (a third of a pixel) to avoid repainting every second.
    data.end = std::chrono::ceil<std::chrono::minutes>(now);
    const TimePoint first =
        status.history.empty()
            ? data.end
            : TimePoint(std::chrono::floor<std::chrono::minutes>(status.history.front().at));
    data.start = std::clamp<TimePoint>(first, data.end - kHistorySpan, data.end - kHistorySpanMin);
    data.majority = status.assessment.majority;
    data.countsVoters = countsVoters(status.identity.rules);
    data.voters = mostVoters(status);
    for (const auto& point : status.history) {
        data.observed.push_back({std::max(point.at, data.start),
                                 service::hasKnownVoters(point) ? point.ready : kNotKnown});
    }
    return data;
}

QString historyCaption(const service::ClusterStatus& status, TimePoint now)
{
    int dips = 0;
    Millis below{0};
    bool continues = false;
    for (size_t index = 0; index < status.history.size(); ++index) {
        const auto& point = status.history[index];
        if (isDip(point)) {
            below += spanOf(status, index, now);
            dips += continues ? 0 : 1;
        }
        continues = service::isMonitored(point) ? isDip(point) : continues;
    }
    if (status.history.empty()) {
        return QObject::tr("No history has been recorded yet.");
    }
    Text text = Text::sentences({lostQuorumText(status, now), notServingText(status, now),
                                 unconfirmedText(status, now),
                                 dips > 0 ? dipsText(status, dips, below) : Text()});
    if (text.english().isEmpty()) {
        text = countsVoters(status.identity.rules)
                   ? Text::tr("All voters were ready while monitored.")
                   : Text::tr("All nodes were ready while monitored.");
    } else if (!std::ranges::all_of(status.history, service::isMonitored)) {
        text = Text::sentences({text, Text::tr("Only monitored time is counted.")});
    }
    return Text::sentences({text, smallerText(status, now)}).translated();
}

} // namespace quorate::ui
