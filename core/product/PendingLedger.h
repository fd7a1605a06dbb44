// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"

namespace quorate::product {

/// Since when each update of one host has been seen pending. An entry lasts until its version or
/// a later one is installed, so a newer offer does not make an old fix young again.
class PendingLedger final {
public:
    /// What cannot be read is left out.
    [[nodiscard]] static PendingLedger fromText(const QString& stored);
    [[nodiscard]] QString toText() const; ///< the same for the same entries; empty without any

    /// Adds what another cluster has seen on the same host.
    void merge(const PendingLedger& other);
    /// A list that is in doubt ends only what it shows to be installed.
    void record(const HostUpdates& host, TimePoint now);
    /// For HostUpdates::pendingSince. No time is later than `now`.
    [[nodiscard]] QMap<QString, PendingSince> pendingOn(const HostUpdates& host,
                                                        TimePoint now) const;

private:
    enum class Urgency : std::uint8_t { Update, Security, Critical };
    struct Sighting {
        QString version{};
        Urgency urgency = Urgency::Update;
        TimePoint at{};
        std::optional<TimePoint> atOnHost{}; ///< by its clock, in case ours is wrong
        std::optional<TimePoint> missedAt{}; ///< since then, no update of the package is offered

        [[nodiscard]] TimePoint since(TimePoint now, TimePoint nowOnHost) const;
    };
    using Sightings = std::vector<Sighting>;

    [[nodiscard]] static Urgency urgencyOf(const HostUpdates& host, const PackageUpdate& update);
    static void review(Sightings& sightings, const QString& package, const HostUpdates& host,
                       TimePoint now);

    std::map<QString, Sightings> m_packages;
};

} // namespace quorate::product
