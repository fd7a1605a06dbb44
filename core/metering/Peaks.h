// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Usage.h"

namespace quorate::metering {

/// What a report is about.
struct Selection {
    std::optional<qint64> from{};  ///< in use or begun since then; milliseconds since 1970, UTC
    std::optional<qint64> until{}; ///< and before then
    /// Field → texts, one of which it has. All fields must fit.
    std::map<int, QStringList> only{};
    bool operator==(const Selection&) const = default;
};

/// To which group each session belongs: 0 is none, the others are told apart by their texts in the
/// fields `by`.
struct Groups {
    std::vector<quint16> ofSession{};
    std::vector<std::vector<quint32>>
        names{}; ///< by group, then by field; the first stands for none
    /// Of each of the usage's sums; empty when they cannot tell: they know pools and products only.
    std::vector<quint16> ofSum{};
    [[nodiscard]] std::size_t size() const { return names.size(); }
};
/// Validation error "too-many-groups" beyond 65,535.
[[nodiscard]] Result<Groups> group(const Usage& usage, const Selection& selection,
                                   const std::vector<int>& by);

/// The most that was in use at once, for each period and group.
struct PeakTable {
    std::vector<qint64> bounds{}; ///< where the periods begin, and the end of the last one
    std::size_t groups = 0;       ///< with the first, which stands for none
    std::vector<quint32> peaks{}; ///< by period, then by group

    [[nodiscard]] std::size_t periods() const { return bounds.empty() ? 0 : bounds.size() - 1; }
    [[nodiscard]] quint32 at(std::size_t period, std::size_t group) const
    {
        return peaks[period * groups + group];
    }
};
/// Of what was in use within `bounds`; a session that began before counts, too. Where there are
/// only sums and a group has several of an hour, it is at most what they are together.
[[nodiscard]] PeakTable peaks(const Usage& usage, const Groups& groups, std::vector<qint64> bounds);

/// The same for all of the selection as group 1. Quicker: it needs four bits for each session, not
/// a group's number.
[[nodiscard]] PeakTable totalPeaks(const Usage& usage, const Selection& selection,
                                   std::vector<qint64> bounds);

/// The periods that the selection and the data have in common; empty when there is none. Of a
/// selection by user, for example, there are no data where only sums are kept. The first and the
/// last period are cut to the selected time.
[[nodiscard]] std::vector<qint64> boundsOf(const Usage& usage, const Selection& selection,
                                           Period period, const Zone& zone);

/// The selected time as one period, which is empty where the data do not reach.
[[nodiscard]] std::vector<qint64> wholeOf(const Usage& usage, const Selection& selection);

} // namespace quorate::metering
