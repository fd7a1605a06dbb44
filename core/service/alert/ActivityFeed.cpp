// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/ActivityFeed.h"

#include <algorithm>
#include <limits>

namespace quorate::service {

ActivityFeed::ActivityFeed(Read read, Verify verify)
    : m_read(std::move(read))
    , m_verify(std::move(verify))
{}

void ActivityFeed::includeAll()
{
    const int all = std::numeric_limits<int>::max();
    if (std::exchange(m_countMax, all) != all && std::ssize(m_entries) == kEntriesMax) {
        m_entries.clear();
        look();
    }
}

void ActivityFeed::look()
{
    const std::vector<store::ActivityEntry> latest = m_read(1);
    const qint64 known = m_entries.empty() ? 0 : m_entries.front().sequence;
    if (latest.empty() || latest.front().sequence <= known) {
        return;
    }
    const qint64 missing = std::min<qint64>(latest.front().sequence - known, m_countMax);
    std::vector<store::ActivityEntry> entries = m_read(static_cast<int>(missing));
    std::erase_if(entries,
                  [known](const store::ActivityEntry& entry) { return entry.sequence <= known; });
    entries.insert(entries.end(), m_entries.begin(), m_entries.end());
    if (entries.size() > static_cast<size_t>(m_countMax)) {
        entries.resize(static_cast<size_t>(m_countMax));
    }
    m_entries = std::move(entries);
    Q_EMIT changed();
}

} // namespace quorate::service
