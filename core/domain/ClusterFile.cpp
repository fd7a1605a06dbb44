// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterFile.h"

#include "core/base/Json.h"
#include "core/base/PlainFile.h"
#include "core/base/TypedAddress.h"
#include "core/domain/Exclusions.h"
#include "core/domain/PlatformFacts.h"
#include "core/domain/TypedText.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

namespace quorate {
namespace {

constexpr auto kFormat = "quorate-cluster/1";
constexpr double kSpeedMax = 100'000;   ///< above this, vendor minutes shrink below a millisecond
constexpr int kSecretScanDepthMax = 32; ///< JsonLimits::depthMax

Error invalid(const QString& code, const Text& message, const Text& cure = {})
{
    return makeError(ErrorKind::Validation, code, Text::tr("Cluster file: %1").arg(message), cure);
}

/// A value from a fixed set, however it was typed.
QString keywordIn(JsonReader& in, const char* key) { return in.string(key).trimmed().toLower(); }

std::optional<QString> secretField(const QJsonValue& value, int depth = 0);

std::optional<QString> secretFieldOf(const QJsonObject& object, int depth)
{
    static const QRegularExpression names(
        QStringLiteral("password|passwd|passphrase|secret|token|private[_-]?key|api[_-]?key|^key$"),
        QRegularExpression::CaseInsensitiveOption);
    for (auto it = object.begin(); it != object.end(); ++it) {
        if (names.match(it.key()).hasMatch()
            || it->toString().contains(QLatin1String("PRIVATE KEY-----"))) {
            return it.key();
        }
        if (auto found = secretField(*it, depth + 1)) {
            return found;
        }
    }
    return std::nullopt;
}

/// The first field, at any depth, that is named like a secret or contains a private key.
std::optional<QString> secretField(const QJsonValue& value, int depth)
{
    if (depth > kSecretScanDepthMax) {
        return std::nullopt;
    }
    if (value.isObject()) {
        return secretFieldOf(value.toObject(), depth);
    }
    for (const QJsonValue element : value.toArray()) {
        if (auto found = secretField(element, depth + 1)) {
            return found;
        }
    }
    return std::nullopt;
}

/// Neither name may look like an option or mean anything to a ProxyCommand's shell.
bool isSshAddress(const QUrl& address)
{
    static const QRegularExpression name(
        QRegularExpression::anchoredPattern(QStringLiteral("[A-Za-z0-9_:][A-Za-z0-9_.:@-]*")));
    static const QRegularExpression domain(QStringLiteral(R"(^\w[\w.-]*\\(?=\w))")); // CORP\adm
    const QString user = address.userName().remove(domain);
    return address.isValid() && address.scheme() == QLatin1String("ssh")
           && name.match(address.host()).hasMatch() && address.password().isEmpty()
           && (user.isEmpty() || name.match(user).hasMatch()) && address.path().isEmpty()
           && !address.hasQuery() && !address.hasFragment();
}

Variables readGivenSettings(JsonReader& in)
{
    Variables given;
    const QJsonObject settings = in.optionalObject("settings").value_or(QJsonObject());
    for (auto it = settings.begin(); it != settings.end(); ++it) {
        if (!it->isString()) {
            in.reject("settings", Text::tr("an object with string values"));
        }
        given[it.key()] = it->toString().trimmed();
    }
    return given;
}

/// It becomes a part of paths and of keychain entries.
ClusterId readClusterId(JsonReader& in)
{
    static const QRegularExpression form(QStringLiteral(R"(^([0-9a-f]{12}(-[0-9]{1,6})?)?\z)"));
    const QString id = in.stringOr("id", {}).trimmed();
    if (!id.contains(form)) {
        in.reject("id", Text::tr("the id that an export has written"));
    }
    return ClusterId{id};
}

void readSystem(JsonReader& in, ClusterFile& file)
{
    const bool hasDefinition = factsOf(file.platform).hasDefinitions;
    const auto system = (hasDefinition ? anySystemFrom : systemKindFrom)(keywordIn(in, "system"));
    if (!system) {
        in.reject("system", hasDefinition ? Text::tr("the id of a system definition")
                                          : Text::tr("mss, cm or generic"));
    }
    file.system = system.value_or(SystemKind::Generic);
    if (!hasDefinition) {
        return;
    }
    file.sshConfig = in.stringOr("sshConfig", {});
    file.settings = readGivenSettings(in);
    const auto excluded = checkedExclusions(in.strings("excludedPackages"));
    if (!excluded) {
        in.reject("excludedPackages", Text::tr("a list of package names or patterns"));
    }
    file.excludedPackages = excluded.value_or(QStringList());
}

std::optional<Error> readNodes(JsonReader& in, ClusterFile& file)
{
    QSet<QString> seen;
    for (JsonReader& entry : in.objects("nodes")) {
        ClusterFileNode node;
        node.id = NodeId{entry.string("id").trimmed()};
        node.name = entry.stringOr("name", node.id.value).trimmed();
        node.address = QUrl(entry.string("address").trimmed(), QUrl::StrictMode);
        if (factsOf(file.platform).hasDefinitions) {
            node.settings = readGivenSettings(entry);
        }
        in.absorb(entry);
        if (in.error()) {
            return std::nullopt;
        }
        if (node.id.isEmpty() || seen.contains(node.id.value)) {
            return invalid(
                QStringLiteral("bad-node-id"),
                Text::tr("node id \"%1\" is empty or used twice").arg(node.id.value.left(60)));
        }
        if (factsOf(file.platform).usesSsh) {
            if (!isSshAddress(node.address)) {
                return invalid(
                    QStringLiteral("bad-address"),
                    Text::tr("the address of node \"%1\" is not an SSH address").arg(node.id.value),
                    Text::tr("Use the form ssh://host or ssh://user@host:22, without a password"));
            }
        } else if (!node.address.isValid() || node.address.scheme() != QLatin1String("https")
                   || node.address.host().isEmpty() || !node.address.userInfo().isEmpty()) {
            return invalid(
                QStringLiteral("bad-address"),
                Text::tr("the address of node \"%1\" is not an HTTPS address").arg(node.id.value),
                Text::tr("Use the form https://host:9443, without a user name or password"));
        }
        seen.insert(node.id.value);
        file.nodes.push_back(std::move(node));
    }
    if (file.nodes.empty() || file.nodes.size() > ClusterFile::kNodesMax) {
        return invalid(QStringLiteral("bad-node-count"),
                       Text::tr("it lists %n nodes, but must list 1 to %1",
                                "it lists %n node, but must list 1 to %1", file.nodes.size())
                           .arg(ClusterFile::kNodesMax));
    }
    return std::nullopt;
}

std::optional<Error> readPractice(JsonReader& in, ClusterFile& file, const QString& folder)
{
    const auto object = in.optionalObject("practice");
    if (!object) {
        return std::nullopt;
    }
    JsonReader practice(*object, QStringLiteral("practice"));
    PracticeSettings settings;
    settings.speed = practice.optionalNumber("speed").value_or(1);
    const QString credentials = practice.stringOr("credentials", {}).trimmed();
    in.absorb(practice);
    if (file.environment != Environment::Practice) {
        return invalid(
            QStringLiteral("not-practice"),
            Text::tr("only a practice cluster may have practice settings or a credentials file"),
            Text::tr("Remove the field \"practice\", or set \"environment\" to \"practice\""));
    }
    if (!(settings.speed >= 1 && settings.speed <= kSpeedMax)) {
        return invalid(QStringLiteral("bad-speed"),
                       Text::tr("practice.speed must be between 1 and %1").arg(int(kSpeedMax)));
    }
    if (!credentials.isEmpty()) {
        settings.credentialsFile = QDir(folder).absoluteFilePath(credentials);
    }
    file.practice = settings;
    return std::nullopt;
}

} // namespace

QString addressText(const QUrl& address)
{
    return address.scheme() == QLatin1String("ssh") && address.port() < 0
               ? address.host()
               : QStringLiteral("%1:%2").arg(address.host()).arg(address.port(443));
}

Result<ClusterFile> ClusterFile::parse(const QByteArray& text, const QString& folder)
{
    auto object = parseTypedJson(text, JsonLimits{.bytesMax = kBytesMax});
    if (!object) {
        return fail(
            invalid(QStringLiteral("not-json"), object.error().message, object.error().cure));
    }
    if (auto field = secretField(*object)) {
        return fail(
            invalid(QStringLiteral("secret-in-file"),
                    Text::tr("the field \"%1\" looks like a secret").arg(*field),
                    Text::tr("Remove the field. Quorate stores secrets in the system keychain")));
    }
    JsonReader in(*object);
    ClusterFile file;
    if (keywordIn(in, "format") != QLatin1String(kFormat)) {
        in.reject("format", QStringLiteral("\"%1\"").arg(QLatin1String(kFormat)));
    }
    file.name = in.string("name").trimmed();
    if (file.name.isEmpty()) {
        in.reject("name", Text::tr("a name"));
    }
    file.id = readClusterId(in);
    file.platform = keywordIn(in, "platform");
    readSystem(in, file);
    if (!platformNames().contains(file.platform)) {
        in.reject("platform",
                  Text::tr("one of %1").arg(platformNames().join(QStringLiteral(", "))));
    }
    const auto environment =
        environmentFrom(in.stringOr("environment", QStringLiteral("untagged")));
    if (!environment) {
        in.reject("environment", Text::tr("production, staging, test, practice or untagged"));
    }
    file.environment = environment.value_or(Environment::Untagged);
    file.caPem = in.stringOr("ca", {}).toUtf8();
    if (auto publisher = in.optionalObject("publisher")) {
        JsonReader reader(*publisher, QStringLiteral("publisher"));
        file.publisherName = reader.stringOr("name", {}).trimmed();
        file.publisherCertificate = reader.stringOr("certificate", {}).toUtf8();
        in.absorb(reader);
    }
    auto problem = readNodes(in, file);
    if (!problem) {
        problem = readPractice(in, file, folder);
    }
    if (in.error()) {
        return fail(invalid(QStringLiteral("bad-field"), in.error()->message));
    }
    if (problem) {
        return fail(*std::move(problem));
    }
    return file;
}

Result<ClusterFile> ClusterFile::read(const QString& path)
{
    const auto text = readPlainFile(path, kBytesMax);
    if (!text) {
        return fail(text.error());
    }
    const QString folder = QFileInfo(path).absolutePath();
    auto parsed = parse(*text, folder);
    if (!parsed) {
        return fail(parsed.error().withContext(path));
    }
    if (!parsed->sshConfig.isEmpty()) {
        return fail(
            invalid(
                QStringLiteral("ssh-config-in-file"),
                Text::tr("sshConfig is not allowed, because an SSH configuration can run commands"),
                Text::tr("Remove the field, and choose the configuration when you connect"))
                .withContext(path));
    }
    // The file is untrusted: it must not make us read arbitrary files on this computer.
    const QString credentials = parsed->practice ? parsed->practice->credentialsFile : QString();
    if (!credentials.isEmpty() && !liesIn(folder, credentials)) {
        return fail(
            invalid(
                QStringLiteral("credentials-elsewhere"),
                Text::tr("practice.credentials refers to a file in a different folder"),
                Text::tr(
                    "Open the cluster file in the folder where the practice cluster created it"))
                .withContext(path));
    }
    return parsed;
}

Result<ClusterFile> ClusterFile::ofAddress(const QString& address)
{
    const QString text = address.trimmed();
    QUrl url(text.contains(QLatin1String("://")) ? text : QStringLiteral("https://") + text,
             QUrl::StrictMode);
    const bool plain = url.path().isEmpty() || url.path() == QLatin1String("/");
    if (!url.isValid() || url.scheme() != QLatin1String("https") || url.host().isEmpty() || !plain
        || !url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment()) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-address"),
            Text::tr("\"%1\" is not a valid node address").arg(withoutPassword(text).left(80)),
            text.contains(u'@')
                ? Text::tr("Remove the user name and password from the address")
                : Text::tr("Enter host or host:port, for example gateway.example.com:9443"));
    }
    ClusterFile file;
    for (const QString& name : platformNames()) {
        if (const int port = factsOf(name).nodePort; port != 0 && file.platform.isEmpty()) {
            file.platform = name;
            url.setPort(url.port(port));
        }
    }
    url.setPath({});
    file.name = url.host();
    file.nodes.push_back({.id = {}, .name = url.host(), .address = url});
    return file;
}

} // namespace quorate
