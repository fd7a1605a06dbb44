// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/PdfWriter.h"

#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"

#include <QStandardPaths>

#include <hpdf.h>

#include <algorithm>
#include <array>
#include <climits>

// Loading a font from memory and repairing libharu's Unicode output need its lower-level
// functions. A Windows DLL does not export them, so libharu must be a static library there.

namespace quorate::report {
namespace {

constexpr qint64 kFontBytesMax = 16LL * 1024 * 1024;
/// libharu refuses very long strings.
constexpr qsizetype kPdfTitleMax = 1000;  ///< characters in the document's properties
constexpr HPDF_UINT kPagesPerNode = 1000; ///< a flat page tree would overflow libharu's arrays

void writeAll(HPDF_Stream stream, const QByteArray& bytes)
{
    HPDF_Stream_Write(stream, reinterpret_cast<const HPDF_BYTE*>(bytes.constData()),
                      HPDF_UINT(bytes.size()));
}

/// The table with which readers search and copy text. Our character codes are Unicode already.
QByteArray identityToUnicode()
{
    QByteArray map = "/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n"
                     "/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n"
                     "/CMapName /Adobe-Identity-UCS def /CMapType 2 def\n"
                     "1 begincodespacerange <0000> <ffff> endcodespacerange\n";
    for (char32_t first = 0; first <= 0xffff; first += 0x100) { // a range varies only the last byte
        if (!QChar::isSurrogate(first)) {
            const QByteArray high = QByteArray::number(first >> 8, 16).rightJustified(2, '0');
            map += QByteArray("1 beginbfrange <#00> <#ff> <#00> endbfrange\n").replace('#', high);
        }
    }
    return map + "endcmap CMapName currentdict /CMap defineresource pop end end\n";
}

/// Null on failure.
HPDF_Font embedFont(HPDF_Doc document, const QString& resource, bool isWhole = true)
{
    const auto bytes = readPlainFile(resource, kFontBytesMax);
    HPDF_Stream stream = bytes ? HPDF_MemStream_New(document->mmgr, 0) : nullptr;
    if (stream == nullptr) {
        return nullptr;
    }
    writeAll(stream, *bytes);
    HPDF_Stream_Seek(stream, 0, HPDF_SEEK_SET);
    // The definition owns the stream, and the document owns the definition.
    HPDF_FontDef definition = HPDF_TTFontDef_Load(document->mmgr, stream, HPDF_TRUE);
    if (definition == nullptr || HPDF_Doc_RegisterFontDef(document, definition) != HPDF_OK) {
        return nullptr;
    }
    // Embed every glyph. libharu's subsets lose the parts of nested glyphs, so that "ễ" is drawn as
    // "e" and "Ё" as two dots.
    const auto* trueType = static_cast<HPDF_TTFontDefAttr>(definition->attr);
    std::fill_n(trueType->glyph_tbl.flgs, isWhole ? trueType->num_glyphs : 0, 1);

    HPDF_Font font = HPDF_GetFont(document, definition->base_font, "UTF-8");
    if (font != nullptr) {
        // libharu's own table uses operators that are not valid in a ToUnicode map.
        HPDF_Stream map = static_cast<HPDF_FontAttr>(font->attr)->cmap_stream->stream;
        HPDF_MemStream_FreeData(map);
        writeAll(map, identityToUnicode());
    }
    return font;
}

bool canDraw(HPDF_Font font, char32_t code)
{
    const QChar::Direction direction = QChar::direction(code);
    return font != nullptr && !QChar::requiresSurrogates(code) && direction != QChar::DirR
           && direction != QChar::DirAL
           && HPDF_TTFontDef_GetGlyphid(static_cast<HPDF_FontAttr>(font->attr)->fontdef,
                                        HPDF_UINT16(code))
                  != 0;
}

void HPDF_STDCALL keepFirstError(HPDF_STATUS error, HPDF_STATUS /*detail*/, void* first)
{
    if (auto& status = *static_cast<HPDF_STATUS*>(first); status == HPDF_OK) {
        status = error;
    }
}

/// Passes the red, green and blue parts of a colour to one of libharu's setters.
void setColour(decltype(&HPDF_Page_SetRGBFill) set, HPDF_Page page, PdfColour colour)
{
    constexpr PdfColour kFull = 0xff;
    const auto part = [colour](int byte) {
        return HPDF_REAL((colour >> (CHAR_BIT * byte)) & kFull) / kFull;
    };
    set(page, part(2), part(1), part(0));
}
} // namespace

struct PdfWriter::State {
    HPDF_STATUS error = HPDF_OK;
    std::unique_ptr<_HPDF_Doc_Rec, decltype(&HPDF_Free)> document{HPDF_New(keepFirstError, &error),
                                                                  HPDF_Free};
    HPDF_Font regular = nullptr;
    HPDF_Font bold = nullptr;
    QSizeF pageSize;
    std::vector<HPDF_Page> pages;
    HPDF_Page page = nullptr;

    // These two are embedded when they are first needed.
    HPDF_Font fixed = nullptr;
    HPDF_Font fallback = nullptr;
    QString fallbackPath;

    /// Null if no font has the character.
    [[nodiscard]] HPDF_Font face(PdfFont font, char32_t code)
    {
        if (font.isFixed && fixed == nullptr && error == HPDF_OK) {
            fixed = embedFont(document.get(), QStringLiteral(":/quorate/fonts/DejaVuSansMono.ttf"));
        }
        for (HPDF_Font each : {font.isFixed ? fixed : font.isBold ? bold : regular, regular}) {
            if (canDraw(each, code)) {
                return each;
            }
        }
        if (!fallbackPath.isEmpty() && error == HPDF_OK) {
            fallback = embedFont(document.get(), std::exchange(fallbackPath, {}), false);
        }
        return canDraw(fallback, code) ? fallback : nullptr;
    }
    [[nodiscard]] HPDF_REAL fromBottom(double y) const { return HPDF_REAL(pageSize.height() - y); }
};

PdfWriter::PdfWriter(QSizeF pageSize, const QString& title)
    : m_state(std::make_unique<State>())
{
    m_state->pageSize = pageSize;
    HPDF_Doc document = m_state->document.get();
    if (HPDF_UseUTFEncodings(document) != HPDF_OK) {
        return;
    }
    HPDF_SetCurrentEncoder(document, "UTF-8");
    HPDF_SetCompressionMode(document, HPDF_COMP_ALL);
    HPDF_SetPagesConfiguration(document, kPagesPerNode);
    m_state->regular = embedFont(document, QStringLiteral(":/quorate/fonts/DejaVuSans.ttf"));
    m_state->bold = embedFont(document, QStringLiteral(":/quorate/fonts/DejaVuSans-Bold.ttf"));
    if (m_state->regular == nullptr || m_state->bold == nullptr) {
        keepFirstError(HPDF_INVALID_FONT, 0, &m_state->error);
    }
    HPDF_SetInfoAttr(document, HPDF_INFO_CREATOR, "Quorate");
    HPDF_SetInfoAttr(document, HPDF_INFO_TITLE,
                     printable(title, {}).left(kPdfTitleMax).toUtf8().constData());
}

PdfWriter::~PdfWriter() = default;

void PdfWriter::useFallbackFont()
{
    m_state->fallbackPath =
        QStandardPaths::locate(QStandardPaths::GenericDataLocation,
                               QStringLiteral("fonts/truetype/droid/DroidSansFallbackFull.ttf"));
}

void PdfWriter::addPage()
{
    m_state->page = m_state->pages.emplace_back(HPDF_AddPage(m_state->document.get()));
    if (m_state->page != nullptr) {
        HPDF_Page_SetWidth(m_state->page, HPDF_REAL(m_state->pageSize.width()));
        HPDF_Page_SetHeight(m_state->page, HPDF_REAL(m_state->pageSize.height()));
    }
}

void PdfWriter::selectPage(std::size_t page) { m_state->page = m_state->pages.at(page); }

std::size_t PdfWriter::pageCount() const { return m_state->pages.size(); }

QString PdfWriter::printable(const QString& text, PdfFont font) const
{
    QString result;
    // Composed, because libharu does not position combining accents.
    for (const char32_t code :
         visibleText(text).normalized(QString::NormalizationForm_C).toUcs4()) {
        result += m_state->face(font, code) != nullptr ? QChar(code) : QChar::ReplacementCharacter;
    }
    return result;
}

double PdfWriter::widthOf(QStringView text, PdfFont font) const
{
    double thousandths = 0;
    for (const QChar character : text) {
        thousandths += HPDF_Font_GetUnicodeWidth(m_state->face(font, character.unicode()),
                                                 character.unicode());
    }
    return thousandths * font.size / 1000;
}

void PdfWriter::drawText(QPointF start, const QString& text, PdfFont font)
{
    if (text.isEmpty() || m_state->error != HPDF_OK) {
        return;
    }
    HPDF_Page page = m_state->page;
    setColour(HPDF_Page_SetRGBFill, page, font.colour);
    HPDF_Page_BeginText(page);
    HPDF_Page_MoveTextPos(page, HPDF_REAL(start.x()), m_state->fromBottom(start.y()));
    for (const QChar* from = text.begin(); from != text.end();) {
        HPDF_Font face = m_state->face(font, from->unicode());
        const QChar* end = std::find_if(from, text.end(), [&](QChar each) {
            return m_state->face(font, each.unicode()) != face;
        });
        face = face != nullptr ? face : m_state->regular;
        if (HPDF_Page_GetCurrentFont(page) != face
            || HPDF_Page_GetCurrentFontSize(page) != HPDF_REAL(font.size)) {
            HPDF_Page_SetFontAndSize(page, face, HPDF_REAL(font.size));
        }
        HPDF_Page_ShowText(page, QStringView(from, end).toUtf8().constData());
        from = end;
    }
    HPDF_Page_EndText(page);
}

void PdfWriter::drawLine(const std::vector<QPointF>& points, PdfPen pen)
{
    if (points.empty() || m_state->error != HPDF_OK) {
        return;
    }
    HPDF_Page page = m_state->page;
    // The type of a dash's length changed in libharu 2.4.
    const std::array<std::remove_extent_t<decltype(HPDF_DashMode::ptn)>, 2> dashes{3, 3};
    HPDF_Page_SetDash(page, dashes.data(), pen.isDashed ? HPDF_UINT(dashes.size()) : 0, 0);
    setColour(HPDF_Page_SetRGBStroke, page, pen.colour);
    HPDF_Page_SetLineWidth(page, HPDF_REAL(pen.width));
    for (const QPointF& point : points) {
        const auto draw = &point == &points.front() ? HPDF_Page_MoveTo : HPDF_Page_LineTo;
        draw(page, HPDF_REAL(point.x()), m_state->fromBottom(point.y()));
    }
    HPDF_Page_Stroke(page);
}

void PdfWriter::fill(const QRectF& area, PdfColour colour)
{
    if (m_state->error != HPDF_OK) {
        return;
    }
    setColour(HPDF_Page_SetRGBFill, m_state->page, colour);
    HPDF_Page_Rectangle(m_state->page, HPDF_REAL(area.left()), m_state->fromBottom(area.bottom()),
                        HPDF_REAL(area.width()), HPDF_REAL(area.height()));
    HPDF_Page_Fill(m_state->page);
}
Result<QByteArray> PdfWriter::finish()
{
    HPDF_Doc document = m_state->document.get();
    if (m_state->error == HPDF_OK && HPDF_SaveToStream(document) == HPDF_OK) {
        HPDF_UINT32 size = HPDF_GetStreamSize(document);
        QByteArray bytes(qsizetype(size), Qt::Uninitialized);
        if (HPDF_ReadFromStream(document, reinterpret_cast<HPDF_BYTE*>(bytes.data()), &size)
            == HPDF_OK) {
            return bytes;
        }
    }
    return fail(ErrorKind::Internal, QStringLiteral("pdf-failed"),
                Text::tr("The PDF could not be created (libharu error %1)")
                    .arg(QString::number(m_state->error, 16)),
                Text::tr("Save it in another format"));
}

} // namespace quorate::report
