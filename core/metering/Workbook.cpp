// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Workbook.h"

#include <QDateTime>
#include <QHash>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <archive.h>
#include <archive_entry.h>

#include <cmath>
#include <functional>
#include <memory>

namespace quorate::metering {
namespace {

// docs/limits.md
constexpr qint64 kWorkbookBytesMax = qint64(128) << 20; ///< the file, its strings, its text: each
constexpr qint64 kXmlBytesMax = qint64(2) << 30;
constexpr qint64 kTokenBytesMax = 1 << 20;
constexpr std::size_t kSheetsMax = 256;
// The limits of the format.
constexpr int kSheetColumnsMax = 16'384;
constexpr int kSheetRowsMax = 1'048'576;

Error damagedWorkbook()
{
    return makeError(ErrorKind::Validation, QStringLiteral("damaged-file"),
                     Text::tr("The workbook is damaged or incomplete"),
                     Text::tr("Save the workbook again, or save it as CSV"));
}

Error hugeWorkbook()
{
    return makeError(ErrorKind::Validation, QStringLiteral("file-too-large"),
                     Text::tr("The workbook exceeds the limit of 128 MiB of text or 256 sheets"),
                     Text::tr("Save each sheet as CSV"));
}

/// Ignores the namespace, which differs between strict and transitional files.
QString attributeOf(const QXmlStreamReader& xml, const char* name)
{
    for (const QXmlStreamAttribute& each : xml.attributes()) {
        if (each.name() == QLatin1String(name)) {
            return each.value().toString();
        }
    }
    return {};
}

bool opens(const QXmlStreamReader& xml, const char* name)
{
    return xml.isStartElement() && xml.name() == QLatin1String(name);
}

bool closes(const QXmlStreamReader& xml, const char* name)
{
    return xml.isEndElement() && xml.name() == QLatin1String(name);
}

/// Streams the XML parts of a ZIP archive.
class WorkbookParts {
public:
    using Visit = std::function<bool(const QXmlStreamReader&)>; ///< false: a limit is exceeded

    explicit WorkbookParts(QByteArray zip)
        : m_zip(std::move(zip))
    {}

    /// Visits each token of a part. Returns false if there is no such part.
    [[nodiscard]] Result<bool> read(const QString& path, const Visit& visit)
    {
        const std::unique_ptr<archive, int (*)(archive*)> zip(archive_read_new(),
                                                              archive_read_free);
        archive_read_support_format_zip_seekable(zip.get());
        int status =
            archive_read_open_memory(zip.get(), m_zip.constData(), std::size_t(m_zip.size()));
        archive_entry* entry = nullptr;
        while (status == ARCHIVE_OK || status == ARCHIVE_WARN) {
            status = archive_read_next_header(zip.get(), &entry);
            if (status == ARCHIVE_OK
                && path.compare(QString::fromUtf8(archive_entry_pathname(entry)),
                                Qt::CaseInsensitive)
                       == 0) {
                return parse(zip.get(), visit).map([] { return true; });
            }
        }
        return status == ARCHIVE_EOF ? Result<bool>(false) : fail(damagedWorkbook());
    }

private:
    [[nodiscard]] Result<void> parse(archive* zip, const Visit& visit)
    {
        QXmlStreamReader xml;
        std::array<char, 65'536> piece{};
        qint64 sinceToken = 0;
        int depth = 0;
        for (;;) {
            const auto size = qint64(archive_read_data(zip, piece.data(), piece.size()));
            if (size <= 0) {
                return size == 0 && depth == 0 ? Result<void>() : fail(damagedWorkbook());
            }
            m_xmlBytes += size;
            sinceToken += size;
            if (m_xmlBytes > kXmlBytesMax || sinceToken > kTokenBytesMax) {
                return fail(hugeWorkbook());
            }
            xml.addData(QByteArray(piece.data(), size));
            while (xml.readNext() != QXmlStreamReader::Invalid && !xml.isEndDocument()) {
                constexpr int kDepthMax = 64;
                sinceToken = 0;
                depth += int(xml.isStartElement()) - int(xml.isEndElement());
                if (xml.isDTD() || depth > kDepthMax) {
                    return fail(damagedWorkbook());
                }
                if (!visit(xml)) {
                    return fail(hugeWorkbook());
                }
            }
            if (xml.hasError() && depth > 0
                && xml.error() != QXmlStreamReader::PrematureEndOfDocumentError) {
                return fail(damagedWorkbook());
            }
        }
    }

    QByteArray m_zip;
    qint64 m_xmlBytes = 0;
};

/// Collects the text of <t> and <v> elements, without phonetic hints.
class CellText {
public:
    bool visit(const QXmlStreamReader& xml)
    {
        m_isHint = opens(xml, "rPh") || (m_isHint && !closes(xml, "rPh"));
        if (xml.isStartElement() || xml.isEndElement()) {
            m_isText = !m_isHint && (opens(xml, "t") || opens(xml, "v"));
        } else if (m_isText && xml.isCharacters()) {
            m_text += xml.text();
        }
        return m_text.size() < kTokenBytesMax;
    }
    [[nodiscard]] QString take() { return std::exchange(m_text, {}); }

private:
    QString m_text;
    bool m_isText = false;
    bool m_isHint = false;
};

enum class NumberForm { Plain, Date, Time };

NumberForm formOf(int id, QString code)
{
    static const QRegularExpression literal(QStringLiteral(R"("[^"]*"|\\.|\[(?!h+\])[^\]]*\])"));
    static const QRegularExpression clock(QStringLiteral(R"([hs])"));
    static const QRegularExpression date(QStringLiteral(R"([dy])"));
    code = code.toLower().remove(literal);
    if ((id >= 18 && id <= 22) || (id >= 45 && id <= 47) || code.contains(clock)) {
        return NumberForm::Time;
    }
    return (id >= 14 && id <= 17) || code.contains(date) ? NumberForm::Date : NumberForm::Plain;
}

class WorkbookReader {
public:
    explicit WorkbookReader(QByteArray zip)
        : m_parts(std::move(zip))
    {}

    [[nodiscard]] Result<std::vector<Worksheet>> read()
    {
        const auto listed = readIndex();
        if (listed && !*listed) {
            return fail(ErrorKind::Validation, QStringLiteral("unsupported-format"),
                        Text::tr("The file is a ZIP archive, but not an .xlsx workbook"),
                        Text::tr("Extract the archive, or save the spreadsheet as .xlsx or CSV"));
        }
        const auto ready =
            listed.and_then([this](bool) { return readStrings(); }).and_then([this](bool) {
                return readStyles();
            });
        if (!ready) {
            return fail(ready.error());
        }
        std::vector<Worksheet> sheets;
        for (const auto& [name, id] : m_sheets) {
            m_csv.clear();
            m_row = m_width = 0;
            const QString target = m_targets.value(id);
            const auto found = m_parts.read(
                target.startsWith(u'/') ? target.mid(1) : QStringLiteral("xl/") + target,
                [this](const QXmlStreamReader& xml) { return visitSheet(xml); });
            if (!found || !*found) {
                return fail(found ? damagedWorkbook() : found.error());
            }
            m_textBytes += m_csv.size();
            if (m_width > 0) {
                sheets.push_back({name, m_csv});
            }
        }
        return sheets;
    }

private:
    [[nodiscard]] Result<bool> readIndex()
    {
        const auto visit = [this](const QXmlStreamReader& xml) {
            if (opens(xml, "sheet")) {
                m_sheets.emplace_back(attributeOf(xml, "name"), attributeOf(xml, "id"));
            } else if (opens(xml, "Relationship")) {
                m_targets.insert(attributeOf(xml, "Id"), attributeOf(xml, "Target"));
            } else if (opens(xml, "workbookPr")) {
                const QString flag = attributeOf(xml, "date1904");
                m_isFrom1904 = flag == QLatin1String("1") || flag == QLatin1String("true");
            }
            return m_sheets.size() <= kSheetsMax && m_targets.size() < kSheetColumnsMax;
        };
        return m_parts.read(QStringLiteral("xl/_rels/workbook.xml.rels"), visit)
            .and_then([&](bool) { return m_parts.read(QStringLiteral("xl/workbook.xml"), visit); });
    }

    [[nodiscard]] Result<bool> readStrings()
    {
        constexpr qint64 kOverheadBytes = 48;
        qint64 bytes = 0;
        return m_parts.read(QStringLiteral("xl/sharedStrings.xml"),
                            [&](const QXmlStreamReader& xml) {
                                if (closes(xml, "si")) {
                                    m_strings.append(m_text.take());
                                    bytes += m_strings.last().size() + kOverheadBytes;
                                }
                                return m_text.visit(xml) && bytes < kWorkbookBytesMax;
                            });
    }

    [[nodiscard]] Result<bool> readStyles()
    {
        QHash<int, QString> codes;
        bool isOfCells = false;
        return m_parts.read(QStringLiteral("xl/styles.xml"), [&](const QXmlStreamReader& xml) {
            isOfCells = opens(xml, "cellXfs") || (isOfCells && !closes(xml, "cellXfs"));
            const int id = attributeOf(xml, "numFmtId").toInt();
            if (opens(xml, "numFmt")) {
                codes.insert(id, attributeOf(xml, "formatCode"));
            } else if (isOfCells && opens(xml, "xf")) {
                m_forms.append(formOf(id, codes.value(id)));
            }
            return codes.size() + m_forms.size() < kSheetRowsMax;
        });
    }

    /// A date is a number of days. A small one is a time of day or a duration.
    [[nodiscard]] QString timeText(double days, NumberForm form) const
    {
        constexpr double kDurationDaysMax = 10'000;
        const qint64 seconds = std::llround(days * 86'400);
        if (days < kDurationDaysMax) {
            return QStringLiteral("%1:%2")
                .arg(seconds / 3600)
                .arg(QTime(0, 0).addSecs(int(seconds % 3600)).toString(QStringLiteral("mm:ss")));
        }
        const QDate first = m_isFrom1904 ? QDate(1904, 1, 1) : QDate(1899, 12, 30);
        const bool isDay = form == NumberForm::Date && seconds % 86'400 == 0;
        return first.startOfDay(Qt::UTC).addSecs(seconds).toString(
            isDay ? QStringLiteral("yyyy-MM-dd") : QStringLiteral("yyyy-MM-ddTHH:mm:ss"));
    }

    [[nodiscard]] QString valueOf(const QString& text) const
    {
        constexpr double kDaysMax = 2'958'466; // the year 10000
        if (m_type == QLatin1String("s") && !text.isEmpty()) {
            return m_strings.value(text.toInt());
        }
        bool isNumber = false;
        const double days = text.toDouble(&isNumber);
        const bool isTime = isNumber && days >= 0 && days < kDaysMax && m_form != NumberForm::Plain
                            && (m_type.isEmpty() || m_type == QLatin1String("n"));
        return isTime ? timeText(days, m_form) : text;
    }

    /// Empty cells and rows are left out of the file; "r" says where the next one is.
    void beginCell(const QXmlStreamReader& xml)
    {
        int column = 0;
        for (const QChar c : attributeOf(xml, "r").left(3)) {
            column = c >= u'A' && c <= u'Z' ? column * 26 + (c.unicode() - 'A' + 1) : column;
        }
        m_column = std::max(column, m_column + 1);
        m_type = attributeOf(xml, "t");
        m_form = m_forms.value(attributeOf(xml, "s").toInt(), NumberForm::Plain);
    }

    void padTo(int column)
    {
        m_csv.append(std::max(column - m_written, 0), ',');
        m_written = std::max(column, m_written);
    }

    bool visitSheet(const QXmlStreamReader& xml)
    {
        if (opens(xml, "row")) {
            const int row = std::min(attributeOf(xml, "r").toInt(), kSheetRowsMax);
            m_csv.append(std::max(row, m_row + 1) - m_row - 1, '\n');
            m_row = std::max(row, m_row + 1);
            m_column = 0;
            m_written = 1;
        } else if (opens(xml, "c")) {
            static_cast<void>(m_text.take());
            beginCell(xml);
        } else if (closes(xml, "c")) {
            QString text = valueOf(m_text.take()).replace(u'\n', u' ').remove(u'\r');
            if (!text.isEmpty()) {
                padTo(m_column);
                m_csv += '"' + text.replace(u'"', QLatin1String("\"\"")).toUtf8() + '"';
                m_width = std::max(m_width, m_column);
            }
        } else if (closes(xml, "row")) {
            padTo(m_width);
            m_csv += '\n';
        }
        return m_text.visit(xml) && m_column <= kSheetColumnsMax
               && m_textBytes + m_csv.size() < kWorkbookBytesMax;
    }

    WorkbookParts m_parts;
    std::vector<std::pair<QString, QString>> m_sheets; ///< name and relationship
    QHash<QString, QString> m_targets;                 ///< path by relationship
    bool m_isFrom1904 = false;
    QStringList m_strings;
    QList<NumberForm> m_forms; ///< by style
    qint64 m_textBytes = 0;    ///< of the sheets before this one

    QByteArray m_csv;
    CellText m_text;
    QString m_type;
    NumberForm m_form = NumberForm::Plain;
    int m_row = 0;
    int m_column = 0;
    int m_written = 1; ///< the column in which the CSV line stands
    int m_width = 0;
};

} // namespace

bool isZip(QIODevice& device) { return device.seek(0) && device.peek(4) == "PK\x03\x04"; }

Result<std::vector<Worksheet>> readWorkbook(QIODevice& device)
{
    if (device.size() > kWorkbookBytesMax) {
        return fail(hugeWorkbook());
    }
    device.seek(0);
    return WorkbookReader(device.readAll()).read();
}

} // namespace quorate::metering
