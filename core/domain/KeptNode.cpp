// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/KeptNode.h"

#include "core/base/TimeWords.h"
#include "core/domain/Components.h"

namespace quorate {

Text KeptNode::sentence(TimePoint now) const
{
    const Millis age = std::chrono::ceil<std::chrono::minutes>(std::max(now - since, Millis(1)));
    return Text::tr("%1 has been kept on %2 for %3").arg(node.value, version, durationWords(age));
}

Error KeptNode::refusal() const
{
    return makeError(
        ErrorKind::Precondition, QStringLiteral("node-kept"),
        Text::tr("%1 is kept on %2 so that an upgrade can be rolled back").arg(node.value, version),
        Text::tr("Finish that upgrade or roll it back first"));
}

std::optional<KeptNode> keptNodeOf(const NodeId& node, const NodeSelf& self)
{
    static const QString versionFact = kKeptPrefix + u"version"_s;
    if (!self.facts.contains(versionFact)) {
        return std::nullopt;
    }
    const Seconds since(factOf(self, kKeptPrefix + u"since"_s).toUInt());
    return KeptNode{node, factOf(self, versionFact), TimePoint(since)};
}

std::optional<KeptNode> keptNodeIn(const ClusterSnapshot& snapshot)
{
    for (const NodeRecord& record : snapshot.nodes) {
        if (auto kept = record.last ? keptNodeOf(record.id, record.last->self) : std::nullopt) {
            return kept;
        }
    }
    return std::nullopt;
}

bool isKept(const ClusterSnapshot& snapshot, const NodeId& node)
{
    const NodeRecord* record = snapshot.node(node);
    return record != nullptr && record->last && keptNodeOf(node, record->last->self);
}

QString rehearsalResult(const ClusterSnapshot& snapshot, const QString& version)
{
    for (const NodeRecord& record : snapshot.nodes) {
        if (record.last && factOf(record.last->self, kRehearsalPrefix + u"version"_s) == version) {
            if (QString result = factOf(record.last->self, kRehearsalPrefix + u"result"_s);
                !result.isEmpty()) {
                return result;
            }
        }
    }
    return {};
}

} // namespace quorate
