// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Systems.h"

#include "core/base/PlainFile.h"
#include "core/base/TypedAddress.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/Context.h"
#include "core/service/cluster/ConnectFlow.h"
#include "core/system/Folders.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace quorate::service {
namespace {

QString acceptanceKey(const systems::Definition& definition)
{
    return QLatin1String("system/") + definition.id + QLatin1String("/accepted");
}

QString hashOfDefinition(const systems::Definition& definition)
{
    return QString::fromLatin1(definition.sha256.toHex());
}

/// What is stored when a definition is accepted. Up to 0.3.3 it was hashOfDefinition.
QString acceptanceOf(const systems::Definition& definition)
{
    return QLatin1String("digest:") + QString::fromLatin1(definition.digest.toHex());
}

Result<systems::DefinitionPtr> readNamed(const QString& id, const QString& folder)
{
    auto definition = systems::readDefinition(folder);
    if (definition && (*definition)->id != id) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-system"),
            Text::tr("%1/system.yaml: id: must be \"%2\", the name of its folder").arg(folder, id),
            Text::tr("Correct the file at this position"));
    }
    return definition;
}

/// The node is named after the host, in the spelling that was typed.
Result<QJsonObject> nodeOfHost(const QString& typed)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(QStringLiteral(
        R"((?:ssh://)?(?:(\w[\w.@-]*)@)?(?|(\w[\w.-]*)(?::(\d{1,5}))?|\[([0-9A-Fa-f:.]+)\](?::(\d{1,5}))?|([0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*))/?)")));
    const QRegularExpressionMatch match = form.match(typed.trimmed());
    QUrl address;
    address.setScheme(QStringLiteral("ssh"));
    address.setHost(match.captured(2));
    if (address.isValid() && !match.captured(1).isEmpty()) {
        address.setUserName(match.captured(1));
    }
    if (address.isValid() && !match.captured(3).isEmpty()) {
        address.setPort(match.captured(3).toInt());
    }
    if (!match.hasMatch() || !address.isValid() || address.host().isEmpty()
        || address.port() == 0) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                    Text::tr("\"%1\" is not a valid SSH host")
                        .arg(quorate::withoutPassword(typed).left(80)),
                    Text::tr("Use the form host, user@host or host:port"));
    }
    return QJsonObject{{QStringLiteral("id"), match.captured(2)},
                       {QStringLiteral("address"), address.toString(QUrl::FullyEncoded)}};
}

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

Result<QJsonArray> nodesOfHosts(const QStringList& hosts, const systems::Definition& definition)
{
    QJsonArray nodes;
    QStringList names;
    for (const QString& typed : hosts) {
        const auto node = nodeOfHost(withoutWebParts(typed, definition));
        if (!node) {
            return fail(node.error());
        }
        const QString name = node->value(QLatin1String("id")).toString();
        if (names.contains(name, Qt::CaseInsensitive)) {
            return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                        Text::tr("%1 is listed twice").arg(name),
                        Text::tr("List each host once. If hosts differ only by port, give them "
                                 "aliases in your SSH configuration"));
        }
        names.append(name);
        nodes.append(*node);
    }
    if (nodes.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("no-nodes"),
                    Text::tr("No hosts are listed"), Text::tr("List every host of the cluster"));
    }
    return nodes;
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

} // namespace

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

Text standInNotice(const systems::Definition& definition)
{
    return definition.isTestedOnStandIns ? Text::tr("The definition of %1 was tested only against "
                                                    "a simulation, not against the real product.")
                                               .arg(definition.title)
                                         : Text();
}

Result<ClusterFile> clusterOfHosts(const systems::Definition& definition, const HostList& list)
{
    const auto nodes =
        systems::settingVariables(definition, list.settings).and_then([&](const Variables&) {
            return nodesOfHosts(list.hosts, definition);
        });
    if (!nodes) {
        return fail(nodes.error());
    }
    if (!list.sshConfig.isEmpty() && !QFileInfo(list.sshConfig).isFile()) {
        return fail(ErrorKind::Validation, QStringLiteral("ssh-config"),
                    Text::tr("The SSH configuration %1 does not exist").arg(list.sshConfig),
                    Text::tr("Check the path"));
    }
    const auto authorities =
        checkSecrets(definition, list).and_then([&list] { return authoritiesIn(list.caFile); });
    if (!authorities) {
        return fail(authorities.error());
    }
    QJsonObject settings;
    for (const auto& [id, value] : list.settings) {
        settings[id] = value;
    }
    const QString name = list.name.trimmed().isEmpty()
                             ? definition.id + u'@' + nodes->first()[QLatin1String("id")].toString()
                             : list.name;
    const QString platform = *std::ranges::find_if(
        platformNames(), [](const QString& each) { return factsOf(each).usesSsh; });
    // Through the parser, because the store will read it back with the same checks.
    const QJsonObject file{
        {QStringLiteral("format"), QStringLiteral("quorate-cluster/1")},
        {QStringLiteral("name"), name},
        {QStringLiteral("system"), definition.id},
        {QStringLiteral("platform"), platform},
        {QStringLiteral("nodes"), *nodes},
        {QStringLiteral("settings"), settings},
        {QStringLiteral("ca"), QString::fromLatin1(*authorities)},
        {QStringLiteral("sshConfig"),
         list.sshConfig.isEmpty() ? QString() : QFileInfo(list.sshConfig).absoluteFilePath()}};
    return ClusterFile::parse(QJsonDocument(file).toJson(), QDir::rootPath());
}

std::vector<Systems::Entry> Systems::list() const
{
    std::vector<Entry> entries;
    for (const auto& [id, folder] : systems::definitionFolders(m_context.home)) {
        entries.push_back({id, folder, readNamed(id, folder)});
    }
    return entries;
}

Result<systems::DefinitionPtr> Systems::find(const QString& id) const
{
    QStringList known;
    for (const auto& [each, folder] : systems::definitionFolders(m_context.home)) {
        if (each == id) {
            return readNamed(id, folder);
        }
        known.append(each);
    }
    return fail(ErrorKind::Validation, QStringLiteral("system-unknown"),
                Text::tr("There is no system \"%1\". Available systems: %2")
                    .arg(id, known.join(QStringLiteral(", "))),
                Text::tr("To add your own definition, put it in %1")
                    .arg(m_context.home + QLatin1String("/systems/") + id));
}

Result<systems::DefinitionPtr> Systems::findAccepted(const QString& id) const
{
    return find(id).and_then([this](const systems::DefinitionPtr& definition) {
        return checkAccepted(*definition).map([&] { return definition; });
    });
}

bool Systems::isAccepted(const systems::Definition& definition) const
{
    if (definition.isShipped) {
        return true;
    }
    const auto accepted = m_context.store.setting(acceptanceKey(definition), {});
    return accepted == acceptanceOf(definition) || accepted == hashOfDefinition(definition);
}

Result<void> Systems::checkAccepted(const systems::Definition& definition) const
{
    if (isAccepted(definition)) {
        return {};
    }
    const bool isNew =
        m_context.store.setting(acceptanceKey(definition), {}).value_or(QString()).isEmpty();
    return fail(ErrorKind::Precondition, QStringLiteral("system-not-accepted"),
                (isNew ? Text::tr(
                     "The definition of %1 has not been accepted, so none of its commands were run")
                       : Text::tr("The definition of %1 has changed since it was accepted, "
                                  "so none of its commands were run"))
                    .arg(definition.id),
                Text::tr("Review its commands and accept them"));
}

Result<void> Systems::accept(const systems::Definition& definition)
{
    if (isAccepted(definition)) {
        return {};
    }
    const QString sha256 = hashOfDefinition(definition);
    return m_context.store.log()
        .addActivity(
            m_context.actor(), ClusterId{}, QStringLiteral("trust"),
            Text::tr("Accepted the system definition %1: SHA-256 %2").arg(definition.id, sha256))
        .and_then([&] {
            return m_context.store.setSetting(acceptanceKey(definition), acceptanceOf(definition));
        });
}

Result<std::unique_ptr<platform::Platform>> Systems::open(const systems::DefinitionPtr& definition,
                                                          const ClusterFile& file) const
{
    return checkAccepted(*definition).map([&] {
        return m_context.makePlatform({.file = file, .definition = definition});
    });
}

Async<Tryout> Systems::openWithTrust(const systems::DefinitionPtr& definition,
                                     ConnectRequest request, QObject* owner) const
{
    if (const auto accepted = checkAccepted(*definition); !accepted) {
        return ready<Tryout>(fail(accepted.error()));
    }
    const Resolver<Tryout> out;
    auto* flow = new ConnectFlow(m_context, std::move(request), {}, owner);
    deliver(flow->startTrial(definition), flow, [flow, out](const Result<ConnectOutcome>& outcome) {
        flow->deleteLater();
        out.resolve(outcome.map([flow](const ConnectOutcome& of) {
            return Tryout{of, of.need == ConnectOutcome::Need::Nothing ? flow->takePlatform()
                                                                       : nullptr};
        }));
    });
    return out.future();
}

void Systems::giveSecret(const QString& id, std::shared_ptr<const Secret> value)
{
    m_context.givenSecrets[id] = std::move(value);
}

} // namespace quorate::service
