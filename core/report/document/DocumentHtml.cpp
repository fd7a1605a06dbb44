// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/ReportText.h"
#include "core/report/released/ArchivePage.h"

namespace quorate::report::doc {
namespace {

using detail::escaped;

constexpr auto kDocumentStyle =
    "<style>dd,td{white-space:pre-line}dl{grid-template-columns:11em 1fr}h3{font-size:14px}"
    "pre{margin:0;white-space:pre-wrap;font-size:12px}tr.marked td{font-weight:600}"
    ".summary{gap:0;margin-top:16px}.summary>*{padding:6px 0;border-top:1px solid #d8dee4}"
    ".summary dt{font-weight:600}*+h1,.part{break-before:page;margin-top:48px}</style>\n";

QString markup(const Heading& heading)
{
    switch (heading.level) {
    case Heading::Level::Title: return u"<h1>%1</h1>\n"_s.arg(escaped(heading.text));
    case Heading::Level::Part: return u"<h2 class=\"part\">%1</h2>\n"_s.arg(escaped(heading.text));
    case Heading::Level::Item: return u"<h3>%1</h3>\n"_s.arg(escaped(heading.text));
    case Heading::Level::Section: break;
    }
    return detail::heading(heading.text);
}

QString markup(const Paragraph& paragraph) { return u"<p>%1</p>\n"_s.arg(escaped(paragraph.text)); }

QString markup(const Bullets& bullets)
{
    QString items;
    for (const QString& item : bullets.items) {
        items += u"<li>%1</li>\n"_s.arg(escaped(item));
    }
    return u"<ul>\n%1</ul>\n"_s.arg(items);
}

QString markup(const Facts& facts)
{
    QString out = facts.isSummary ? u"<dl class=\"summary\">\n"_s : u"<dl>\n"_s;
    for (const Fact& fact : facts.items) {
        out += fact.isCode && !fact.value.isEmpty() ? u"<dt>%1</dt><dd><pre>%2</pre></dd>\n"_s.arg(
                   escaped(fact.name), escaped(fact.value))
                                                    : detail::fact(fact.name, fact.value);
    }
    return out + u"</dl>\n"_s;
}

QString markup(const Banner& banner)
{
    QString out = u"<div class=\"result %1\"><p><b>%2</b></p><p>%3</p>\n"_s.arg(
        escaped(banner.style), escaped(banner.title), escaped(banner.text));
    for (const Fact& remark : banner.remarks) {
        if (!remark.value.isEmpty()) {
            out += u"<p><b>%1:</b> %2</p>\n"_s.arg(escaped(remark.name), escaped(remark.value));
        }
    }
    return out + u"</div>\n"_s;
}

QString markup(const Table& table)
{
    QString rows;
    for (const Row& row : table.rows) {
        QString line = detail::row(row.cells);
        rows += row.style.isEmpty()
                    ? line
                    : line.insert(line.indexOf(u'>'), u" class=\"%1\""_s.arg(escaped(row.style)));
    }
    return rows.isEmpty() ? markup(Paragraph{u"None."_s}) : detail::table(table.heads, rows);
}

QString markup(const Figure& figure)
{
    const auto number = [](double value) { return QString::number(value, 'f', 1); };
    QString svg = u"<svg viewBox=\"0 0 %1 %2\" role=\"img\" aria-label=\"%3\">"_s.arg(
        number(Figure::kWidth), number(figure.height), escaped(figure.caption));
    for (const auto& [points, pen] : figure.strokes) {
        QStringList path;
        for (const QPointF& point : points) {
            path << number(point.x()) << number(point.y());
        }
        svg +=
            u"<polyline points=\"%1\" fill=\"none\" stroke=\"#%2\" stroke-width=\"%3\"%4/>"_s.arg(
                path.join(u' '), QString::number(pen.colour, 16).rightJustified(6, u'0'),
                number(pen.width), pen.isDashed ? u" stroke-dasharray=\"5 4\""_s : QString());
    }
    for (const Figure::Label& label : figure.labels) {
        svg += u"<text x=\"%1\" y=\"%2\" text-anchor=\"%3\">%4</text>"_s.arg(
            number(label.at.x()), number(label.at.y()), label.endsThere ? u"end"_s : u"start"_s,
            escaped(label.text));
    }
    return markup(Paragraph{figure.caption}) + svg + u"</svg>\n"_s;
}

} // namespace

QString toHtml(const Document& document)
{
    QString out = released::pageHead(released::Layout::Second) + QLatin1String(kDocumentStyle)
                  + u"<title>%1</title></head><body>\n"_s.arg(escaped(document.title));
    for (const Block& block : document.blocks) {
        out += std::visit([](const auto& each) { return markup(each); }, block);
    }
    return out + u"</body></html>\n"_s;
}

} // namespace quorate::report::doc
