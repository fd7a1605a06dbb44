// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/OpenActs.h"

#include "core/store/Sql.h"

#include <QJsonDocument>

namespace quorate::store {
namespace {

/// After this long, only the node's own state counts. Our own choice.
constexpr Millis kOpenActMax = std::chrono::hours(24);

QString sentKey(const ClusterId& cluster, const NodeId& node)
{
    return QStringLiteral("sent/%1/%2").arg(cluster.value, node.value);
}

} // namespace

Result<void> OpenActs::keepAct(const OpenAct& open)
{
    const QByteArray act = QJsonDocument(toJson(open.act)).toJson(QJsonDocument::Compact);
    const QByteArray sent = QByteArray::number(detail::toNumber(open.at)) + ' ' + act;
    if (auto noted = m_file.setSetting(sentKey(open.cluster, open.node), QString::fromUtf8(sent));
        !noted) {
        return noted;
    }
    return m_file.write(QStringLiteral("INSERT OR REPLACE INTO open_acts (cluster, node, act, key, "
                                       "boot_id, owner, at) VALUES (?, ?, ?, ?, ?, ?, ?)"),
                        {open.cluster.value, open.node.value, QString::fromUtf8(act), open.key,
                         open.bootId, open.owner, detail::toNumber(open.at)});
}

std::optional<OpenAct> OpenActs::lastSent(const ClusterId& cluster, const NodeId& node)
{
    const QString sent = m_file.setting(sentKey(cluster, node)).value_or(QString());
    const auto act = actFromJson(QJsonDocument::fromJson(sent.section(u' ', 1).toUtf8()).object());
    return act ? std::optional(OpenAct{.act = *act, .at = detail::toTime(sent.section(u' ', 0, 0))})
               : std::nullopt;
}

Result<void> OpenActs::forgetAct(const ClusterId& cluster, const NodeId& node)
{
    return m_file.write(QStringLiteral("DELETE FROM open_acts WHERE cluster = ? AND node = ?"),
                        {cluster.value, node.value});
}

Result<std::vector<OpenAct>> OpenActs::openActs(const ClusterId& cluster)
{
    QSqlDatabase connection = m_file.database();
    auto query =
        detail::execute(connection,
                        QStringLiteral("SELECT node, act, key, boot_id, owner, at FROM open_acts "
                                       "WHERE cluster = ? AND at >= ? ORDER BY at"),
                        {cluster.value, detail::toNumber(m_file.now() - kOpenActMax)});
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<OpenAct> list;
    while (query->next()) {
        auto act = actFromJson(QJsonDocument::fromJson(query->value(1).toByteArray()).object());
        if (act) { // otherwise a newer version wrote it
            list.push_back({.cluster = cluster,
                            .node = NodeId{query->value(0).toString()},
                            .act = *std::move(act),
                            .key = query->value(2).toString(),
                            .bootId = query->value(3).toString(),
                            .owner = query->value(4).toString(),
                            .at = detail::toTime(query->value(5))});
        }
    }
    return list;
}

} // namespace quorate::store
