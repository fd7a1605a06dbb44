// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

inline constexpr OptionSpec kSha256Option{
    "--sha256", "HEX", "the checksum that the vendor publishes (one for each file)"};
inline constexpr OptionSpec kKeyringOption{
    "--keyring", "FILE", "the vendor's PGP key or certificate, for a detached signature"};
inline constexpr OptionSpec kPackageVersionOption{
    "--package-version", "VERSION", "the package's version, if its file name does not tell it"};
inline constexpr OptionSpec kPackageOption{"--package", "FILE",
                                           "the package file (may be repeated)"};

/// Verifies `paths` with the session's --sha256, --keyring and --package-version.
[[nodiscard]] Async<Package> inspectGiven(Session& session, const QStringList& paths,
                                          const std::optional<ClusterId>& cluster);

} // namespace quorate::ctl
