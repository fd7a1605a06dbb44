// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/EtcdOnly.h"

#include "core/platform/kubernetes/observe/Silence.h"

namespace quorate::platform::kubernetes {
namespace {

void judgeByKubelet(Observation& seen, const PeerView* view)
{
    const PeerState state = view != nullptr ? view->state : PeerState::Unknown;
    const bool isUnhealthy =
        std::ranges::any_of(seen.self.conditions, [](const Condition& condition) {
            return condition.id == QLatin1String("etcd-no-voter");
        });
    seen.self.state = state == PeerState::Down || isUnhealthy ? NodeState::NotReady
                      : state == PeerState::Ready             ? NodeState::Ready
                                                              : NodeState::Unrecognised;
    seen.self.stateText = seen.self.state == NodeState::Unrecognised
                              ? Text::tr("not confirmed by the cluster")
                              : toString(seen.self.state);
    seen.self.conditions.push_back(
        {QStringLiteral("etcd-only"), Severity::Info,
         Text::tr("The node has no API server, so its kubelet's state is shown")});
}

} // namespace

Result<Observation> mergeEtcdOnly(const QString& node, const EtcdAnswers& own,
                                  const Result<ServerAnswers>& told, TimePoint now)
{
    if (own.trouble && isSilence(own.trouble->kind) && (!told || told->anyEtcdAnswered)) {
        return fail(own.trouble->withContext(node));
    }
    if (!told && !own.status) {
        return fail(told.error());
    }
    ServerAnswers answers = told ? *told : ServerAnswers{};
    answers.remembered = answers.remembered || isWithoutEtcd(settledRead(answers));
    answers.node = node;
    answers.now = told ? answers.now : now;
    answers.quorum = QuorumRead::NotTold; // all of these were about the other node
    answers.readyz.reset();
    answers.livez.reset();
    answers.etcd = own.status;
    answers.etcdHealth = own.health;
    answers.etcdTrouble = own.trouble;
    if (own.members) {
        answers.hints.members = own.members;
        answers.votersKnown = answers.anyEtcdAnswered = true;
    }
    Observation seen = merge(answers);
    const PeerView* view = seen.viewOf(seen.node);
    seen.self.version = view != nullptr ? view->version.value_or(Version{}) : Version{};
    if (!own.status && !own.health) {
        judgeByKubelet(seen, answers.remembered ? nullptr : view);
    } else if (seen.self.state == NodeState::Unrecognised) { // its read gave no result
        const bool learns = own.status && own.status->isLearner;
        seen.self.state = learns ? NodeState::Joining : NodeState::Unrecognised;
        seen.self.stateText =
            learns ? toString(NodeState::Joining) : Text::tr("etcd slow to respond");
    }
    return seen;
}

} // namespace quorate::platform::kubernetes
