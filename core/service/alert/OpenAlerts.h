// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/AlertNews.h"

#include <QJsonArray>

namespace quorate::service {

/// The alerts that were sent and are not yet resolved. Pure.
class OpenAlerts {
public:
    /// Whether the trouble was seen to end. A need also disappears when its cluster cannot be
    /// seen, or when something worse takes its place.
    using IsOver = std::function<bool(const Need&)>;

    /// `saved` comes from `toJson`.
    explicit OpenAlerts(const QJsonArray& saved = {});
    [[nodiscard]] QJsonArray toJson() const;
    [[nodiscard]] std::vector<Need> needs() const;

    /// Ignores what has no end, such as the start of a run.
    void open(const Need& need);
    /// Removes and returns those that have been over for a while.
    [[nodiscard]] std::vector<Need> takeResolved(const std::vector<Need>& present,
                                                 const IsOver& isOver, TimePoint now);
    /// The webhook did not get this alert.
    void owe(const Need& need);
    [[nodiscard]] std::vector<Need> takeOwed();

private:
    struct Entry {
        Need need{};
        std::optional<TimePoint> overSince{};
        bool isOwed = false;
    };
    std::vector<Entry> m_entries;
};

/// IsOver for what a cluster's status can tell.
[[nodiscard]] bool hasRecovered(const Need& need, const ClusterStatus& status);

} // namespace quorate::service
