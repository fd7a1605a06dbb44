// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Secret.h"
#include "core/net/HttpRoute.h"

#include <QJsonValue>
#include <QStringList>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace quorate::platform::kubernetes {

using SecretPtr = std::shared_ptr<const Secret>;

/// A position in a file, for errors: "FILE:LINE:COLUMN".
struct Place {
    QString file;
    int line = 0;
    int column = 0;
    [[nodiscard]] QString text() const;
};
/// Validation error "FILE:LINE:COLUMN: WHAT" with its cure; code "bad-kubeconfig".
Error kubeconfigError(const Place& place, const Text& what, const Text& cure);

/// Bytes embedded in the kubeconfig, or stored in a file that it names (`path` is absolute). `data`
/// takes precedence.
struct Material {
    SecretPtr data;
    QString path;
    Place place;
    [[nodiscard]] bool isEmpty() const { return !data && path.isEmpty(); }
    /// Returns the bytes. Reads at most KubeconfigLimits::kMaterialBytesMax from the file.
    [[nodiscard]] Result<SecretPtr> bytes(const Text& what) const;
};

/// A credential plug-in: a program that prints an ExecCredential.
struct ExecSpec {
    QString apiVersion; ///< client.authentication.k8s.io/v1 or /v1beta1
    QString command;    ///< a name for the search path, or an absolute path
    QStringList arguments;
    std::vector<std::pair<QString, SecretPtr>> environment;
    QString installHint;
    QString interactiveMode; ///< as written: Never, IfAvailable, Always or nothing
    bool provideClusterInfo = false;
    Place place;
};

/// The cluster information passed to a plug-in that asks for it.
struct ExecCluster {
    QString server;
    QString tlsServerName;
    bool skipTlsVerify = false;
    QByteArray authorityPem;
    QString proxy;
    QJsonValue config;
};

/// Acting as somebody else: becomes Impersonate-… headers.
struct Impersonation {
    QString user;
    QString uid;
    QStringList groups;
    std::vector<std::pair<QString, QStringList>> extra;
};

/// Our identity for the API server: a certificate, and at most one other method. Their order of
/// precedence is token file, token, user and password, plug-in.
struct KubeUser {
    QString name;
    Place place;
    Material certificate;
    Material key;
    SecretPtr token;
    QString tokenFile; ///< re-read when it changes, and at least once a minute
    QString userName;
    SecretPtr password;
    std::optional<ExecSpec> exec;
    QString authProvider; ///< only "oidc" is accepted; its id-token is in `token`
    Impersonation impersonation;
    TextList notes; ///< about ignored fields
};

/// Reads a certificate chain and its private key (PEM; RSA, EC or Ed25519; PKCS#1, PKCS#8 or SEC1)
/// and checks that they belong together. Validation errors "bad-client-certificate",
/// "bad-client-key", "client-key-mismatch".
[[nodiscard]] Result<net::ClientIdentity> readClientIdentity(const Secret& certificatePem,
                                                             const Secret& keyPem);

} // namespace quorate::platform::kubernetes
