// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/platform/kubernetes/config/KubeIdentity.h"

#include <QProcessEnvironment>
#include <QSslCertificate>
#include <QUrl>

#include <map>
#include <optional>
#include <vector>

namespace quorate::platform::kubernetes {

/// Our own limits for one kubeconfig file. A file with 1,000 clusters, each with a chain of three
/// certificates, is half as large.
struct KubeconfigLimits {
    static constexpr qint64 kBytesMax = 16LL * 1024 * 1024;
    static constexpr qint64 kMaterialBytesMax = 1024 * 1024; ///< per certificate, key or token file
    static constexpr int kDepthMax = 32;
    static constexpr int kValuesMax = 200'000;
    static constexpr int kFilesMax = 64; ///< in a KUBECONFIG list
};

struct KubeCluster {
    QString name;
    Place place;
    QString server; ///< as written; `resolve` turns it into a URL
    Place serverPlace;
    Material authority;
    bool skipTlsVerify = false;
    QString tlsServerName;
    QString proxy; ///< as written; may hold a password, so never shown
    Place proxyPlace;
    QJsonValue execConfig; ///< the extension client.authentication.k8s.io/exec, for plug-ins
    TextList notes;        ///< about ignored fields
};

struct KubeContext {
    QString name;
    Place place;
    QString cluster;
    Place clusterPlace;
    QString user; ///< empty: anonymous
    Place userPlace;
    QString nameSpace;
    TextList notes; ///< as in KubeCluster
    /// The context's namespace, or the default that clients use.
    [[nodiscard]] QString usedNamespace() const
    {
        return nameSpace.isEmpty() ? QStringLiteral("default") : nameSpace;
    }
};

/// How the server's certificate is verified.
struct KubeTrust {
    QList<QSslCertificate> authorities; ///< empty: the system roots
    /// The file asks to skip verification, which we never do. Instead the caller shows the
    /// certificate; if the user accepts it, it becomes a pin in the TrustPolicy.
    bool pinNeeded = false;
};

/// All that is needed to talk to one API server as one user.
struct ResolvedContext {
    QString context;
    QString cluster;
    QString user;
    QUrl server; ///< https, including any path that a reverse proxy needs
    KubeTrust trust;
    KubeUser identity;
    QString nameSpace; ///< "default" when the context names none
    QUrl proxy;        ///< empty: the system's proxy settings
    QString tlsServerName;
    ExecCluster execCluster; ///< passed to a plug-in that asks for it
    TextList warnings;       ///< whole sentences
};

/// One or several kubeconfig files, read and merged as clients do. A plain value.
class Kubeconfig {
public:
    /// Parses one file's text, YAML or JSON. Relative paths are resolved against the folder of
    /// `fileName`. Validation error "bad-kubeconfig", "FILE:LINE:COLUMN: …".
    [[nodiscard]] static Result<Kubeconfig> parse(const QByteArray& text, const QString& fileName);
    /// Reads one file, which must exist.
    [[nodiscard]] static Result<Kubeconfig> load(const QString& file);
    /// Reads several files. Missing files are skipped with a note. If two files define the same
    /// name, the first entry wins; fields are not merged.
    [[nodiscard]] static Result<Kubeconfig> loadList(const QStringList& files);
    /// The files listed in KUBECONFIG, or else ~/.kube/config.
    static QStringList defaultFiles(const QProcessEnvironment& environment);

    /// Adds the entries of `later` that are missing here.
    void merge(const Kubeconfig& later);

    [[nodiscard]] const std::vector<KubeContext>& contexts() const { return m_contexts; }
    [[nodiscard]] const std::vector<KubeCluster>& clusters() const { return m_clusters; }
    [[nodiscard]] const std::vector<KubeUser>& users() const { return m_users; }
    [[nodiscard]] const QString& currentContext() const { return m_currentContext; }
    /// What was ignored, in full sentences: unknown fields with their positions, missing files.
    [[nodiscard]] const TextList& notes() const { return m_notes; }

    /// Resolves a context (empty: the current one) to its cluster and user, reads the files they
    /// name, and checks that certificate and key match. Does not run an exec plug-in.
    [[nodiscard]] Result<ResolvedContext> resolve(const QString& context = {}) const;

private:
    friend class KubeconfigReader;

    std::vector<KubeContext> m_contexts;
    std::vector<KubeCluster> m_clusters;
    std::vector<KubeUser> m_users;
    QString m_currentContext;
    TextList m_notes;
    QString m_fileNames; ///< for errors that have no line
};

/// Reads and checks what the three entries name: files, certificates, address.
[[nodiscard]] Result<ResolvedContext>
resolveContext(const KubeContext& context, const KubeCluster& cluster, const KubeUser& user);

} // namespace quorate::platform::kubernetes
