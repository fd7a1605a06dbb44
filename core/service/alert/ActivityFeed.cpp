// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/ActivityFeed.h"

#include <QRegularExpression>

#include <utility>

namespace quorate::service {

ActivityFeed::ActivityFeed(Read read, Verify verify)
    : m_read(std::move(read))
    , m_verify(std::move(verify))
{
    m_nextSlice.setSingleShot(true);
    connect(&m_nextSlice, &QTimer::timeout, this, &ActivityFeed::verify);
}

Result<ActivityFeed::Entries> ActivityFeed::read(int countMax,
                                                 const store::ActivityRange& range) const
{
    return m_read ? m_read(countMax, range) : Entries();
}

void ActivityFeed::look()
{
    const Entries latest = read(1, {.after = m_newest}).value_or(Entries());
    if (!latest.empty()) {
        m_newest = latest.front().sequence;
        m_recent.clear();
        Q_EMIT changed();
    }
}

const ActivityFeed::Entries& ActivityFeed::recentOf(const ClusterId& cluster)
{
    constexpr int kRecentMax = 150;
    const auto [known, isNew] = m_recent.try_emplace(cluster);
    if (isNew) {
        known->second = read(kRecentMax, {.cluster = cluster}).value_or(Entries());
    }
    return known->second;
}

/// Nothing but the log keeps the name, in the words of the release that removed the cluster.
QString ActivityFeed::formerName(const ClusterId& cluster)
{
    static const QRegularExpression removal(u"^Removed (.+?)(?: from Quorate)?$"_s);
    for (const store::ActivityEntry& entry : recentOf(cluster)) {
        if (const auto match = removal.match(entry.text.english());
            entry.kind == u"connect" && match.hasMatch()) {
            return match.captured(1);
        }
    }
    return {};
}

void ActivityFeed::verify()
{
    if (!m_verify) {
        return;
    }
    const auto next = m_verify(m_check, kSlice);
    m_check = next.value_or(store::ChainCheck());
    if (next && !next->isComplete) {
        m_nextSlice.start(0);
        return;
    }
    m_nextSlice.stop();
    m_damage = next ? std::nullopt : std::optional(next.error());
    Q_EMIT verified();
}

} // namespace quorate::service
