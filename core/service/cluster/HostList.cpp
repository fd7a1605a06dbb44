// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/HostList.h"

#include "core/base/PlainFile.h"
#include "core/base/TypedAddress.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/Account.h"
#include "core/system/Findings.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSslCertificate>

namespace quorate::service {
namespace {

/// The host of a console's address, as it is pasted from a browser. Its port is not that of SSH.
QString withoutWebParts(const QString& typed, const systems::Definition& definition)
{
    const QUrl url(typed.trimmed());
    const bool isWeb =
        url.isValid() && url.scheme() == QLatin1String("https") && !typed.contains(u'@');
    return !isWeb ? typed
                  : url.adjusted(definition.shell == systems::Shell::None ? QUrl::None
                                                                          : QUrl::RemovePort)
                        .authority();
}

Result<void> checkSecrets(const systems::Definition& definition, const HostList& list)
{
    for (const auto& [id, value] : list.secrets) {
        const auto setting = std::ranges::find(definition.settings, id, &systems::Setting::id);
        if (setting == definition.settings.end() || !setting->isSecret) {
            return fail(ErrorKind::Validation, QStringLiteral("setting-unknown"),
                        Text::tr("The system %1 has no secret \"%2\"").arg(definition.id, id),
                        Text::tr("Connect without it"));
        }
    }
    return {};
}

Result<QJsonObject> checkedSettings(const systems::Definition& definition, const Variables& given)
{
    QJsonObject settings;
    for (const auto& [id, value] : given) {
        settings[id] = value;
    }
    return systems::settingVariables(definition, given).map([&settings](const Variables&) {
        return settings;
    });
}

/// The cluster's settings, with each host that they name as its ID.
Result<Variables> withListedHosts(const systems::Definition& definition, const HostList& list)
{
    Variables settings = list.settings;
    for (const systems::Setting& setting : definition.settings) {
        const auto given = settings.find(setting.id);
        if (!setting.isHost || given == settings.end() || given->second.isEmpty()) {
            continue;
        }
        const auto nodes = nodesOfHosts(definition, list);
        if (!nodes) {
            return fail(nodes.error());
        }
        const auto index = findHost(*nodes, withoutWebParts(given->second, definition));
        if (!index) {
            return fail(
                ErrorKind::Validation, QStringLiteral("bad-setting"),
                Text::tr("Invalid setting \"%1\": %2").arg(setting.id, index.error().message),
                index.error().cure);
        }
        given->second = (*nodes)[*index].id.value;
    }
    return settings;
}

Result<QJsonArray> nodeEntries(const systems::Definition& definition, const HostList& list)
{
    auto nodes = nodesOfHosts(definition, list);
    if (!nodes) {
        return fail(nodes.error());
    }
    QJsonArray entries;
    for (ClusterFileNode& node : *nodes) {
        if (const auto given = list.hostSettings.find(node.id.value);
            given != list.hostSettings.end()) {
            node.settings.insert(given->second.begin(), given->second.end());
        }
        const auto settings = checkedSettings(definition, node.settings);
        if (!settings) {
            return fail(settings.error());
        }
        entries.append(
            QJsonObject{{QStringLiteral("id"), node.id.value},
                        {QStringLiteral("name"), node.name},
                        {QStringLiteral("address"), node.address.toString(QUrl::FullyEncoded)},
                        {QStringLiteral("settings"), *settings}});
    }
    return entries;
}

/// A cluster file may have given the node an id other than its host name.
void keepIdentity(ClusterFileNode& node, const std::vector<ClusterFileNode>& before)
{
    for (const ClusterFileNode& known : before) {
        if (known.address.host() == node.address.host()) {
            node.id = known.id;
            node.name = known.name;
            if (known.address.port() == node.address.port()) {
                return;
            }
        }
    }
}

} // namespace

/// The node is named after the host, in the spelling that was typed.
QString hostText(const ClusterFileNode& node)
{
    const QUrl& address = node.address;
    // QUrl makes a host name lower case, but SSH aliases are case-sensitive.
    QString text = node.id.value.compare(address.host(), Qt::CaseInsensitive) == 0 ? node.id.value
                                                                                   : address.host();
    if (address.port() > 0) {
        text = (text.contains(u':') ? QStringLiteral("[%1]:%2") : QStringLiteral("%1:%2"))
                   .arg(text)
                   .arg(address.port());
    }
    return address.userName().isEmpty() ? text : address.userName() + u'@' + text;
}

Result<size_t> findHost(const std::vector<ClusterFileNode>& nodes, const QString& typed)
{
    const QString host = nodeOfHost(typed).value_or(ClusterFileNode()).address.host();
    const auto hostOf = [](const ClusterFileNode& node) { return node.address.host(); };
    auto found = std::ranges::find(nodes, NodeId{typed}, &ClusterFileNode::id);
    if (found == nodes.end() && std::ranges::count(nodes, host, hostOf) == 1) {
        found = std::ranges::find(nodes, host, hostOf);
    }
    if (found == nodes.end()) {
        found = std::ranges::find(nodes, typed, &ClusterFileNode::name);
    }
    if (found != nodes.end()) {
        return static_cast<size_t>(found - nodes.begin());
    }
    QStringList names;
    for (const ClusterFileNode& node : nodes) {
        names.append(node.id.value);
    }
    return fail(
        ErrorKind::Validation, QStringLiteral("host-unknown"),
        Text::tr("\"%1\" is not one of the cluster's hosts").arg(quorate::withoutPassword(typed)),
        Text::tr("Choose one of these: %1").arg(names.join(QStringLiteral(", "))));
}

Result<std::vector<ClusterFileNode>> nodesOfHosts(const systems::Definition& definition,
                                                  const HostList& list)
{
    static const QRegularExpression prefix(QStringLiteral(R"(^([\w-]+)=)"));
    std::vector<ClusterFileNode> nodes;
    QStringList names;
    for (const QString& typed : list.hosts) {
        const QRegularExpressionMatch kind = prefix.match(typed);
        const QString host = withoutWebParts(typed.mid(kind.capturedLength()), definition);
        auto node = nodeOfHost(
            list.sshUser.isEmpty() || host.contains(u'@') ? host : list.sshUser + u'@' + host);
        if (!node) {
            return fail(node.error());
        }
        if (kind.hasMatch()) {
            if (const auto checked = systems::checkKind(definition, kind.captured(1)); !checked) {
                return fail(checked.error());
            }
            node->settings[kKindSetting] = kind.captured(1);
        }
        keepIdentity(*node, list.before);
        if (names.contains(node->id.value, Qt::CaseInsensitive)) {
            return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                        Text::tr("%1 is listed twice").arg(node->id.value),
                        Text::tr("List each host once. If hosts differ only by port, give them "
                                 "aliases in your SSH configuration"));
        }
        names.append(node->id.value);
        nodes.push_back(*std::move(node));
    }
    if (nodes.empty()) {
        return fail(ErrorKind::Validation, QStringLiteral("no-nodes"),
                    Text::tr("No hosts are listed"), Text::tr("List every host of the cluster"));
    }
    return nodes;
}

Result<QByteArray> authoritiesIn(const QString& path)
{
    constexpr qint64 kCaBytesMax = 48LL * 1024;
    const auto text = path.isEmpty() ? QByteArray() : readPlainFile(path, kCaBytesMax);
    QByteArray pem;
    for (const QSslCertificate& each : QSslCertificate::fromData(text.value_or(QByteArray()))) {
        pem += each.toPem();
    }
    if (text && pem.isEmpty() && !path.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-ca"),
                    Text::tr("%1 contains no certificate").arg(path),
                    Text::tr("Choose a PEM file that contains the CA certificate"));
    }
    return text.map([&pem](const QByteArray&) { return pem; });
}

Result<QString> sshConfigPath(const QString& path)
{
    if (path.isEmpty() || QFileInfo(path).isFile()) {
        return path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
    }
    return fail(ErrorKind::Validation, QStringLiteral("ssh-config"),
                Text::tr("The SSH configuration %1 does not exist").arg(path),
                Text::tr("Check the path"));
}

Result<ClusterFile> clusterOfHosts(const systems::Definition& definition, const HostList& list)
{
    const auto settings = withListedHosts(definition, list).and_then([&](const Variables& given) {
        return checkedSettings(definition, given);
    });
    const auto nodes =
        settings.and_then([&](const QJsonObject&) { return nodeEntries(definition, list); });
    if (!nodes) {
        return fail(nodes.error());
    }
    const auto sshConfig = sshConfigPath(list.sshConfig);
    if (!sshConfig) {
        return fail(sshConfig.error());
    }
    const auto authorities =
        checkSecrets(definition, list).and_then([&list] { return authoritiesIn(list.caFile); });
    if (!authorities) {
        return fail(authorities.error());
    }
    const QString name = list.name.trimmed().isEmpty()
                             ? clusterKindOf(definition.id, list.settings) + u'@'
                                   + nodes->first()[QLatin1String("id")].toString()
                             : list.name;
    const QString platform = *std::ranges::find_if(
        platformNames(), [](const QString& each) { return factsOf(each).usesSsh; });
    // Through the parser, because the store will read it back with the same checks.
    const QJsonObject file{{QStringLiteral("format"), QStringLiteral("quorate-cluster/1")},
                           {QStringLiteral("name"), name},
                           {QStringLiteral("system"), definition.id},
                           {QStringLiteral("platform"), platform},
                           {QStringLiteral("nodes"), *nodes},
                           {QStringLiteral("settings"), *settings},
                           {QStringLiteral("ca"), QString::fromLatin1(*authorities)},
                           {QStringLiteral("sshConfig"), *sshConfig}};
    return ClusterFile::parse(QJsonDocument(file).toJson(), QDir::rootPath());
}

HostList hostListOf(const ClusterFile& file)
{
    HostList list{.name = file.name,
                  .sshConfig = file.sshConfig,
                  .settings = file.settings,
                  .before = file.nodes};
    for (const ClusterFileNode& node : file.nodes) {
        list.hosts.append(hostText(node));
        list.hostSettings[node.id.value] = node.settings;
    }
    return list;
}

} // namespace quorate::service
