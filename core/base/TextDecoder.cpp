// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/TextDecoder.h"

#include "core/os/Os.h"

#include <algorithm>

namespace quorate {
namespace {

QString withLineFeeds(QString text)
{
    return text.replace(QLatin1String("\r\n"), QLatin1String("\n")).replace(u'\r', u'\n');
}

TextFault faultAfter(const QString& text, const Text& what)
{
    const QString before = withLineFeeds(text);
    return {before.count(u'\n') + 1, before.size() - before.lastIndexOf(u'\n'), what};
}

} // namespace

Text TextFault::text() const
{
    return Text::tr("line %1, column %2: %3").arg(line).arg(column).arg(what);
}

TextDecoder::TextDecoder(QByteArrayView head, const QString& encoding)
{
    const auto marked = QStringConverter::encodingForData(head);
    if (marked || encoding.isEmpty()) {
        m_decoder = std::make_unique<QStringDecoder>(marked.value_or(QStringConverter::Utf8));
    } else {
        m_decoder = std::make_unique<QStringDecoder>(encoding.toLatin1().constData());
        m_codePage = os::codePage(encoding);
    }
}

QString TextDecoder::decode(QByteArrayView piece)
{
    if (!m_decoder->isValid()) {
        QString text = QString::fromLatin1(piece);
        for (QChar& character : text) {
            character = m_codePage.at(character.unicode());
        }
        return text;
    }
    if (piece.isEmpty()) {
        // Qt holds back an incomplete character, and reports it only when more bytes follow.
        return QString(m_decoder->decode(QByteArray(4, '\0'))).remove(QChar::Null);
    }
    return m_decoder->decode(piece);
}

TextFault TextDecoder::faultIn(const QString& decoded) const
{
    // ICU's multi-byte encodings substitute U+001A.
    const auto invalid = std::ranges::find_if(
        decoded, [](QChar each) { return each == QChar::ReplacementCharacter || each == u'\x1a'; });
    return faultAfter(decoded.first(invalid - decoded.begin()),
                      Text::tr("the text is not valid %1").arg(QLatin1String(m_decoder->name())));
}

tl::expected<QString, TextFault> decodeText(QByteArrayView bytes)
{
    TextDecoder decoder(bytes);
    QString text = decoder.decode(bytes);
    text += decoder.decode({});
    if (const qsizetype zero = text.indexOf(QChar::Null); zero >= 0) {
        return tl::unexpected(faultAfter(
            text.first(zero), Text::tr("the file is binary, or UTF-16 without a byte order mark")));
    }
    if (decoder.hasError()) {
        return tl::unexpected(decoder.faultIn(text));
    }
    return withLineFeeds(std::move(text));
}

} // namespace quorate
