// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/InventoryReader.h"

#include <algorithm>
#include <array>
#include <limits>

namespace quorate::platform::kubernetes {
namespace {

Workload workloadFrom(const WorkloadObject& object)
{
    Workload out;
    out.kind = object.kind;
    out.nameSpace = object.meta.nameSpace;
    out.name = object.meta.name;
    out.wanted = object.wanted;
    out.ready = object.ready;
    out.updated = object.updated;
    out.images = object.images;
    const Rollout rollout = rolloutOf(object);
    if (rollout.state != Rollout::State::Done) {
        out.progress = rollout.text;
    }
    return out;
}

ClusterEvent eventFrom(const EventObject& object)
{
    return {.lastAt = *object.lastAt,
            .warning = object.isWarning,
            .reason = object.reason,
            .object =
                QStringLiteral("%1 %2/%3")
                    .arg(object.objectKind.toLower(), object.meta.nameSpace, object.objectName),
            .message = object.message,
            .source = object.source,
            .count = object.count};
}

/// The lists that one round asks for, in this order.
const std::array<std::pair<const char*, QString>, 5>& lists()
{
    static const std::array<std::pair<const char*, QString>, 5> all{{
        {"deployment", QStringLiteral("/apis/apps/v1/deployments")},
        {"statefulset", QStringLiteral("/apis/apps/v1/statefulsets")},
        {"daemonset", QStringLiteral("/apis/apps/v1/daemonsets")},
        {"pod", QStringLiteral("/api/v1/pods")},
        {"event", QStringLiteral("/api/v1/events")},
    }};
    return all;
}

/// Tolerates forbidden kinds unless all are forbidden. Any other error fails the whole read.
[[nodiscard]] Result<void> combine(const std::vector<Result<void>>& answers)
{
    bool anything = false;
    for (const Result<void>& answer : answers) {
        if (!answer && answer.error().kind != ErrorKind::Forbidden) {
            return answer;
        }
        anything = anything || answer;
    }
    return anything ? Result<void>() : answers.back();
}

} // namespace

InventoryBuilder::Labels InventoryBuilder::numbersOf(const Meta& meta,
                                                     const std::map<QString, QString>& labels)
{
    Labels numbers;
    for (const auto& [key, value] : labels) {
        int& number = m_numbers[QStringLiteral("%1 %2=%3").arg(meta.nameSpace, key, value)];
        number = number == 0 ? int(m_numbers.size()) : number;
        numbers.push_back(number);
    }
    std::ranges::sort(numbers);
    return numbers;
}

void InventoryBuilder::add(const QString& kind, const QJsonObject& object)
{
    if (kind == QLatin1String("pod")) {
        if (const auto pod = decodePod(object); pod && !pod->isFinished()) {
            m_pods.push_back({numbersOf(pod->meta, pod->labels), m_texts.shared(pod->node),
                              pod->restarts, pod->startedAt});
        }
    } else if (kind == QLatin1String("event")) {
        if (const auto event = decodeEvent(object); event && event->lastAt) {
            m_events.push_back(eventFrom(*event));
        }
    } else if (const auto workload = decodeWorkload(kind, object)) {
        m_workloads.emplace_back(workloadFrom(*workload),
                                 numbersOf(workload->meta, workload->selector));
    }
}

void InventoryBuilder::forget(const QString& kind)
{
    if (kind == QLatin1String("pod")) {
        m_pods.clear();
    } else if (kind == QLatin1String("event")) {
        m_events.clear();
    } else {
        std::erase_if(m_workloads, [&kind](const auto& each) { return each.first.kind == kind; });
    }
}

/// For each workload, checks only the pods that have the rarest label of its selector.
void InventoryBuilder::matchPods()
{
    std::vector<std::vector<const Pod*>> having(std::size_t(m_numbers.size()) + 1);
    for (const Pod& pod : m_pods) {
        for (const int label : pod.labels) {
            having[std::size_t(label)].push_back(&pod);
        }
    }
    for (auto& [workload, selector] : m_workloads) {
        const int rarest =
            selector.empty() ? 0 : std::ranges::min(selector, {}, [&having](int label) {
                return having[std::size_t(label)].size();
            });
        for (const Pod* pod : having[std::size_t(rarest)]) {
            if (std::ranges::includes(pod->labels, selector)) {
                workload.restarts +=
                    std::min(pod->restarts, std::numeric_limits<int>::max() - workload.restarts);
                workload.since = std::max(workload.since, pod->startedAt);
                workload.nodes.append(pod->node);
            }
        }
        workload.nodes.removeAll(QString());
        workload.nodes.removeDuplicates();
        workload.nodes.sort();
    }
}

Inventory InventoryBuilder::finish(TimePoint now) &&
{
    matchPods();
    Inventory out{.takenAt = now, .events = std::move(m_events)};
    out.workloads.reserve(m_workloads.size());
    for (auto& [workload, selector] : m_workloads) {
        out.workloads.push_back(std::move(workload));
    }
    std::ranges::sort(out.workloads, [](const Workload& a, const Workload& b) {
        return std::tie(a.nameSpace, a.name, a.kind) < std::tie(b.nameSpace, b.name, b.kind);
    });
    std::ranges::stable_sort(out.events, std::greater<>{}, &ClusterEvent::lastAt);
    out.events.resize(std::min<std::size_t>(out.events.size(), kEventsMax));
    return out;
}

Async<Inventory> readInventory(Servers& servers, const std::shared_ptr<const Clock>& clock,
                               std::stop_token stop)
{
    const auto builder = std::make_shared<InventoryBuilder>();
    KubeListOptions options;
    options.slim = true;
    std::vector<Async<void>> asked;
    for (const auto& list : lists()) {
        const QString kind = QString::fromLatin1(list.first);
        asked.push_back(servers.each(
            list.second, options, [builder, kind] { builder->forget(kind); },
            [builder, kind](const QJsonObject& object) { builder->add(kind, object); }, stop));
    }
    Resolver<Inventory> out;
    all<void>(std::move(asked))
        .then([out, clock, builder](const std::vector<Result<void>>& answers) {
            out.resolve(
                combine(answers).map([&] { return std::move(*builder).finish(clock->now()); }));
        });
    return out.future();
}

} // namespace quorate::platform::kubernetes
