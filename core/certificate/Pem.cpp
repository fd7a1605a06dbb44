// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Pem.h"

#include "core/base/Secret.h"

#include <algorithm>
#include <string_view>

namespace quorate::certificate::detail {
namespace {

constexpr QByteArrayView kBegin = "-----BEGIN ";
constexpr QByteArrayView kEnd = "-----END ";
constexpr QByteArrayView kDashes = "-----";
constexpr qsizetype kLabelMax = 64; ///< "ENCRYPTED PRIVATE KEY" has 21 bytes

constexpr qsizetype kWordMin = 40;  ///< shorter words are prose
constexpr qsizetype kWrapMax = 130; ///< longer words were not wrapped

bool isAmong(char character, std::string_view all)
{
    return all.find(character) != std::string_view::npos;
}

bool isSpace(char character) { return isAmong(character, " \n\r\t\"',#|="); }

bool isBase64(char character)
{
    return (character >= 'A' && character <= 'Z') || (character >= 'a' && character <= 'z')
           || (character >= '0' && character <= '9') || character == '+' || character == '/';
}

struct Escape {
    std::string_view written;
    char meant;
};
/// Only what can occur in PEM. '\0' stands for nothing.
constexpr Escape kEscapes[] = {
    {"\\r\\n", '\n'},  {"\\n", '\n'},    {"\\r", '\n'},    {"\\t", ' '},     {"\\u000a", '\n'},
    {"\\u000d", '\0'}, {"\\u002b", '+'}, {"\\u002f", '/'}, {"\\u003d", '='}, {"\\\r\n", '\0'},
    {"\\\n", '\0'},    {"\\", '\0'},     {"\r\n", '\n'},   {"\r", '\n'},     {"%0a", '\n'},
    {"%0d", '\0'},     {"%20", ' '},     {"%2b", '+'},     {"%2f", '/'},     {"%3d", '='},
    {"=3d", '='},      {"=20", ' '},     {"=0a", '\n'},    {"=0d", '\0'},    {"&#10;", '\n'},
    {"&#xa;", '\n'},   {"&#13;", '\0'},  {"&#xd;", '\0'},  {"&#43;", '+'},   {"&#x2b;", '+'},
    {"&nbsp;", ' '},   {"&gt;", '>'},    {"<br>", '\n'},   {"<br/>", '\n'},  {"<br />", '\n'}};

const Escape* escapeAt(QByteArrayView text)
{
    if (!isAmong(text.front(), "\\\r%=&<")) {
        return nullptr;
    }
    const auto* found = std::ranges::find_if(kEscapes, [text](const Escape& escape) {
        const auto size = qsizetype(escape.written.size());
        return text.size() >= size
               && qstrnicmp(text.data(), size, escape.written.data(), size) == 0;
    });
    return found == std::end(kEscapes) ? nullptr : found;
}

} // namespace

QByteArray plainText(QByteArrayView bytes)
{
    // PEM is ASCII, so this handles UTF-16, byte order marks and no-break spaces anywhere.
    QByteArray text(bytes.size(), '\0');
    char* const begin = text.data();
    char* const end = std::copy_if(bytes.begin(), bytes.end(), begin, [](char byte) {
        return byte != '\0' && static_cast<unsigned char>(byte) < 0x80;
    });
    char* out = begin;
    for (const char* at = begin; at < end;) {
        const Escape* escape = escapeAt(QByteArrayView(at, end - at));
        const char meant = escape != nullptr ? escape->meant : *at;
        at += escape != nullptr ? escape->written.size() : 1;
        const bool isMargin = (out == begin || out[-1] == '\n') && isAmong(meant, " \t>");
        if (meant != '\0' && !isMargin) {
            *out++ = meant;
        }
    }
    std::fill(out, end, '\0');
    text.truncate(out - begin);
    return text;
}

std::optional<QByteArray> takeBase64(QByteArrayView& text)
{
    const char* const end = text.end();
    const char* begin = text.begin();
    const char* last = begin;
    while (last - begin < kWordMin) {
        begin = std::find_if(last, end, isBase64);
        if (begin == end) {
            return std::nullopt;
        }
        last = std::find_if_not(begin, end, isBase64);
    }
    for (qsizetype size = last - begin; size >= kWordMin && size <= kWrapMax;) {
        const char* next = std::find_if(last, end, [](char one) { return !isAmong(one, " \n"); });
        size = std::find_if_not(next, end, isBase64) - next;
        last = size > 0 && size <= kWrapMax ? next + size : last;
    }
    text = QByteArrayView(last, end - last);
    return QByteArray::fromBase64(QByteArray::fromRawData(begin, last - begin));
}

QByteArray fromBase64(QByteArrayView text)
{
    QByteArray bare(text.size(), Qt::Uninitialized);
    char* end = std::remove_copy_if(text.begin(), text.end(), bare.data(), isSpace);
    bare.truncate(end - bare.constData());
    auto decoded = QByteArray::fromBase64Encoding(bare, QByteArray::AbortOnBase64DecodingErrors);
    wipeBytes(bare);
    if (!decoded) {
        wipeBytes(decoded.decoded);
        return {};
    }
    return std::move(decoded.decoded);
}

std::optional<PemBlock> PemScanner::next()
{
    const QByteArrayView text(m_text);
    const qsizetype begin = text.indexOf(kBegin, m_at);
    if (begin < 0) {
        return std::nullopt;
    }
    const QByteArrayView before = text.sliced(m_at, begin - m_at);
    const qsizetype start = begin + kBegin.size();
    const qsizetype following = text.indexOf(kBegin, start);
    m_at = following < 0 ? text.size() : following;
    const QByteArrayView block = text.sliced(start, m_at - start);
    const qsizetype labelEnd = block.first(std::min(block.size(), kLabelMax)).indexOf(kDashes);
    const qsizetype end = block.indexOf(kEnd);
    if (labelEnd < 0 || end < labelEnd + kDashes.size()) {
        return PemBlock{{}, {}, {}, true, before};
    }
    m_at = start + end + kEnd.size();
    PemBlock out;
    out.before = before;
    out.label = block.first(labelEnd).toByteArray();
    QByteArrayView body = block.sliced(labelEnd + kDashes.size(), end - labelEnd - kDashes.size());
    if (body.contains(':')) { // headers, up to an empty line (RFC 1421)
        const qsizetype empty = std::max(body.indexOf("\n\n"), body.indexOf("\n\r\n"));
        if (empty >= 0) {
            out.headers = body.first(empty + 1).trimmed().toByteArray().replace("\r", "") + '\n';
            body = body.sliced(empty);
        }
    }
    out.der = fromBase64(body);
    return out;
}

} // namespace quorate::certificate::detail
