// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Products.h"

#include "app/sandbox/ActivationFile.h"
#include "app/sandbox/Files.h"
#include "core/base/Version.h"

#include <algorithm>

namespace quorate::sandbox {

namespace {

constexpr qsizetype kActivationFilesMax = 20; ///< per request
const QString kActivations = QStringLiteral("activations");
const QString kTrusted = QStringLiteral("trusted"); ///< SHA-256 → PEM

struct ShippedProduct {
    const char* product;
    const char* title;
    const char* kind;
};
/// The products on a newly installed MSS node. Source: docs/domain.md.
constexpr ShippedProduct kShipped[] = {
    {"management_and_security_server", "Management and Security Server", "base"},
    {"host_access_for_the_cloud", "Host Access for the Cloud", "base"},
    {"automated_signon_for_mainframe", "Automated Sign-On for Mainframe", "add-on"}};

QJsonObject activationEntry(const ActivationManifest& manifest, const QByteArray& content,
                            TimePoint now)
{
    return {{QStringLiteral("id"), manifest.fileName()},
            {QStringLiteral("product"), manifest.product},
            {QStringLiteral("title"), manifest.title},
            {QStringLiteral("version"), manifest.version},
            {QStringLiteral("kind"), manifest.kind},
            {QStringLiteral("validUntil"), manifest.validUntil.isEmpty()
                                               ? QJsonValue(QJsonValue::Null)
                                               : QJsonValue(manifest.validUntil)},
            {QStringLiteral("sizeBytes"), content.size()},
            {QStringLiteral("sha256"), sha256Hex(content)},
            {QStringLiteral("installedAt"), toIso(now)},
            {QStringLiteral("content"), QString::fromLatin1(content.toBase64())}};
}

QString textOf(const QJsonValue& entry, const char* key)
{
    return entry.toObject().value(QLatin1String(key)).toString();
}

Version versionOf(const QJsonValue& entry)
{
    return Version::parse(textOf(entry, "version")).value_or(Version());
}

bool hasBase(const QJsonObject& activations)
{
    return std::any_of(activations.begin(), activations.end(), [](const QJsonValue& entry) {
        return textOf(entry, "kind") == QLatin1String("base");
    });
}

/// Returns the activations with `file` added, or the reason for rejecting it.
Result<QJsonObject> withFile(QJsonObject activations, const QJsonObject& file, TimePoint now)
{
    const QString name = textOf(file, "name");
    const QByteArray content = QByteArray::fromBase64(textOf(file, "content").toLatin1());
    const Result<ActivationManifest> manifest = readActivationText(name, content);
    if (!manifest) {
        return fail(manifest.error());
    }
    if (manifest->system != QLatin1String("mss")) {
        return refuse(409, "activation-foreign",
                      QStringLiteral("%1 is for the system %2").arg(name, manifest->system));
    }
    const Result<TimePoint> until = fromIso(manifest->validUntil);
    if (until && *until <= now) {
        return refuse(409, "activation-expired",
                      QStringLiteral("%1 expired on %2").arg(name, manifest->validUntil));
    }
    const Version version = Version::parse(manifest->version).value_or(Version());
    for (const QJsonValue& entry : std::as_const(activations)) {
        if (textOf(entry, "product") == manifest->product && version <= versionOf(entry)) {
            const bool same = version == versionOf(entry);
            return refuse(
                409, same ? "activation-known" : "activation-older",
                QStringLiteral("%1 is already installed").arg(same ? name : textOf(entry, "id")));
        }
    }
    activations.insert(name, activationEntry(*manifest, content, now));
    return activations;
}

Result<QJsonObject> withFiles(QJsonObject activations, const QJsonArray& files, TimePoint now)
{
    if (files.isEmpty() || files.size() > kActivationFilesMax) {
        return refuse(400, "body-invalid", QStringLiteral("files: 1 to 20 are needed"));
    }
    for (const QJsonValue& file : files) {
        Result<QJsonObject> more = withFile(std::move(activations), file.toObject(), now);
        if (!more) {
            return more;
        }
        activations = *std::move(more);
    }
    if (!hasBase(activations)) {
        return refuse(409, "base-product-missing",
                      QStringLiteral("An add-on needs its base product; install that file too"));
    }
    return activations;
}

} // namespace

QJsonObject Products::activationMap() const
{
    if (m_host.record.extra.contains(kActivations) || !m_host.isMss()) {
        return m_host.record.extra.value(kActivations).toObject();
    }
    QJsonObject shipped;
    for (const ShippedProduct& product : kShipped) {
        ActivationManifest manifest;
        manifest.product = QLatin1String(product.product);
        manifest.title = QLatin1String(product.title);
        manifest.kind = QLatin1String(product.kind);
        manifest.version = m_host.settings.version;
        shipped.insert(manifest.fileName(),
                       activationEntry(manifest, activationText(manifest), TimePoint{}));
    }
    return shipped;
}

QString Products::productsTag() const
{
    QStringList files = activationMap().keys();
    files.append(m_host.record.version);
    return sha256Hex(files.join(QLatin1Char('\n')).toUtf8()).left(16);
}

std::vector<QJsonObject> Products::activations() const
{
    const std::lock_guard lock(m_host.mutex);
    std::vector<QJsonObject> list;
    for (const QJsonValue& entry : activationMap()) {
        QJsonObject shown = entry.toObject();
        shown.remove(QStringLiteral("content"));
        const QString file = textOf(entry, "id");
        const bool starting =
            std::any_of(m_host.record.operations.begin(), m_host.record.operations.end(),
                        [&](const Operation& each) {
                            return each.running() && each.kind == QLatin1String("activate")
                                   && each.subject.split(QLatin1Char(' ')).contains(file);
                        });
        shown.insert(QStringLiteral("answers"), !starting);
        list.push_back(shown);
    }
    return list;
}

std::optional<QByteArray> Products::activationContent(const QString& file) const
{
    const std::lock_guard lock(m_host.mutex);
    const QJsonObject entry = activationMap().value(file).toObject();
    return entry.isEmpty()
               ? std::nullopt
               : std::optional(QByteArray::fromBase64(textOf(entry, "content").toLatin1()));
}

Result<void> Products::admitProduct(const QString& kind, const QString& subject,
                                    const QJsonObject& body) const
{
    const QJsonObject present = activationMap();
    if (kind == QLatin1String("activate")) {
        if (!m_host.isMss()) {
            return refuse(409, "activation-foreign",
                          QStringLiteral("This system has no activation files"));
        }
        const Result<QJsonObject> changed =
            withFiles(present, body.value(QStringLiteral("files")).toArray(), m_host.clock.now());
        return changed ? Result<void>() : fail(changed.error());
    }
    QJsonObject left = present;
    if (left.take(subject).isUndefined()) {
        return refuse(404, "activation-unknown",
                      QStringLiteral("There is no activation file %1").arg(subject));
    }
    if (!hasBase(left)) {
        return refuse(
            409, "base-product-needed",
            QStringLiteral("%1 is the only base product on this node and cannot be removed")
                .arg(subject));
    }
    return {};
}

void Products::beginProduct(Operation& operation, const QJsonObject& body)
{
    if (operation.kind != QLatin1String("activate")) {
        return;
    }
    const QJsonArray files = body.value(QStringLiteral("files")).toArray();
    const Result<QJsonObject> changed = withFiles(activationMap(), files, m_host.clock.now());
    if (!changed) {
        return; // cannot happen: the files were just validated
    }
    QStringList names;
    for (const QJsonValue& file : files) {
        names.append(textOf(file, "name"));
    }
    operation.subject = names.join(QLatin1Char(' '));
    m_host.record.extra.insert(kActivations, *changed);
}

void Products::completeProduct(const Operation& operation)
{
    if (operation.kind == QLatin1String("deactivate")) {
        QJsonObject left = activationMap();
        left.remove(operation.subject);
        m_host.record.extra.insert(kActivations, left);
    }
}

void Products::addProductConditions(QJsonArray& list) const
{
    QStringList obsolete;
    const QJsonObject activations = activationMap();
    for (const QJsonValue& entry : activations) {
        for (const QJsonValue& other : activations) {
            if (textOf(entry, "product") == textOf(other, "product")
                && versionOf(entry) < versionOf(other)) {
                obsolete.append(textOf(entry, "id"));
            }
        }
    }
    if (!obsolete.isEmpty()) {
        list.append(QJsonObject{
            {QStringLiteral("id"), QStringLiteral("obsolete-activation")},
            {QStringLiteral("severity"), QStringLiteral("warning")},
            {QStringLiteral("text"), QStringLiteral("%1 is obsolete and may disconnect users")
                                         .arg(obsolete.join(QStringLiteral(", ")))}});
    }
}

std::vector<QJsonObject> Products::trustedCertificates() const
{
    const auto entry = [](const QString& id, const QString& pem) {
        return QJsonObject{{QStringLiteral("id"), id}, {QStringLiteral("certificate"), pem}};
    };
    std::vector<QJsonObject> list;
    const QByteArray own =
        readFile(m_host.settings.path(QStringLiteral("ca.pem"))).value_or(QByteArray());
    if (const auto authority = certificateFromPem(own)) {
        list.push_back(entry(fingerprint(authority->get()), QString::fromLatin1(own)));
    }
    const std::lock_guard lock(m_host.mutex);
    const QJsonObject told = m_host.record.extra.value(kTrusted).toObject();
    for (auto each = told.begin(); each != told.end(); ++each) {
        list.push_back(entry(each.key(), each.value().toString()));
    }
    return list;
}

Result<void> Products::trust(const QJsonArray& certificates)
{
    const std::lock_guard lock(m_host.mutex);
    QJsonObject told = m_host.record.extra.value(kTrusted).toObject();
    for (const QJsonValue& each : certificates) {
        const auto read = certificateFromPem(each.toString().toLatin1());
        if (!read) {
            return refuse(422, "certificate-invalid", QStringLiteral("This is not a certificate"));
        }
        told.insert(fingerprint(read->get()), each);
    }
    m_host.record.extra.insert(kTrusted, told);
    m_host.save();
    return {};
}

} // namespace quorate::sandbox
