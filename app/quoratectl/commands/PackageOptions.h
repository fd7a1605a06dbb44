// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

inline const OptionSpec kSha256Option{
    "--sha256", "HEX", Text::tr("the checksum that the vendor publishes (one for each file)")};
inline const OptionSpec kKeyringOption{
    "--keyring", "FILE", Text::tr("the vendor's PGP key or certificate, for a detached signature")};
inline const OptionSpec kPackageVersionOption{
    "--package-version", "VERSION", Text::tr("the package version, if it is not in the file name")};
inline const OptionSpec kParameterOption{"--param", "NAME=VALUE",
                                         Text::tr("set a procedure parameter (may be repeated)")};
inline const OptionSpec kPackageOption{"--package", "FILE",
                                       Text::tr("the package file (may be repeated)")};

/// Verifies `paths` with the session's --sha256, --keyring and --package-version.
[[nodiscard]] Async<Package> inspectGiven(Session& session, const QStringList& paths,
                                          const std::optional<ClusterId>& cluster);

/// Stages the package on every node that has an address.
[[nodiscard]] Async<std::vector<StagedPackage>>
stageEverywhere(Session& session, const service::ClusterStatus& status, const Package& package,
                const platform::StagingListener& listener = {});

/// The options that `withPlanRequest` reads for any plan, for an upgrade, and for an OS patch.
[[nodiscard]] std::vector<OptionSpec> planOptions();
[[nodiscard]] std::vector<OptionSpec> upgradeOptions();
[[nodiscard]] std::vector<OptionSpec> patchOptions();
[[nodiscard]] std::vector<OptionSpec>
joinedOptions(std::initializer_list<std::vector<OptionSpec>> groups);
/// The request that these options give, without a cluster and a package.
[[nodiscard]] Result<service::PlanRequest> planRequestOf(const Arguments& arguments);
/// The same with the target of `upgradeOptions`. For other commands, --to may name a node.
[[nodiscard]] Result<service::PlanRequest> upgradeRequestOf(const Arguments& arguments);
using RequestReader = Result<service::PlanRequest> (*)(const Arguments&);

/// Connects, verifies the package if one is given, and reads the other options.
void withPlanRequest(Session& session, const std::function<void(const service::PlanRequest&)>& next,
                     RequestReader read = planRequestOf);

} // namespace quorate::ctl
