// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Reading.h"

#include "tests/support/Test.h"

#include <QBuffer>
#include <QStringEncoder>

namespace quorate::metering {
namespace {

using test::text;

Result<Reading> readBytes(QByteArray bytes, ReadOptions options = {.zone = Zone()})
{
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::ReadOnly);
    return readUsage(buffer, options);
}

/// "user machine product start-end" of each session, in minutes after 2024-03-01.
std::string sessionsOf(const Result<Reading>& reading)
{
    if (!reading) {
        return reading.error().code.toStdString();
    }
    constexpr qint64 kMarch = 1'709'251'200'000;
    QStringList all;
    for (const auto& day : reading->sessions) {
        const Sessions& sessions = day.second;
        for (std::size_t at = 0; at < sessions.size(); ++at) {
            const auto name = [&](int field) {
                return reading->names.text(field, sessions.name(field, at));
            };
            const qint64 end = sessions.end(at);
            all.append(
                text("%1 %2 %3 %4-%5")
                    .arg(name(field::User), name(field::Machine), name(field::Product))
                    .arg((sessions.start(at) - kMarch) / 60'000)
                    .arg(end == kNever ? QString() : QString::number((end - kMarch) / 60'000)));
        }
    }
    return all.join(text("; ")).toStdString();
}

const QByteArray kPlain = "user,machine,product,start,end\n"
                          "anna,ws-01,CAD,2024-03-01 09:00:00,2024-03-01 10:30:00\n"
                          "J\xc3\xb6rg,ws-02,CAD,2024-03-01 09:15:00,\n";
const std::string kRead = "anna ws-01 CAD 540-630; J\xc3\xb6rg ws-02 CAD 555-";

TEST(Tables, AreReadAsSpreadsheetsAndDatabasesSaveThem)
{
    const auto in = [](QStringConverter::Encoding encoding, const QByteArray& bytes) {
        QStringEncoder encode(encoding, QStringConverter::Flag::WriteBom);
        return QByteArray(encode(QString::fromUtf8(bytes)));
    };
    const auto with = [](QByteArray from, const QByteArray& to) {
        return QByteArray(kPlain).replace(from, to);
    };
    QByteArray quoted = kPlain;
    quoted.replace("anna", " \"anna\" ").replace("ws-02", "\"ws-02\"");
    for (const auto& bytes :
         {kPlain, QByteArray("\xef\xbb\xbf") + kPlain, in(QStringConverter::Utf16LE, kPlain),
          in(QStringConverter::Utf16BE, kPlain), with("\xc3\xb6", "o\xcc\x88"), with("\n", "\r\n"),
          with("\n", "\r"), with(",", ";"), with(",", "\t"), "sep=;\n" + with(",", ";"), quoted,
          with("\n", "\n\n"),
          with("user,machine,product,start,end", " Benutzer , Rechner,Programm,Beginn,Ende"),
          "Usage of March\n\nexported,2024-04-01\n" + kPlain, kPlain + ",,,,\n \n",
          kPlain.chopped(1), with("2024-03-01 ", "1.3.2024 "),
          with("2024-03-01 ", "1 Mar 2024 ")}) {
        const auto reading = readBytes(bytes);
        EXPECT_EQ(sessionsOf(reading), kRead) << bytes.toStdString();
        EXPECT_EQ(reading ? reading->unreadable : -1, 0) << bytes.toStdString();
    }
}

TEST(Tables, TellOfEachRowThatCannotBeRead)
{
    const auto reading =
        readBytes("user,machine,product,start,end\n"
                  "a,m,P,2024-03-01 09:00:00,2024-03-01 08:00:00\n"
                  "b,m,P,soon,2024-03-01 08:00:00\n"
                  "c,m,P,2024-03-01 09:00:00\n"
                  "Doe, John,m,P,2024-03-01 09:00:00,2024-03-01 10:00:00\n"
                  "\"d,m,P,2024-03-01 09:00:00,2024-03-01 10:00:00\n"
                  "\"e\",m,P,2024-03-01 09:00:00,2024-03-01 10:00:00\n"
                  "\"f\n\"\"2\"\"\",m,P,2024-03-01 09:00:00,2024-03-01 09:00:00\n");
    EXPECT_EQ(sessionsOf(reading), "e m P 540-600; f\n\"2\" m P 540-540");
    EXPECT_EQ(reading->rows, 7);
    ASSERT_EQ(reading->troubles.size(), 5U);
    std::vector<qint64> lines;
    std::ranges::transform(reading->troubles, std::back_inserter(lines), &Trouble::line);
    EXPECT_EQ(lines, (std::vector<qint64>{2, 3, 4, 5, 6}));
    EXPECT_EQ(reading->troubles[1].text, text("\"soon\" is not a valid time"));
    EXPECT_EQ(reading->troubles[4].text, text("The row has an unclosed quote"));
}

TEST(Tables, SayWhichCellsAreEmpty)
{
    const auto reading = readBytes("user,product,pool,start,end\n"
                                   "a, ,,2024-03-01 09:00,\n"
                                   "b,,Q,2024-03-01 09:00,\n"
                                   "b,,,,\n");
    EXPECT_EQ(reading->rows - reading->unreadable, 2);
    EXPECT_TRUE(
        english(reading->notes)
            .contains(text("1 row names no product and is counted under \"(no product)\"")));
    EXPECT_EQ(reading->troubles, (std::vector<Trouble>{{4, text("The start column is empty")}}));
}

TEST(Tables, TakeNoYearsThatNobodyCanCount)
{
    const auto reading = readBytes("user,machine,product,start,end\n"
                                   "a,m,P,1900-01-01 09:00:00,1900-01-01 10:00:00\n"
                                   "b,m,P,2024-03-01 09:00:00,9999-12-31 23:59:59\n"
                                   "c,m,P,9999-12-31 09:00:00,\n");
    ASSERT_TRUE(reading.has_value());
    EXPECT_EQ(reading->unreadable, 2);
    ASSERT_EQ(reading->sessions.size(), 1U);
    EXPECT_EQ(reading->sessions.begin()->second.end(0), kNever);
}

TEST(Tables, AskWhereADateCanBeTwoDays)
{
    const QByteArray open = "user,product,start,end\na,P,01/03/2024 09:00,01/03/2024 10:00\n";
    const auto asked = readBytes(open);
    ASSERT_FALSE(asked);
    EXPECT_EQ(asked.error().code, text("ambiguous-dates"));
    EXPECT_TRUE(asked.error().message.english().contains(text("line 2")));
    EXPECT_EQ(sessionsOf(readBytes(open, {.zone = Zone(), .dates = DayFirst})), "a  P 540-600");
    const auto settled = readBytes(open + "b,P,13/03/2024 09:00,13/03/2024 10:00\n");
    EXPECT_EQ(sessionsOf(settled), "a  P 540-600; b  P 17820-17880")
        << "the second date settles it";
    EXPECT_FALSE(settled->notes.isEmpty());
    EXPECT_EQ(sessionsOf(readBytes("user,product,start,end\na,P,3/3/2024 09:00,3/3/2024 10:00\n")),
              "a  P 3420-3480")
        << "the same day, whichever way";
}

TEST(Tables, KnowDurationsAndDenialsAndColumnsThatAreNamed)
{
    EXPECT_EQ(
        sessionsOf(readBytes("User;Product;Start (UTC);Duration (h)\na;P;2024-03-01 09:00;1,5\n")),
        "a  P 540-630");
    EXPECT_EQ(sessionsOf(readBytes("user,product,start,duration\na,P,2024-03-01 09:00,1:30\n"
                                   "a,P,2024-03-01 10:00,90\n")),
              "a  P 540-630")
        << "ninety of what?";
    const auto denied = readBytes("time,user,feature,reason\n2024-03-01 09:00,a,P,all in use\n");
    ASSERT_TRUE(denied);
    EXPECT_EQ(denied->denials.size(), 1U);
    const auto named = readBytes("who,what,x,y,site\na,P,2024-03-01 09:00,2024-03-01 10:00,Ulm\n",
                                 {.zone = Zone(),
                                  .columns = {{text("user"), text("who")},
                                              {text("product"), text("what")},
                                              {text("start"), text("x")},
                                              {text("end"), text("y")},
                                              {text("site"), text("site")}}});
    EXPECT_EQ(sessionsOf(named), "a  P 540-600");
    EXPECT_EQ(named->names.attributes, QStringList{text("site")});
    EXPECT_EQ(sessionsOf(readBytes("a,b,c\n1,2,3\n")), "no-columns");
    EXPECT_EQ(sessionsOf(readBytes(" \n")), "empty-file");
}

} // namespace
} // namespace quorate::metering
