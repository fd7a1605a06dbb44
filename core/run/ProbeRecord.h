// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/base/Time.h"

#include <QJsonArray>
#include <QJsonObject>

#include <vector>

namespace quorate::run {

/// A time during which every request from one host had the same result.
struct ProbeSpan {
    TimePoint from{};
    TimePoint until{};
    bool isServed = true;
    NodeId source{};
    Text reason{}; ///< of its latest failure that gave one
    bool operator==(const ProbeSpan&) const = default;
};

/// What a client saw of the service during a run. Nothing is known about the time between spans.
struct ProbeRecord {
    Text title{};                   ///< what was asked: "Reads"; empty: there is no probe
    std::vector<ProbeSpan> spans{}; ///< oldest first
    Text noDataReason{};            ///< of the latest attempt that proved nothing
    bool operator==(const ProbeRecord&) const = default;

    /// Appends later spans, and joins those that continue one another.
    void add(const ProbeRecord& later);
    /// Counts only the time after `since`. A gap neither ends an interruption nor adds to it.
    [[nodiscard]] Millis longestInterruption(TimePoint since = {}) const;
};

[[nodiscard]] QJsonObject toJson(const ProbeRecord& record);
/// The spans for reports and scripts, without the sources of their texts.
[[nodiscard]] QJsonArray publicSpans(const ProbeRecord& record);
[[nodiscard]] ProbeRecord probeRecordFrom(const QJsonObject& object);

} // namespace quorate::run
