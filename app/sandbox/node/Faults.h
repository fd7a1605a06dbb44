// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace quorate::sandbox {

/// Faults are files in DIR/node-N/faults/. They are checked on every use, so a test or a user can
/// toggle them while the node runs.
namespace fault {
inline constexpr const char* kHang = "hang";       ///< accepts, never answers
inline constexpr const char* kGarbage = "garbage"; ///< truncated or not JSON
inline constexpr const char* kHttp500 = "http-500";
inline constexpr const char* kCutUpload =
    "cut-upload"; ///< drops the connection in the middle of a PATCH
inline constexpr const char* kDiskFull = "disk-full";
inline constexpr const char* kReturnsOld =
    "returns-old"; ///< the old version runs after the restart
inline constexpr const char* kNeverReturns = "never-returns"; ///< stays down after a restart
inline constexpr const char* kVerifyFails =
    "verify-fails"; ///< the upgrade completes, but its verification fails
inline constexpr const char* kOtherCertificate = "other-certificate"; ///< from an unknown CA
inline constexpr const char* kSlow = "slow"; ///< 3 s per response, uploads throttled
} // namespace fault

class Faults {
public:
    explicit Faults(QString nodeFolder);
    [[nodiscard]] bool has(const char* name) const;
    [[nodiscard]] static QStringList names();
    [[nodiscard]] QStringList active() const;
    [[nodiscard]] QString folder() const { return m_folder; }

private:
    QString m_folder;
};

} // namespace quorate::sandbox
