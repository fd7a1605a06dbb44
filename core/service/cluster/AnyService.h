// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostList.h"
#include "core/service/cluster/HostReport.h"

namespace quorate::service {

/// The system that connects any systemd service, and its settings.
inline constexpr QLatin1String kAnyService("service");
inline constexpr QLatin1String kUnitSetting("unit");
inline constexpr QLatin1String kHealthSetting("health");
inline constexpr QLatin1String kMinUpSetting("min-up");

/// A service that runs on a host, and is no part of its base system.
struct RunningService {
    QString unit{};
    QString package{}; ///< empty: none contains the unit's file
    QString version{};
    std::optional<QList<int>> ports{}; ///< nullopt: they could not be read

    [[nodiscard]] Text packageText() const;
    [[nodiscard]] Text portsText() const;
    bool operator==(const RunningService&) const = default;
};
using RunningServices = std::vector<RunningService>;

/// `anyService` with a discovery that lists the running services instead.
[[nodiscard]] systems::DefinitionPtr serviceLister(systems::Definition anyService);
/// Reads the answers of that discovery. The services with the most ports come first.
[[nodiscard]] Result<RunningServices> runningServicesIn(const QJsonObject& answers);

[[nodiscard]] Text noKnownSystem(const QString& host);
[[nodiscard]] Text serviceOffer();
/// What follows the number of hosts that must stay up.
[[nodiscard]] Text outOfHosts(int minUp, int hosts);

/// What came of trying the health command on each host.
struct HealthTrial {
    enum class State { Untried, Running, Fails, Partly, Succeeds };
    State state = State::Untried;
    Text sentence{};
    TextList answers{}; ///< why hosts fail, then what a healthy one printed

    [[nodiscard]] bool allowsConnecting() const { return state >= State::Partly; }
};
[[nodiscard]] HealthTrial healthTrialOf(const std::vector<HostReport>& reports);

} // namespace quorate::service
