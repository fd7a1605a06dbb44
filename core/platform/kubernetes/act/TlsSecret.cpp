// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/TlsSecret.h"

#include "core/base/Json.h"
#include "core/platform/kubernetes/client/Fields.h"
#include "core/platform/kubernetes/client/KubeStatus.h"

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

bool isBase64(char byte)
{
    return (byte >= 'A' && byte <= 'Z') || (byte >= 'a' && byte <= 'z')
           || (byte >= '0' && byte <= '9') || byte == '+' || byte == '/' || byte == '=';
}

/// Blanks every "tls.key" value, including those in escaped JSON; returns the first.
Secret takeKey(QByteArray& body)
{
    constexpr QByteArrayView name = "tls.key";
    constexpr QByteArrayView between = "\\\": \t\r\n";
    Secret first;
    char* const bytes = body.data();
    for (qsizetype at = body.indexOf(name); at >= 0; at = body.indexOf(name, at)) {
        at += name.size();
        while (at < body.size() && between.contains(bytes[at])) {
            ++at;
        }
        const qsizetype begin = at;
        while (at < body.size() && isBase64(bytes[at])) {
            ++at;
        }
        if (first.isEmpty()) {
            first =
                Secret(QByteArray::fromBase64(QByteArray::fromRawData(bytes + begin, at - begin)));
        }
        std::fill(bytes + begin, bytes + at, 'A');
    }
    return first;
}

} // namespace

Result<TlsSecret> takeTlsSecret(QByteArray& body)
{
    TlsSecret out;
    Secret key = takeKey(body);
    const auto object = parseJsonObject(body, kKubeJson);
    wipeBytes(body);
    if (!object) {
        return fail(object.error());
    }
    const Meta meta = metaOf(*object);
    out.nameSpace = meta.nameSpace;
    out.name = meta.name;
    out.version = meta.resourceVersion;
    // Not textOf, which truncates long strings.
    out.chainPem = QByteArray::fromBase64(
        objectOf(*object, "data").value(QLatin1String("tls.crt")).toString().toLatin1());
    if (key.isEmpty() || out.chainPem.isEmpty() || out.name.isEmpty()) {
        return fail(
            ErrorKind::Protocol, QStringLiteral("bad-secret"),
            Text::tr("The secret %1/%2 does not contain both a certificate and a private key")
                .arg(out.nameSpace, out.name),
            Text::tr("Choose a secret of type kubernetes.io/tls"));
    }
    out.keyPem = std::make_shared<const Secret>(std::move(key));
    return out;
}

QByteArray exchangePatch(const CertificateExchange& exchange)
{
    QByteArray key = exchange.keyPem->reveal().toBase64();
    const QByteArray chain = exchange.chainPem.toBase64();
    QByteArray patch;
    patch.reserve(key.size() + chain.size() + exchange.version.size() + 200); // never reallocate
    patch += "{\"metadata\":{\"resourceVersion\":\"" + exchange.version.toLatin1()
             + "\"},\"data\":{\"tls.crt\":\"";
    patch += chain;
    patch += "\",\"tls.key\":\"";
    patch += key;
    patch += "\"}}";
    wipeBytes(key);
    return patch;
}

} // namespace quorate::platform::kubernetes
