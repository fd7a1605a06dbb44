// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/Sheet.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

// A minimal PDF writer: a few objects, drawing commands for each page, and a table of offsets.
// Every PDF reader has Helvetica, so we need no fonts and no window system, which a server that
// mails reports would lack.

namespace quorate::report {
namespace {

// In points (72 per inch); A4.
constexpr double kShortSide = 595;
constexpr double kLongSide = 842;
constexpr double kMargin = 40;
constexpr double kRowHeight = 13;
constexpr double kTextSize = 8.5;
constexpr double kCellGap = 10;
constexpr std::size_t kRowsMeasured = 300; ///< for the widths of columns
constexpr qsizetype kPortraitColumns = 6;

/// Helvetica character widths, starting at the space, in thousandths of the font size.
constexpr std::array<short, 95> kWidths{
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333,  278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667,
    611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667,  611, 722, 667, 944, 667,
    667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278,  556, 556, 222, 222, 500,
    222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500,  500, 334, 260, 334, 584};

/// Converts to the font's encoding, Windows-1252. Other letters lose their accent or become "?".
QByteArray encoded(const QString& text)
{
    static const QString special = QString::fromUtf16(
        u"\u20ac?\u201a\u0192\u201e\u2026\u2020\u2021\u02c6\u2030\u0160\u2039\u0152?"
        u"\u017d??\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u02dc\u2122\u0161\u203a"
        u"\u0153?\u017e\u0178");
    QByteArray bytes;
    for (const QChar c : text) {
        const qsizetype at = special.indexOf(c);
        if (c.unicode() < 0x80 || (c.unicode() >= 0xa0 && c.unicode() <= 0xff)) {
            bytes += c.unicode() < 0x20 ? ' ' : char(c.unicode());
        } else if (at >= 0) {
            bytes += char(0x80 + at);
        } else if (!c.isMark() && !c.isLowSurrogate()) {
            const QString base = c.decomposition();
            bytes += !base.isEmpty() && base.front().unicode() < 0x80 ? char(base.front().unicode())
                                                                      : '?';
        }
    }
    return bytes;
}

double widthOf(const QByteArray& bytes, double size)
{
    double width = 0;
    for (const char c : bytes) {
        const int at = uchar(c) - 32;
        width += at >= 0 && at < int(kWidths.size()) ? kWidths[std::size_t(at)] : 556;
    }
    return width * size / 1000;
}

/// The drawing commands of one page. y counts from the top.
class Page {
public:
    explicit Page(double height)
        : m_height(height)
    {}
    enum class Face { Regular, Bold };
    void text(double x, double y, const QByteArray& bytes, double size, Face face = Face::Regular)
    {
        QByteArray escaped = bytes;
        escaped.replace('\\', "\\\\").replace('(', "\\(").replace(')', "\\)");
        m_commands += QByteArrayLiteral("BT /") + (face == Face::Bold ? "B" : "R") + ' '
                      + QByteArray::number(size) + " Tf " + point(x, y) + " Td (" + escaped
                      + ") Tj ET\n";
    }
    /// Draws a line through the points. `grey` ranges from 0 (black) to 1.
    void line(const std::vector<std::pair<double, double>>& points, double grey, double width = 0.5,
              bool isDashed = false)
    {
        if (points.empty()) {
            return;
        }
        m_commands += QByteArray::number(grey) + " G " + QByteArray::number(width) + " w "
                      + (isDashed ? "[3 3] 0 d " : "[] 0 d ");
        for (std::size_t at = 0; at < points.size(); ++at) {
            m_commands += point(points[at].first, points[at].second) + (at == 0 ? " m " : " l ");
        }
        m_commands += "S\n";
    }
    [[nodiscard]] const QByteArray& commands() const { return m_commands; }

private:
    [[nodiscard]] QByteArray point(double x, double y) const
    {
        return QByteArray::number(x, 'f', 1) + ' ' + QByteArray::number(m_height - y, 'f', 1);
    }
    double m_height;
    QByteArray m_commands;
};

/// Puts rows onto pages, and the pages into a file.
class Document {
public:
    Document(bool isWide, const QString& title)
        : m_width(isWide ? kLongSide : kShortSide)
        , m_height(isWide ? kShortSide : kLongSide)
        , m_title(encoded(title))
    {
        newPage();
    }
    [[nodiscard]] Page& page() { return m_pages.back(); }
    [[nodiscard]] double y() const { return m_y; }
    [[nodiscard]] double width() const { return m_width - 2 * kMargin; }
    void advance(double by) { m_y += by; }
    /// Starts a new page if `height` does not fit. Returns whether it did.
    bool makeRoom(double height)
    {
        const bool isFull = m_y + height > m_height - kMargin;
        if (isFull) {
            newPage();
        }
        return isFull;
    }
    void paragraph(const QString& text, double size, Page::Face face = Page::Face::Regular);
    [[nodiscard]] QByteArray toBytes();

private:
    void newPage()
    {
        m_pages.emplace_back(m_height);
        m_y = kMargin + kRowHeight;
    }
    double m_width;
    double m_height;
    double m_y = 0;
    QByteArray m_title;
    std::vector<Page> m_pages;
};

void Document::paragraph(const QString& text, double size, Page::Face face)
{
    QByteArray line;
    const auto put = [&] {
        makeRoom(size * 1.5);
        page().text(kMargin, m_y, line, size, face);
        m_y += size * 1.5;
    };
    for (const QByteArray& word : encoded(text).split(' ')) {
        const QByteArray longer = line.isEmpty() ? word : line + ' ' + word;
        if (!line.isEmpty() && widthOf(longer, size) > width()) {
            put();
            line = word;
        } else {
            line = longer;
        }
    }
    put();
}

QByteArray Document::toBytes()
{
    QByteArray file = "%PDF-1.4\n%\xe2\xe3\xcf\xd3\n";
    std::vector<qsizetype> places;
    const auto object = [&](const QByteArray& content) {
        places.push_back(file.size());
        file += QByteArray::number(qulonglong(places.size())) + " 0 obj\n" + content + "\nendobj\n";
    };
    constexpr int kFirstPage = 6;
    QByteArray kids;
    for (std::size_t at = 0; at < m_pages.size(); ++at) {
        kids += QByteArray::number(qulonglong(kFirstPage + 2 * at)) + " 0 R ";
    }
    QByteArray title = m_title;
    title.replace('\\', "\\\\").replace('(', "\\(").replace(')', "\\)");
    const auto font = [](const char* name) {
        return QByteArray("<< /Type /Font /Subtype /Type1 /Encoding /WinAnsiEncoding /BaseFont /")
               + name + " >>";
    };
    object("<< /Type /Catalog /Pages 2 0 R >>");
    object("<< /Type /Pages /Count " + QByteArray::number(qulonglong(m_pages.size())) + " /Kids [ "
           + kids + "] /MediaBox [0 0 " + QByteArray::number(m_width) + ' '
           + QByteArray::number(m_height) + "] /Resources << /Font << /R 3 0 R /B 4 0 R >> >> >>");
    object(font("Helvetica"));
    object(font("Helvetica-Bold"));
    object("<< /Producer (Quorate) /Title (" + title + ") >>");
    for (std::size_t at = 0; at < m_pages.size(); ++at) {
        const QByteArray number = QByteArray::number(qulonglong(at + 1)) + " / "
                                  + QByteArray::number(qulonglong(m_pages.size()));
        m_pages[at].text(m_width - kMargin - widthOf(number, kTextSize), m_height - kMargin / 2,
                         number, kTextSize);
        object("<< /Type /Page /Parent 2 0 R /Contents "
               + QByteArray::number(qulonglong(kFirstPage + 2 * at + 1)) + " 0 R >>");
        constexpr qsizetype kQtHead = 4; // qCompress writes the size before zlib's own data
        const QByteArray packed = qCompress(m_pages[at].commands()).mid(kQtHead);
        object("<< /Filter /FlateDecode /Length " + QByteArray::number(packed.size())
               + " >>\nstream\n" + packed + "\nendstream");
    }
    const qsizetype table = file.size();
    file +=
        "xref\n0 " + QByteArray::number(qulonglong(places.size() + 1)) + "\n0000000000 65535 f \n";
    for (const qsizetype place : places) {
        file += QByteArray::number(place).rightJustified(10, '0') + " 00000 n \n";
    }
    return file + "trailer\n<< /Root 1 0 R /Info 5 0 R /Size "
           + QByteArray::number(qulonglong(places.size() + 1)) + " >>\nstartxref\n"
           + QByteArray::number(table) + "\n%%EOF\n";
}

/// Draws the step curve, the limit as a dashed line, and their labels.
void drawCurve(Document& document, const Cover& cover)
{
    constexpr double kHeight = 150;
    constexpr double kScale = 30; ///< space for the labels on the left
    document.makeRoom(kHeight + 2 * kRowHeight);
    const double most = std::max({cover.limit, *std::ranges::max_element(cover.curve), 1.0});
    const double bottom = document.y() + kHeight;
    const double left = kMargin + kScale;
    const double step = (document.width() - kScale) / double(cover.curve.size());
    const auto yOf = [&](double value) { return bottom - value / most * (kHeight - 10); };
    const auto figure = [&](double value) {
        document.page().text(kMargin, yOf(value) + 3, QByteArray::number(value), kTextSize);
    };
    std::vector<std::pair<double, double>> points;
    for (std::size_t at = 0; at < cover.curve.size(); ++at) {
        if (cover.curve[at] < 0) {
            document.page().line(std::exchange(points, {}), 0.2, 0.8);
            continue;
        }
        points.emplace_back(left + double(at) * step, yOf(cover.curve[at]));
        points.emplace_back(left + double(at + 1) * step, yOf(cover.curve[at]));
    }
    const double right = left + document.width() - kScale;
    document.page().line({{left, bottom}, {right, bottom}}, 0.7);
    document.page().line(points, 0.2, 0.8);
    figure(0);
    figure(std::max(*std::ranges::max_element(cover.curve), 0.0));
    if (cover.limit > 0) {
        document.page().line({{left, yOf(cover.limit)}, {right, yOf(cover.limit)}}, 0.4, 0.8, true);
        figure(cover.limit);
    }
    document.advance(kHeight + kRowHeight);
    document.paragraph(cover.curveText, kTextSize);
}

using Row = std::vector<QByteArray>;

Row encodedRow(const QVariantList& cells, const metering::Zone& zone)
{
    Row row;
    for (const QVariant& cell : cells) {
        row.push_back(encoded(cellText(cell, zone)));
    }
    return row;
}

/// Sizes columns to their text, and shrinks them if the page is too narrow.
std::vector<double> columnWidths(const Sheet& sheet, const metering::Zone& zone, double room)
{
    std::vector<double> widths;
    for (const QString& head : sheet.heads) {
        widths.push_back(widthOf(encoded(head), kTextSize) * 1.1); // headings are bold
    }
    for (std::size_t at = 0; at < std::min(sheet.count, kRowsMeasured); ++at) {
        const Row row = encodedRow(sheet.row(at), zone);
        for (std::size_t column = 0; column < row.size(); ++column) {
            widths[column] = std::max(widths[column], widthOf(row[column], kTextSize));
        }
    }
    const double gaps = kCellGap * double(widths.size());
    const double all = std::accumulate(widths.begin(), widths.end(), 0.0);
    const double share = std::min(1.0, (room - gaps) / std::max(all, 1.0));
    std::ranges::transform(widths, widths.begin(), [share](double width) { return width * share; });
    return widths;
}

void putRow(Document& document, const Row& row, const std::vector<double>& widths, Page::Face face)
{
    double x = kMargin;
    for (std::size_t column = 0; column < row.size(); ++column) {
        QByteArray text = row[column];
        while (!text.isEmpty() && widthOf(text, kTextSize) > widths[column] + kCellGap / 2) {
            text.chop(text.endsWith("\x85") ? 2 : 1);
            text += '\x85'; // an ellipsis
        }
        document.page().text(x, document.y(), text, kTextSize, face);
        x += widths[column] + kCellGap;
    }
    document.advance(kRowHeight);
}

void putSheet(Document& document, const Sheet& sheet, const metering::Zone& zone)
{
    const auto widths = columnWidths(sheet, zone, document.width());
    Row head;
    for (const QString& text : sheet.heads) {
        head.push_back(encoded(text));
    }
    const auto putHead = [&] {
        putRow(document, head, widths, Page::Face::Bold);
        const double y = document.y() - kRowHeight + 4;
        document.page().line({{kMargin, y}, {kMargin + document.width(), y}}, 0.7);
    };
    document.advance(kRowHeight);
    document.makeRoom(4 * kRowHeight);
    document.paragraph(sheet.title, 11, Page::Face::Bold);
    putHead();
    for (std::size_t at = 0; at < sheet.count; ++at) {
        if (document.makeRoom(kRowHeight)) {
            putHead();
        }
        putRow(document, encodedRow(sheet.row(at), zone), widths, Page::Face::Regular);
    }
}

} // namespace

QByteArray toPdf(const Cover& cover, const std::vector<Sheet>& sheets, const metering::Zone& zone)
{
    const bool isWide = std::ranges::any_of(
        sheets, [](const Sheet& sheet) { return sheet.heads.size() > kPortraitColumns; });
    Document document(isWide, cover.title);
    document.paragraph(cover.title, 15, Page::Face::Bold);
    for (const QString& line : cover.lines) {
        document.paragraph(line, 10);
    }
    if (!cover.curve.empty()) {
        document.advance(kRowHeight);
        drawCurve(document, cover);
    }
    for (const Sheet& sheet : sheets) {
        putSheet(document, sheet, zone);
    }
    return document.toBytes();
}

} // namespace quorate::report
