// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/RunRecord.h"

#include <map>
#include <tuple>

/// The lines that resources/node/record.sh reads and prints.
namespace quorate::platform::described {

inline constexpr qsizetype kStampLinesMax = 200; ///< from one host

/// The first line of a record. A damaged one has epoch 0.
struct Stamp {
    qint64 epoch = 0;
    bool isEnded = false;
    qint64 sequence = 0;
    RunId run{};
    NodeId host{}; ///< the coordinator's name for this host
    QString boot{};

    /// Greater for a newer record.
    [[nodiscard]] auto rank() const { return std::tuple(epoch, isEnded, sequence); }
    [[nodiscard]] QByteArray argument() const; ///< with the host's own boot ID
    [[nodiscard]] static Stamp from(const QString& line);
};

/// The output of q_runs, by origin.
struct HostStamps {
    std::map<RunId, Stamp> stamps{};
    std::map<RunId, Epoch> epochs{};
    QString boot{};

    [[nodiscard]] static HostStamps from(const QByteArray& output);
};

[[nodiscard]] QByteArray epochArguments(const Epoch& epoch);
/// kTakenOver, if that is what a command has printed.
[[nodiscard]] std::optional<Error> fenceIn(const QByteArray& output);

} // namespace quorate::platform::described
