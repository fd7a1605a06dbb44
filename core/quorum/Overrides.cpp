// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Overrides.h"

#include "core/quorum/Problems.h"
#include "core/quorum/Service.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace quorate::quorum {
namespace {

constexpr qsizetype kKeyDigits = 12;

/// The check "node-conditions" and the problem "node-error" report the same conditions.
QString commonId(const QString& id) { return id == u"node-conditions" ? kNodeError : id; }

/// These move from node to node while a run works.
bool isOfCluster(const QString& id) { return id == kNoSuccessor || id == u"mixed-versions"; }

/// These find only one thing on a node, and word it by the circumstances.
bool hasOneFinding(const QString& id)
{
    return isOfCluster(id) || id == kNotServing || id == kDiverged || id == detail::kPeerUnreachable
           || id == u"disk-free" || id == u"versions-supported";
}

QString keyStart(const QString& id, const NodeId& node)
{
    return commonId(id) + u'#' + (isOfCluster(id) ? QString() : node.value) + u'#';
}

/// Addresses, versions and names such as "sda1" or "tcp/6432" stay.
QString lastingPart(QString text)
{
    static const QRegularExpression temporary(
        QStringLiteral(R"((?:\btmp|\btree|quorate[a-z-]*)\.[A-Za-z0-9]{6,10}\b)"));
    static const QRegularExpression measured(QStringLiteral(
        R"((?<![\w./-])(?!\d+(?:\.\d+){2})\d[\w.,:+/-]*)"
        R"((?: (?:[kKMGT]i?B|bytes?|[mµ]?s|min|h|d|(?:second|minute|hour|day)s?)\b)? *)"));
    return text.remove(temporary).remove(measured);
}

} // namespace

QString findingKey(const QString& id, const NodeId& node, const Text& text)
{
    QString said = hasOneFinding(id) ? QString() : text.english();
    if (const QString label = node.value + QLatin1String(": "); said.startsWith(label)) {
        said.remove(0, label.size()); // some lists add it
    }
    const QByteArray digest =
        QCryptographicHash::hash(lastingPart(said).toUtf8(), QCryptographicHash::Sha256);
    return keyStart(id, node) + QString::fromLatin1(digest.toHex().left(kKeyDigits));
}

bool namesCheck(const QString& name, const QString& id)
{
    return commonId(name) == commonId(id) || name == id.section(u':', 0, 0);
}

QStringList keysOfCheck(QStringList keys, const QString& name)
{
    keys.removeIf(
        [&name](const QString& key) { return !namesCheck(name, key.section(u'#', 0, 0)); });
    return keys;
}

bool excusesProblem(const QStringList& excused, const Problem& problem)
{
    return !excused.isEmpty()
           && (excused.contains(problem.id) || excused.contains(problem.id.section(u':', 0, 0))
               || excused.contains(findingKey(problem.id, problem.node, problem.text)));
}

bool excusesAnyOn(const QStringList& excused, const QString& id, const NodeId& node)
{
    return std::ranges::any_of(excused, [&id, start = keyStart(id, node)](const QString& each) {
        return each == id || each.startsWith(start);
    });
}

} // namespace quorate::quorum
