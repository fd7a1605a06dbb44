// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/WorkLink.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace quorate::ui {

QString WorkLink::target() const
{
    QJsonArray ids;
    for (const NodeId& node : nodes) {
        ids.append(node.value);
    }
    const QJsonObject fields{
        {QStringLiteral("procedure"), procedure.value},
        {QStringLiteral("nodes"), ids},
        {QStringLiteral("version"), version},
        {QStringLiteral("securityOnly"), packages.securityOnly},
        {QStringLiteral("leftOut"), QJsonArray::fromStringList(packages.leftOut)},
        {QStringLiteral("stopsAtOptions"), stopsAtOptions}};
    return kPrefix + QString::fromUtf8(QJsonDocument(fields).toJson(QJsonDocument::Compact));
}

WorkLink WorkLink::of(const QString& target)
{
    const QJsonDocument fields = QJsonDocument::fromJson(target.mid(kPrefix.size()).toUtf8());
    WorkLink link{.procedure = ProcedureId{fields[u"procedure"].toString()},
                  .version = fields[u"version"].toString(),
                  .packages = {.securityOnly = fields[u"securityOnly"].toBool(),
                               .leftOut = fields[u"leftOut"].toVariant().toStringList()},
                  .stopsAtOptions = fields[u"stopsAtOptions"].toBool()};
    for (const QString& id : fields[u"nodes"].toVariant().toStringList()) {
        link.nodes.push_back(NodeId{id});
    }
    return link;
}

} // namespace quorate::ui
