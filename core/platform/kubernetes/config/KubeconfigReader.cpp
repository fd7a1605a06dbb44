// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/KubeconfigReader.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

using procedure::yaml::Kind;
using procedure::yaml::Node;

constexpr int kNotesMax = 100; // notes about unknown fields; nobody reads more

Text mustBe(Kind kind)
{
    switch (kind) {
    case Kind::Null: return Text::tr("must be empty");
    case Kind::Scalar: return Text::tr("must be a string");
    case Kind::Sequence: return Text::tr("must be a list (- …)");
    case Kind::Map: return Text::tr("must be a map (name: value)");
    }
    return {};
}

/// The booleans of YAML 1.1, as Go's parser accepts them.
std::optional<bool> yamlTruth(const Node& node)
{
    const QString word = node.text.toLower();
    if (node.quoted) {
        return std::nullopt;
    }
    if (word == QLatin1String("true") || word == QLatin1String("yes")
        || word == QLatin1String("on")) {
        return true;
    }
    if (word == QLatin1String("false") || word == QLatin1String("no")
        || word == QLatin1String("off")) {
        return false;
    }
    return std::nullopt;
}

QJsonValue toJson(const Node& node)
{
    switch (node.kind) {
    case Kind::Null: return QJsonValue(QJsonValue::Null);
    case Kind::Scalar: {
        if (const auto truth = yamlTruth(node)) {
            return *truth;
        }
        bool isNumber = false;
        const double number = node.text.toDouble(&isNumber);
        return isNumber && !node.quoted ? QJsonValue(number) : QJsonValue(node.text);
    }
    case Kind::Sequence: {
        QJsonArray list;
        for (const Node& item : node.items) {
            list.append(toJson(item));
        }
        return list;
    }
    case Kind::Map: {
        QJsonObject map;
        for (const auto& entry : node.entries) {
            map.insert(entry.key, toJson(entry.value));
        }
        return map;
    }
    }
    return {};
}

QString dotted(const QString& path, const QString& key)
{
    return path.isEmpty() ? key : path + QLatin1Char('.') + key;
}

} // namespace

KubeconfigReader::KubeconfigReader(const QString& fileName)
    : m_fileName(fileName)
    , m_folder(QFileInfo(fileName).absolutePath())
{}

Result<Kubeconfig> KubeconfigReader::read(const Node& root)
{
    readHead(root);
    readNamed(root, QStringLiteral("clusters"), QStringLiteral("cluster"),
              [this](const Node& value, const QString& name, const Place& place,
                     const QString& path) { readCluster(value, name, place, path); });
    readNamed(root, QStringLiteral("users"), QStringLiteral("user"),
              [this](const Node& value, const QString& name, const Place& place,
                     const QString& path) { readUser(value, name, place, path); });
    readNamed(root, QStringLiteral("contexts"), QStringLiteral("context"),
              [this](const Node& value, const QString& name, const Place& place,
                     const QString& path) { readContext(value, name, place, path); });
    if (m_error) {
        return fail(*m_error);
    }
    return std::move(m_out);
}

void KubeconfigReader::readHead(const Node& root)
{
    const QString kind = text(root, QStringLiteral("kind"), {});
    if (!kind.isEmpty() && kind != QLatin1String("Config")) {
        reject(*root.find(QStringLiteral("kind")), QStringLiteral("kind"),
               Text::tr("this file is of kind \"%1\" and is not a kubeconfig").arg(kind.left(60)),
               Text::tr("Choose a file of kind Config"));
    }
    const QString version = text(root, QStringLiteral("apiVersion"), {});
    if (!version.isEmpty() && version != QLatin1String("v1")) {
        reject(*root.find(QStringLiteral("apiVersion")), QStringLiteral("apiVersion"),
               Text::tr("must be v1, not \"%1\"").arg(version.left(60)));
    }
    m_out.m_currentContext = text(root, QStringLiteral("current-context"), {});
    m_out.m_fileNames = m_fileName;
    noteUnknown(root,
                {QStringLiteral("kind"), QStringLiteral("apiVersion"), QStringLiteral("clusters"),
                 QStringLiteral("users"), QStringLiteral("contexts"),
                 QStringLiteral("current-context"), QStringLiteral("preferences"),
                 QStringLiteral("extensions")},
                {});
}

void KubeconfigReader::readNamed(const Node& root, const QString& list, const QString& inner,
                                 const Entry& take)
{
    const Node* items = field(root, list, Kind::Sequence, {});
    if (items == nullptr) {
        return;
    }
    QStringList names;
    for (const Node& item : items->items) {
        const QString path = QStringLiteral("%1[%2]").arg(list).arg(&item - items->items.data());
        if (item.kind != Kind::Map) {
            reject(item, path, mustBe(Kind::Map));
            continue;
        }
        const QString name = text(item, QStringLiteral("name"), path);
        if (name.isEmpty()) {
            reject(item, dotted(path, QStringLiteral("name")), Text::tr("is missing"));
        } else if (names.contains(name)) {
            reject(*item.find(QStringLiteral("name")), dotted(path, QStringLiteral("name")),
                   Text::tr("\"%1\" is defined twice").arg(name.left(60)),
                   Text::tr("Rename or remove one of them"));
        }
        names.append(name);
        static const Node nothing;
        const Node* value = field(item, inner, Kind::Map, path);
        take(value != nullptr ? *value : nothing, name, placeOf(item), dotted(path, inner));
        noteUnknown(item, {QStringLiteral("name"), inner}, path);
    }
}

void KubeconfigReader::readCluster(const Node& value, const QString& name, const Place& place,
                                   const QString& path)
{
    KubeCluster out;
    out.name = name;
    out.place = place;
    out.server = text(value, QStringLiteral("server"), path);
    const Node* server = value.find(QStringLiteral("server"));
    out.serverPlace = server != nullptr ? placeOf(*server) : place;
    out.authority = material(value, QStringLiteral("certificate-authority"),
                             QStringLiteral("certificate-authority-data"), path);
    out.skipTlsVerify = flag(value, QStringLiteral("insecure-skip-tls-verify"), path);
    out.tlsServerName = text(value, QStringLiteral("tls-server-name"), path);
    out.proxy = text(value, QStringLiteral("proxy-url"), path);
    const Node* proxy = value.find(QStringLiteral("proxy-url"));
    out.proxyPlace = proxy != nullptr ? placeOf(*proxy) : place;
    readExtensions(value, out, path);
    out.notes = noteUnknown(value,
                            {QStringLiteral("server"), QStringLiteral("certificate-authority"),
                             QStringLiteral("certificate-authority-data"),
                             QStringLiteral("insecure-skip-tls-verify"),
                             QStringLiteral("tls-server-name"), QStringLiteral("proxy-url"),
                             QStringLiteral("disable-compression"), QStringLiteral("extensions")},
                            path);
    m_out.m_clusters.push_back(std::move(out));
}

void KubeconfigReader::readExtensions(const Node& value, KubeCluster& cluster, const QString& path)
{
    const Node* list = field(value, QStringLiteral("extensions"), Kind::Sequence, path);
    for (const Node& item : list != nullptr ? list->items : std::vector<Node>()) {
        const Node* name = item.find(QStringLiteral("name"));
        const Node* extension = item.find(QStringLiteral("extension"));
        if (name != nullptr && extension != nullptr
            && name->text == QLatin1String("client.authentication.k8s.io/exec")) {
            cluster.execConfig = toJson(*extension);
        }
    }
}

void KubeconfigReader::readContext(const Node& value, const QString& name, const Place& place,
                                   const QString& path)
{
    KubeContext out;
    out.name = name;
    out.place = place;
    out.cluster = text(value, QStringLiteral("cluster"), path);
    const Node* cluster = value.find(QStringLiteral("cluster"));
    out.clusterPlace = cluster != nullptr ? placeOf(*cluster) : place;
    out.user = text(value, QStringLiteral("user"), path);
    const Node* user = value.find(QStringLiteral("user"));
    out.userPlace = user != nullptr ? placeOf(*user) : place;
    out.nameSpace = text(value, QStringLiteral("namespace"), path);
    out.notes = noteUnknown(value,
                            {QStringLiteral("cluster"), QStringLiteral("user"),
                             QStringLiteral("namespace"), QStringLiteral("extensions")},
                            path);
    m_out.m_contexts.push_back(std::move(out));
}

const Node* KubeconfigReader::field(const Node& map, const QString& key, Kind kind,
                                    const QString& path)
{
    const Node* value = map.find(key);
    if (value == nullptr || value->kind == Kind::Null) {
        return nullptr;
    }
    if (value->kind != kind) {
        reject(*value, dotted(path, key), mustBe(kind));
        return nullptr;
    }
    return value;
}

QString KubeconfigReader::text(const Node& map, const QString& key, const QString& path)
{
    const Node* value = field(map, key, Kind::Scalar, path);
    return value != nullptr ? value->text : QString();
}

bool KubeconfigReader::flag(const Node& map, const QString& key, const QString& path)
{
    const Node* value = field(map, key, Kind::Scalar, path);
    if (value == nullptr) {
        return false;
    }
    const auto truth = yamlTruth(*value);
    if (!truth) {
        reject(*value, dotted(path, key),
               Text::tr("must be true or false, without quotation marks"));
    }
    return truth.value_or(false);
}

QStringList KubeconfigReader::texts(const Node& map, const QString& key, const QString& path)
{
    QStringList out;
    const Node* list = field(map, key, Kind::Sequence, path);
    for (const Node& item : list != nullptr ? list->items : std::vector<Node>()) {
        if (item.kind != Kind::Scalar) {
            reject(item, QStringLiteral("%1[%2]").arg(dotted(path, key)).arg(out.size()),
                   mustBe(Kind::Scalar));
        }
        out.append(item.text);
    }
    return out;
}

TextList KubeconfigReader::noteUnknown(const Node& map, const QStringList& known,
                                       const QString& path)
{
    TextList noted;
    for (const auto& entry : map.entries) {
        if (!known.contains(entry.key) && m_out.m_notes.size() < kNotesMax) {
            const Place place{m_fileName, entry.line, entry.column};
            noted.append(Text::tr("%1: the unknown field %2 is ignored")
                             .arg(place.text(), dotted(path, entry.key.left(60))));
            m_out.m_notes.append(noted.back());
        }
    }
    return noted;
}

Place KubeconfigReader::placeOf(const Node& node) const
{
    return {m_fileName, node.line, node.column};
}

QString KubeconfigReader::absolute(const QString& path) const
{
    return path.isEmpty() ? path : QDir::cleanPath(QDir(m_folder).absoluteFilePath(path));
}

void KubeconfigReader::reject(const Node& at, const QString& path, const Text& what,
                              const Text& cure)
{
    if (!m_error) {
        m_error = kubeconfigError(placeOf(at), Text::layout("%1: %2").arg(path, what), cure);
    }
}

using procedure::yaml::Kind;

void KubeconfigReader::readUser(const Node& value, const QString& name, const Place& place,
                                const QString& path)
{
    KubeUser out;
    out.name = name;
    out.place = place;
    out.certificate = material(value, QStringLiteral("client-certificate"),
                               QStringLiteral("client-certificate-data"), path);
    out.key =
        material(value, QStringLiteral("client-key"), QStringLiteral("client-key-data"), path);
    out.token = secretText(value, QStringLiteral("token"), path);
    out.tokenFile = absolute(text(value, QStringLiteral("tokenFile"), path));
    out.userName = text(value, QStringLiteral("username"), path);
    out.password = secretText(value, QStringLiteral("password"), path);
    readExec(value, out, path);
    if (const Node* old = field(value, QStringLiteral("auth-provider"), Kind::Map, path)) {
        const QString provider =
            text(*old, QStringLiteral("name"), path + QStringLiteral(".auth-provider"));
        out.authProvider = provider.isEmpty() ? QStringLiteral("?") : provider;
        if (provider == QLatin1String("oidc") && !out.token) {
            const Node* config = field(*old, QStringLiteral("config"), Kind::Map, path);
            out.token = config ? secretText(*config, QStringLiteral("id-token"), path) : nullptr;
        }
    }
    readImpersonation(value, out.impersonation, path);
    out.notes = noteUnknown(
        value,
        {QStringLiteral("client-certificate"), QStringLiteral("client-certificate-data"),
         QStringLiteral("client-key"), QStringLiteral("client-key-data"), QStringLiteral("token"),
         QStringLiteral("tokenFile"), QStringLiteral("username"), QStringLiteral("password"),
         QStringLiteral("exec"), QStringLiteral("auth-provider"), QStringLiteral("as"),
         QStringLiteral("as-uid"), QStringLiteral("as-groups"), QStringLiteral("as-user-extra"),
         QStringLiteral("extensions")},
        path);
    m_out.m_users.push_back(std::move(out));
}

void KubeconfigReader::readExec(const Node& value, KubeUser& user, const QString& path)
{
    const Node* exec = field(value, QStringLiteral("exec"), Kind::Map, path);
    if (exec == nullptr) {
        return;
    }
    const QString here = path + QStringLiteral(".exec");
    ExecSpec out;
    out.place = placeOf(*exec);
    out.apiVersion = text(*exec, QStringLiteral("apiVersion"), here);
    out.command = text(*exec, QStringLiteral("command"), here);
    // A bare name is looked up on the search path.
    if (QDir::fromNativeSeparators(out.command).contains(QLatin1Char('/'))) {
        out.command = absolute(out.command);
    }
    out.arguments = texts(*exec, QStringLiteral("args"), here);
    readEnvironment(*exec, out, here);
    out.installHint = text(*exec, QStringLiteral("installHint"), here);
    out.interactiveMode = text(*exec, QStringLiteral("interactiveMode"), here);
    out.provideClusterInfo = flag(*exec, QStringLiteral("provideClusterInfo"), here);
    noteUnknown(*exec,
                {QStringLiteral("apiVersion"), QStringLiteral("command"), QStringLiteral("args"),
                 QStringLiteral("env"), QStringLiteral("installHint"),
                 QStringLiteral("interactiveMode"), QStringLiteral("provideClusterInfo")},
                here);
    user.exec = std::move(out);
}

void KubeconfigReader::readEnvironment(const Node& exec, ExecSpec& spec, const QString& path)
{
    const Node* list = field(exec, QStringLiteral("env"), Kind::Sequence, path);
    if (list == nullptr) {
        return;
    }
    for (const Node& item : list->items) {
        const QString here = QStringLiteral("%1.env[%2]").arg(path).arg(&item - list->items.data());
        if (item.kind != Kind::Map) {
            reject(item, here, mustBe(Kind::Map));
            continue;
        }
        const QString name = text(item, QStringLiteral("name"), here);
        if (name.isEmpty() || name.contains(QLatin1Char('=')) || name.contains(QChar(0))) {
            reject(item, here + QStringLiteral(".name"), Text::tr("must be a variable name"));
        }
        SecretPtr content = secretText(item, QStringLiteral("value"), here);
        spec.environment.emplace_back(name, content ? std::move(content)
                                                    : std::make_shared<const Secret>());
    }
}

void KubeconfigReader::readImpersonation(const Node& value, Impersonation& out, const QString& path)
{
    out.user = text(value, QStringLiteral("as"), path);
    out.uid = text(value, QStringLiteral("as-uid"), path);
    out.groups = texts(value, QStringLiteral("as-groups"), path);
    const Node* extra = field(value, QStringLiteral("as-user-extra"), Kind::Map, path);
    if (extra == nullptr) {
        return;
    }
    const QString here = path + QStringLiteral(".as-user-extra");
    for (const auto& entry : extra->entries) {
        out.extra.emplace_back(entry.key, texts(*extra, entry.key, here));
    }
}

SecretPtr KubeconfigReader::secretText(const Node& map, const QString& key, const QString& path)
{
    const Node* value = field(map, key, Kind::Scalar, path);
    if (value == nullptr || value->text.isEmpty()) {
        return nullptr;
    }
    return std::make_shared<const Secret>(value->text.toUtf8());
}

SecretPtr KubeconfigReader::secretData(const Node& map, const QString& key, const QString& path)
{
    const Node* value = field(map, key, Kind::Scalar, path);
    if (value == nullptr || value->text.isEmpty()) {
        return nullptr;
    }
    QByteArray base64 = value->text.toUtf8();
    base64.removeIf([](char c) { return c == '\n' || c == '\r' || c == ' ' || c == '\t'; });
    auto decoded = QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
    wipeBytes(base64);
    if (decoded.decodingStatus != QByteArray::Base64DecodingStatus::Ok) {
        reject(*value, path + QLatin1Char('.') + key, Text::tr("is not valid base64"),
               Text::tr("Encode the PEM file again (base64 -w0 FILE), or give its path in the "
                        "field without \"-data\""));
        return nullptr;
    }
    return std::make_shared<const Secret>(std::move(decoded.decoded));
}

Material KubeconfigReader::material(const Node& map, const QString& fileKey, const QString& dataKey,
                                    const QString& path)
{
    Material out;
    out.data = secretData(map, dataKey, path);
    out.path = absolute(text(map, fileKey, path));
    const Node* at = map.find(out.data ? dataKey : fileKey);
    out.place = placeOf(at != nullptr ? *at : map);
    return out;
}

} // namespace quorate::platform::kubernetes
