// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/HostReadings.h"

#include "core/domain/HostName.h"

namespace quorate::service {

std::map<NodeId, QString> hostKeys(const ClusterSnapshot& snapshot)
{
    const auto machineOf = [](const NodeRecord& node) {
        return node.last ? factOf(node.last->self, kMachineFact.toString()) : QString();
    };
    std::map<QString, int> nodesOn;
    for (const NodeRecord& node : snapshot.nodes) {
        ++nodesOn[machineOf(node)];
    }
    std::map<NodeId, QString> keys;
    for (const NodeRecord& node : snapshot.nodes) {
        if (const QString machine = machineOf(node); !machine.isEmpty()) {
            keys[node.id] =
                nodesOn[machine] == 1 ? machine : QString(machine + u' ' + node.address);
        }
    }
    return keys;
}

Async<HostReadings::Answers> HostReadings::lend(const QString& host, bool refreshesIndex,
                                                Async<Answers> answers)
{
    const auto reading = std::make_shared<Reading>(Reading{m_lastRequest, refreshesIndex});
    m_readings[host] = reading;
    return all<Answers>({std::move(answers)}).then([reading](std::vector<Result<Answers>> ended) {
        const Result<Answers>& own = ended.front();
        const HostUpdates list = own ? own->front() : HostUpdates{.problem = own.error().message};
        reading->list = list;
        for (const Resolver<HostUpdates>& other : std::exchange(reading->waiting, {})) {
            other.resolve(list);
        }
        return own;
    });
}

std::optional<Async<HostUpdates>> HostReadings::borrow(const QString& host, Request request,
                                                       bool refreshesIndex)
{
    const auto found = m_readings.find(host);
    if (found == m_readings.end()) {
        return std::nullopt;
    }
    Reading& reading = *found->second;
    if (reading.after < request || (refreshesIndex && !reading.refreshesIndex)) {
        return std::nullopt;
    }
    return reading.list ? ready<HostUpdates>(*reading.list)
                        : reading.waiting.emplace_back().future();
}

} // namespace quorate::service
