// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/SshAliases.h"

#include "core/base/PlainFile.h"
#include "core/service/cluster/HostList.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>

namespace quorate::service {
namespace {

constexpr qint64 kSshConfigBytesMax = 1024LL * 1024;
constexpr qsizetype kSshConfigFilesMax = 256;

QString inSshFolder(const QString& path)
{
    return path.startsWith(QLatin1String("~/"))
               ? QDir::home().filePath(path.mid(2))
               : QDir(QDir::home().filePath(QStringLiteral(".ssh"))).filePath(path);
}

bool blockApplies(const QStringList& patterns, const QString& host)
{
    bool applies = false;
    for (const QString& pattern : patterns) {
        const bool isNegated = pattern.startsWith(u'!');
        const QString name = pattern.mid(isNegated ? 1 : 0);
        const bool isWild = name.contains(u'*') || name.contains(u'?');
        if (isWild ? QDir::match(name, host) : name == host) {
            if (isNegated) {
                return false;
            }
            applies = true;
        }
    }
    return applies;
}

} // namespace

SshAliases::SshAliases(const QString& path)
{
    read(path.isEmpty() ? inSshFolder(QStringLiteral("config")) : path, {QStringLiteral("*")});
}

void SshAliases::read(const QString& path, QStringList patterns)
{
    static const QRegularExpression form(QStringLiteral(R"(^\h*(\w+)[\h=]+([^#\r\n]*))"),
                                         QRegularExpression::MultilineOption);
    if (m_files.contains(path) || m_files.size() == kSshConfigFilesMax) {
        return;
    }
    m_files.append(path);
    const QString text =
        QString::fromUtf8(readPlainFile(path, kSshConfigBytesMax).value_or(QByteArray()));
    for (const QRegularExpressionMatch& line : form.globalMatch(text)) {
        const QString keyword = line.captured(1).toLower();
        const QStringList words = QProcess::splitCommand(line.captured(2));
        if (keyword == QLatin1String("host")) {
            patterns = words;
            m_aliases += words;
        } else if (keyword == QLatin1String("match")) {
            patterns.clear();
        } else if (keyword == QLatin1String("include")) {
            for (const QString& word : words) {
                const QFileInfo glob(inSshFolder(word));
                for (const QFileInfo& file :
                     glob.dir().entryInfoList({glob.fileName()}, QDir::Files)) {
                    read(file.filePath(), patterns);
                }
            }
        } else {
            m_lines[keyword].push_back({patterns, words.join(u' ')});
        }
    }
}

QString SshAliases::valueFor(const QString& host, const char* keyword) const
{
    const auto lines = m_lines.find(QLatin1String(keyword));
    if (lines == m_lines.end()) {
        return {};
    }
    const auto first = std::ranges::find_if(
        *lines, [&host](const Line& line) { return blockApplies(line.patterns, host); });
    return first == lines->end() ? QString() : first->value;
}

QString SshAliases::hostName(const QString& alias) const
{
    const QString name = valueFor(alias, "hostname").replace(QLatin1String("%h"), alias);
    return (name.isEmpty() ? alias : name).toLower();
}

/// The same private address behind another jump host is another machine.
QString SshAliases::aliasOf(const QString& address, const QString& origin) const
{
    const auto routeTo = [this](const QString& host) -> QString {
        return valueFor(host, "proxyjump") + valueFor(host, "proxycommand");
    };
    const QStringList routes{routeTo(origin), origin};
    // The short name is for blocks like "Host db*" with "HostName %h.example.com".
    for (const QString& alias : m_aliases + QStringList{address.section(u'.', 0, 0)}) {
        if (hostName(alias) == address && routes.contains(routeTo(alias)) && nodeOfHost(alias)) {
            return alias;
        }
    }
    return address;
}

QString SshAliases::hostLike(const ClusterFileNode& origin, const QString& address) const
{
    ClusterFileNode node{.id = NodeId{aliasOf(address, origin.id.value)},
                         .address = origin.address};
    node.address.setHost(node.id.value);
    const auto inherited = [&](const char* keyword) {
        return valueFor(node.id.value, keyword).isEmpty() && node.id.value == address
                   ? valueFor(origin.id.value, keyword)
                   : QString();
    };
    if (node.address.userName().isEmpty()) {
        node.address.setUserName(inherited("user"));
    }
    if (node.address.port() < 0) {
        node.address.setPort(inherited("port").toInt());
    }
    return hostText(node);
}

} // namespace quorate::service
