// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Authority.h"
#include "app/sandbox/node/Consensus.h"
#include "app/sandbox/node/Faults.h"
#include "app/sandbox/node/NodeRecord.h"
#include "core/base/Clock.h"

#include <mutex>

namespace quorate::sandbox {

/// Exit codes that tell the supervisor why the node ended.
inline constexpr int kExitReboot = 75;
inline constexpr int kExitStopped = 76;

/// State shared by the parts of a practice node. `mutex` guards everything mutable. Functions
/// called by routes lock it themselves; those called only by other parts expect it to be held.
struct Host {
    Host(Settings given, QString name, const Clock& time);

    void save();
    [[nodiscard]] QString state() const;
    void leave(int code);
    [[nodiscard]] bool isAlone() const; ///< before version 14: replication instead of a cluster
    [[nodiscard]] qint64 diskTotal() const;
    [[nodiscard]] qint64 diskFree() const;
    [[nodiscard]] bool isMss() const { return settings.system == QLatin1String("mss"); }
    [[nodiscard]] QString folder() const { return settings.nodeFolder(id); }

    mutable std::recursive_mutex mutex;
    const Settings settings;
    const QString id;
    const Clock& clock;
    Faults faults;
    NodeRecord record;
    Consensus consensus;
    CertificatePtr publisher;
    const QString bootId;
    const TimePoint startedAt;
    bool starting = true;
    std::optional<TimePoint> leaveAt; ///< when the process exits for a reboot or shutdown
};

void failOperation(Operation& operation, const QString& code, const QString& detail, TimePoint now);
[[nodiscard]] std::vector<QJsonObject> valuesOf(const std::map<QString, QJsonObject>& map);
/// A refusal with its status and code, for the API.
[[nodiscard]] tl::unexpected<Error> refuse(int status, const char* code, const QString& detail);
[[nodiscard]] QJsonObject problemJson(int status, const QString& code, const QString& detail,
                                      const QString& instance);

} // namespace quorate::sandbox
