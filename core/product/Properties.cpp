// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Properties.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <set>

namespace quorate::product {
namespace {

std::optional<QString> valueOf(const PropertySet& set, const QString& key)
{
    const Property* found = set.find(key);
    return found == nullptr ? std::nullopt : std::optional(found->value);
}

bool isWebAddress(const QString& value)
{
    const QUrl url(value, QUrl::StrictMode);
    return url.isValid() && !url.host().isEmpty()
           && (url.scheme() == QLatin1String("https") || url.scheme() == QLatin1String("http"));
}

/// Spaces can be part of a text, but not of a number, a flag or a URL.
QString withoutPadding(const Property& property, const QString& value)
{
    return property.type == PropertyType::Text ? value : value.trimmed();
}

/// Quoted if it starts or ends with a space, which would otherwise go unnoticed.
QString withVisiblePadding(const QString& value)
{
    return value.startsWith(u' ') || value.endsWith(u' ') ? QString(u'"' + value + u'"') : value;
}
} // namespace

QString ServiceId::text() const
{
    return kind + QLatin1Char(' ')
           + (nameSpace.isEmpty() ? name : nameSpace + QLatin1Char('/') + name);
}

QString ServiceId::label() const { return kind == QLatin1String("service") ? name : text(); }

PropertyType propertyTypeFrom(const QString& text)
{
    return text == QLatin1String("number")    ? PropertyType::Number
           : text == QLatin1String("boolean") ? PropertyType::Boolean
           : text == QLatin1String("url")     ? PropertyType::Url
                                              : PropertyType::Text;
}

const Property* PropertySet::find(const QString& key) const
{
    const auto found = std::ranges::find(properties, key, &Property::key);
    return found == properties.end() ? nullptr : &*found;
}

Text problemOf(const Property& property, const QString& typed)
{
    const QString value = withoutPadding(property, typed);
    bool isNumber = false;
    switch (property.type) {
    case PropertyType::Text: return {};
    case PropertyType::Number:
        value.toUInt(&isNumber);
        return isNumber
                   ? QString()
                   : Text::tr("%1 must be a whole number, not \"%2\"").arg(property.key, value);
    case PropertyType::Boolean:
        return value == QLatin1String("true") || value == QLatin1String("false")
                   ? QString()
                   : Text::tr("%1 must be true or false, not \"%2\"").arg(property.key, value);
    case PropertyType::Url:
        return value.isEmpty() || isWebAddress(value)
                   ? QString()
                   : Text::tr("%1 must be a URL such as https://host.example.com, not \"%2\"")
                         .arg(property.key, value);
    }
    return {};
}

std::vector<PropertyChange> changesOf(const PropertySet& set, const PropertyEdits& edits)
{
    std::vector<PropertyChange> changes;
    for (const auto& [key, typed] : edits) {
        const Property* present = set.find(key);
        const auto wanted = typed && present != nullptr ? withoutPadding(*present, *typed) : typed;
        const auto before = valueOf(set, key);
        // Removing a property that has a default resets it to that default.
        const auto after = wanted || present == nullptr ? wanted : present->usual;
        if (before != after) {
            changes.push_back({key, before, wanted});
        }
    }
    return changes;
}

std::vector<PropertyChange> changesBetween(const PropertySet& before, const PropertySet& now)
{
    std::set<QString> keys;
    for (const PropertySet* set : {&before, &now}) {
        for (const Property& property : set->properties) {
            keys.insert(property.key);
        }
    }
    std::vector<PropertyChange> changes;
    for (const QString& key : keys) {
        if (valueOf(before, key) != valueOf(now, key)) {
            changes.push_back({key, valueOf(before, key), valueOf(now, key)});
        }
    }
    return changes;
}

QStringList clashes(const std::vector<PropertyChange>& theirs, const PropertyEdits& ours)
{
    QStringList keys;
    for (const PropertyChange& change : theirs) {
        const auto own = ours.find(change.key);
        if (own != ours.end() && own->second != change.after) {
            keys.append(change.key);
        }
    }
    return keys;
}

PropertyEdits undoOf(const std::vector<PropertyChange>& changes)
{
    PropertyEdits edits;
    for (const PropertyChange& change : changes) {
        edits[change.key] = change.before;
    }
    return edits;
}

bool isSecret(const QString& key, const QString& value)
{
    static const QString words =
        QStringLiteral("(?i:passw|passphrase|pwd|secret|token|credential|private|api_?key|"
                       "(?:pass|key)(?-i:(?![a-z])))");
    static const QRegularExpression named(words);
    static const QRegularExpression within(
        QStringLiteral(R"(://[^/\s@]*:[^\s@]+@|PRIVATE KEY|%1\w*"?\s*[=:])").arg(words));
    return key.contains(named) || value.contains(within);
}

Text diffText(const std::vector<PropertyChange>& changes, const char* separator)
{
    TextList lines;
    for (const PropertyChange& change : changes) {
        const auto line = [&change](const char* sign, const QString& value) {
            return Text::layout("%1 %2 = %3")
                .arg(QLatin1String(sign), change.key,
                     isSecret(change.key, value) ? Text::tr("(hidden)")
                                                 : withVisiblePadding(value));
        };
        if (change.before) {
            lines.append(line("-", *change.before));
        }
        if (change.after) {
            lines.append(line("+", *change.after));
        }
    }
    return Text::join(lines, separator);
}

} // namespace quorate::product
