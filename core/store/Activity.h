// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/store/Database.h"

#include <cstdint>
#include <limits>

namespace quorate::store {

enum class StepOutcome : std::uint8_t { Other, Sent, Done, Refused, Stopped, Failed };

/// Which step of a change an entry is about, and what it says. For display only: the hash chain
/// does not cover it.
struct StepMark {
    QString key{}; ///< the step's idempotency key
    StepOutcome outcome = StepOutcome::Other;
    bool operator==(const StepMark&) const = default;
};

struct ActivityEntry {
    qint64 sequence = 0;
    TimePoint at{};
    QString actor{};
    std::optional<ClusterId> cluster{};
    QString kind{};                 ///< "act", "run", "trust", "connect", "setting"
    Text text{};                    ///< one sentence, no secrets
    QByteArray hash{};              ///< links the hash chain
    std::optional<StepMark> step{}; ///< stored with the source of `text`
    bool operator==(const ActivityEntry&) const = default;
};

/// A part of the log. Its bounds are sequences, and do not belong to it.
struct ActivityRange {
    std::optional<ClusterId> cluster{}; ///< nullopt: every entry
    qint64 after = 0;
    qint64 before = std::numeric_limits<qint64>::max();
};

/// How far the hash chain has been found intact.
struct ChainCheck {
    qint64 sequence = 0;
    QByteArray hash{};
    qint64 fileVersion = 0;  ///< when the check began; it changes when another program writes
    bool isComplete = false; ///< it has reached the newest entry
};

/// One point of the margin history ("Voters ready, last 24 h").
struct HistoryPoint {
    TimePoint at{};
    int ready = 0;
    int voters = 0;
    QString state{}; ///< quorum::toString
    bool operator==(const HistoryPoint&) const = default;
};

/// A hash-chained log of user actions, and the history of ready voters. Part of a Store.
class Activity final {
public:
    explicit Activity(Database& file)
        : m_file(file)
    {}

    [[nodiscard]] Result<void> addActivity(const QString& actor,
                                           const std::optional<ClusterId>& cluster,
                                           const QString& kind, const Text& text,
                                           const std::optional<StepMark>& step = {});
    /// Newest first.
    [[nodiscard]] Result<std::vector<ActivityEntry>> activity(int countMax,
                                                              const ActivityRange& range = {});
    /// All of a cluster's entries from a time on, newest first.
    [[nodiscard]] Result<std::vector<ActivityEntry>> activityOf(const ClusterId& cluster,
                                                                TimePoint since);
    /// Continues `check`. A complete one starts again if another program has written to the file.
    /// Storage "activity-broken" if the log was edited.
    [[nodiscard]] Result<ChainCheck> verifyActivity(ChainCheck check = {},
                                                    int countMax = std::numeric_limits<int>::max());

    [[nodiscard]] Result<void> addHistory(const ClusterId& cluster,
                                          const HistoryPoint& point); ///< on change and every 5 min
    /// Gives the values of `point` to the points in `state` between it and `until`.
    [[nodiscard]] Result<void> fillHistory(const ClusterId& cluster, const HistoryPoint& point,
                                           TimePoint until, const QString& state);
    [[nodiscard]] Result<std::vector<HistoryPoint>> history(const ClusterId& cluster,
                                                            TimePoint since);

private:
    [[nodiscard]] Result<std::vector<ActivityEntry>> entries(const QString& clauses,
                                                             const QVariantList& values);

    Database& m_file;
};

} // namespace quorate::store
