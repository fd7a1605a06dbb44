// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/recovery/NodeFailure.h"

#include "core/domain/KeptNode.h"
#include "core/product/LogText.h"
#include "core/service/cluster/LogReading.h"
#include "core/system/Definition.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kAroundFailure = std::chrono::minutes(15);
constexpr Millis kCauseBeforeEnd = std::chrono::minutes(5); ///< systemd may wait for a timeout
constexpr Millis kLinesAfterEnd = Seconds(2);
constexpr Millis kStopLookBack = std::chrono::hours(24);
constexpr Millis kIllnessLookBack = std::chrono::minutes(15); ///< what runs logs other errors too

QString spelledAsIn(const QString& title, const QString& service)
{
    const QStringList words = title.split(u' ');
    const auto found = std::ranges::find_if(words, [&service](const QString& word) {
        return word.compare(service, Qt::CaseInsensitive) == 0;
    });
    return found == words.end() ? service : *found;
}

platform::LogQuery queryForCause(const NodeFailure& failure)
{
    platform::LogQuery query{failure.node,
                             {.name = failure.service},
                             failure.isStopped ? kStopLookBack : kIllnessLookBack};
    if (const auto end = failure.down.lastEnd) {
        query.from = *end - kCauseBeforeEnd;
        query.to = *end + kLinesAfterEnd;
    }
    return query;
}

NodeFailure withCause(NodeFailure failure, const Result<platform::LogPage>& page)
{
    if (!page) {
        failure.problem = page.error().message;
        failure.isUnread = true;
        return failure;
    }
    failure.lines = product::causeAmong(page->lines);
    failure.problem = Text::sentences(page->problems);
    if (failure.lines.empty() && page->problems.isEmpty()) {
        failure.problem = Text::tr("The log of %1 has no entries from that time").arg(failure.name);
    }
    return failure;
}

} // namespace

std::optional<TimePoint> NodeFailure::since() const
{
    return down.since.transform([this](TimePoint at) { return at - down.clockAhead; });
}

Text NodeFailure::title(const QString& time) const
{
    if (!isStopped) {
        return Text::tr("%1 is not ready").arg(name);
    }
    return down.since ? Text::tr("%1 on %2 has been down since %3").arg(program, name, time)
                      : Text::tr("%1 on %2 is down").arg(program, name);
}

Text NodeFailure::clockNote() const
{
    if (down.clockAhead == Millis()) {
        return {};
    }
    const Text clock =
        down.clockAhead > Millis()
            ? Text::tr("The clock of %1 is %2 ahead, and so are the times in its log")
            : Text::tr("The clock of %1 is %2 behind, and so are the times in its log");
    return clock.arg(name, toDurationText(std::chrono::abs(down.clockAhead)));
}

std::optional<platform::LogQuery> NodeFailure::around() const
{
    if (!down.since) {
        return std::nullopt;
    }
    // The first tries to start again belong to the failure.
    const TimePoint end = down.lastEnd.value_or(*down.since);
    const TimePoint focus = end - *down.since < kCauseBeforeEnd ? end : *down.since;
    return platform::LogQuery{.node = node,
                              .service = {.name = service},
                              .from = *down.since - kAroundFailure,
                              .to = focus + kAroundFailure,
                              .focus = focus + kLinesAfterEnd};
}

std::optional<NodeFailure> failureOf(ClusterService& cluster, const NodeId& node)
{
    const StatusPtr status = cluster.status();
    const NodeRecord* record = status->snapshot->node(node);
    if (record == nullptr || !record->isInClusterFile()
        || !cluster.platform().offered<platform::Logs>()) {
        return std::nullopt;
    }
    NodeFailure failure{node, record->name.isEmpty() ? node.value : record->name};
    if (!record->isReachable()) {
        const bool isSilent = record->error
                              && (record->error->kind == ErrorKind::Transport
                                  || record->error->kind == ErrorKind::Timeout);
        failure.problem =
            Text::tr("The log of %1 cannot be read until the host responds").arg(failure.name);
        return isSilent ? std::optional(failure) : std::nullopt;
    }
    const NodeSelf& self = record->last->self;
    // A kept node is meant to be stopped.
    if (self.state == NodeState::Ready || isKept(*status->snapshot, node)) {
        return std::nullopt;
    }
    const auto stopped = std::ranges::find(self.services, false, &ServiceState::running);
    failure.isStopped = stopped != self.services.end();
    if (failure.isStopped) {
        const systems::DefinitionPtr definition = cluster.platform().definition();
        failure.service = stopped->id;
        failure.program = spelledAsIn(definition ? definition->title : QString(), stopped->id);
    }
    return failure;
}

Async<NodeFailure> explainFailure(ClusterService& cluster, NodeFailure failure)
{
    if (!failure.problem.isEmpty()) {
        return ready<NodeFailure>(failure);
    }
    const Resolver<NodeFailure> out;
    const auto ask = [&failure](platform::Logs& of) {
        return of.downtime(failure.node, failure.service);
    };
    deliver(platform::askOffered<platform::Logs>(cluster.platform(), ask), &cluster,
            [&cluster, failure, out](const Result<platform::Downtime>& down) {
                NodeFailure timed = failure;
                timed.down = down.value_or(platform::Downtime{});
                deliver(readLog(cluster.platform(), queryForCause(timed)), &cluster,
                        [timed, out](const Result<platform::LogPage>& page) {
                            out.resolve(withCause(timed, page));
                        });
            });
    return out.future();
}

} // namespace quorate::service
