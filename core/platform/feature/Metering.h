// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Time.h"
#include "core/metering/Reading.h"

#include <stop_token>

namespace quorate::platform {

/// A session that is currently active.
struct LiveSession {
    QString id{};
    QString user{};
    QString machine{};
    QString address{};
    QString host{};
    QString product{};
    QString pool{};
    TimePoint since{};
    TimePoint lastSeen{}; ///< the last heartbeat; one is due every ten minutes
    bool operator==(const LiveSession&) const = default;
};

/// How full a pool is at this moment.
struct PoolLevel {
    QString pool{};
    int licences = 0;
    int inUse = 0;
    bool operator==(const PoolLevel&) const = default;
};

/// What has happened since the last request.
struct UsageNews {
    metering::Reading reading{};
    QString cursor{};    ///< for the next request
    bool isMore = false; ///< more data is already available
};

/// Optional interface of a Platform: the cluster reports who uses what.
class Metering {
public:
    virtual ~Metering() = default;
    /// All active sessions.
    [[nodiscard]] virtual Async<std::vector<LiveSession>> sessionsNow(std::stop_token stop) = 0;
    [[nodiscard]] virtual Async<std::vector<PoolLevel>> poolsNow(std::stop_token stop) = 0;
    /// Returns sessions that began or ended, denials and pool sizes. An empty cursor starts at the
    /// oldest data the cluster keeps; duplicates are harmless. Error "cursor-invalid" if the cursor
    /// is older than that.
    [[nodiscard]] virtual Async<UsageNews> newsSince(QString cursor, std::stop_token stop) = 0;
};

} // namespace quorate::platform
