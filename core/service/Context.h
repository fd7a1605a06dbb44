// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/net/TrustStore.h"
#include "core/platform/Registration.h"
#include "core/secret/SecretStore.h"
#include "core/service/cluster/RunHold.h"
#include "core/store/Store.h"

#include <functional>
#include <memory>

namespace quorate::service {

class ClusterRegistry;
class ReportMaker;

using platform::PlatformRequest;
using platform::ReachRequest;

/// What the services share; made once by Services::open, or by a test. Outlives them all.
struct Context {
    store::Store& store;
    std::shared_ptr<const Clock> clock{};
    secret::SecretStore& secrets;
    // As in platform::Registration; `usePlatforms` sets them.
    std::function<std::unique_ptr<platform::Platform>(const PlatformRequest&)> makePlatform{};
    std::function<Async<bool>(const ReachRequest&)> reach{};
    std::function<Async<QList<QSslCertificate>>(const ReachRequest&)> fetchCertificates{};
    std::function<Async<ClusterFile>(const PlatformRequest&)> lookUp{};
    QString userName{}; ///< the acting user
    QString hostName{}; ///< this computer's name, for leases
    QString home{};
    std::optional<Millis> findingsFresh{};        ///< as in PlatformRequest
    Millis pollForeground{Seconds(2)};            ///< docs/limits.md, k9s
    std::shared_ptr<const ReportMaker> reports{}; ///< null: no reports
    /// Called with a description once a wait for something external exceeds two seconds, and with
    /// an empty string when the wait is over.
    std::function<void(const Text& what)> sayWaiting{};
    /// The cluster's unfinished run. Set by the run service.
    std::function<std::optional<RunId>(const ClusterId&)> activeRun{};
    /// Whether a process drives that run, and it is not paused. Set by the run service.
    std::function<bool(const ClusterId&)> isRunMoving{};
    /// The node that comes back if the cluster's run is cancelled. Called only while `hasActiveRun`
    /// is true. Set by the run service.
    std::function<std::optional<NodeId>(const ClusterId&)> backByCancel{};
    /// Of the cluster's unfinished run on this computer. Set by the run service.
    std::function<RunHold(const ClusterId&)> ownHold{};
    Prompter prompter{}; ///< empty: nobody can be asked
    /// Values of secret settings, by id or by keychain entry, that take precedence over the
    /// keychain.
    std::map<QString, secret::SecretPtr> givenSecrets{};
    ClusterRegistry* clusters = nullptr; ///< set by the registry
    std::size_t hostsInForeground = 0;   ///< of all clusters; see NodePolls::Limits

    [[nodiscard]] bool hasActiveRun(const ClusterId& cluster) const
    {
        return activeRun && activeRun(cluster);
    }
    [[nodiscard]] QString actor() const { return userName + QLatin1Char('@') + hostName; }
};

/// Connects a context to all platforms. The objects they create are owned by `root`.
void usePlatforms(Context& context, QObject* root);

} // namespace quorate::service
