// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/document/Pages.h"

namespace quorate::report::pdf {

Pages::Pages(QSizeF size, const QString& title, QString original)
    : m_size(size)
    , m_title(title)
    , m_original(std::move(original))
    , m_pdf(size, title)
{
    m_pdf.addPage();
}

bool Pages::makeRoom(double height)
{
    const bool isFull = height > room();
    if (isFull) {
        m_pdf.addPage();
        m_y = kMargin;
    }
    return isFull;
}

qsizetype Pages::fitting(QStringView text, double room, PdfFont font) const
{
    for (qsizetype count = 0; count < text.size(); ++count) {
        room -= m_pdf.widthOf(text.mid(count, 1), font);
        if (room < 0) {
            return count;
        }
    }
    return text.size();
}

QStringList Pages::wrap(const QString& text, double room, PdfFont font, qsizetype linesMax) const
{
    const QString ellipsis = QStringLiteral("…");
    QString rest = m_pdf.printable(text, font);
    QStringList lines;
    while (!rest.isEmpty()) {
        qsizetype count = std::max<qsizetype>(fitting(rest, room, font), 1);
        if (count < rest.size() && lines.size() + 1 == linesMax) {
            count = fitting(rest, room - m_pdf.widthOf(ellipsis, font), font);
            return lines << rest.left(count) + ellipsis;
        }
        if (const qsizetype space = rest.lastIndexOf(u' ', count);
            count < rest.size() && space > 0
            && !QStringView(rest).left(space).trimmed().isEmpty()) {
            count = space + 1;
        }
        lines.append(rest.left(count));
        rest.remove(0, count);
    }
    return lines;
}

void Pages::put(QPointF at, const QString& line, PdfFont font, Qt::Alignment alignment)
{
    const double width = alignment == Qt::AlignLeft ? 0 : m_pdf.widthOf(line, font);
    const double shift = alignment == Qt::AlignHCenter ? width / 2 : width;
    m_pdf.drawText(at + QPointF(-shift, font.size), line, font);
    if (line.contains(QChar::ReplacementCharacter)) {
        m_pagesWithReplacements.insert(m_pdf.pageCount() - 1);
    }
}

void Pages::paragraph(const QString& text, PdfFont font, double indent)
{
    for (const QString& line : wrap(text, width() - indent, font, text.size())) {
        makeRoom(font.size * kLeading);
        put({kMargin + indent, m_y}, line, font);
        advance(font.size * kLeading);
    }
}

void Pages::section(const QString& title, double height)
{
    advance(2 * kGap);
    makeRoom(kSectionFont.size * kLeading + kGap + height);
    paragraph(title, kSectionFont);
    advance(kGap / 2);
}

Result<QByteArray> Pages::finish()
{
    const double y = m_size.height() - kMargin + 2 * kGap;
    for (std::size_t page = 0; page < m_pdf.pageCount(); ++page) {
        m_pdf.selectPage(page);
        const QString note =
            m_pagesWithReplacements.contains(page)
                ? QStringLiteral("\ufffd marks a character that this PDF cannot display. The %1 "
                                 "contains the original text.")
                      .arg(m_original)
                : wrap(m_title, width() - 2 * kMargin, kNoteFont, 1).value(0);
        put({kMargin, y}, note, kNoteFont);
        put({kMargin + width(), y},
            QStringLiteral("Page %1 of %2").arg(page + 1).arg(m_pdf.pageCount()), kNoteFont,
            Qt::AlignRight);
    }
    return m_pdf.finish();
}

} // namespace quorate::report::pdf
