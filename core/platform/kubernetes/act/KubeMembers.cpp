// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/KubeMembers.h"

#include <QPointer>
#include <QUrl>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

constexpr Millis kEtcdAnswerMax{2200}; ///< same as for observing a node
constexpr Millis kEtcdChangeMax{7000}; ///< etcd's own timeout for a change (5 s) plus latency

struct EtcdView {
    std::vector<EtcdMember> members;
    std::set<QString> healthy;
    std::vector<std::pair<QString, std::size_t>> askedBy; ///< member id, index of its client
};

/// Takes the member list from a member that knows a leader, and collects the healthy members.
EtcdView viewFrom(const std::vector<Result<EtcdAnswers>>& answers)
{
    EtcdView view;
    for (std::size_t at = 0; at < answers.size(); ++at) {
        const auto& answer = answers[at];
        const bool isWell = answer && answer->health && answer->health->ok && answer->status
                            && answer->status->knowsLeader() && answer->status->errors.isEmpty();
        if (!isWell) {
            continue;
        }
        view.healthy.insert(answer->status->memberId);
        view.askedBy.emplace_back(answer->status->memberId, at);
        if (answer->members) {
            view.members = *answer->members;
        }
    }
    return view;
}

Async<EtcdView> lookAt(const std::vector<EtcdClient*>& etcds, const std::stop_token& stop)
{
    std::vector<Async<EtcdAnswers>> asked;
    for (EtcdClient* etcd : etcds) {
        asked.push_back(etcd->ask(kEtcdAnswerMax, stop));
    }
    Resolver<EtcdView> looked;
    all<EtcdAnswers>(std::move(asked))
        .then([looked](const std::vector<Result<EtcdAnswers>>& answers) {
            looked.resolve(viewFrom(answers));
        });
    return looked.future();
}

Error noLeader()
{
    return makeError(ErrorKind::Precondition, QStringLiteral("no-quorum"),
                     Text::tr("No responding etcd member has a leader"),
                     Text::tr("Restore etcd quorum first"));
}

const QString kPromotion = QStringLiteral("etcd-promotion/"); ///< followed by the node id

OperationStatus promotion(const NodeId& node, bool votes)
{
    OperationStatus status;
    status.id = OperationId{kPromotion + node.value};
    status.state = votes ? OperationStatus::State::Succeeded : OperationStatus::State::Running;
    status.progress = votes ? 1 : 0;
    status.message = votes ? Text::tr("%1 is now a voter").arg(node.value)
                           : Text::tr("%1 is catching up with the cluster's data").arg(node.value);
    return status;
}

Error noEtcdAccess()
{
    return makeError(
        ErrorKind::Precondition, QStringLiteral("etcd-certificate-needed"),
        Text::tr("Quorate cannot assess a membership change without an etcd client certificate"),
        Text::tr("Reconnect the cluster with an etcd client certificate, its private key and the "
                 "etcd CA certificate"));
}

bool isCalled(const EtcdMember& member, const NodeId& name)
{
    return memberName(member) == name.value;
}

/// Removes a member, then reads the list again: only etcd can say that the vote is gone.
Async<bool> removeAndVerify(EtcdClient* etcd, const QString& id, const std::stop_token& stop)
{
    const auto verify = [id](const EtcdAnswers& answers) -> Result<bool> {
        if (answers.members && std::ranges::count(*answers.members, id, &EtcdMember::id) == 0) {
            return true;
        }
        return fail(ErrorKind::Server, QStringLiteral("removal-unconfirmed"),
                    Text::tr("etcd has not confirmed that the member was removed"),
                    Text::tr("Check the etcd member list, then try again"));
    };
    return andThen(etcd->removeMember(id, kEtcdChangeMax, stop),
                   [client = QPointer(etcd), stop, verify](bool) {
                       return client ? andThen(client->ask(kEtcdAnswerMax, stop), verify)
                                     : ready<bool>(fail(cancelledError()));
                   });
}

} // namespace

struct KubeMembers::Found {
    EtcdView view;
    NodeId name; ///< see etcdNameOf
};

Result<NodeId> etcdNameOf(const NodeId& node, const std::vector<NodeObject>& nodes,
                          const std::vector<EtcdMember>& members)
{
    QStringList unmatched;
    std::ranges::transform(members, std::back_inserter(unmatched), &memberName);
    if (unmatched.contains(node.value)) {
        return node;
    }
    QString own;
    QStringList others; // members of other nodes
    QStringList named;  // those of them that are known by name, not only by address
    for (NodeObject each : nodes) {
        const EtcdMember* member = memberOf(each, members);
        if (member != nullptr && each.meta.name == node.value) {
            own = memberName(*member);
        } else if (member != nullptr) {
            others.append(memberName(*member));
            each.internalAddresses = each.externalAddresses = {};
            named.append(memberOf(each, members) != nullptr ? others.last() : QString());
        }
    }
    if (!own.isEmpty() && !others.contains(own)) { // a successor may have its address now
        return NodeId{own};
    }
    unmatched.removeIf([&](const QString& name) {
        return named.contains(name) || (name != own && others.contains(name));
    });
    if (unmatched.isEmpty()) {
        return node;
    }
    return fail(
        ErrorKind::Precondition, QStringLiteral("member-unmatched"),
        Text::tr("Quorate cannot determine which etcd member belongs to %1. Possible members: %2")
            .arg(node.value, unmatched.join(QStringLiteral(", "))),
        Text::tr(
            "Check the etcd member list, then specify the member name instead of the node name"));
}

EtcdRemoval decideEtcdRemoval(const std::vector<EtcdMember>& members,
                              const std::set<QString>& healthy, const NodeId& node)
{
    EtcdRemoval out;
    int staying = 0;
    int well = 0;
    for (const EtcdMember& member : members) {
        if (isCalled(member, node)) {
            out.memberId = member.id;
        } else if (!member.isLearner) {
            staying += 1;
            well += healthy.contains(member.id) ? 1 : 0;
        }
    }
    const int majority = quorum::majorityOf(staying);
    if (members.empty()) {
        out.refusal = noLeader();
    } else if (well < majority) {
        out.refusal = makeError(
            ErrorKind::Precondition, QStringLiteral("majority-lost"),
            Text::tr("Removing %1 would lose etcd quorum (healthy members: %2 of %3, required: %4)")
                .arg(node.value)
                .arg(well)
                .arg(staying)
                .arg(majority),
            Text::tr("Recover another member first"));
    }
    return out;
}

EtcdPromotion decideEtcdPromotion(const std::vector<EtcdMember>& members,
                                  const std::set<QString>& healthy, const NodeId& node)
{
    EtcdPromotion out;
    int voters = 0;
    int well = 0;
    for (const EtcdMember& member : members) {
        if (isCalled(member, node)) {
            out.memberId = member.id;
            out.votes = !member.isLearner;
        } else if (!member.isLearner) {
            voters += 1;
            well += healthy.contains(member.id) ? 1 : 0;
        }
    }
    const int majority = quorum::majorityOf(voters + 1);
    if (members.empty()) {
        out.refusal = noLeader();
    } else if (out.memberId.isEmpty()) {
        out.refusal = makeError(
            ErrorKind::NotFound, QStringLiteral("member-unknown"),
            Text::tr("etcd has no member named %1").arg(node.value),
            Text::tr("First run the join command of your cluster's installer on that node"));
    } else if (!out.votes && well < majority) {
        out.refusal = makeError(
            ErrorKind::Precondition, QStringLiteral("majority-at-stake"),
            Text::tr("etcd would lose quorum if %3 failed right after joining (healthy members: %1 "
                     "of %2, required afterwards: %5 of %4)")
                .arg(well)
                .arg(voters)
                .arg(node.value)
                .arg(voters + 1)
                .arg(majority),
            Text::tr("First recover the other members, or remove those that are permanently lost"));
    }
    return out;
}

std::vector<quorum::Candidate> candidatesFrom(const std::vector<EtcdMember>& members)
{
    std::vector<quorum::Candidate> out;
    for (const EtcdMember& member : members) {
        if (member.isLearner) {
            const QString host = QUrl(member.peerUrls.value(0)).host();
            const QString name = member.name.isEmpty() ? host : member.name;
            out.push_back({.id = NodeId{name},
                           .name = name,
                           .address = host,
                           .ready = !member.name.isEmpty(), // a member gets its name when it starts
                           .learns = true});
        }
    }
    return out;
}

KubeMembers::KubeMembers(Servers& servers, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
{
    const KubernetesOptions& options = servers.options();
    for (const ClusterFileNode& node :
         options.etcd ? options.nodes : std::vector<ClusterFileNode>()) {
        m_etcds.push_back(new EtcdClient(options, node.address.host(), this));
    }
}

Async<std::vector<quorum::Candidate>> KubeMembers::candidates(std::stop_token stop)
{
    using List = std::vector<quorum::Candidate>;
    return andThen(lookAt(m_etcds, stop), [](const EtcdView& view) -> Result<List> {
        return candidatesFrom(view.members);
    });
}

Text KubeMembers::howToBringOne() const
{
    return Text::tr(
        "Run the join command of your cluster's installer on the new machine. With kubeadm, first "
        "run \"kubeadm init phase upload-certs --upload-certs\" (which prints a key) and \"kubeadm "
        "token create --print-join-command\" on an existing member. Then run the printed command "
        "on the new machine, adding \"--control-plane --certificate-key KEY\". The node is an etcd "
        "learner until it has caught up. If it remains a learner, it is listed here and you can "
        "join it to make it a voter.");
}

Text KubeMembers::joinRequests(const NodeId& newcomer) const
{
    return QStringLiteral("etcd: member promote %1").arg(newcomer.value);
}

Async<OperationStatus> KubeMembers::join(NodeId newcomer, IdempotencyKey, std::stop_token stop)
{
    return m_etcds.empty() ? ready<OperationStatus>(fail(noEtcdAccess()))
                           : promote(newcomer, std::move(stop));
}

std::optional<NodeId> KubeMembers::promotedBy(const OperationId& operation)
{
    return operation.value.startsWith(kPromotion)
               ? std::optional(NodeId{operation.value.mid(kPromotion.size())})
               : std::nullopt;
}

Async<KubeMembers::Found> KubeMembers::findMember(const NodeId& node, const std::stop_token& stop)
{
    return andThen(lookAt(m_etcds, stop), [self = QPointer(this), node,
                                           stop](const EtcdView& view) {
        const auto isNamed = [&node](const EtcdMember& member) { return isCalled(member, node); };
        if (!self || view.members.empty() || std::ranges::any_of(view.members, isNamed)) {
            return ready<Found>(Found{view, node});
        }
        return andThen(self->m_servers.list(QStringLiteral("/api/v1/nodes"), {}, stop),
                       [view, node](const QJsonArray& items) {
                           std::vector<NodeObject> nodes;
                           for (const QJsonValue item : items) {
                               nodes.push_back(
                                   decodeNodeObject(item.toObject()).value_or(NodeObject{}));
                           }
                           return etcdNameOf(node, nodes, view.members).map([&view](NodeId name) {
                               return Found{view, std::move(name)};
                           });
                       });
    });
}

Async<OperationStatus> KubeMembers::promote(const NodeId& newcomer, std::stop_token stop)
{
    const QPointer<KubeMembers> self(this);
    return andThen(
        findMember(newcomer, stop),
        [self, newcomer, stop](const Found& found) -> Async<OperationStatus> {
            const EtcdView& view = found.view;
            const EtcdPromotion wanted =
                decideEtcdPromotion(view.members, view.healthy, found.name);
            if (!self || wanted.refusal) {
                return ready<OperationStatus>(fail(wanted.refusal.value_or(cancelledError())));
            }
            if (wanted.votes) {
                return ready<OperationStatus>(promotion(newcomer, true));
            }
            // A learner cannot serve this request. Another member is healthy, or we would have
            // refused.
            const auto asked = std::ranges::find_if(view.askedBy, [&wanted](const auto& each) {
                return each.first != wanted.memberId;
            });
            return andThen(
                self->m_etcds[asked->second]->promoteMember(wanted.memberId, kEtcdChangeMax, stop),
                [newcomer](bool votes) -> Result<OperationStatus> {
                    return promotion(newcomer, votes);
                });
        });
}

Async<bool> KubeMembers::removeFromEtcd(const NodeId& node, const std::stop_token& stop)
{
    const QPointer<KubeMembers> self(this);
    return andThen(findMember(node, stop), [self, stop](const Found& found) -> Async<bool> {
        const EtcdView& view = found.view;
        const EtcdRemoval removal = decideEtcdRemoval(view.members, view.healthy, found.name);
        if (!self || removal.refusal) {
            return ready<bool>(fail(removal.refusal.value_or(cancelledError())));
        }
        if (removal.memberId.isEmpty()) {
            return ready<bool>(true); // already removed
        }
        for (const auto& [member, at] : view.askedBy) {
            if (member != removal.memberId) {
                return removeAndVerify(self->m_etcds[at], removal.memberId, stop);
            }
        }
        return ready<bool>(fail(cancelledError())); // unreachable: a healthy majority remains
    });
}

Text KubeMembers::removalRequests(const NodeId& member) const
{
    return QStringLiteral("etcd: member remove %1\nDELETE /api/v1/nodes/%1").arg(member.value);
}

Async<OperationStatus> KubeMembers::removeMember(NodeId member, IdempotencyKey,
                                                 std::stop_token stop)
{
    if (m_etcds.empty()) {
        return ready<OperationStatus>(fail(noEtcdAccess()));
    }
    const QPointer<KubeMembers> self(this);
    return andThen(removeFromEtcd(member, stop), [self, member, stop](bool) {
        if (!self) {
            return ready<OperationStatus>(fail(cancelledError()));
        }
        auto removed = self->m_servers.change(jsonRequest("DELETE", nodePath(member), {}), stop);
        return andThen(std::move(removed), [](const KubeAnswer& answer) -> Result<OperationStatus> {
            if (!answer.isOk() && answer.status != 404) { // 404: already deleted
                return fail(kubeError(statusFrom(answer), answer.endpoint));
            }
            OperationStatus status;
            status.state = OperationStatus::State::Succeeded;
            status.progress = 1;
            return status;
        });
    });
}

} // namespace quorate::platform::kubernetes
