// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Text.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <limits>
#include <optional>

namespace quorate {
namespace {

enum class TextKind { Source, Layout, Join, Sentences, Capitalized };
/// The key of the source in the stored form, by TextKind.
constexpr std::array kTextKeys{"text", "layout", "join", "sentences", "capitalized"};

/// Deeper arguments are stored in English, which keeps a record within JsonLimits::depthMax.
constexpr int kStoredDepthMax = 8;
/// In one stored source. Bounds the memory that a damaged record can claim.
constexpr qsizetype kPlaceholdersMax = 64;

QString asSentence(const QString& text)
{
    return text.isEmpty() || QStringView(u".?!:…").contains(text.back()) ? text : text + u'.';
}

/// Replaces in one pass, so that an argument is never searched for placeholders.
QString fillPlaceholders(const QString& pattern, const QStringList& values,
                         const QStringList& names)
{
    QString text;
    for (qsizetype at = 0; at < pattern.size(); ++at) {
        qsizetype index = -1;
        qsizetype last = at + 1;
        if (pattern.at(at) == u'%' && last < pattern.size() && names.isEmpty()) {
            index = pattern.at(last).digitValue() - 1;
        } else if (pattern.at(at) == u'{' && !names.isEmpty()) {
            last = pattern.indexOf(u'}', at);
            index = last < 0 ? -1 : names.indexOf(pattern.mid(at + 1, last - at - 1));
        }
        if (index >= 0 && index < values.size()) {
            text += values.at(index);
            at = last;
        } else {
            text += pattern.at(at);
        }
    }
    return text;
}

} // namespace

struct Text::Parts {
    TextKind kind = TextKind::Source;
    QByteArray source{}; ///< the separator of a Join
    QByteArray singular{};
    std::optional<qint64> count{};
    TextList arguments{};
    QStringList names{}; ///< of the arguments; empty if they are numbered
    bool operator==(const Parts&) const = default;

    [[nodiscard]] QString pattern(bool translate) const
    {
        const bool looksUp = translate && kind == TextKind::Source;
        if (!count) {
            return looksUp ? QCoreApplication::translate(kContext, source.constData())
                           : QString::fromUtf8(source);
        }
        const auto inEnglish = [this](const QByteArray& form) {
            return QString::fromUtf8(form).replace(QLatin1String("%n"), QString::number(*count));
        };
        if (looksUp && *count >= 0 && *count <= std::numeric_limits<int>::max()) {
            QString found = QCoreApplication::translate(kContext, source.constData(),
                                                        singular.constData(), int(*count));
            if (found != inEnglish(source)) {
                return found;
            }
        }
        return inEnglish(*count == 1 ? singular : source);
    }
};

Text::Text(Parts parts)
    : m_parts(std::make_shared<const Parts>(std::move(parts)))
{}

Text Text::tr(const char* source)
{
    return qstrlen(source) == 0 ? Text() : Text(Parts{.source = source});
}

Text Text::counted(const char* plural, const char* singular, qint64 count)
{
    return Text(Parts{.source = plural, .singular = singular, .count = count});
}

Text Text::fromData(const QString& source)
{
    return source.isEmpty() ? Text() : Text(Parts{.source = source.toUtf8()});
}

Text Text::layout(const char* pattern)
{
    return Text(Parts{.kind = TextKind::Layout, .source = pattern});
}

Text Text::join(const TextList& parts, const char* separator)
{
    TextList kept = parts;
    kept.removeAll(Text());
    return kept.size() < 2
               ? kept.value(0)
               : Text(Parts{.kind = TextKind::Join, .source = separator, .arguments = kept});
}

Text Text::list(const TextList& items)
{
    //: The end of a list: "node-1, node-2 and node-3".
    return items.size() < 2
               ? items.value(0)
               : Text::tr("%1 and %2").arg(join(items.first(items.size() - 1), ", "), items.back());
}

Text Text::list(const QStringList& names) { return list(verbatim(names)); }

Text Text::sentences(const TextList& parts)
{
    TextList kept = parts;
    kept.removeAll(Text());
    return kept.isEmpty() ? Text() : Text(Parts{.kind = TextKind::Sentences, .arguments = kept});
}

Text::Parts Text::parts() const
{
    return m_parts ? *m_parts : Parts{.kind = TextKind::Layout, .source = m_verbatim.toUtf8()};
}

Text Text::withArguments(const TextList& arguments) const
{
    Parts more = parts();
    more.arguments += arguments;
    return Text(std::move(more));
}

Text Text::with(const QString& name, const Text& value) const
{
    Parts more = parts();
    if (!more.source.contains('{' + name.toUtf8() + '}')) {
        return *this;
    }
    more.arguments.append(value);
    more.names.append(name);
    return Text(std::move(more));
}

Text Text::capitalized() const
{
    return isEmpty() ? Text() : Text(Parts{.kind = TextKind::Capitalized, .arguments = {*this}});
}

QString Text::english() const { return render(false); }
QString Text::translated() const { return render(true); }

QString Text::render(bool translate) const
{
    if (!m_parts) {
        return m_verbatim;
    }
    QStringList values;
    for (const Text& each : m_parts->arguments) {
        values.append(each.render(translate));
    }
    switch (m_parts->kind) {
    case TextKind::Source:
    case TextKind::Layout:
        return values.isEmpty()
                   ? m_parts->pattern(translate)
                   : fillPlaceholders(m_parts->pattern(translate), values, m_parts->names);
    case TextKind::Join:
        // A part may be a whole sentence, such as a script's message.
        for (qsizetype at = 0; at + 1 < values.size(); ++at) {
            if ((m_parts->source == "; " || m_parts->source == ". ") && values[at].endsWith(u'.')) {
                values[at].chop(1);
            }
        }
        return values.join(QString::fromUtf8(m_parts->source));
    case TextKind::Sentences:
        std::ranges::transform(values, values.begin(), asSentence);
        return values.join(u' ');
    case TextKind::Capitalized: return values.value(0).left(1).toUpper() + values.value(0).mid(1);
    }
    return {};
}

bool Text::equals(const Text& other) const
{
    if (m_parts == other.m_parts) {
        return m_verbatim == other.m_verbatim;
    }
    if (isEmpty() || other.isEmpty()) {
        return false;
    }
    return (m_parts && other.m_parts && *m_parts == *other.m_parts) || english() == other.english();
}

QJsonValue Text::toJson() const { return m_parts ? write(0) : QJsonValue(QJsonValue::Undefined); }

QJsonValue Text::write(int depth) const
{
    if (!m_parts || depth == kStoredDepthMax) {
        return english();
    }
    QJsonObject object{
        {QLatin1String(kTextKeys.at(size_t(m_parts->kind))), QString::fromUtf8(m_parts->source)}};
    if (m_parts->count) {
        object[u"singular"] = QString::fromUtf8(m_parts->singular);
        object[u"count"] = *m_parts->count;
    }
    QJsonArray arguments;
    for (const Text& each : m_parts->arguments) {
        arguments.append(each.write(depth + 1));
    }
    if (!arguments.isEmpty()) {
        object[u"arguments"] = arguments;
    }
    if (!m_parts->names.isEmpty()) {
        object[u"names"] = QJsonArray::fromStringList(m_parts->names);
    }
    return object;
}

Text Text::fromJson(const QJsonValue& stored, const QString& english)
{
    Text text = read(stored, 0, english.size());
    return !english.isEmpty() && text.english() == english ? text : Text(english);
}

Text Text::read(const QJsonValue& stored, int depth, qsizetype sizeMax)
{
    const QJsonObject object = stored.toObject();
    const auto* key = std::ranges::find_if(
        kTextKeys, [&object](const char* each) { return object.contains(QLatin1String(each)); });
    if (key == kTextKeys.end() || depth == kStoredDepthMax) {
        return stored.toString();
    }
    Parts parts{.kind = TextKind(key - kTextKeys.begin()),
                .source = object[QLatin1String(*key)].toString().toUtf8(),
                .singular = object[u"singular"].toString().toUtf8(),
                .names = object[u"names"].toVariant().toStringList()};
    if (object.contains(u"count")) {
        parts.count = object[u"count"].toInteger();
    }
    const QByteArray both = parts.source + parts.singular;
    const QJsonArray arguments = object[u"arguments"].toArray();
    if (both.count('%') + both.count('{') > kPlaceholdersMax
        || (parts.kind == TextKind::Join && parts.source.size() > kPlaceholdersMax)) {
        return {};
    }
    for (const auto& each : arguments) {
        parts.arguments.append(read(each, depth + 1, sizeMax));
    }
    Text text(std::move(parts));
    return text.english().size() <= sizeMax ? text : Text();
}

QStringList english(const TextList& texts)
{
    QStringList strings;
    std::ranges::transform(texts, std::back_inserter(strings), &Text::english);
    return strings;
}

QStringList translated(const TextList& texts)
{
    QStringList strings;
    std::ranges::transform(texts, std::back_inserter(strings), &Text::translated);
    return strings;
}

TextList verbatim(const QStringList& strings) { return {strings.begin(), strings.end()}; }

} // namespace quorate
