// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/PdfWriter.h"

#include <set>

// Lengths are in points (72 per inch).
namespace quorate::report::pdf {

constexpr QSizeF kA4(595, 842);
constexpr double kMargin = 42;
constexpr double kLeading = 1.45; ///< line height, relative to the font size
constexpr double kGap = 8;

constexpr PdfColour kInk = 0x1c2430;
constexpr PdfColour kMuted = 0x5c6675;
constexpr PdfColour kAccent = 0x3b74c4;
constexpr PdfColour kShade = 0xf2f4f7;
constexpr PdfPen kRulePen{.colour = 0xd3d8e0};
constexpr PdfFont kSectionFont{.size = 11, .isBold = true, .colour = kInk};
constexpr PdfFont kStrongFont{.size = 9, .isBold = true, .colour = kInk};
constexpr PdfFont kNoteFont{.size = 7.5, .colour = kMuted};

/// Flows content onto pages, from top to bottom.
class Pages {
public:
    /// `original` names the format that has the characters which a PDF lacks: "CSV export".
    Pages(QSizeF size, const QString& title, QString original);
    [[nodiscard]] PdfWriter& pdf() { return m_pdf; }
    [[nodiscard]] double y() const { return m_y; } ///< the top of the free space
    [[nodiscard]] double width() const { return m_size.width() - 2 * kMargin; }
    [[nodiscard]] double room() const { return m_size.height() - kMargin - m_y; } ///< below `y`
    void advance(double by) { m_y += by; }
    /// Starts a new page if `height` does not fit. Returns whether it did.
    bool makeRoom(double height);

    /// Printable lines that fit into `room`. If there are too many, the last ends with "…".
    [[nodiscard]] QStringList wrap(const QString& text, double room, PdfFont font,
                                   qsizetype linesMax) const;
    /// Draws a printable line. `at` is at its top, and on the side given by `alignment`.
    void put(QPointF at, const QString& line, PdfFont font,
             Qt::Alignment alignment = Qt::AlignLeft);
    void paragraph(const QString& text, PdfFont font, double indent = 0);
    /// A heading that stays on the same page as the next `height` points.
    void section(const QString& title, double height);
    /// Adds the footers.
    [[nodiscard]] Result<QByteArray> finish();

private:
    /// How many characters of `text` fit into `room`.
    [[nodiscard]] qsizetype fitting(QStringView text, double room, PdfFont font) const;

    QSizeF m_size;
    QString m_title;
    QString m_original;
    PdfWriter m_pdf;
    double m_y = kMargin;
    std::set<std::size_t> m_pagesWithReplacements;
};

} // namespace quorate::report::pdf
