// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/SchemaFields.h"

#include "core/base/Json.h"
#include "core/base/PlainFile.h"

#include <QHash>

namespace quorate::procedure {
namespace {

/// By definition. The top of a file has an empty name.
QHash<QString, QStringList> readSchemaFields()
{
    const QString path = QStringLiteral(":/quorate/procedures/procedure.schema.json");
    const QJsonObject schema =
        parseJsonObject(readPlainFile(path, JsonLimits{}.bytesMax).value()).value();
    QHash<QString, QStringList> fields{{QString(), schema[u"properties"].toObject().keys()}};
    const QJsonObject definitions = schema[u"$defs"].toObject();
    for (const QString& name : definitions.keys()) {
        fields[name] = definitions[name][u"properties"].toObject().keys();
    }
    return fields;
}

} // namespace

QStringList procedureFields() { return fieldsOf({}); }

QStringList fieldsOf(QAnyStringView definition)
{
    static const QHash<QString, QStringList> fields = readSchemaFields();
    return fields.value(definition.toString());
}

} // namespace quorate::procedure
