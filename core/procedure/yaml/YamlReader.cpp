// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/YamlReader.h"

#include "core/procedure/Duration.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace quorate::procedure::yaml {
namespace {

const Node& emptyNode()
{
    static const Node node;
    return node;
}

QString shown(const QString& text) { return QStringLiteral("\"%1\"").arg(text.left(60)); }

Text missing(const Text& expected) { return Text::tr("missing; expected %1").arg(expected); }

Text mismatch(const Node& value, const Text& expected)
{
    return value.kind == Kind::Scalar && !value.text.isEmpty()
                   && value.text.size() <= MapReader::kTextMax
               ? Text::tr("expected %1, but found %2").arg(expected, shown(value.text))
               : Text::tr("expected %1").arg(expected);
}

Text mismatchUnquoted(const Node& value, const Text& expected)
{
    return value.quoted ? Text::tr("expected %1, without quotes").arg(expected)
                        : mismatch(value, expected);
}

Text wholeNumber(qint64 min, qint64 max)
{
    return min == max ? Text(QString::number(min))
                      : Text::tr("a whole number from %1 to %2").arg(min, max);
}

bool isHex(const QString& text, int bytes)
{
    static const QRegularExpression digits(
        QRegularExpression::anchoredPattern(QStringLiteral("[0-9a-f]*")));
    return text.size() == qsizetype{bytes} * 2 && digits.match(text).hasMatch();
}

} // namespace

Text oneOf(const QStringList& allowed)
{
    if (allowed.size() < 2) {
        return allowed.join(QString());
    }
    //: The end of a list of allowed values: "sh, bare or none".
    return Text::tr("%1 or %2")
        .arg(allowed.first(allowed.size() - 1).join(QStringLiteral(", ")), allowed.last());
}

void Report::reject(int line, int column, const QString& field, const Text& text)
{
    const auto isAround = [&field](const QString& known) {
        return field == known || field.startsWith(known + u'.');
    };
    if (rejected.size() >= kErrorsMax || std::ranges::any_of(rejected, isAround)) {
        return;
    }
    const QString place = QStringLiteral("%1:%2:%3").arg(fileName).arg(line).arg(column);
    rejected.append(field);
    errors.push_back(
        makeError(ErrorKind::Validation, code, Text::join({place, field, text}, ": "), cure));
    error = error.value_or(errors.front());
}

MapReader::MapReader(Report& report, const Node& node, QString path, const QStringList& fields)
    : m_report(report)
    , m_node(node)
    , m_path(std::move(path))
{
    if (node.kind != Kind::Map) {
        m_report.reject(node.line, node.column, m_path,
                        Text::tr("expected %1").arg(Text::tr("a map (name: value)")));
        return;
    }
    for (const Entry& entry : node.entries) {
        if (!fields.contains(entry.key)) {
            m_report.reject(entry.line, entry.column, this->path(entry.key.left(60)),
                            Text::tr("unknown field; expected %1").arg(oneOf(fields)));
        }
    }
}

QString MapReader::path(const QString& key) const
{
    return m_path.isEmpty() ? key : m_path + QLatin1Char('.') + key;
}

void MapReader::reject(const QString& key, const Text& text)
{
    const Node* value = m_node.find(key);
    const Node& at = value != nullptr ? *value : m_node;
    m_report.reject(at.line, at.column, path(key), text);
}

const Node* MapReader::scalar(const QString& key, bool isRequired, const Text& expected,
                              int sizeMax)
{
    const Node* value = m_node.find(key);
    if (value == nullptr) {
        if (isRequired) {
            reject(key, missing(expected));
        }
        return nullptr;
    }
    if (value->kind != Kind::Scalar) {
        reject(key, mismatch(*value, expected));
        return nullptr;
    }
    if (value->text.size() > sizeMax) {
        reject(key, Text::tr("must have at most %1 characters").arg(sizeMax));
        return nullptr;
    }
    return value;
}

QString MapReader::text(const QString& key) { return nonEmpty(key, kTextMax); }

QString MapReader::script(const QString& key) { return nonEmpty(key, kScriptMax); }

QString MapReader::nonEmpty(const QString& key, int sizeMax)
{
    const Node* value = scalar(key, true, Text::tr("a string"), sizeMax);
    if (value == nullptr) {
        return {};
    }
    if (value->text.trimmed().isEmpty()) {
        reject(key, Text::tr("must not be empty"));
    }
    return value->text;
}

QString MapReader::textOr(const QString& key, const QString& fallback)
{
    const Node* value = scalar(key, false, Text::tr("a string"));
    return value != nullptr ? value->text : fallback;
}

QString MapReader::idText(const QString& key)
{
    static const QRegularExpression form(
        QRegularExpression::anchoredPattern(QStringLiteral("[a-z][a-z0-9-]{0,63}")));
    const Text expected =
        Text::tr("up to 64 lowercase letters, digits and hyphens, starting with a letter");
    const Node* value = scalar(key, true, expected);
    if (value == nullptr) {
        return {};
    }
    if (!form.match(value->text.trimmed()).hasMatch()) {
        reject(key, mismatch(*value, expected));
    }
    return value->text.trimmed();
}

bool MapReader::flagOr(const QString& key, bool fallback)
{
    const Node* value = scalar(key, false, Text::tr("true or false"));
    if (value == nullptr) {
        return fallback;
    }
    const QString word = value->text.toLower();
    const bool isTrue = word == QLatin1String("true");
    if (value->quoted || (!isTrue && word != QLatin1String("false"))) {
        reject(key, mismatchUnquoted(*value, Text::tr("true or false")));
    }
    return isTrue;
}

qint64 MapReader::integer(const QString& key, qint64 min, qint64 max)
{
    if (!has(key)) {
        reject(key, missing(wholeNumber(min, max)));
        return min;
    }
    return integerOr(key, min, min, max);
}

qint64 MapReader::integerOr(const QString& key, qint64 fallback, qint64 min, qint64 max)
{
    static const QRegularExpression form(
        QRegularExpression::anchoredPattern(QStringLiteral("-?(0|[1-9][0-9]{0,17})")));
    const Text expected = wholeNumber(min, max);
    const Node* value = scalar(key, false, expected);
    if (value == nullptr) {
        return fallback;
    }
    const qint64 read = value->text.toLongLong();
    if (value->quoted || !form.match(value->text).hasMatch() || read < min || read > max) {
        reject(key, mismatchUnquoted(*value, expected));
        return fallback;
    }
    return read;
}

double MapReader::number(const QString& key, double min, double max)
{
    const Text expected =
        Text::tr("a number from %1 to %2").arg(QString::number(min), QString::number(max));
    const Node* value = scalar(key, true, expected);
    if (value == nullptr) {
        return min;
    }
    bool isNumber = false;
    const double read = value->text.toDouble(&isNumber);
    if (!isNumber || !std::isfinite(read) || read < min || read > max) {
        reject(key, mismatch(*value, expected));
        return min;
    }
    return read;
}

Millis MapReader::duration(const QString& key)
{
    if (!has(key)) {
        reject(key, missing(Text::tr("a duration such as \"15 min\"")));
        return Millis(0);
    }
    return durationOr(key, Millis(0));
}

Millis MapReader::durationOr(const QString& key, Millis fallback)
{
    const Text expected = Text::tr(
        "a duration such as \"15 min\" (a whole number with h, min, s or ms; at most 168 h)");
    const Node* value = scalar(key, false, expected);
    if (value == nullptr) {
        return fallback;
    }
    const auto read = durationFrom(value->text.simplified());
    if (!read) {
        reject(key, mismatch(*value, expected));
    }
    return read.value_or(fallback);
}

QString MapReader::choice(const QString& key, const QStringList& allowed)
{
    if (!has(key)) {
        reject(key, missing(oneOf(allowed)));
        return allowed.value(0);
    }
    return choiceOr(key, allowed, allowed.value(0));
}

QString MapReader::choiceOr(const QString& key, const QStringList& allowed, const QString& fallback)
{
    const Node* value = scalar(key, false, oneOf(allowed));
    if (value == nullptr) {
        return fallback;
    }
    for (const QString& word : allowed) {
        if (word.compare(value->text.trimmed(), Qt::CaseInsensitive) == 0) {
            return word;
        }
    }
    reject(key,
           Text::tr("unknown value \"%1\"; expected %2").arg(value->text.left(60), oneOf(allowed)));
    return fallback;
}

Version MapReader::version(const QString& key)
{
    const QString written = text(key).simplified();
    const auto read = Version::parseVendor(written);
    if (!read) {
        reject(key,
               Text::tr("expected a version such as 14.2.0, but found %1").arg(shown(written)));
    }
    return read.value_or(Version{});
}

VersionRange MapReader::range(const QString& key)
{
    const QString written = text(key).simplified();
    const auto read = VersionRange::parse(written);
    if (!read || !(read->from < read->below)) {
        reject(key, Text::tr("expected a version range such as \">=14.0.0 <14.2.0\", but found %1")
                        .arg(shown(written)));
        return {};
    }
    return *read;
}

TimePoint MapReader::time(const QString& key)
{
    const QString written = text(key).simplified();
    const auto read = fromIso(written);
    if (!read || !fromIso(toIso(*read))) { // the UTC offset may push the date out of range
        reject(key, Text::tr("expected a time such as 2026-11-21T10:04:05.123Z, but found %1")
                        .arg(shown(written)));
    }
    return read.value_or(TimePoint{});
}

QByteArray MapReader::hex(const QString& key, int bytes)
{
    const QString written = text(key).simplified();
    if (!isHex(written, bytes)) {
        reject(key, Text::tr("must be %1 hexadecimal digits").arg(bytes * 2));
        return {};
    }
    return QByteArray::fromHex(written.toLatin1());
}

QByteArrayList MapReader::digests(const QString& key)
{
    constexpr int kBytes = 32;
    const Node* value = m_node.find(key);
    if (value != nullptr && value->kind != Kind::Sequence) {
        return {hex(key, kBytes)};
    }
    QByteArrayList out;
    for (const QString& each : texts(key)) {
        if (!isHex(each, kBytes)) {
            reject(key, Text::tr("must be %1 hexadecimal digits").arg(kBytes * 2));
        }
        out.append(QByteArray::fromHex(each.toLatin1()));
    }
    return out;
}

QStringList MapReader::texts(const QString& key)
{
    QStringList out;
    for (const Node& item : sequenceOrEmpty(key).items) {
        if (item.kind != Kind::Scalar || item.text.isEmpty() || item.text.size() > kTextMax) {
            m_report.reject(item.line, item.column,
                            QStringLiteral("%1[%2]").arg(path(key)).arg(out.size()),
                            Text::tr("expected %1").arg(Text::tr("a string")));
        }
        out.append(item.text);
    }
    return out;
}

const Node& MapReader::child(const QString& key, Kind kind, bool isRequired, const Text& expected)
{
    const Node* value = m_node.find(key);
    if (value == nullptr) {
        if (isRequired) {
            reject(key, missing(expected));
        }
        return emptyNode();
    }
    if (value->kind != kind) {
        reject(key, mismatch(*value, expected));
        return emptyNode();
    }
    return *value;
}

const Node& MapReader::map(const QString& key)
{
    return child(key, Kind::Map, true, Text::tr("a map (name: value)"));
}
const Node& MapReader::sequence(const QString& key)
{
    return child(key, Kind::Sequence, true, Text::tr("a list (- …)"));
}
const Node& MapReader::mapOrEmpty(const QString& key)
{
    return child(key, Kind::Map, false, Text::tr("a map (name: value)"));
}
const Node& MapReader::sequenceOrEmpty(const QString& key)
{
    return child(key, Kind::Sequence, false, Text::tr("a list (- …)"));
}

} // namespace quorate::procedure::yaml
