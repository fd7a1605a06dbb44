// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/VisibleText.h"

#include <QJsonDocument>

#include <algorithm>
#include <cstring>

namespace quorate {
namespace {

/// Unicode's line and paragraph separators count as printable, but they break the line.
bool isSeen(char32_t code)
{
    return QChar::isPrint(code) && code != QChar::LineSeparator
           && code != QChar::ParagraphSeparator;
}

/// Calls `escape` for each invisible character, except those listed in `kept`.
template <typename Escape>
QString replaced(const QString& text, const char* kept, Escape escape)
{
    const auto stays = [kept](char32_t code) {
        return isSeen(code)
               || (code != 0 && code < 0x80 && std::strchr(kept, int(code)) != nullptr);
    };
    const QList<uint> codes = text.toUcs4();
    if (std::ranges::all_of(codes, stays)) {
        return text;
    }
    QString out;
    for (const char32_t code : codes) {
        if (stays(code)) {
            out += QStringView(QChar::fromUcs4(code));
        } else {
            out += escape(code);
        }
    }
    return out;
}

QString escapeOf(char32_t code)
{
    switch (code) {
    case '\n': return QStringLiteral("\\n");
    case '\r': return QStringLiteral("\\r");
    case '\t': return QStringLiteral("\\t");
    default: break;
    }
    return code < 0x100 ? QStringLiteral("\\x%1").arg(uint(code), 2, 16, QLatin1Char('0'))
                        : QStringLiteral("\\u%1").arg(uint(code), 4, 16, QLatin1Char('0'));
}

/// RFC 8259 section 7: characters above U+FFFF become a surrogate pair.
QString jsonEscapeOf(char32_t code)
{
    QString out;
    for (const char16_t unit : QChar::fromUcs4(code)) {
        out += QStringLiteral("\\u%1").arg(uint(unit), 4, 16, QLatin1Char('0'));
    }
    return out;
}

} // namespace

QString visibleText(const QString& text) { return replaced(text, "", escapeOf); }

QString visibleLines(const QString& text) { return replaced(text, "\n\t", escapeOf); }

QByteArray visibleJson(const QJsonObject& object)
{
    const QByteArray json = QJsonDocument(object).toJson(QJsonDocument::Compact);
    return replaced(QString::fromUtf8(json), "", jsonEscapeOf).toUtf8();
}

} // namespace quorate
