// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/ServiceSettings.h"

#include "app/sandbox/Files.h"
#include "app/sandbox/node/Node.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace quorate::sandbox {

namespace {

const QString kProperties = QStringLiteral("properties");
constexpr qsizetype kValueMax = 4000;
constexpr qsizetype kPropertiesMax = 200; ///< per service

struct PropertyKind {
    const char* service;
    const char* key;
    const char* type; ///< "text", "number", "boolean", "url"
    const char* usual;
    const char* description;
};

/// The properties for a front-end web server are the vendor's real ones. Source: docs/domain.md.
constexpr PropertyKind kPropertyKinds[] = {
    {"mss-server", "management.server.iis.url", "url", "",
     "Address of the front-end web server, if any"},
    {"mss-server", "audit.enabled", "boolean", "true", "Log administrator actions"},
    {"mss-server", "login.attempts.max", "number", "5",
     "Failed sign-ins before an account is locked"},
    {"session-server", "management.server.iis.url", "url", "",
     "Address of the front-end web server, if any"},
    {"session-server", "websocket.compression.enable", "boolean", "true",
     "Compress WebSocket traffic"},
    {"session-server", "server.compression.enabled", "boolean", "true", "Compress responses"},
    {"session-server", "websocket.allowed.origins", "text", "",
     "Comma-separated origins that may open WebSockets; if empty, only the same origin"},
    {"session-server", "session.timeout.minutes", "number", "30",
     "Idle time after which a session ends"},
    {"metering", "report.keep.days", "number", "365", "Retention period for usage data"}};

const PropertyKind* kindOfProperty(const QString& service, const QString& key)
{
    const auto* found = std::find_if(
        std::begin(kPropertyKinds), std::end(kPropertyKinds), [&](const PropertyKind& kind) {
            return service == QLatin1String(kind.service) && key == QLatin1String(kind.key);
        });
    return found == std::end(kPropertyKinds) ? nullptr : found;
}

QJsonObject propertyValues(const QString& service, const QJsonObject& document)
{
    QJsonObject values;
    for (const PropertyKind& kind : kPropertyKinds) {
        if (service == QLatin1String(kind.service)) {
            values.insert(QLatin1String(kind.key), QLatin1String(kind.usual));
        }
    }
    const QJsonObject own = document.value(kProperties).toObject().value(service).toObject();
    for (auto each = own.begin(); each != own.end(); ++each) {
        values.insert(each.key(), each.value());
    }
    return values;
}

QString tagOf(const QJsonObject& values)
{
    return sha256Hex(QJsonDocument(values).toJson(QJsonDocument::Compact)).left(16);
}

QString whyNot(const QString& service, const QString& key, const QString& value)
{
    static const QRegularExpression keys(QStringLiteral("^[a-z0-9][a-z0-9._-]{0,99}$"));
    static const QRegularExpression controls(QStringLiteral("[\\x00-\\x1f\\x7f]"));
    if (!keys.match(key).hasMatch()) {
        return QStringLiteral("a key is made of a-z, 0-9, dots and dashes");
    }
    if (value.size() > kValueMax || controls.match(value).hasMatch()) {
        return QStringLiteral("a value is one line of at most %1 characters").arg(kValueMax);
    }
    const PropertyKind* kind = kindOfProperty(service, key);
    const QString type = kind == nullptr ? QString() : QLatin1String(kind->type);
    bool isNumber = false;
    value.toUInt(&isNumber);
    if (type == QLatin1String("number") && !isNumber) {
        return QStringLiteral("a whole number is needed");
    }
    if (type == QLatin1String("boolean") && value != QLatin1String("true")
        && value != QLatin1String("false")) {
        return QStringLiteral("true or false is needed");
    }
    const QUrl url(value, QUrl::StrictMode);
    const bool isWeb =
        url.isValid() && !url.host().isEmpty()
        && (url.scheme() == QLatin1String("https") || url.scheme() == QLatin1String("http"));
    if (type == QLatin1String("url") && !value.isEmpty() && !isWeb) {
        return QStringLiteral("an address such as https://host.example.com is needed");
    }
    return {};
}

} // namespace

QJsonObject propertySet(const QString& service, const QJsonObject& document)
{
    const QJsonObject values = propertyValues(service, document);
    QJsonArray items;
    for (auto each = values.begin(); each != values.end(); ++each) {
        const PropertyKind* kind = kindOfProperty(service, each.key());
        const auto textOr = [&](const char* text, const char* otherwise) {
            return QString::fromLatin1(kind == nullptr ? otherwise : text);
        };
        items.append(QJsonObject{
            {QStringLiteral("key"), each.key()},
            {QStringLiteral("value"), each.value().toString()},
            {QStringLiteral("type"), textOr(kind == nullptr ? "" : kind->type, "text")},
            {QStringLiteral("usual"), kind == nullptr ? QJsonValue(QJsonValue::Null)
                                                      : QJsonValue(QLatin1String(kind->usual))},
            {QStringLiteral("description"), textOr(kind == nullptr ? "" : kind->description, "")}});
    }
    return {{QStringLiteral("service"), service},
            {QStringLiteral("tag"), tagOf(values)},
            {QStringLiteral("items"), items}};
}

Result<QJsonObject> withProperties(const QJsonObject& document, const QJsonObject& request)
{
    const QString service = request.value(QStringLiteral("service")).toString();
    if (request.value(QStringLiteral("tag")).toString()
        != tagOf(propertyValues(service, document))) {
        return refuse(
            412, "changed-meanwhile",
            QStringLiteral("The properties of %1 were changed by another user").arg(service));
    }
    QJsonObject all = document.value(kProperties).toObject();
    QJsonObject own = all.value(service).toObject();
    const QJsonObject set = request.value(QStringLiteral("set")).toObject();
    for (auto each = set.begin(); each != set.end(); ++each) {
        const QString why = each.value().isString()
                                ? whyNot(service, each.key(), each.value().toString())
                                : QStringLiteral("a text is needed");
        if (!why.isEmpty()) {
            return refuse(422, "property-invalid", each.key() + QStringLiteral(": ") + why);
        }
        own.insert(each.key(), each.value());
    }
    for (const QJsonValue& key : request.value(QStringLiteral("remove")).toArray()) {
        own.remove(key.toString());
    }
    if (own.size() > kPropertiesMax) {
        return refuse(422, "property-invalid", QStringLiteral("At most 200 properties"));
    }
    all.insert(service, own);
    QJsonObject changed = document;
    changed.insert(kProperties, all);
    return changed;
}

} // namespace quorate::sandbox
