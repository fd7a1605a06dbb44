// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/PropertySets.h"

#include "core/platform/kubernetes/client/Fields.h"

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

QJsonObject podSpecOf(const QJsonObject& workload)
{
    return objectOf(objectOf(objectOf(workload, "spec"), "template"), "spec");
}

void addOnce(QStringList& names, const QString& name)
{
    if (!name.isEmpty() && !names.contains(name)) {
        names.append(name);
    }
}

/// ConfigMap values can be whole files, which `textOf` would truncate.
QString wholeText(const QJsonValue& value) { return value.toString(); }

} // namespace

std::vector<product::PropertySet> environmentSets(const QJsonObject& workload)
{
    std::vector<product::PropertySet> sets;
    for (const QJsonValue& value : listOf(podSpecOf(workload), "containers")) {
        const QJsonObject container = value.toObject();
        const QString name = textOf(container, "name");
        product::PropertySet set;
        set.id = QLatin1String(kEnvironmentPrefix) + name;
        set.title = Text::tr("Environment of container %1").arg(name);
        set.tag = metaOf(workload).resourceVersion;
        set.redeploysItself = true;
        for (const QJsonValue& variable : listOf(container, "env")) {
            const QJsonObject each = variable.toObject();
            if (!each.contains(QLatin1String("valueFrom"))) {
                set.properties.push_back({.key = textOf(each, "name"),
                                          .value = wholeText(each.value(QLatin1String("value")))});
            }
        }
        std::ranges::sort(set.properties, {}, &product::Property::key);
        sets.push_back(std::move(set));
    }
    return sets;
}

QStringList configMapsOf(const QJsonObject& workload)
{
    QStringList names;
    const QJsonObject pods = podSpecOf(workload);
    for (const QJsonValue& value : listOf(pods, "containers")) {
        const QJsonObject container = value.toObject();
        for (const QJsonValue& from : listOf(container, "envFrom")) {
            addOnce(names, textOf(objectOf(from.toObject(), "configMapRef"), "name"));
        }
        for (const QJsonValue& variable : listOf(container, "env")) {
            const QJsonObject from = objectOf(variable.toObject(), "valueFrom");
            addOnce(names, textOf(objectOf(from, "configMapKeyRef"), "name"));
        }
    }
    for (const QJsonValue& volume : listOf(pods, "volumes")) {
        addOnce(names, textOf(objectOf(volume.toObject(), "configMap"), "name"));
    }
    return names;
}

product::PropertySet configMapSet(const QJsonObject& configMap)
{
    const Meta meta = metaOf(configMap);
    product::PropertySet set;
    set.id = QLatin1String(kConfigMapPrefix) + meta.name;
    set.title = Text::layout("ConfigMap %1/%2").arg(meta.nameSpace, meta.name);
    set.tag = meta.resourceVersion;
    const QJsonObject data = objectOf(configMap, "data");
    for (auto each = data.begin(); each != data.end(); ++each) {
        set.properties.push_back({.key = each.key(), .value = wholeText(each.value())});
    }
    return set;
}

QJsonObject patchOf(const product::PropertySet& set,
                    const std::vector<product::PropertyChange>& changes)
{
    const QJsonObject meta{{QStringLiteral("resourceVersion"), set.tag}};
    if (!set.id.startsWith(QLatin1String(kEnvironmentPrefix))) {
        QJsonObject data;
        for (const product::PropertyChange& change : changes) {
            data.insert(change.key, change.after ? QJsonValue(*change.after) : QJsonValue());
        }
        return {{QStringLiteral("metadata"), meta}, {QStringLiteral("data"), data}};
    }
    QJsonArray variables; // a list that is merged by name
    for (const product::PropertyChange& change : changes) {
        QJsonObject variable{{QStringLiteral("name"), change.key}};
        if (change.after) {
            variable.insert(QStringLiteral("value"), *change.after);
        } else {
            variable.insert(QStringLiteral("$patch"), QStringLiteral("delete"));
        }
        variables.append(variable);
    }
    const QJsonObject container{
        {QStringLiteral("name"), set.id.mid(int(qstrlen(kEnvironmentPrefix)))},
        {QStringLiteral("env"), variables}};
    const QJsonObject pods{{QStringLiteral("spec"),
                            QJsonObject{{QStringLiteral("containers"), QJsonArray{container}}}}};
    return {{QStringLiteral("metadata"), meta},
            {QStringLiteral("spec"), QJsonObject{{QStringLiteral("template"), pods}}}};
}

std::vector<product::LogLine> logLinesOf(const QByteArray& text, const QString& source)
{
    constexpr int kSeconds = 19; // "2026-03-02T22:37:40"; then a dot and up to nine digits
    std::vector<product::LogLine> lines;
    for (const QByteArray& raw : text.split('\n')) {
        const qsizetype space = raw.indexOf(' ');
        const QByteArray time = raw.left(space < 0 ? raw.size() : space).replace('Z', "");
        const QByteArray millis = time.mid(kSeconds + 1, 3).leftJustified(3, '0');
        const auto at = fromIso(QString::fromLatin1(time.left(kSeconds) + '.' + millis + 'Z'));
        if (at) {
            lines.push_back(
                {*at, source,
                 space < 0 ? QString() : QString::fromUtf8(raw.mid(space + 1)).left(kTextMax)});
        }
    }
    return lines;
}

} // namespace quorate::platform::kubernetes
