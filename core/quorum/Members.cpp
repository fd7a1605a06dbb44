// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Members.h"

#include <algorithm>

namespace quorate::quorum::detail {

namespace {

using Entry = std::pair<NodeId, Role>;

constexpr std::size_t kFew = 16; ///< up to here, linear search is as fast as binary search

} // namespace

void Members::set(const NodeId& node, Role role)
{
    if (!m_workers.isEmpty()) {
        m_workers.remove(node);
    }
    const bool isNext = m_butWorkers.empty() || m_butWorkers.back().first < node; // mostly in order
    auto place = isNext ? m_butWorkers.end()
                        : std::ranges::lower_bound(m_butWorkers, node, {}, &Entry::first);
    const bool isKnown = place != m_butWorkers.end() && place->first == node;
    if (role == Role::Worker) {
        m_workers.insert(node);
        if (isKnown) {
            m_butWorkers.erase(place);
        }
    } else if (isKnown) {
        place->second = role;
    } else {
        m_butWorkers.emplace(place, node, role);
    }
}

void Members::reserve(std::size_t members, std::size_t workers)
{
    m_butWorkers.reserve(members - workers);
    if (workers > 0) {
        m_workers.reserve(static_cast<qsizetype>(workers));
    }
}

const Role* Members::find(const NodeId& node) const
{
    if (m_butWorkers.size() <= kFew) {
        const auto known = std::ranges::find(m_butWorkers, node, &Entry::first);
        return known == m_butWorkers.end() ? nullptr : &known->second;
    }
    const auto found = std::ranges::lower_bound(m_butWorkers, node, {}, &Entry::first);
    return found != m_butWorkers.end() && found->first == node ? &found->second : nullptr;
}

std::optional<Role> Members::roleOf(const NodeId& node) const
{
    if (const Role* role = find(node)) {
        return *role;
    }
    return m_workers.contains(node) ? std::optional(Role::Worker) : std::nullopt;
}

bool Members::isVoter(const NodeId& node) const
{
    const Role* role = find(node);
    return role != nullptr && *role == Role::Voter;
}

std::size_t Members::size() const
{
    return m_butWorkers.size() + static_cast<std::size_t>(m_workers.size());
}

} // namespace quorate::quorum::detail
