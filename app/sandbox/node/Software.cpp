// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Software.h"

#include "app/sandbox/Files.h"
#include "app/sandbox/PackageFile.h"
#include "core/base/Version.h"
#include "core/os/Os.h"

#include <QFile>

#include <algorithm>

namespace quorate::sandbox {

namespace {

/// CM needs 12 GB free in addition to the package (docs/domain.md).
constexpr qint64 kFreeBesidePackage = 12'000'000'000;

QJsonObject update(const char* id, const char* name, bool reboot, qint64 bytes)
{
    return {{QStringLiteral("id"), QLatin1String(id)},
            {QStringLiteral("name"), QLatin1String(name)},
            {QStringLiteral("rebootNeeded"), reboot},
            {QStringLiteral("sizeBytes"), bytes}};
}

bool contains(const QJsonArray& list, const QString& id)
{
    return std::any_of(list.begin(), list.end(), [&](const QJsonValue& value) {
        return value.toObject().value(QStringLiteral("id")).toString() == id;
    });
}

/// Only the next minor version, or patches of the same one.
bool isNextMinor(const Version& from, const Version& to)
{
    return from.major == to.major && (to.minor == from.minor || to.minor == from.minor + 1);
}

/// Makes sure that the bytes survive a power cut.
void syncFile(const QString& path)
{
    if (QFile file(path); file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly)) {
        (void)os::syncFile(file.handle());
    }
}

} // namespace

std::vector<QJsonObject> Software::packages() const
{
    const std::lock_guard lock(m_host.mutex);
    return valuesOf(m_host.record.packages);
}

QJsonObject Software::updates() const
{
    const std::lock_guard lock(m_host.mutex);
    return {{QStringLiteral("available"), m_host.record.updatesAvailable},
            {QStringLiteral("installed"), m_host.record.updatesInstalled},
            {QStringLiteral("rebootNeeded"), m_host.record.rebootNeeded},
            {QStringLiteral("checkedAt"), m_host.record.checkedAt}};
}

Result<QString> Software::stage(const QString& file, const QString& uploadId,
                                const QByteArray& sha256, const QByteArray& signature)
{
    syncFile(file);
    const std::lock_guard lock(m_host.mutex);
    const QJsonObject package = describePackage(file, uploadId, sha256, signature);
    const QString id = package.value(QStringLiteral("id")).toString();
    const QString kept = m_host.folder() + QStringLiteral("/packages/") + sha256Hex(id.toUtf8());
    QFile::remove(kept);
    if (!QFile::rename(file, kept)) {
        return refuse(500, "file-system", QStringLiteral("The package could not be stored"));
    }
    m_host.record.packages[id] = package;
    m_host.save();
    return id;
}

QJsonObject Software::describePackage(const QString& file, const QString& uploadId,
                                      const QByteArray& sha256, const QByteArray& signature) const
{
    const Result<Manifest> manifest = readManifest(file);
    const Result<void> verified = checkSignature(signature, sha256, m_host.publisher.get());
    QJsonObject package{{QStringLiteral("id"), QStringLiteral("upload-") + uploadId},
                        {QStringLiteral("name"), QStringLiteral("unknown")},
                        {QStringLiteral("version"), QStringLiteral("0.0.0")},
                        {QStringLiteral("system"), QStringLiteral("unknown")},
                        {QStringLiteral("from"), QJsonArray()}};
    if (manifest) {
        package = manifest->toJson();
        package.remove(QStringLiteral("payloadSizeBytes"));
        package.insert(QStringLiteral("id"), manifest->name + QLatin1Char('-') + manifest->version);
    }
    package.insert(QStringLiteral("sizeBytes"), QFile(file).size());
    package.insert(QStringLiteral("sha256"), QString::fromLatin1(sha256.toHex()));
    package.insert(QStringLiteral("verified"), manifest.has_value() && verified.has_value());
    package.insert(QStringLiteral("stagedAt"), toIso(m_host.clock.now()));
    if (!manifest || !verified) {
        const Error& error = !verified ? verified.error() : manifest.error();
        package.insert(QStringLiteral("problem"),
                       problemJson(422, error.code, error.message.english(),
                                   QStringLiteral("/api/v1/packages/uploads/") + uploadId));
    }
    return package;
}

Result<void> Software::admitUpgrade(const QString& packageId, const QJsonObject& body) const
{
    const auto found = m_host.record.packages.find(packageId);
    if (found == m_host.record.packages.end()) {
        return refuse(404, "package-unknown",
                      QStringLiteral("Package %1 is not staged on this node").arg(packageId));
    }
    const QJsonObject& package = found->second;
    if (!package.value(QStringLiteral("verified")).toBool()) {
        return refuse(409, "package-unverified", QStringLiteral("The package failed verification"));
    }
    if (!body.value(QStringLiteral("licenceAccepted")).toBool()) {
        return refuse(422, "licence-not-accepted", QStringLiteral("The licence must be accepted"));
    }
    const QString system = package.value(QStringLiteral("system")).toString();
    if (system != m_host.settings.system) {
        return refuse(409, "wrong-system", QStringLiteral("The package is for %1").arg(system));
    }
    const QString text = package.value(QStringLiteral("version")).toString();
    const Result<Version> target = Version::parse(text);
    const Result<Version> running = Version::parse(m_host.record.version);
    if (!target || !running || *target <= *running) {
        return refuse(409, "not-newer",
                      QStringLiteral("%1 is already running, and %2 is not newer")
                          .arg(m_host.record.version, text));
    }
    bool supported = m_host.isMss() || isNextMinor(*running, *target);
    bool listed = false;
    for (const QJsonValue& range : package.value(QStringLiteral("from")).toArray()) {
        listed = listed || matches(range.toString(), *running).value_or(false);
    }
    supported = supported && listed;
    if (!supported) {
        return refuse(409, "unsupported-path",
                      QStringLiteral("A direct upgrade from %1 to %2 is not supported")
                          .arg(m_host.record.version, text));
    }
    if (m_host.faults.has(fault::kDiskFull)
        || (!m_host.isMss() && m_host.diskFree() < kFreeBesidePackage)) {
        return refuse(409, "disk-full", QStringLiteral("Not enough free space for the upgrade"));
    }
    return {};
}

void Software::completeUpgrade(Operation& operation, TimePoint now)
{
    const auto found = m_host.record.packages.find(operation.subject);
    if (found == m_host.record.packages.end() || m_host.faults.has(fault::kDiskFull)) {
        m_host.record.verification = QStringLiteral("none");
        failOperation(operation, QStringLiteral("disk-full"),
                      QStringLiteral("The disk filled up during the upgrade"), now);
        return;
    }
    const QJsonObject& package = found->second;
    m_host.record.pendingVersion = package.value(QStringLiteral("version")).toString();
    m_host.record.rebootNeeded = true;
    m_host.record.verification = m_host.faults.has(fault::kVerifyFails) ? QStringLiteral("failed")
                                                                        : QStringLiteral("passed");
    m_host.record.installedPackage =
        QJsonObject{{QStringLiteral("id"), operation.subject},
                    {QStringLiteral("name"), package.value(QStringLiteral("name"))},
                    {QStringLiteral("version"), m_host.record.pendingVersion},
                    {QStringLiteral("installedAt"), toIso(now)}};
    operation.message =
        QStringLiteral("%1 is installed; a restart is needed").arg(m_host.record.pendingVersion);
}

void Software::completeCheck(TimePoint now)
{
    m_host.record.checkedAt = toIso(now);
    m_host.record.updatesAvailable = {};
    if (!m_host.isMss()) {
        return; // the key manager has no online updates
    }
    const auto offer = [&](const QJsonObject& found) {
        if (!contains(m_host.record.updatesInstalled,
                      found.value(QStringLiteral("id")).toString())) {
            m_host.record.updatesAvailable.append(found);
        }
    };
    offer(update("base-libraries-1", "Security fixes for base libraries", false, 48'000'000));
    offer(update("kernel-1", "Kernel security fixes", true, 96'000'000));
    if (m_host.record.upgradedOnce) {
        offer(update("after-upgrade-1", "Fixes for the new version", false, 12'000'000));
    }
}

void Software::completeUpdates(TimePoint now)
{
    for (const QJsonValue& value : m_host.record.updatesAvailable) {
        QJsonObject installed = value.toObject();
        m_host.record.rebootNeeded =
            m_host.record.rebootNeeded || installed.value(QStringLiteral("rebootNeeded")).toBool();
        installed.insert(QStringLiteral("installedAt"), toIso(now));
        m_host.record.updatesInstalled.append(installed);
    }
    m_host.record.updatesAvailable = {};
}

} // namespace quorate::sandbox
