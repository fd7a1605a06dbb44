// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/base/PlainFile.h"
#include "core/os/Os.h"
#include "core/service/change/ReplicationChanges.h"

#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

namespace quorate::ctl {
namespace {

constexpr qint64 kPassphraseBytesMax = 4096;

using States = std::vector<product::ReplicationState>;

void withReplication(Session& session,
                     const std::function<void(service::ClusterService&, const States&)>& use)
{
    session.withFreshStatus([&session, use](service::ClusterService& cluster,
                                            const service::StatusPtr&) {
        session.whenReady<States>(service::lookAtReplication(cluster),
                                  [&cluster, use](const States& states) { use(cluster, states); });
    });
}

QJsonObject replicationJson(const product::ReplicationState& state)
{
    QJsonArray peers;
    for (const product::ReplicationPeer& peer : state.peers) {
        peers.append(QJsonObject{
            {QStringLiteral("id"), peer.id.value},
            {QStringLiteral("testedAt"),
             peer.testedAt ? QJsonValue(toIso(*peer.testedAt)) : QJsonValue(QJsonValue::Null)},
            {QStringLiteral("outcome"), peer.outcome}});
    }
    return {
        {QStringLiteral("node"), state.node.value},
        {QStringLiteral("role"), state.error ? QJsonValue() : QJsonValue(toString(state.role))},
        {QStringLiteral("transport"), state.transport},
        {QStringLiteral("lockSeconds"), state.error ? QJsonValue() : QJsonValue(state.lockSeconds)},
        {QStringLiteral("peers"), peers},
        {QStringLiteral("error"),
         state.error ? QJsonValue(toJson(*state.error)) : QJsonValue(QJsonValue::Null)}};
}

Result<std::shared_ptr<const Secret>> readPassphrase(const QString& path)
{
    const auto others = QFile::ReadGroup | QFile::ReadOther;
    if (path.isEmpty() || (os::permissionsOf(QFile(path)) & others)) {
        return fail(
            usage(path.isEmpty() ? Text::tr("Replication needs a passphrase")
                                 : Text::tr("%1 can be read by others").arg(path),
                  Text::tr("Name a file that only you can read: --passphrase-file FILE")));
    }
    return readPlainFile(path, kPassphraseBytesMax).map([](QByteArray bytes) {
        auto secret = std::make_shared<const Secret>(
            bytes.left(bytes.indexOf('\n') < 0 ? bytes.size() : bytes.indexOf('\n')));
        wipeBytes(bytes);
        return secret;
    });
}

void showReplication(Session& session)
{
    withReplication(session, [&session](service::ClusterService&, const States& states) {
        const auto findings = product::judgeReplication(states);
        QJsonArray servers;
        QJsonArray texts;
        std::vector<QStringList> rows;
        for (const product::ReplicationState& state : states) {
            servers.append(replicationJson(state));
            if (state.error) {
                rows.push_back({state.name, Text::tr("not known"), {}, {}, {}});
                continue;
            }
            const auto passed = std::ranges::count(state.peers, QStringLiteral("passed"),
                                                   &product::ReplicationPeer::outcome);
            rows.push_back({state.name, toString(state.role), product::vendorWord(state.role),
                            state.transport,
                            Text::tr("%1 of %2").arg(passed).arg(state.peers.size())});
        }
        for (const product::ReplicationFinding& finding : findings) {
            texts.append(QJsonObject{{QStringLiteral("severity"), toString(finding.severity)},
                                     {QStringLiteral("text"), finding.text}});
        }
        if (session.arguments().json()) {
            printJson({{QStringLiteral("servers"), servers}, {QStringLiteral("findings"), texts}});
        } else {
            printTable({QStringLiteral("SERVER"), QStringLiteral("ROLE"), QStringLiteral("VENDOR"),
                        QStringLiteral("TRANSPORT"), QStringLiteral("TESTS PASSED")},
                       rows);
            for (const product::ReplicationFinding& finding : findings) {
                print(QStringLiteral("! ") + finding.text);
            }
        }
        session.end(findings.empty() ? kDone : kRefused);
    });
}

void setUpReplication(Session& session)
{
    const auto passphrase = readPassphrase(session.arguments().value("--passphrase-file"));
    if (!passphrase) {
        session.endWith(passphrase.error());
        return;
    }
    withReplication(session, [&session, passphrase](service::ClusterService& cluster,
                                                    const States& states) {
        const QString wanted = session.arguments().positional(0);
        const auto primary = std::ranges::find_if(states, [&wanted](const auto& state) {
            return state.name == wanted || state.node.value == wanted;
        });
        if (primary == states.end()) {
            session.endWith(makeError(ErrorKind::NotFound, QStringLiteral("node-unknown"),
                                      Text::tr("There is no server %1").arg(wanted),
                                      Text::tr("See: replication show")));
            return;
        }
        const platform::ReplicationSettings settings{.transport = QStringLiteral("https"),
                                                     .passphrase = *passphrase};
        carryOut(session, cluster,
                 service::changeReplication(
                     Text::tr("Let %1 hand its settings to the others").arg(primary->name),
                     states, product::setUpSteps(states, primary->node), settings));
    });
}

void takeReplicationApart(Session& session)
{
    withReplication(session, [&session](service::ClusterService& cluster, const States& states) {
        const platform::ReplicationSettings settings{.transport = QStringLiteral("https")};
        carryOut(session, cluster,
                 service::changeReplication(Text::tr("Take the replication apart"), states,
                                            product::takeApartSteps(states), settings));
    });
}

} // namespace

Commands replicationCommands()
{
    return {
        {"replication show",
         "",
         Text::tr("Show how servers replicate, and what is wrong with it"),
         {},
         inSession(showReplication)},
        {"replication set-up",
         "NODE",
         Text::tr("Let NODE hand its settings to all others, tested in both directions"),
         {{"--passphrase-file", "FILE", Text::tr("holds the passphrase; only its owner may read it")},
          kYesOption,
          kConfirmOption},
         inSession(setUpReplication)},
        {"replication take-apart",
         "",
         Text::tr("Make every server stand-alone, replicas first"),
         {kYesOption},
         inSession(takeReplicationApart)},
    };
}

} // namespace quorate::ctl
