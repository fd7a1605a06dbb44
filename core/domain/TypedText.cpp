// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/TypedText.h"

#include <QJsonDocument>
#include <QStringDecoder>

namespace quorate {
namespace {

struct Mistake {
    qsizetype at = 0;
    Text what;
    Text cure;
};

/// What is wrong with a character outside a string, if it is a well-known mistake.
std::optional<Mistake> mistakeAt(const QString& text, qsizetype at)
{
    const QChar here = text.at(at);
    if (const Text name = oddSpaceName(here); !name.isEmpty()) {
        return Mistake{at, Text::tr("%1 is not allowed here").arg(name),
                       Text::tr("Replace it with an ordinary space")};
    }
    if (here == u'`') {
        return Mistake{at, Text::tr("a Markdown code fence is not part of the file"),
                       Text::tr("Remove the lines with backticks")};
    }
    if (here == u'/' || here == u'#') {
        return Mistake{at, Text::tr("JSON does not allow comments"),
                       Text::tr("Remove the comment")};
    }
    if (QStringView(u"'\u2018\u2019\u201c\u201d\u201e").contains(here)) {
        return Mistake{at, Text::tr("JSON allows only straight double quotation marks"),
                       Text::tr("Replace it with \"")};
    }
    if (here == u',') {
        const QStringView rest = QStringView(text).mid(at + 1);
        const auto next = std::ranges::find_if_not(rest, [](QChar c) { return c.isSpace(); });
        if (next != rest.end() && (*next == u'}' || *next == u']')) {
            return Mistake{at, Text::tr("JSON does not allow a trailing comma"),
                           Text::tr("Remove the comma")};
        }
    }
    return std::nullopt;
}

/// The first well-known mistake up to `end`, where the parser gave up.
std::optional<Mistake> firstMistake(const QString& text, qsizetype end)
{
    bool inString = false;
    for (qsizetype at = 0; at < text.size() && at <= end; ++at) {
        if (inString && text.at(at) == u'\\') {
            ++at;
        } else if (text.at(at) == u'"') {
            inString = !inString;
        } else if (auto mistake = inString ? std::nullopt : mistakeAt(text, at)) {
            return mistake;
        }
    }
    return std::nullopt;
}

} // namespace

QByteArray asPlainUtf8(const QByteArray& bytes)
{
    QByteArray out = bytes;
    if (bytes.startsWith("\xff\xfe") || bytes.startsWith("\xfe\xff")) {
        out = QString(QStringDecoder(QStringDecoder::Utf16)(bytes)).toUtf8();
    } else if (bytes.startsWith("\xef\xbb\xbf")) {
        out.remove(0, 3);
    }
    return out.contains('\r') ? out.replace("\r\n", "\n").replace('\r', '\n') : out;
}

Text oddSpaceName(QChar character)
{
    const char16_t code = character.unicode();
    if (code == 0xa0 || code == 0x202f || code == 0x2007) {
        return Text::tr("a no-break space");
    }
    const bool isOdd =
        code > 0x7f && (character.isSpace() || character.category() == QChar::Other_Format);
    return isOdd ? Text::tr("an invisible character (U+%1)")
                       .arg(QString::number(code, 16).toUpper().rightJustified(4, u'0'))
                 : Text();
}

Result<QJsonObject> parseTypedJson(const QByteArray& bytes, const JsonLimits& limits)
{
    const QByteArray utf8 = asPlainUtf8(bytes);
    if (utf8.trimmed().isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                    Text::tr("the file is empty"));
    }
    auto object = parseJsonObject(utf8, limits);
    if (object || checkLimits(utf8, limits)) {
        return object; // within the limits from here on
    }
    QJsonParseError error;
    QJsonDocument::fromJson(utf8, &error);
    if (error.error == QJsonParseError::NoError) {
        return object; // JSON, but not an object
    }
    const QString text = QString::fromUtf8(utf8);
    const qsizetype end = QString::fromUtf8(utf8.left(error.offset)).size();
    const Mistake mistake = firstMistake(text, end).value_or(
        Mistake{std::max<qsizetype>(end - 1, 0), error.errorString(),
                Text::tr("Correct the file at this position")});
    const QStringView before = QStringView(text).left(mistake.at);
    return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                Text::tr("line %1, column %2: %3")
                    .arg(before.count(u'\n') + 1)
                    .arg(before.size() - before.lastIndexOf(u'\n'))
                    .arg(mistake.what),
                mistake.cure);
}

} // namespace quorate
