// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/metering/UsageWorkbook.h"

#include "core/base/Time.h"
#include "tests/fixtures/Packing.h"

#include <QDateTime>
#include <QFile>
#include <QHash>

namespace quorate::bench {

bool writeUsageWorkbook(const QString& csv, const QString& path)
{
    QFile in(csv);
    QFile out(path);
    if (!in.open(QIODevice::ReadOnly) || !out.open(QIODevice::WriteOnly)) {
        return false;
    }
    const QDateTime first = QDate(1899, 12, 30).startOfDay(kUtc);
    QHash<QByteArray, qsizetype> indexOf;
    QByteArray strings;
    QByteArray rows;
    for (int row = 1; !in.atEnd(); ++row) {
        const QByteArray number = QByteArray::number(row);
        rows += "<row r='" + number + "' spans='1:5' x14ac:dyDescent='0.25'>";
        char column = 'A';
        for (const QByteArray& cell : in.readLine().trimmed().split(',')) {
            rows.append("<c r='").append(column++).append(number);
            if (cell.contains(':')) {
                const auto time =
                    QDateTime::fromString(QString::fromLatin1(cell + 'Z'), Qt::ISODate);
                rows += "' s='1'><v>"
                        + QByteArray::number(double(first.secsTo(time)) / 86'400, 'g', 17);
            } else {
                if (!indexOf.contains(cell)) {
                    indexOf.insert(cell, indexOf.size());
                    strings += "<si><t>" + cell + "</t></si>";
                }
                rows += "' t='s'><v>" + QByteArray::number(indexOf.value(cell));
            }
            rows += "</v></c>";
        }
        rows += "</row>";
    }
    const QByteArray zip = test::packed(
        {{"xl/workbook.xml", "<workbook><sheet name='Usage' id='a'/></workbook>"},
         {"xl/_rels/workbook.xml.rels",
          "<Relationships><Relationship Id='a' Target='a.xml'/></Relationships>"},
         {"xl/styles.xml", "<styleSheet><cellXfs><xf/><xf numFmtId='22'/></cellXfs></styleSheet>"},
         {"xl/sharedStrings.xml", "<sst>" + strings + "</sst>"},
         {"xl/a.xml", "<?xml version='1.0' encoding='UTF-8' standalone='yes'?>\r\n<worksheet "
                      "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main' "
                      "xmlns:x14ac='urn:ac'><sheetData>"
                          + rows + "</sheetData></worksheet>"}});
    return out.write(zip) == zip.size();
}

} // namespace quorate::bench
