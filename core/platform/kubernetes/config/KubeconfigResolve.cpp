// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/config/Kubeconfig.h"

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

[[nodiscard]] Result<QUrl> serverOf(const KubeCluster& cluster)
{
    const auto refuse = [&](const Text& what, const Text& cure) {
        return fail(kubeconfigError(cluster.serverPlace,
                                    Text::tr("cluster %1: %2").arg(cluster.name, what), cure));
    };
    const Text example = Text::tr("Use the format https://host:port");
    if (cluster.server.isEmpty()) {
        return refuse(Text::tr("server is missing"), example);
    }
    const bool hasScheme = cluster.server.contains(QStringLiteral("://"));
    QUrl url(hasScheme ? cluster.server : QStringLiteral("https://") + cluster.server,
             QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty()) {
        return refuse(Text::tr("server is not a valid address"), example);
    }
    if (url.scheme() != QLatin1String("https")) {
        return refuse(
            Text::tr("server uses %1 instead of https").arg(url.scheme().left(20)),
            Text::tr("Use the cluster's https address. Data read without TLS cannot be trusted"));
    }
    if (!url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment()) {
        return refuse(Text::tr("server must contain only a host, a port and a path"), example);
    }
    QString path = url.path();
    while (path.endsWith(QLatin1Char('/'))) {
        path.chop(1);
    }
    url.setPath(path);
    return url;
}

Error placed(const Error& error, const Place& place, const Text& owner)
{
    Error out = error;
    out.message = Text::layout("%1: %2: %3").arg(place.text(), owner, error.message);
    return out;
}

/// Names the first field that would put control characters into a request header, where a line
/// break would inject another header. Empty if there is none.
QString spoiltByControls(const KubeUser& user)
{
    const auto isSpoilt = [](const SecretPtr& secret) {
        return secret && net::hasControls(secret->reveal());
    };
    const auto anySpoilt = [](const QStringList& texts) {
        return std::ranges::any_of(
            texts, [](const QString& text) { return net::hasControls(text.toUtf8()); });
    };
    const Impersonation& as = user.impersonation;
    const bool extra =
        std::ranges::any_of(as.extra, [&](const auto& entry) { return anySpoilt(entry.second); });
    return isSpoilt(user.token)            ? QStringLiteral("token")
           : isSpoilt(user.password)       ? QStringLiteral("password")
           : anySpoilt({user.userName})    ? QStringLiteral("username")
           : anySpoilt({as.user, as.uid})  ? QStringLiteral("as")
           : anySpoilt(as.groups) || extra ? QStringLiteral("as-groups/as-user-extra")
                                           : QString();
}

/// Resolves the parts of one context; stops at the first error.
class Resolution {
public:
    Resolution(const KubeContext& context, const KubeCluster& cluster, const KubeUser& user)
        : m_cluster(cluster)
        , m_user(user)
    {
        m_out.context = context.name;
        m_out.cluster = cluster.name;
        m_out.user = user.name;
        m_out.nameSpace = context.usedNamespace();
        m_out.tlsServerName = cluster.tlsServerName;
        m_out.identity = user;
        // Otherwise a misspelt authority or certificate field would only show up when connecting.
        m_out.warnings = context.notes + cluster.notes + user.notes;
    }

    [[nodiscard]] Result<ResolvedContext> run()
    {
        return address()
            .and_then([this] { return trust(); })
            .and_then([this] { return methods(); })
            .and_then([this] { return certificate(); })
            .and_then([this] { return plugin(); })
            .and_then([this] { return impersonation(); })
            .map([this] {
                tellPlugin();
                return std::move(m_out);
            });
    }

private:
    [[nodiscard]] Result<void> refuseUser(const Place& place, const Text& what,
                                          const Text& cure) const
    {
        return fail(kubeconfigError(place, Text::tr("user %1: %2").arg(m_user.name, what), cure));
    }

    void warnOfBoth(const Material& material, const QString& field)
    {
        if (material.data && !material.path.isEmpty()) {
            m_out.warnings.append(Text::tr("%1: both %2 and %2-data are set, so %2-data is used")
                                      .arg(material.place.text(), field));
        }
    }

    [[nodiscard]] Result<void> address()
    {
        const auto server = serverOf(m_cluster);
        if (!server) {
            return fail(server.error());
        }
        m_out.server = *server;
        if (isGateway(m_out.server)) {
            m_out.warnings.append(
                Text::tr("%1 is a gateway in front of the cluster. With several control-plane "
                         "nodes, Quorate cannot tell which of them have a working etcd. To see "
                         "that, use a kubeconfig that points directly to the cluster's API server")
                    .arg(m_out.server.toString()));
        }
        QUrl named;
        named.setHost(m_cluster.tlsServerName);
        if (named.host().isEmpty() != m_cluster.tlsServerName.isEmpty()) {
            return fail(
                kubeconfigError(m_cluster.place,
                                Text::tr("cluster %1: tls-server-name is not a valid host name")
                                    .arg(m_cluster.name),
                                Text::tr("Use a name from the server's certificate")));
        }
        if (m_cluster.proxy.isEmpty()) {
            return {};
        }
        m_out.proxy = QUrl(m_cluster.proxy, QUrl::StrictMode);
        if (const auto proxy = proxyFrom(m_out.proxy); !proxy) {
            return fail(placed(proxy.error(), m_cluster.proxyPlace,
                               Text::tr("cluster %1").arg(m_cluster.name)));
        }
        return {};
    }

    [[nodiscard]] Result<void> trust()
    {
        const QString field = QStringLiteral("certificate-authority");
        const Material& material = m_cluster.authority;
        warnOfBoth(material, field);
        if (material.isEmpty()) {
            m_out.trust.pinNeeded = m_cluster.skipTlsVerify;
            if (m_cluster.skipTlsVerify) {
                m_out.warnings.append(Text::tr(
                    "The kubeconfig disables certificate verification (insecure-skip-tls-verify). "
                    "You must review and accept the server's certificate once"));
            }
            return {};
        }
        const Text owner = Text::tr("cluster %1: %2").arg(m_cluster.name, field);
        if (m_cluster.skipTlsVerify) {
            return fail(kubeconfigError(
                material.place, Text::tr("%1: conflicts with insecure-skip-tls-verify").arg(owner),
                Text::tr("Remove insecure-skip-tls-verify")));
        }
        const auto pem = material.bytes(owner);
        if (!pem) {
            return fail(pem.error());
        }
        m_out.trust.authorities = QSslCertificate::fromData((*pem)->reveal(), QSsl::Pem);
        if (m_out.trust.authorities.isEmpty()) {
            return fail(kubeconfigError(
                material.place, Text::tr("%1: contains no certificate in PEM format").arg(owner),
                Text::tr("Use a file that starts with -----BEGIN CERTIFICATE-----")));
        }
        m_out.execCluster.authorityPem = (*pem)->reveal();
        return {};
    }

    [[nodiscard]] Result<void> methods()
    {
        if (m_user.authProvider == QLatin1String("oidc")) {
            if (!m_user.token) {
                return refuseUser(m_user.place,
                                  Text::tr("the auth-provider \"oidc\" has no id-token yet"),
                                  Text::tr("Run any kubectl command to fetch one"));
            }
            // A refresh token may be valid only once, so using it here would sign kubectl out.
            m_out.warnings.append(Text::tr(
                "Quorate does not refresh the OIDC id-token. When it expires, run any kubectl "
                "command and reconnect, or use an exec plug-in such as kubelogin"));
        } else if (!m_user.authProvider.isEmpty()) {
            return refuseUser(
                m_user.place,
                Text::tr("the auth-provider \"%1\" is no longer supported by Kubernetes clients")
                    .arg(m_user.authProvider.left(60)),
                Text::tr("Use your provider's exec plug-in instead, such as gke-gcloud-auth-plugin "
                         "or kubelogin"));
        }
        if (const QString spoilt = spoiltByControls(m_user); !spoilt.isEmpty()) {
            return refuseUser(
                m_user.place,
                Text::tr("%1 contains a line break or another control character").arg(spoilt),
                Text::tr("Write the value on one line. In YAML, \"|\" keeps the final line break"));
        }
        const bool basic = !m_user.userName.isEmpty() || m_user.password;
        if (m_user.token && basic) {
            return refuseUser(m_user.place, Text::tr("both a token and a password are set"),
                              Text::tr("Remove one of them"));
        }
        if (m_user.token && !m_user.tokenFile.isEmpty()) {
            m_out.warnings.append(Text::tr("%1: user %2 has both token and tokenFile. The file is "
                                           "used as long as it is readable")
                                      .arg(m_user.place.text(), m_user.name));
        }
        if (!m_user.tokenFile.isEmpty() && !m_user.token) {
            Material file;
            file.path = m_user.tokenFile;
            file.place = m_user.place;
            const auto read = file.bytes(Text::tr("user %1: tokenFile").arg(m_user.name));
            return read ? Result<void>() : fail(read.error());
        }
        return {};
    }

    [[nodiscard]] Result<void> certificate()
    {
        if (m_user.certificate.isEmpty()) {
            return {};
        }
        warnOfBoth(m_user.certificate, QStringLiteral("client-certificate"));
        warnOfBoth(m_user.key, QStringLiteral("client-key"));
        if (m_user.key.isEmpty()) {
            return refuseUser(m_user.certificate.place,
                              Text::tr("client-certificate is set, but client-key is missing"),
                              Text::tr("Add client-key or client-key-data"));
        }
        const Text owner = Text::tr("user %1").arg(m_user.name);
        const auto pem =
            m_user.certificate.bytes(Text::layout("%1: client-certificate").arg(owner));
        if (!pem) {
            return fail(pem.error());
        }
        const auto key = m_user.key.bytes(Text::layout("%1: client-key").arg(owner));
        if (!key) {
            return fail(key.error());
        }
        if (const auto read = readClientIdentity(**pem, **key); !read) {
            const bool ofKey = read.error().code == QLatin1String("bad-client-key");
            return fail(
                placed(read.error(), ofKey ? m_user.key.place : m_user.certificate.place, owner));
        }
        return {};
    }

    [[nodiscard]] Result<void> plugin()
    {
        if (!m_user.exec) {
            return {};
        }
        const ExecSpec& exec = *m_user.exec;
        const QString& mode = exec.interactiveMode;
        if (exec.command.isEmpty()) {
            return refuseUser(exec.place, Text::tr("the exec plug-in has no command"),
                              Text::tr("Specify the program in exec.command"));
        }
        if (exec.apiVersion != QLatin1String("client.authentication.k8s.io/v1")
            && exec.apiVersion != QLatin1String("client.authentication.k8s.io/v1beta1")) {
            return refuseUser(
                exec.place,
                exec.apiVersion.isEmpty()
                    ? Text::tr("the exec plug-in has no apiVersion")
                    : Text::tr("the exec plug-in's apiVersion \"%1\" is not supported")
                          .arg(exec.apiVersion.left(80)),
                Text::tr("Set exec.apiVersion to client.authentication.k8s.io/v1 or "
                         "client.authentication.k8s.io/v1beta1, whichever the plug-in supports"));
        }
        if (mode.isEmpty() && exec.apiVersion.endsWith(QLatin1String("/v1"))) {
            return refuseUser(exec.place, Text::tr("the exec plug-in has no interactiveMode"),
                              Text::tr("Set exec.interactiveMode to Never or IfAvailable"));
        }
        if (!QStringList({QString(), QStringLiteral("Never"), QStringLiteral("IfAvailable"),
                          QStringLiteral("Always")})
                 .contains(mode)) {
            return refuseUser(exec.place,
                              Text::tr("the exec plug-in's interactiveMode \"%1\" is not valid")
                                  .arg(mode.left(60)),
                              Text::tr("Use Never, IfAvailable or Always"));
        }
        return {};
    }

    [[nodiscard]] Result<void> impersonation()
    {
        const Impersonation& as = m_user.impersonation;
        if (as.user.isEmpty() && (!as.uid.isEmpty() || !as.groups.isEmpty() || !as.extra.empty())) {
            return refuseUser(
                m_user.place,
                Text::tr("as-uid, as-groups and as-user-extra require a user to impersonate"),
                Text::tr("Add the field \"as\""));
        }
        return {};
    }

    void tellPlugin()
    {
        ExecCluster& told = m_out.execCluster;
        told.server = m_cluster.server;
        told.tlsServerName = m_cluster.tlsServerName;
        told.skipTlsVerify = m_cluster.skipTlsVerify;
        told.proxy = m_cluster.proxy;
        told.config = m_cluster.execConfig;
    }

    const KubeCluster& m_cluster;
    const KubeUser& m_user;
    ResolvedContext m_out;
};

} // namespace

Result<ResolvedContext> resolveContext(const KubeContext& context, const KubeCluster& cluster,
                                       const KubeUser& user)
{
    return Resolution(context, cluster, user).run();
}

} // namespace quorate::platform::kubernetes
