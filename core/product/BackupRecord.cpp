// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/BackupRecord.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"

#include <QDateTime>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::product {
namespace {

constexpr qint64 kRecordBytesMax = 64LL * 1024;

QString recordPath(const Backup& backup) { return backup.path + QLatin1String(".json"); }

} // namespace

Result<void> saveRecord(const Backup& backup)
{
    QJsonObject record{{QStringLiteral("hosts"), QJsonArray::fromStringList(backup.origin.hosts)},
                       {QStringLiteral("cluster"), backup.origin.name},
                       {QStringLiteral("system"), backup.origin.system},
                       {QStringLiteral("clusterId"), backup.origin.clusterKey},
                       {QStringLiteral("node"), backup.node.value},
                       {QStringLiteral("createdAt"), toIso(backup.createdAt)},
                       {QStringLiteral("version"), backup.version.toString()},
                       {QStringLiteral("sizeBytes"), backup.sizeBytes},
                       {QStringLiteral("sha256"), QString::fromLatin1(backup.sha256.toHex())}};
    if (backup.lastTest) {
        record[u"testedAt"] = toIso(backup.lastTest->at);
        record[u"testPassed"] = backup.lastTest->hasPassed;
        record[u"testResult"] = backup.lastTest->result;
    }
    return saveFile(recordPath(backup), QJsonDocument(record).toJson());
}

Backup withRecord(Backup backup)
{
    if (backup.path.isEmpty()) {
        return backup;
    }
    const QByteArray text =
        readPlainFile(recordPath(backup), kRecordBytesMax).value_or(QByteArray());
    const QJsonObject record = QJsonDocument::fromJson(text).object();
    const auto createdAt = fromIso(record[u"createdAt"].toString());
    if (!createdAt) {
        return backup;
    }
    backup.createdAt = *createdAt;
    backup.origin = {record[u"hosts"].toVariant().toStringList(), record[u"cluster"].toString(),
                     record[u"system"].toString(), record[u"clusterId"].toString()};
    if (backup.node.isEmpty()) {
        backup.node.value = backup.nodeName = record[u"node"].toString();
    }
    backup.version = Version::parseVendor(record[u"version"].toString()).value_or(Version{});
    backup.sha256 = QByteArray::fromHex(record[u"sha256"].toString().toLatin1());
    backup.sizeBytes = record[u"sizeBytes"].toInteger();
    backup.complete = QFileInfo(backup.path).size() == backup.sizeBytes;
    if (const auto testedAt = fromIso(record[u"testedAt"].toString())) {
        backup.lastTest = {*testedAt, record[u"testPassed"].toBool(),
                           record[u"testResult"].toString()};
    }
    return backup;
}

Backup backupAt(const QString& path)
{
    const QFileInfo file(path);
    return withRecord({.id = file.fileName(),
                       .createdAt = TimePoint(Millis(file.lastModified().toMSecsSinceEpoch())),
                       .sizeBytes = file.size(),
                       .path = file.absoluteFilePath(),
                       .complete = file.size() > 0,
                       .isOnNode = false});
}

} // namespace quorate::product
