// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Instances.h"

#include "core/domain/SshHost.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/ConnectionEdit.h"
#include "core/service/cluster/KnownClusters.h"

#include <QJsonDocument>

#include <algorithm>

namespace quorate::service {
namespace {

using store::ClusterProfile;

QString plainUnit(const QString& unit)
{
    const QLatin1String suffix(".service");
    return unit.endsWith(suffix) ? unit.chopped(suffix.size()) : unit;
}

QString unitFoundIn(const QByteArray& findings)
{
    return plainUnit(QJsonDocument::fromJson(findings)[u"output"][u"settings"][u"unit"].toString());
}

QString hostFindingsKey(const ClusterFile& file, const ClusterFileNode& host)
{
    return QStringLiteral("system/%1/found/%2/%3")
        .arg(clusterKindOf(file.system.id, file.settings), addressText(host.address),
             file.sshConfig);
}

ClusterFile withWhatWasNotGiven(ClusterFile file, const ClusterFile& before)
{
    file.name = isDefaultName(file, file.name) ? before.name : file.name;
    file.sshConfig = file.sshConfig.isEmpty() ? before.sshConfig : file.sshConfig;
    file.caPem = file.caPem.isEmpty() ? before.caPem : file.caPem;
    file.settings.insert(before.settings.begin(), before.settings.end());
    for (ClusterFileNode& node : file.nodes) {
        const auto known = std::ranges::find(before.nodes, node.id, &ClusterFileNode::id);
        if (known == before.nodes.end()) {
            continue;
        }
        node.settings.insert(known->settings.begin(), known->settings.end());
        if (node.address.userName().isEmpty()) {
            node.address.setUserName(known->address.userName());
        }
    }
    return file;
}

/// Null if `file` is a new instance.
Result<const ClusterProfile*> instanceMeant(store::Store& store,
                                            const std::vector<const ClusterProfile*>& onHosts,
                                            const ClusterFile& file)
{
    const QString unit = givenUnit(file);
    for (const ClusterProfile* each : onHosts) {
        const QString given = givenUnit(each->file);
        const QString found =
            unitFoundIn(storedFindings(store, each->file, each->file.nodes.front()));
        if (unit.isEmpty() ? each->file.name == file.name
                           : unit == (given.isEmpty() ? found : given)) {
            return each;
        }
    }
    if (!unit.isEmpty() || onHosts.empty()) {
        return nullptr;
    }
    if (onHosts.size() == 1 && isDefaultName(file, file.name)) {
        return onHosts.front();
    }
    QStringList names;
    for (const ClusterProfile* each : onHosts) {
        // Another name with other settings may well mean another instance.
        const ClusterFile merged = withWhatWasNotGiven(file, each->file);
        if (givenUnit(each->file).isEmpty()
            && (merged.name == each->file.name
                || connectionChanges(each->file, merged).isEmpty())) {
            return each;
        }
        names.append(each->file.name);
    }
    return fail(ErrorKind::Precondition, QStringLiteral("cluster-exists"),
                Text::tr("These hosts are already connected as %1").arg(Text::list(names)),
                Text::tr("To connect it again, give its name. To add another instance, give the "
                         "setting \"unit\""));
}

} // namespace

QString givenUnit(const ClusterFile& file)
{
    const auto first = std::ranges::min_element(file.nodes, {}, &ClusterFileNode::id);
    Variables settings = first == file.nodes.end() ? Variables() : first->settings;
    settings.insert(file.settings.begin(), file.settings.end());
    return plainUnit(settings[QStringLiteral("unit")]);
}

QString findingsKey(const ClusterFile& file, const ClusterFileNode& host)
{
    const QString unit = givenUnit(file);
    return hostFindingsKey(file, host) + (unit.isEmpty() ? QString() : u'#' + unit);
}

QByteArray storedFindings(store::Store& store, const ClusterFile& file, const ClusterFileNode& host)
{
    const auto read = [&store](const QString& key) {
        return store.setting(key, {}).value_or(QString()).toUtf8();
    };
    if (QByteArray own = read(findingsKey(file, host)); !own.isEmpty()) {
        return own;
    }
    // They may be from before the unit was given, or from release 0.6, which had one key.
    const QByteArray earlier = read(hostFindingsKey(file, host));
    const QString found = unitFoundIn(earlier);
    return found.isEmpty() || found == givenUnit(file) ? earlier : QByteArray();
}

Result<Connection> connectionOf(store::Store& store, const std::vector<ClusterProfile>& known,
                                const ClusterFile& file)
{
    std::vector<const ClusterProfile*> onHosts;
    for (const ClusterProfile& each : known) {
        // An export leaves nothing out, so without a unit it is not an instance that has one.
        const bool isOther = !file.id.isEmpty() && file.id != each.id && givenUnit(file).isEmpty()
                             && !givenUnit(each.file).isEmpty();
        if (each.file.platform == file.platform && clusterIdOf(each.file) == clusterIdOf(file)
            && !isOther) {
            onHosts.push_back(&each);
        }
    }
    const auto meant = instanceMeant(store, onHosts, file);
    if (!meant) {
        return fail(meant.error());
    }
    Connection connection{file};
    if (*meant != nullptr) {
        connection = {withWhatWasNotGiven(file, (*meant)->file), (*meant)->id};
        if (connection.file.name == (*meant)->file.name) {
            return connection;
        }
    }
    QString& name = connection.file.name;
    const ClusterId own = connection.known.value_or(ClusterId());
    for (int number = 2; isDefaultName(file, file.name) && !checkNameFree(known, name, own);
         ++number) {
        name = QStringLiteral("%1-%2").arg(file.name).arg(number);
    }
    return checkNameFree(known, name, own).map([&connection] { return connection; });
}

Result<void> checkNameFree(const std::vector<ClusterProfile>& known, const QString& name,
                           const ClusterId& own)
{
    const auto hasIt = [&](const ClusterProfile& each) {
        return each.id != own
               && (each.file.name.compare(name, Qt::CaseInsensitive) == 0 || each.id.value == name);
    };
    if (std::ranges::none_of(known, hasIt)) {
        return {};
    }
    return fail(ErrorKind::Precondition, QStringLiteral("name-taken"),
                Text::tr("Another cluster is already named %1").arg(name),
                Text::tr("Choose another name. To change that cluster's hosts, edit it"));
}

} // namespace quorate::service
