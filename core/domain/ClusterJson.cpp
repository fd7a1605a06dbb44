// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterJson.h"

#include <QJsonArray>

namespace quorate {
namespace {

void addSettings(QJsonObject& object, const Variables& given)
{
    QJsonObject settings;
    for (const auto& [id, value] : given) {
        settings.insert(id, value);
    }
    if (!settings.isEmpty()) {
        object.insert(QStringLiteral("settings"), settings);
    }
}

} // namespace

QJsonObject clusterJson(const ClusterFile& file)
{
    // A file with practice settings must have the practice environment. The operator may choose
    // another, which the store keeps apart.
    const Environment environment = file.practice ? Environment::Practice : file.environment;
    QJsonArray nodes;
    for (const ClusterFileNode& node : file.nodes) {
        QJsonObject entry{{QStringLiteral("id"), node.id.value},
                          {QStringLiteral("name"), node.name},
                          {QStringLiteral("address"), node.address.toString(QUrl::FullyEncoded)}};
        addSettings(entry, node.settings);
        nodes.append(entry);
    }
    QJsonObject object{{QStringLiteral("format"), QStringLiteral("quorate-cluster/1")},
                       {QStringLiteral("name"), file.name},
                       {QStringLiteral("system"), toString(file.system)},
                       {QStringLiteral("platform"), file.platform},
                       {QStringLiteral("environment"), toString(environment)},
                       {QStringLiteral("nodes"), nodes}};
    if (!file.id.isEmpty()) {
        object.insert(QStringLiteral("id"), file.id.value);
    }
    if (!file.caPem.isEmpty()) {
        object.insert(QStringLiteral("ca"), QString::fromUtf8(file.caPem));
    }
    if (!file.publisherName.isEmpty() || !file.publisherCertificate.isEmpty()) {
        object.insert(QStringLiteral("publisher"),
                      QJsonObject{{QStringLiteral("name"), file.publisherName},
                                  {QStringLiteral("certificate"),
                                   QString::fromUtf8(file.publisherCertificate)}});
    }
    if (!file.sshConfig.isEmpty()) {
        object.insert(QStringLiteral("sshConfig"), file.sshConfig);
    }
    addSettings(object, file.settings);
    if (!file.excludedPackages.isEmpty()) {
        object.insert(QStringLiteral("excludedPackages"),
                      QJsonArray::fromStringList(file.excludedPackages));
    }
    if (file.practice) {
        QJsonObject practice{{QStringLiteral("speed"), file.practice->speed}};
        if (!file.practice->credentialsFile.isEmpty()) {
            practice.insert(QStringLiteral("credentials"), file.practice->credentialsFile);
        }
        object.insert(QStringLiteral("practice"), practice);
    }
    return object;
}

} // namespace quorate
