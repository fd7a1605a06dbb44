// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Doors.h"

#include "core/domain/HostName.h"
#include "core/os/Os.h"
#include "core/ssh/Program.h"
#include "core/system/Definition.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::service {
namespace {

using Kind = platform::NodeDoor::Kind;

/// The host part of a snapshot's "host:port". An SSH host may have no port.
QString hostOf(const NodeRecord& record)
{
    return record.address.left(record.address.lastIndexOf(QLatin1Char(':')));
}

/// The port of the web console may be a setting, for which a host can have its own value.
int consolePort(const platform::Capabilities& able, const NodeId& node, int usual)
{
    static const QRegularExpression setting(QStringLiteral(R"(:\$(\w+))"));
    if (!able.definition || !able.hosts.contains(node)) {
        return usual;
    }
    const Variables& own = able.hosts.at(node).variables;
    const auto port = own.find(setting.match(able.definition->console).captured(1));
    return port != own.end() && port->second.toUShort() > 0 ? port->second.toUShort() : usual;
}

QUrl urlOf(const platform::NodeDoor& door, const QString& host)
{
    QUrl url;
    url.setScheme(door.kind == Kind::Console ? QStringLiteral("https") : QStringLiteral("ssh"));
    url.setHost(host);
    url.setPort(door.port);
    url.setPath(door.path);
    url.setUserName(door.user);
    return url;
}

/// Commands that run `ssh` in its own window, in order of preference.
std::vector<QStringList> terminals(const QUrl& url)
{
    if (os::family() == os::Family::MacOs) {
        return {{QStringLiteral("open"), QStringLiteral("-a"), QStringLiteral("Terminal"),
                 url.toString(QUrl::FullyEncoded)}};
    }
    const QString client = ssh::program();
    if (os::family() == os::Family::Windows) {
        return {{QStringLiteral("wt"), client}, {client}}; // plain ssh gets its own console
    }
    return {{QStringLiteral("x-terminal-emulator"), QStringLiteral("-e"), client},
            {QStringLiteral("gnome-terminal"), QStringLiteral("--"), client},
            {QStringLiteral("konsole"), QStringLiteral("-e"), client},
            {QStringLiteral("xfce4-terminal"), QStringLiteral("-x"), client},
            {QStringLiteral("xterm"), QStringLiteral("-e"), client}};
}

} // namespace

bool isPlainHost(const QString& host)
{
    static const QRegularExpression plain(
        QStringLiteral("\\A(?:[A-Za-z0-9_][A-Za-z0-9._-]*|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)\\z"));
    return plain.match(host).hasMatch();
}

std::vector<Door> doorsOf(ClusterService& cluster, const NodeId& node)
{
    const StatusPtr status = cluster.status();
    const NodeRecord* record = status->snapshot->node(node);
    if (record == nullptr || record->address.isEmpty()) { // a member that we do not poll
        return {};
    }
    const QString behindAlias = hostBehindAlias(*record);
    std::vector<Door> doors;
    const platform::Capabilities able = cluster.platform().capabilities();
    for (platform::NodeDoor door : able.doors) {
        door.port = door.kind == Kind::Console ? consolePort(able, node, door.port) : door.port;
        const QString host =
            door.kind == Kind::Console && !behindAlias.isEmpty() ? behindAlias : hostOf(*record);
        if (door.kind == Kind::Logs) {
            doors.push_back({door.kind, {}});
        } else if (isPlainHost(host) && (door.kind == Kind::Shell || record->last)) {
            doors.push_back({door.kind, urlOf(door, host)});
        }
    }
    std::ranges::sort(doors, {}, &Door::kind);
    return doors;
}

QStringList shellCommand(const QUrl& url, const std::function<bool(const QString&)>& isThere)
{
    if (url.scheme() != QLatin1String("ssh") || !isPlainHost(url.host())) {
        return {};
    }
    for (QStringList terminal : terminals(url)) {
        if (!isThere(terminal.front())) {
            continue;
        }
        if (terminal.back() == ssh::program()) {
            terminal += url.userName().isEmpty()
                            ? QStringList{url.host()}
                            : QStringList{QStringLiteral("-l"), url.userName(), url.host()};
        }
        return terminal;
    }
    return {};
}

} // namespace quorate::service
