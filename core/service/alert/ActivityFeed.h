// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Store.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>

namespace quorate::service {

/// The window's way to the activity log, which other processes (the command line) add to as well.
class ActivityFeed final : public QObject {
    Q_OBJECT
public:
    using Entries = std::vector<store::ActivityEntry>; ///< newest first
    /// As in store::Activity.
    using Read = std::function<Result<Entries>(int countMax, const store::ActivityRange&)>;
    using Verify = std::function<Result<store::ChainCheck>(const store::ChainCheck&, int countMax)>;
    /// Entries that are read in one turn of the event loop; they take a few milliseconds.
    static constexpr int kSlice = 500;

    explicit ActivityFeed(Read read = {}, Verify verify = {}); ///< without `read`, an empty log

    /// Reads one row. Visible windows call it once a second.
    void look();
    [[nodiscard]] qint64 newest() const { return m_newest; } ///< its sequence, at the last look
    [[nodiscard]] Result<Entries> read(int countMax, const store::ActivityRange& range) const;
    /// Enough for an overview. Valid until the next look.
    [[nodiscard]] const Entries& recentOf(const ClusterId& cluster);
    /// The name that a cluster had when it was removed; empty if the log does not say.
    [[nodiscard]] QString formerName(const ClusterId& cluster);

    /// Checks the hash chain, a slice at a time, as far as it may have changed since the last
    /// check.
    void verify();
    /// What the last check found: Storage "activity-broken" if the log was edited.
    [[nodiscard]] const std::optional<Error>& damage() const { return m_damage; }

Q_SIGNALS:
    void changed();
    void verified();

private:
    Read m_read;
    Verify m_verify;
    qint64 m_newest = 0;
    std::map<ClusterId, Entries> m_recent;
    store::ChainCheck m_check;
    std::optional<Error> m_damage;
    QTimer m_nextSlice;
};

} // namespace quorate::service
