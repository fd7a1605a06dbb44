// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QRectF>
#include <QSizeF>

#include <memory>
#include <vector>

namespace quorate::report {

using PdfColour = quint32; ///< 0xRRGGBB

struct PdfFont {
    double size = 0;
    bool isBold = false;
    PdfColour colour = 0;
    bool isFixed = false; ///< fixed-width, and never bold
};

struct PdfPen {
    PdfColour colour = 0;
    double width = 0.5;
    bool isDashed = false;
};

/// Draws text and lines into a PDF with libharu, in the embedded font DejaVu Sans. It needs no
/// window system. Lengths are in points, measured from the top left corner of the page. After a
/// failure, drawing does nothing and `finish` returns the error.
class PdfWriter {
public:
    PdfWriter(QSizeF pageSize, const QString& title);
    ~PdfWriter();

    /// Takes Chinese and Japanese characters from Droid Sans Fallback, if that is installed.
    void useFallbackFont();

    /// Appends a page and selects it.
    void addPage();
    /// Pages are counted from 0.
    void selectPage(std::size_t page);
    [[nodiscard]] std::size_t pageCount() const;

    /// `text` as it can be drawn. Control characters are escaped. U+FFFD replaces characters that
    /// the font lacks, and right-to-left scripts, which libharu would draw backwards.
    [[nodiscard]] QString printable(const QString& text, PdfFont font) const;
    /// These two take printable text. `start` is on the baseline.
    [[nodiscard]] double widthOf(QStringView text, PdfFont font) const;
    void drawText(QPointF start, const QString& text, PdfFont font);
    void drawLine(const std::vector<QPointF>& points, PdfPen pen);
    void fill(const QRectF& area, PdfColour colour);

    /// The file's content. Internal error "pdf-failed".
    [[nodiscard]] Result<QByteArray> finish();

private:
    struct State;
    std::unique_ptr<State> m_state;
};

} // namespace quorate::report
