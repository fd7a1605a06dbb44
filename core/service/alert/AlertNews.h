// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"

namespace quorate::service {

/// What is sent: the beginning of a need, or its end.
struct Alert {
    Need need{};
    std::optional<TimePoint> resolvedAt{};
};

/// Whether the need is also sent through the user's alert channels: a lost majority (or an
/// unreachable cluster), a waiting run, an expiring certificate, a full or nearly full pool.
[[nodiscard]] bool isAlert(const Need& need);

/// "keys-emea: Quorum lost".
[[nodiscard]] Text headOf(const Need& need);
/// Cluster, title and text in one string, for chat programs.
[[nodiscard]] Text wholeText(const Need& need);
/// The need, reworded if the alert is its end.
[[nodiscard]] Need asShown(const Alert& alert);

/// One run can wait several times, each time for something else.
[[nodiscard]] QString eventOf(const Need& need);

/// Finds the alerts that are new since the last call, so each event is reported only once. Pure.
class AlertNews {
public:
    using Told = std::map<QString, TimePoint>; ///< by the need's id

    /// `certificates`: expiry alerts that were sent before this program started.
    explicit AlertNews(Told certificates = {})
        : m_certificates(std::move(certificates))
    {}
    [[nodiscard]] std::vector<Need> take(const std::vector<Need>& needs, TimePoint now);
    /// Another process has reported it.
    void know(const Need& need);
    /// It was resolved, so its return is news.
    void forget(const Need& need);
    /// Save these for the next start.
    [[nodiscard]] const Told& certificates() const { return m_certificates; }

private:
    struct Seen {
        Need::Kind kind = Need::Kind::Other;
        std::optional<TimePoint> goneAt{}; ///< nullopt: present at the last call
    };
    [[nodiscard]] static bool isOver(const Seen& seen, TimePoint now);

    std::map<QString, Seen> m_seen;
    Told m_certificates;
};

} // namespace quorate::service
