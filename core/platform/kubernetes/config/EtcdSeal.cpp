// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/EtcdSeal.h"

#include "core/base/PlainFile.h"
#include "core/platform/kubernetes/config/Kubeconfig.h"

#include <array>

namespace quorate::platform::kubernetes {
namespace {

constexpr char kFormat[] = "quorate-etcd/1"; ///< line 1; then each PEM on its own line, in base64

[[nodiscard]] Result<SecretPtr> readPem(const QString& path, const Text& what)
{
    auto pem = readPlainFile(path, KubeconfigLimits::kMaterialBytesMax);
    if (!pem) {
        return fail(ErrorKind::Validation, QStringLiteral("etcd-file"),
                    Text::layout("%1: %2").arg(what, pem.error().message), pem.error().cure);
    }
    return std::make_shared<const Secret>(*std::move(pem));
}

Error badSeal()
{
    return makeError(ErrorKind::Validation, QStringLiteral("bad-etcd-seal"),
                     Text::tr("The etcd credentials in the keychain cannot be read"),
                     Text::tr("Reconnect the cluster with an etcd client certificate, its private "
                              "key and the etcd CA certificate"));
}

} // namespace

Result<EtcdPems> readEtcdPems(const QString& certificate, const QString& key,
                              const QString& authority)
{
    auto certificatePem = readPem(certificate, Text::tr("etcd client certificate"));
    auto keyPem = readPem(key, Text::tr("etcd private key"));
    auto authorityPem = readPem(authority, Text::tr("etcd CA certificate"));
    for (const auto* one : {&certificatePem, &keyPem, &authorityPem}) {
        if (!*one) {
            return fail(one->error());
        }
    }
    return EtcdPems{*certificatePem, *keyPem, *authorityPem};
}

Result<EtcdAccess> etcdAccess(const EtcdPems& pems)
{
    auto identity = readClientIdentity(*pems.certificate, *pems.key);
    if (!identity) {
        return fail(std::move(identity).error());
    }
    EtcdAccess access;
    access.identity = *std::move(identity);
    access.trust.authorities = QSslCertificate::fromData(pems.authority->reveal(), QSsl::Pem);
    if (access.trust.authorities.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-etcd-authority"),
                    Text::tr("The etcd CA file contains no certificate in PEM format"),
                    Text::tr("With kubeadm, use /etc/kubernetes/pki/etcd/ca.crt"));
    }
    return access;
}

Secret sealEtcd(const EtcdPems& pems)
{
    const std::array parts{&pems.certificate, &pems.key, &pems.authority};
    QByteArray out;
    qsizetype room = qsizetype(sizeof kFormat);
    for (const SecretPtr* part : parts) {
        room += (*part)->reveal().size() * 4 / 3 + 8;
    }
    out.reserve(room); // a reallocation would leave a copy of the key behind
    out.append(kFormat);
    for (const SecretPtr* part : parts) {
        QByteArray encoded = (*part)->reveal().toBase64();
        out.append('\n').append(encoded);
        wipeBytes(encoded);
    }
    return Secret(std::move(out));
}

Result<EtcdAccess> openEtcd(const Secret& sealed)
{
    QList<QByteArray> lines = sealed.reveal().split('\n');
    if (lines.size() != 4 || lines.front() != kFormat) {
        return fail(badSeal());
    }
    const auto take = [&lines](int index) {
        auto part = std::make_shared<const Secret>(QByteArray::fromBase64(lines[index]));
        wipeBytes(lines[index]);
        return part;
    };
    const EtcdPems pems{take(1), take(2), take(3)};
    auto access = etcdAccess(pems);
    if (!access) {
        return fail(badSeal());
    }
    return access;
}

} // namespace quorate::platform::kubernetes
