// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <QString>

#include <vector>

namespace quorate::sandbox {

/// Makes session tokens recognisable wherever they turn up.
inline constexpr char kSessionTokenPrefix[] = "practice-token-";

/// A node in a practice cluster's settings, which `up` writes to DIR/sandbox.json.
struct NodeEntry {
    QString id;
    int port = 0;
    bool spare = false; ///< not a member initially, but can join
    [[nodiscard]] QString address() const { return QStringLiteral("127.0.0.1:%1").arg(port); }
};

struct Settings {
    QString folder; ///< DIR, absolute; not stored
    QString name;
    QString system;  ///< "mss" or "cm"
    QString version; ///< the nodes' initial version
    int speed = 60;
    std::vector<NodeEntry> nodes;

    [[nodiscard]] static Result<Settings> load(const QString& folder);
    [[nodiscard]] Result<void> save() const;
    [[nodiscard]] const NodeEntry* find(const QString& id) const;
    [[nodiscard]] QString nodeFolder(const QString& id) const
    {
        return folder + QLatin1Char('/') + id;
    }
    [[nodiscard]] QString path(const QString& file) const
    {
        return folder + QLatin1Char('/') + file;
    }

    /// Scales the vendor's duration to this cluster's speed, but not below `floor`.
    [[nodiscard]] Millis scaled(Millis vendor, Millis floor = Millis(100)) const;
    [[nodiscard]] Millis heartbeat() const;
    [[nodiscard]] Millis late() const;
    [[nodiscard]] Millis down() const;
};

/// Durations at speed 1, split across the phases. Source: docs/domain.md (a node is ready up to 15
/// minutes after a restart, CM is out for 10 minutes or more, scaling takes up to 15).
namespace vendor {
inline constexpr Millis kDrain = Seconds(20);
inline constexpr Millis kResume = Seconds(10);
inline constexpr Millis kOff =
    std::chrono::minutes(5); ///< from the end of the process until it listens again
inline constexpr Millis kStarting = std::chrono::minutes(3); ///< from listening until ready
inline constexpr Millis kUpgrade = std::chrono::minutes(4);
inline constexpr Millis kUpdate = std::chrono::minutes(2);
inline constexpr Millis kCheck = Seconds(20);
inline constexpr Millis kScale = std::chrono::minutes(5);
inline constexpr Millis kBackup = std::chrono::minutes(1);
inline constexpr Millis kService = Seconds(5);
/// Products take minutes to answer after installing (docs/domain.md).
inline constexpr Millis kActivate = std::chrono::minutes(3);
inline constexpr Millis kRedeploy = std::chrono::minutes(1);
inline constexpr Millis kJoin = std::chrono::minutes(10); ///< 5-15 minutes (docs/domain.md)
} // namespace vendor

} // namespace quorate::sandbox
