// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

namespace quorate::quorum {

/// What a node must show to count as back. Reporting ready is not enough.
struct BackCriteria {
    NodeId node{};
    std::optional<Version> version{}; ///< the target; nullopt: any
    QString bootIdBefore{};           ///< must differ when set: proof of the restart
    qint64 appliedLagMax =
        100; ///< entries behind the leader that still count as caught up; our own choice
    Millis stabilisation = std::chrono::minutes(2); ///< docs/limits.md: etcd voters
    int greenReadings = 2;                          ///< docs/limits.md, kops
    Millis greenInterval = Seconds(10);
    bool mustServe = true;        ///< false: a later step returns it to service
    std::vector<NodeId> beside{}; ///< as in GateRequest
};

/// One reading checked against the criteria, with a text for each unmet one ("node-2 has not
/// restarted yet").
struct BackReading {
    bool green = false;
    bool wrongVersion = false; ///< ready, but not on the target version; never a success
    bool failed = false;       ///< verification failed or an error condition: waiting will not help
    TextList missing{};
};

/// The readings so far. Pure: feed each fresh observation once.
struct BackProgress {
    std::optional<TimePoint> greenSince{}; ///< first green reading of the current streak
    std::optional<TimePoint> lastGreen{};
    int greenCount = 0; ///< readings at least `greenInterval` apart
    bool operator==(const BackProgress&) const = default;
};
BackProgress advance(BackProgress progress, const BackReading& reading, TimePoint observedAt,
                     const BackCriteria& criteria);
/// A green streak ends if there is no reading for longer than this (the workstation slept, say),
/// because anything may have happened in between.
Millis gapMax(const BackCriteria& criteria);
/// True when stable for `stabilisation` with `greenReadings` readings.
bool isBack(const BackProgress& progress, const BackCriteria& criteria);

} // namespace quorate::quorum
