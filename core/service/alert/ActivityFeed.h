// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Store.h"

#include <QObject>

#include <functional>

namespace quorate::service {

/// Caches the newest entries of the activity log. `look` reads only new entries, including those
/// written by other processes (the command line).
class ActivityFeed final : public QObject {
    Q_OBJECT
public:
    /// Returns at most `countMax` entries, newest first.
    using Read = std::function<std::vector<store::ActivityEntry>(int countMax)>;
    using Verify = std::function<Result<void>()>;
    static constexpr int kEntriesMax =
        2000; ///< what a table shows at once; older ones stay in the store

    explicit ActivityFeed(Read read, Verify verify = {});
    /// Reads the whole log and checks its hash chain. Storage "activity-broken" if it was edited.
    [[nodiscard]] Result<void> verify() const { return m_verify ? m_verify() : Result<void>(); }
    [[nodiscard]] const std::vector<store::ActivityEntry>& entries() const
    {
        return m_entries;
    } ///< newest first
    /// Reads just one row if nothing is new. Visible windows call it once a second.
    void look();
    /// From now on, `entries` has the older ones too. For a search.
    void includeAll();

Q_SIGNALS:
    void changed();

private:
    Read m_read;
    Verify m_verify;
    std::vector<store::ActivityEntry> m_entries;
    int m_countMax = kEntriesMax;
};

} // namespace quorate::service
