// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/Sheet.h"

#include "core/report/PdfWriter.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

// The page layout of a report.

namespace quorate::report {
namespace {

// In points (72 per inch).
constexpr QSizeF kA4(595, 842);
constexpr double kMargin = 40;
constexpr double kRowHeight = 13;
constexpr double kCellGap = 10;
constexpr std::size_t kRowsMeasured = 300; ///< for the widths of columns
constexpr qsizetype kPortraitColumns = 6;

constexpr PdfFont kTitleFont{.size = 14, .isBold = true};
constexpr PdfFont kSectionFont{.size = 10, .isBold = true};
constexpr PdfFont kCoverFont{.size = 9};
constexpr PdfFont kHeadFont{.size = 7.5, .isBold = true};
constexpr PdfFont kCellFont{.size = 7.5};
constexpr PdfPen kRulePen{.grey = 0.7};
constexpr PdfPen kCurvePen{.grey = 0.2, .width = 0.8};
constexpr PdfPen kLimitPen{.grey = 0.4, .width = 0.8, .isDashed = true};

/// Flows paragraphs and rows onto pages.
class Document {
public:
    Document(QSizeF size, const QString& title)
        : m_size(size)
        , m_pdf(size, title)
    {
        newPage();
    }
    [[nodiscard]] PdfWriter& pdf() { return m_pdf; }
    [[nodiscard]] double y() const { return m_y; }
    [[nodiscard]] double width() const { return m_size.width() - 2 * kMargin; }
    void advance(double by) { m_y += by; }
    /// Starts a new page if `height` does not fit. Returns whether it did.
    bool makeRoom(double height)
    {
        const bool isFull = m_y + height > m_size.height() - kMargin;
        if (isFull) {
            newPage();
        }
        return isFull;
    }
    void paragraph(const QString& text, PdfFont font);
    void row(const QStringList& cells, const std::vector<double>& widths, PdfFont font);
    /// Adds the footers.
    [[nodiscard]] Result<QByteArray> finish();

private:
    void newPage()
    {
        m_pdf.addPage();
        m_y = kMargin + kRowHeight;
    }
    void put(double x, const QString& text, PdfFont font)
    {
        m_pdf.drawText({x, m_y}, text, font);
        if (text.contains(QChar::ReplacementCharacter)) {
            m_pagesWithReplacements.insert(m_pdf.pageCount() - 1);
        }
    }
    /// How many characters of `text` fit into `room`.
    [[nodiscard]] qsizetype fitting(QStringView text, double room, PdfFont font) const;

    QSizeF m_size;
    PdfWriter m_pdf;
    double m_y = 0;
    std::set<std::size_t> m_pagesWithReplacements;
};

qsizetype Document::fitting(QStringView text, double room, PdfFont font) const
{
    for (qsizetype count = 0; count < text.size(); ++count) {
        room -= m_pdf.widthOf(text.mid(count, 1), font);
        if (room < 0) {
            return count;
        }
    }
    return text.size();
}

void Document::paragraph(const QString& text, PdfFont font)
{
    QString rest = m_pdf.printable(text, font);
    do {
        qsizetype count = fitting(rest, width(), font);
        if (count < rest.size()) {
            const qsizetype space = rest.lastIndexOf(u' ', count);
            count = space > 0 ? space + 1 : count;
        }
        makeRoom(font.size * 1.6);
        put(kMargin, rest.left(count), font);
        advance(font.size * 1.6);
        rest.remove(0, count);
    } while (!rest.isEmpty());
}

void Document::row(const QStringList& cells, const std::vector<double>& widths, PdfFont font)
{
    const QString ellipsis = QStringLiteral("…");
    double x = kMargin;
    for (qsizetype column = 0; column < cells.size(); ++column) {
        const double room = widths[std::size_t(column)] + kCellGap / 2;
        QString text = m_pdf.printable(cells.at(column), font);
        if (fitting(text, room, font) < text.size()) {
            text = text.left(fitting(text, room - m_pdf.widthOf(ellipsis, font), font)) + ellipsis;
        }
        put(x, text, font);
        x += room + kCellGap / 2;
    }
    advance(kRowHeight);
}

Result<QByteArray> Document::finish()
{
    const double y = m_size.height() - kMargin / 2;
    for (std::size_t page = 0; page < m_pdf.pageCount(); ++page) {
        m_pdf.selectPage(page);
        if (m_pagesWithReplacements.contains(page)) {
            m_pdf.drawText({kMargin, y},
                           QStringLiteral("\ufffd marks a character that this PDF cannot display. "
                                          "The CSV export contains the original text."),
                           kCellFont);
        }
        const QString number = QStringLiteral("%1 / %2").arg(page + 1).arg(m_pdf.pageCount());
        m_pdf.drawText({kMargin + width() - m_pdf.widthOf(number, kCellFont), y}, number,
                       kCellFont);
    }
    return m_pdf.finish();
}

/// Draws the step curve, the limit as a dashed line, and their labels.
void drawCurve(Document& document, const Cover& cover)
{
    constexpr double kHeight = 150;
    constexpr double kScale = 30; ///< space for the labels on the left
    document.makeRoom(kHeight + 3 * kRowHeight);
    PdfWriter& pdf = document.pdf();
    const double most = std::max({cover.limit, *std::ranges::max_element(cover.curve), 1.0});
    const double bottom = document.y() + kHeight;
    const double left = kMargin + kScale;
    const double step = (document.width() - kScale) / double(cover.curve.size());
    const auto yOf = [&](double value) { return bottom - value / most * (kHeight - 10); };
    const auto figure = [&](double value) {
        pdf.drawText({kMargin, yOf(value) + 3}, QString::number(value), kCellFont);
    };
    std::vector<QPointF> points;
    for (std::size_t at = 0; at < cover.curve.size(); ++at) {
        if (cover.curve[at] < 0) {
            pdf.drawLine(std::exchange(points, {}), kCurvePen);
            continue;
        }
        points.emplace_back(left + double(at) * step, yOf(cover.curve[at]));
        points.emplace_back(left + double(at + 1) * step, yOf(cover.curve[at]));
    }
    const double right = left + document.width() - kScale;
    pdf.drawLine({{left, bottom}, {right, bottom}}, kRulePen);
    pdf.drawLine(points, kCurvePen);
    figure(0);
    figure(std::max(*std::ranges::max_element(cover.curve), 0.0));
    if (cover.limit > 0) {
        pdf.drawLine({{left, yOf(cover.limit)}, {right, yOf(cover.limit)}}, kLimitPen);
        figure(cover.limit);
    }
    pdf.drawText({left, bottom + 10}, cover.curveFrom, kCellFont);
    pdf.drawText({right - pdf.widthOf(cover.curveUntil, kCellFont), bottom + 10}, cover.curveUntil,
                 kCellFont);
    document.advance(kHeight + 2 * kRowHeight);
    document.paragraph(cover.curveText, kCellFont);
}

QStringList rowTexts(const QVariantList& cells, const metering::Zone& zone)
{
    QStringList texts;
    for (const QVariant& cell : cells) {
        texts.append(cellText(cell, zone));
    }
    return texts;
}

/// Sizes columns to their text. If the page is too narrow, only the widest columns shrink, so that
/// one long name does not cut off every date and number.
std::vector<double> columnWidths(Document& document, const Sheet& sheet, const metering::Zone& zone)
{
    std::vector<double> widths(std::size_t(sheet.heads.size()));
    const auto measure = [&widths, &pdf = document.pdf()](const QStringList& cells, PdfFont font) {
        for (qsizetype column = 0; column < cells.size(); ++column) {
            double& width = widths[std::size_t(column)];
            width = std::max(width, pdf.widthOf(pdf.printable(cells.at(column), font), font));
        }
    };
    measure(sheet.heads, kHeadFont);
    for (std::size_t at = 0; at < std::min(sheet.count, kRowsMeasured); ++at) {
        measure(rowTexts(sheet.row(at), zone), kCellFont);
    }
    std::vector<std::size_t> narrowestFirst(widths.size());
    std::iota(narrowestFirst.begin(), narrowestFirst.end(), 0);
    std::ranges::sort(narrowestFirst, {}, [&widths](std::size_t column) { return widths[column]; });
    double room = std::max(document.width() - kCellGap * double(widths.size()), 0.0);
    std::size_t remaining = widths.size();
    for (const std::size_t column : narrowestFirst) {
        widths[column] = std::min(widths[column], room / double(remaining--));
        room -= widths[column];
    }
    return widths;
}

void putSheet(Document& document, const Sheet& sheet, const metering::Zone& zone)
{
    const auto widths = columnWidths(document, sheet, zone);
    const auto putHead = [&] {
        document.row(sheet.heads, widths, kHeadFont);
        const double y = document.y() - kRowHeight + 4;
        document.pdf().drawLine({{kMargin, y}, {kMargin + document.width(), y}}, kRulePen);
    };
    document.advance(kRowHeight);
    document.makeRoom(4 * kRowHeight);
    document.paragraph(sheet.title, kSectionFont);
    if (sheet.count == 0) {
        document.paragraph(QStringLiteral("None"), kCellFont);
        return;
    }
    putHead();
    for (std::size_t at = 0; at < sheet.count; ++at) {
        if (document.makeRoom(kRowHeight)) {
            putHead();
        }
        document.row(rowTexts(sheet.row(at), zone), widths, kCellFont);
    }
}

} // namespace

Result<QByteArray> toPdf(const Cover& cover, const std::vector<Sheet>& sheets,
                         const metering::Zone& zone)
{
    const bool isWide = std::ranges::any_of(
        sheets, [](const Sheet& sheet) { return sheet.heads.size() > kPortraitColumns; });
    Document document(isWide ? kA4.transposed() : kA4, cover.title);
    document.paragraph(cover.title, kTitleFont);
    if (!cover.headline.isEmpty()) {
        document.paragraph(cover.headline, kSectionFont);
    }
    for (const QString& line : cover.lines) {
        document.paragraph(line, kCoverFont);
    }
    if (!cover.curve.empty()) {
        document.advance(kRowHeight);
        drawCurve(document, cover);
    }
    for (const Sheet& sheet : sheets) {
        putSheet(document, sheet, zone);
    }
    return document.finish();
}

} // namespace quorate::report
