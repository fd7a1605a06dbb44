// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/estate/AnsibleInventory.h"

#include "core/base/PlainFile.h"
#include "core/base/TextDecoder.h"
#include "core/domain/SshHost.h"
#include "core/domain/TypedText.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace quorate::service {
namespace {

constexpr JsonLimits kInventoryLimits{
    .bytesMax = kInventoryBytesMax, .depthMax = 64, .valuesMax = 4'000'000};
constexpr int kTemplateDepthMax = 4;
constexpr qsizetype kLoginPartMax = 255;
constexpr QLatin1String kUnsafeText("__ansible_unsafe");

struct InventoryGroup {
    QStringList parents;
    QJsonObject variables; ///< only with --export; otherwise the hosts have them
};
using InventoryGroups = QMap<QString, InventoryGroup>;

Error badInventory(const Text& message)
{
    return makeError(ErrorKind::Validation, QStringLiteral("bad-inventory"), message,
                     Text::tr("Convert the inventory with: ansible-inventory -i INVENTORY --list "
                              "> inventory.json"));
}

Error notAnsibleList()
{
    return badInventory(Text::tr("This is not the JSON that ansible-inventory --list prints"));
}

/// Ansible wraps text that must not be read as a template.
QString inventoryName(const QJsonValue& value)
{
    return (value.isObject() ? value[kUnsafeText] : value).toVariant().toString();
}

/// Nullopt if only Ansible can tell: the value is encrypted, or a template that does more than name
/// other variables.
std::optional<QString> renderedValue(const QJsonValue& value, const QJsonObject& variables,
                                     int depth = 0)
{
    static const QRegularExpression reference(QStringLiteral(R"(\{\{\s*(\w+)\s*\}\})"));
    static const QRegularExpression secret(QStringLiteral("pass|secret|token|key"));
    if (value.isDouble() || value[kUnsafeText].isString()) {
        return inventoryName(value);
    }
    if (!value.isString() || depth > kTemplateDepthMax || value.toString().size() > kLoginPartMax) {
        return std::nullopt;
    }
    const QString source = value.toString();
    QString text = source;
    for (const QRegularExpressionMatch& match : reference.globalMatch(source)) {
        const auto inner = renderedValue(variables[match.captured(1)], variables, depth + 1);
        if (!inner || match.captured(1).toLower().contains(secret)) {
            return std::nullopt;
        }
        text.replace(match.captured(), *inner);
    }
    return text.contains(u'{') || text.size() > kLoginPartMax ? std::nullopt : std::optional(text);
}

/// As in Ansible's ssh plugin, "ansible_ssh_host" wins over "ansible_host". Empty if neither is
/// set.
Result<QString> loginVariable(const QJsonObject& variables, QStringView part)
{
    for (const QString& name : {u"ansible_ssh_%1"_s.arg(part), u"ansible_%1"_s.arg(part)}) {
        const QJsonValue value = variables[name];
        if (value.isUndefined() || value.isNull()) {
            continue;
        }
        if (const auto text = renderedValue(value, variables)) {
            return text->trimmed();
        }
        return fail(
            ErrorKind::Validation, QStringLiteral("not-rendered"),
            Text::tr("Its %1 is encrypted, or a template that only Ansible can fill in").arg(name),
            part == u"user" ? Text::tr("Give the user yourself, with --user")
                            : Text::tr("Put the plain value into the JSON"));
    }
    return QString();
}

Result<void> checkOverSsh(const QJsonObject& variables)
{
    static const QRegularExpression ssh(
        QStringLiteral(R"(^((\w+\.\w+\.)?(ssh|smart|paramiko|paramiko_ssh|libssh))?$)"));
    return loginVariable(variables, u"connection").and_then([](const QString& way) -> Result<void> {
        if (way.contains(ssh)) {
            return {};
        }
        return fail(ErrorKind::Validation, kNotOverSsh,
                    Text::tr("Its connection is %1, not SSH").arg(way));
    });
}

Result<QString> loginOf(const QString& name, QJsonObject variables, const QString& givenUser)
{
    variables[u"inventory_hostname"] = name;
    variables[u"inventory_hostname_short"] = name.section(u'.', 0, 0);
    if (const auto overSsh = checkOverSsh(variables); !overSsh) {
        return fail(overSsh.error());
    }
    const auto host = loginVariable(variables, u"host");
    const auto port = loginVariable(variables, u"port");
    const auto user = givenUser.isEmpty() ? loginVariable(variables, u"user") : givenUser;
    for (const Result<QString>* part : {&host, &port, &user}) {
        if (!*part) {
            return *part;
        }
    }
    QString login = host->isEmpty() ? name : *host;
    // ssh takes "user@host" as the host, and its user then yields to Ansible's.
    const QString who = user->isEmpty() ? login.section(u'@', 0, -2) : *user;
    login = login.section(u'@', -1);
    if (!port->isEmpty()) {
        const bool needsBrackets = login.contains(u':') && !login.startsWith(u'[');
        login = (needsBrackets ? u"[%1]:%2"_s : u"%1:%2"_s).arg(login, *port);
    }
    login = who.isEmpty() ? login : who + u'@' + login;
    if (!nodeOfHost(login)) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                    Text::tr("Its address, port or user is not valid for SSH"),
                    Text::tr("Correct it in the inventory"));
    }
    return login;
}

/// The groups and all their ancestors, each with its distance from them. Loops end.
QMap<QString, int> withAncestors(const InventoryGroups& groups, QStringList level)
{
    QMap<QString, int> found;
    for (int distance = 0; !level.isEmpty(); ++distance) {
        QStringList parents;
        for (const QString& name : std::as_const(level)) {
            if (!found.contains(name)) {
                found[name] = distance;
                parents += groups.value(name).parents;
            }
        }
        level = parents;
    }
    return found;
}

/// In Ansible's order: a deeper group wins, then one of higher priority, then the later name.
QJsonObject mergedVariables(const InventoryGroups& groups, QStringList names,
                            const QJsonObject& own)
{
    names.removeIf(
        [&groups](const QString& name) { return groups.value(name).variables.isEmpty(); });
    std::ranges::sort(names, {}, [&groups](const QString& name) {
        const QJsonValue priority = groups.value(name).variables.value(u"ansible_group_priority");
        return std::tuple(name != u"all", std::ranges::max(withAncestors(groups, {name}).values()),
                          priority.isUndefined() ? 1 : priority.toVariant().toInt(), name);
    });
    QJsonObject merged = own;
    for (const QString& name : std::as_const(names) | std::views::reverse) {
        const QJsonObject variables = groups.value(name).variables;
        for (auto it = variables.begin(); it != variables.end(); ++it) {
            if (!merged.contains(it.key())) {
                merged.insert(it.key(), it.value());
            }
        }
    }
    return merged;
}

InventoryHost inventoryHost(const QString& name, const QStringList& ownGroups,
                            const InventoryGroups& groups, const QJsonObject& own,
                            const QString& user)
{
    InventoryHost host{.name = name,
                       .groups = withAncestors(groups, ownGroups + QStringList{u"all"_s}).keys(),
                       .ownGroups = ownGroups};
    const QJsonObject variables = mergedVariables(groups, host.groups, own);
    host.groups.removeIf(
        [](const QString& each) { return each == u"all" || each == u"ungrouped"; });
    host.hasSshOptions = std::ranges::any_of(
        std::array{"ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args",
                   "ansible_ssh_private_key_file", "ansible_private_key_file"},
        [&variables](const char* each) { return variables.contains(QLatin1String(each)); });
    const auto login = loginOf(name, variables, user);
    host.login = login.value_or(QString());
    host.error = login ? std::nullopt : std::optional(login.error());
    return host;
}

Result<InventoryHosts> hostsOfInventory(QJsonObject root, const QString& user)
{
    const QJsonObject variables = root.take(u"_meta")[u"hostvars"].toObject();
    InventoryGroups groups;
    QMap<QString, QStringList> hosts; // with the groups that list them
    for (const QString& name : variables.keys()) {
        hosts.insert(name, {});
    }
    for (auto it = root.constBegin(); it != root.constEnd(); ++it) {
        const QJsonValue group = it.value();
        // An inventory script may give a group as the list of its hosts.
        const QJsonValue listed = group.isArray() ? group : group[u"hosts"];
        if (!(group.isArray() || group.isObject()) || listed.isObject()
            || group[u"children"].isObject()) {
            return fail(notAnsibleList());
        }
        groups[it.key()].variables = group[u"vars"].toObject();
        for (const QJsonValue child : group[u"children"].toArray()) {
            groups[inventoryName(child)].parents.append(it.key());
        }
        for (const QJsonValue host : listed.toArray()) {
            hosts[inventoryName(host)].append(it.key());
        }
    }
    if (hosts.isEmpty() || hosts.size() > kInventoryHostsMax) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-inventory"),
                    Text::tr("The inventory has %n hosts, but must have 1 to %1",
                             "The inventory has %n host, but must have 1 to %1", hosts.size())
                        .arg(kInventoryHostsMax),
                    Text::tr("Check the inventory that you gave to ansible-inventory"));
    }
    InventoryHosts all;
    for (const auto& [name, ownGroups] : hosts.asKeyValueRange()) {
        all.push_back(inventoryHost(name, ownGroups, groups, variables[name].toObject(), user));
    }
    return all;
}

} // namespace

Result<InventoryHosts> parseInventory(const QByteArray& bytes, const QString& user)
{
    const auto root = parseTypedJson(bytes, kInventoryLimits);
    if (root) {
        return hostsOfInventory(*root, user);
    }
    const QString text = decodeText(bytes).value_or(QString()).trimmed();
    return fail(text.isEmpty() || text.startsWith(u'{') ? badInventory(
                    Text::tr("The inventory cannot be read: %1").arg(root.error().message))
                                                        : notAnsibleList());
}

Result<InventoryHosts> readInventory(const QString& path, const QString& user)
{
    return readPlainFile(path, kInventoryBytesMax).and_then([&user](const QByteArray& bytes) {
        return parseInventory(bytes, user);
    });
}

} // namespace quorate::service
