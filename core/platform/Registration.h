// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Prompt.h"
#include "core/base/Secret.h"
#include "core/net/TrustStore.h"
#include "core/platform/Platform.h"

#include <QHash>

class QObject;

namespace quorate::platform {

/// The parameters for creating a platform.
struct PlatformRequest {
    ClusterFile file{};
    net::TrustPolicy trust{};
    QString user{};
    std::shared_ptr<const Secret> password{}; ///< or the access data from Opening
    std::shared_ptr<const Secret> etcd{};     ///< sealed etcd certificate and key; null: skip etcd
    QString leaseNamespace{};                 ///< empty: the platform's default
    /// For PlatformFacts::usesSsh. With an error, every call of the platform fails with it.
    Result<systems::DefinitionPtr> definition{};
    /// Finds the value of a secret setting of that definition. After an error, the operator is
    /// asked.
    std::function<Async<std::shared_ptr<const Secret>>(const QString& id)> findSecret{};
    /// Load and store what was discovered on a host. May be null.
    std::function<QByteArray(const ClusterFileNode& host)> loadFindings{};
    std::function<void(const ClusterFileNode& host, const QByteArray& findings)> storeFindings{};
    /// How long a discovery serves further plans and checks, as one request makes several.
    Millis findingsFresh = Seconds(5);
};

/// A check before sign-in: does the node respond, and is its certificate trusted?
struct ReachRequest {
    QUrl address{};
    net::TrustPolicy trust{};
    QString platform{};                       ///< from the cluster file
    std::shared_ptr<const Secret> password{}; ///< if already known; used only for its route
};

/// A platform-specific command-line option.
struct Option {
    const char* name = "";  ///< "--etcd-key"
    const char* value = ""; ///< the argument's name in the help; empty: a switch
    Text help{};
    Text label{};              ///< label of its file field in the GUI; empty: no field
    bool namesCluster = false; ///< can replace a cluster file
};
using Given = QHash<QString, QStringList>; ///< options with their values, as on a command line

/// One cluster and user in a file of access data (a kubeconfig).
struct Entry {
    QString name{};
    QString cluster{};
    QString user{};
    QString leaseNamespace{}; ///< the default namespace for the lease
    bool operator==(const Entry&) const = default;
};

/// Access data is untrusted, so the user must approve anything it runs or reads on this computer.
struct Question {
    Text title{};      ///< "This kubeconfig runs a program to sign in. Do you trust it?"
    QString subject{}; ///< the program with its arguments, or files, one per line
    Text hint{};
    Text yes{};       ///< "Run program"
    Given approval{}; ///< options to pass to `open` after approval
    Error refusal{};  ///< for the command line; names the option that approves
};

/// The result of opening access data, which is the first step in connecting.
struct Opening {
    std::optional<Question> question{}; ///< if set, nothing else is
    ClusterFile file{};                 ///< has one node without an id; `lookUp` completes it
    QString user{};
    std::shared_ptr<Secret> password{}; ///< the access data, sealed for the keychain
    std::shared_ptr<Secret> etcd{};     ///< as in PlatformRequest
    TextList warnings{};                ///< full sentences, shown to the user
};

/// GUI text for a file of access data.
struct AccessTexts {
    Text source{};   ///< says what such a file opens
    Text which{};    ///< asks which of its entries to use
    Text more{};     ///< "etcd (optional)": heading above the labelled options
    Text moreHint{}; ///< below them
};

/// A platform's entry points for the rest of the program. Facts common to all its clusters are in
/// PlatformFacts. Its folder defines a function `registration`, which the build finds by name.
struct Registration {
    QString name{};
    // Access data, for platforms that use it. None of these sends a request.
    AccessTexts texts{};
    std::vector<Option> options{};
    /// Returns nullopt if the file is of another kind.
    std::optional<Result<std::vector<Entry>>> (*entriesOf)(const QString& file) = nullptr;
    /// Opens the `entry` that the user chose in `file`. If both are empty, the options decide. Null
    /// if the platform signs in with a user name and password.
    Result<Opening> (*open)(const QString& file, const QString& entry,
                            const Given& given) = nullptr;
    /// Validates a lease namespace name. Null if the lease has a fixed location.
    Result<void> (*checkLeaseNamespace)(const QString& name) = nullptr;
    /// Checks what the keychain returns for Opening::etcd. Null if the platform has none.
    Result<void> (*checkEtcd)(const Secret& sealed) = nullptr;

    // Clusters. All results arrive on the thread of Surroundings::root.
    std::function<std::unique_ptr<Platform>(const PlatformRequest&)> make{};
    /// Returns true if the node responded and is trusted. Tls errors come from net::trustError.
    std::function<Async<bool>(const ReachRequest&)> reach{};
    /// Fetches the node's certificate chain over the same route as `reach`.
    std::function<Async<QList<QSslCertificate>>(const ReachRequest&)> fetchCertificates{};
    /// Asks the request's only node about its cluster and returns the cluster file.
    std::function<Async<ClusterFile>(const PlatformRequest&)> lookUp{};
};

/// What the program provides to platforms.
struct Surroundings {
    std::shared_ptr<const Clock> clock{};
    QObject* root = nullptr;                            ///< parent of their objects
    std::function<void(const Text& what)> sayWaiting{}; ///< reports a wait on something external
    Prompter prompter{};
};
std::vector<Registration> registrations(const Surroundings& around);

/// The same without Surroundings; only for handling access data.
const std::vector<Registration>& accessRegistrations();
/// Returns an empty registration for an unknown platform.
const Registration& accessOf(const QString& platform);

} // namespace quorate::platform
