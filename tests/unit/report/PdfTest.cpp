// SPDX-License-Identifier: GPL-3.0-or-later
// Reads our PDFs back with Poppler's programs.
#include "core/metering/report/Sheet.h"

#include "tests/support/ChildProcess.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

namespace quorate::report {
namespace {

using testing::HasSubstr;
using testing::Not;

class Pdf : public testing::Test {
protected:
    /// A report with a row for each user.
    void write(const QStringList& users, const Cover& cover = {})
    {
        const Sheet sheet{.heads = {test::text("User"), test::text("Start")},
                          .count = std::size_t(users.size()),
                          .row = [&users](std::size_t row) {
                              return QVariantList{users.at(qsizetype(row)), moment(86'400'000)};
                          }};
        writeSheets({sheet}, cover);
    }
    void writeSheets(const std::vector<Sheet>& sheets, const Cover& cover = {})
    {
        m_file = m_folder.write(test::text("report.pdf"),
                                toPdf(cover, sheets, metering::Zone()).value());
    }
    /// What a reader finds when it searches or copies.
    std::string copiedText()
    {
        return poppler("pdftotext", {test::text("-layout"), m_file, test::text("-")});
    }
    /// The first page as pixels.
    std::string picture() { return poppler("pdftoppm", {test::text("-gray"), m_file}); }
    /// The left edge of the first `word` on the page.
    double leftOf(const char* word)
    {
        const QString boxes = QString::fromStdString(
            poppler("pdftotext", {test::text("-bbox"), m_file, test::text("-")}));
        return boxes.split(u'\n')
            .filter(test::text(">%1<").arg(test::text(word)))
            .value(0)
            .section(u'"', 1, 1)
            .toDouble();
    }
    std::string fonts() { return poppler("pdffonts", {m_file}); }

private:
    static std::string poppler(const char* program, const QStringList& arguments)
    {
        const test::ProgramOutcome outcome = test::runProgram(test::text(program), arguments);
        EXPECT_EQ(outcome.exitCode, 0);
        EXPECT_EQ(outcome.errors.toStdString(), "") << "the PDF is malformed";
        return outcome.output.toStdString();
    }

    test::TempDir m_folder;
    QString m_file;
};

TEST_F(Pdf, NamesCanBeSearchedAndCopied)
{
    const QStringList names =
        test::text("Иван Ёлкин|Γιώργος Ψυχάρης|Łukasz Żółć|Işıl Çağrı İnce|Nguyễn Thị Hường|a(b\\")
            .split(u'|');
    write(names + QStringList{test::text("Zoe\u0308")}, {.title = test::text("Отчёт")});
    const std::string copied = copiedText();
    for (const QString& name : names) {
        EXPECT_THAT(copied, HasSubstr(name.toStdString()));
    }
    EXPECT_THAT(copied, HasSubstr("Zo\u00eb"));
    EXPECT_THAT(copied, HasSubstr("Отчёт"));
    EXPECT_THAT(copied, Not(HasSubstr("cannot display")));
    EXPECT_THAT(fonts(), testing::ContainsRegex("DejaVuSans.*Identity-H +yes")) << "embedded";
}

TEST_F(Pdf, LettersWithTwoAccentsKeepThem)
{
    write({test::text("Nguyễn")});
    const std::string withAccents = picture();
    write({test::text("Nguyen")});
    EXPECT_TRUE(withAccents != picture());
}

TEST_F(Pdf, MarksAndExplainsWhatItCannotDisplay)
{
    write(test::text("cjk山田|emoji😀|rtlשל|line\nbreak").split(u'|'));
    const std::string copied = copiedText();
    EXPECT_THAT(copied, HasSubstr("cjk\ufffd\ufffd "));
    EXPECT_THAT(copied, HasSubstr("emoji\ufffd "));
    EXPECT_THAT(copied, HasSubstr("rtl\ufffd\ufffd "));
    EXPECT_THAT(copied, HasSubstr("line\\nbreak"));
    EXPECT_THAT(copied, HasSubstr("\ufffd marks a character that this PDF cannot display"));
}

TEST_F(Pdf, LongTextStaysOnThePageAndLeavesOtherColumnsWhole)
{
    const QString endless(100'000, u'ж');
    write({endless}, {.lines = {QString(300, u'щ')}});
    const std::string copied = copiedText();
    EXPECT_THAT(copied, HasSubstr("ж…"));
    EXPECT_THAT(copied, HasSubstr("1970-01-02"));
    EXPECT_EQ(QString::fromStdString(copied).count(u'щ'), 300);
}

TEST_F(Pdf, EveryPageHasTheHeadingsAndItsNumber)
{
    write(QStringList(150, test::text("anna")));
    const QString copied = QString::fromStdString(copiedText());
    EXPECT_EQ(copied.count(test::text("anna")), 150);
    EXPECT_EQ(copied.count(test::text("User")), 3);
    EXPECT_TRUE(QString(copied).remove(u' ').contains(test::text("Page3of3")));
}
TEST_F(Pdf, CentresEachDateUnderItsBar)
{
    UsageChart chart;
    for (qint64 day = 0; day < 3; ++day) { // 31 January to 2 February
        chart.bars.push_back({(day + 30) * metering::kDayMs, (day + 31) * metering::kDayMs, 1});
    }
    writeSheets({}, {.charts = {chart}});
    const double barWidth = leftOf("Feb") - leftOf("Jan");
    ASSERT_GT(barWidth, 0);
    EXPECT_NEAR((leftOf("Jan") - leftOf("0")) / barWidth, 0.5, 0.1);
}

TEST_F(Pdf, OmitsEmptyTablesAndColumnsAndAlignsNumbers)
{
    const Sheet hours{
        .heads = {test::text("User"), test::text("Cluster"), test::text("Hours")},
        .count = 2,
        .row = [](std::size_t row) {
            return QVariantList{test::text("anna"), QString(), row == 0 ? 1234.5 : 7.0};
        }};
    writeSheets({hours, {.title = test::text("Denials"), .heads = {test::text("Reason")}}});
    const QString copied = QString::fromStdString(copiedText());
    EXPECT_THAT(copied.toStdString(), Not(testing::ContainsRegex("Cluster|Denials|Reason")));
    const QStringList rows = copied.split(u'\n').filter(test::text("anna"));
    ASSERT_EQ(rows.size(), 2);
    EXPECT_TRUE(rows[0].endsWith(test::text(" 1,234.50")) && rows[1].endsWith(test::text(" 7.00")));
    EXPECT_LT(rows[0].lastIndexOf(u' '), rows[1].lastIndexOf(u' ')) << "right-aligned";
}

} // namespace
} // namespace quorate::report
