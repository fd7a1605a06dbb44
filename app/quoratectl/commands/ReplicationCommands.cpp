// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/base/PlainFile.h"
#include "core/product/Summary.h"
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
    const auto isPrivate = path.isEmpty()
                               ? fail(usage(Text::tr("Replication requires a passphrase")))
                               : requirePrivate(QFile(path), "usage");
    if (!isPrivate) {
        return fail(
            usage(isPrivate.error().message,
                  Text::tr("Use --passphrase-file FILE with a file that only you can read")));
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
        std::vector<TextList> rows;
        for (const product::ReplicationState& state : states) {
            servers.append(replicationJson(state));
            if (state.error) {
                rows.push_back({state.name, Text::tr("Unknown"), {}, {}, {}});
                continue;
            }
            const auto passed = std::ranges::count(state.peers, QStringLiteral("passed"),
                                                   &product::ReplicationPeer::outcome);
            rows.push_back({state.name, displayName(state.role), product::vendorWord(state.role),
                            state.transport,
                            Text::tr("%1 of %2").arg(passed).arg(state.peers.size())});
        }
        for (const product::ReplicationFinding& finding : findings) {
            texts.append(QJsonObject{{QStringLiteral("severity"), toString(finding.severity)},
                                     {QStringLiteral("text"), finding.text.english()}});
        }
        const Text sentence = product::headlineOf({product::summaryOf(states)}).text;
        if (session.arguments().json()) {
            printJson({{QStringLiteral("servers"), servers},
                       {QStringLiteral("findings"), texts},
                       {QStringLiteral("sentence"), sentence.english()}});
        } else {
            print(Text::sentences({sentence}));
            printTable({Text::tr("SERVER"), Text::tr("ROLE"), Text::tr("VENDOR TERM"),
                        Text::tr("TRANSPORT"), Text::tr("TESTS PASSED")},
                       rows);
            for (const product::ReplicationFinding& finding : findings) {
                print(Text::layout("! %1").arg(finding.text));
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
    withReplication(
        session, [&session, passphrase](service::ClusterService& cluster, const States& states) {
            const QString wanted = session.arguments().positional(0);
            const auto primary = std::ranges::find_if(states, [&wanted](const auto& state) {
                return state.name == wanted || state.node.value == wanted;
            });
            if (primary == states.end()) {
                session.endWith(
                    makeError(ErrorKind::NotFound, QStringLiteral("node-unknown"),
                              Text::tr("There is no server \"%1\"").arg(wanted),
                              Text::tr("Run \"quoratectl replication show\" to see the servers")));
                return;
            }
            const platform::ReplicationSettings settings{.transport = QStringLiteral("https"),
                                                         .passphrase = *passphrase};
            carryOut(session, cluster,
                     service::changeReplication(Text::tr("Make %1 the primary").arg(primary->name),
                                                states, product::setUpSteps(states, primary->node),
                                                settings));
        });
}

void takeReplicationApart(Session& session)
{
    withReplication(session, [&session](service::ClusterService& cluster, const States& states) {
        const platform::ReplicationSettings settings{.transport = QStringLiteral("https")};
        carryOut(session, cluster,
                 service::changeReplication(Text::tr("Disable replication"), states,
                                            product::takeApartSteps(states), settings));
    });
}

} // namespace

Commands replicationCommands()
{
    return {
        {"replication show",
         "",
         Text::tr("Show the replication roles, connection tests and problems"),
         {},
         inSession(showReplication)},
        {"replication setup",
         "NODE",
         Text::tr("Make NODE the primary and all other servers its replicas"),
         {{"--passphrase-file", "FILE",
           Text::tr("a file with the passphrase, readable only by its owner")},
          kYesOption,
          kConfirmOption},
         inSession(setUpReplication)},
        {"replication disable",
         "",
         Text::tr("Make every server standalone, replicas first"),
         {kYesOption},
         inSession(takeReplicationApart)},
    };
}

} // namespace quorate::ctl
