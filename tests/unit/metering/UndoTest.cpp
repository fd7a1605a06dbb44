// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/metering/UsageFixture.h"

#include <QBuffer>

namespace quorate::store {
namespace {

using test::text;

const QByteArray kUndoHead = "user,product,start,end\n";

class UndoneImports : public test::UsageFixture {
protected:
    UsageUndo takeUndoably(const QByteArray& bytes)
    {
        UsageUndo undo;
        EXPECT_TRUE(importFile(*usage, folder.write(text("new.txt"), bytes), options, &undo));
        return undo;
    }
    void takeFromCluster(const QByteArray& row, bool isPractice = false)
    {
        QByteArray bytes = kUndoHead + row;
        QBuffer buffer(&bytes);
        buffer.open(QIODevice::ReadOnly);
        metering::Reading reading = metering::readUsage(buffer, options).value();
        reading.cluster = reading.clusterName = text("prod");
        reading.isPractice = isPractice;
        ASSERT_TRUE(usage->add(reading));
    }
};

TEST_F(UndoneImports, LeaveNoSessionsWarningsOrNamesButKeepTheMapping)
{
    take(kUndoHead + "ida,CAD,2024-06-03 08:00,\n");
    ASSERT_TRUE(usage->setPool({text("CAD"), 0, 20}));
    const std::string before = rows();
    const auto spans = usage->spans().value();
    const TextList findings = verdict().findings;

    options.columns = {{text("start"), text("start")}};
    const UsageUndo undo = takeUndoably(kUndoHead
                                        + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n"
                                          "jon,Draw,2024-07-20 08:00,\nkai,CAD,soon,\n");
    EXPECT_NE(rows(), before);
    ASSERT_TRUE(usage->undo(undo));
    EXPECT_EQ(rows(), before) << "the session is open again";
    EXPECT_EQ(usage->spans().value(), spans);
    EXPECT_EQ(verdict().findings, findings);
    EXPECT_EQ(usage->columnsOf()->size(), 1U);
    EXPECT_EQ(usage->imports()->imports.size(), 1U);
    EXPECT_EQ(usage->names()->text(metering::field::User, 2), QString());
    EXPECT_TRUE(usage->names()->poolsCalled(text("Draw")).isEmpty());
    EXPECT_EQ(take(kUndoHead + "jon,Draw,2024-07-20 08:00,\n").added.sessions.added, 1);
}

TEST_F(UndoneImports, RemoveThePoolSizesThatLmstatGave)
{
    const UsageUndo undo =
        takeUndoably("Flexible License Manager status on Mon 6/3/2024 10:00\n"
                     "Users of CAD:  (Total of 5 licenses issued;  Total of 1 license in use)\n"
                     "    eve ws9 ws9 (v1) (lic1/27000 101), start Mon 6/3 9:12\n");
    EXPECT_EQ(peaks(), "CAD 1/5");
    ASSERT_TRUE(usage->undo(undo));
    EXPECT_EQ(peaks(), "");
    EXPECT_TRUE(usage->spans()->empty());
}

TEST_F(UndoneImports, KeepWhatAClusterReportedMeanwhile)
{
    takeFromCluster("nobody,Toy,2024-05-01 08:00,\n", true);
    const UsageUndo undo = takeUndoably(kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n");
    takeFromCluster("jon,Term,2024-06-04 08:00,2024-06-04 09:00\n");
    ASSERT_TRUE(usage->undo(undo));
    EXPECT_EQ(rows(), "jon@ Term 04 08:00-04 09:00");
    const metering::Span span = usage->spans()->at(0);
    EXPECT_EQ(span.until - span.from, metering::kHourMs);
    take(kUndoHead + "kai,CAD,2024-06-05 08:00,\n");
    EXPECT_EQ(load().sessions().size(), 2U) << "real usage is not taken for practice data";
}

TEST_F(UndoneImports, AreRefusedIfTheSameDaysChangedMeanwhile)
{
    const UsageUndo undo = takeUndoably(kUndoHead + "ida,CAD,2024-06-03 08:00,\n");
    take(kUndoHead + "jon,CAD,2024-06-03 09:00,\n");
    const std::string before = rows();
    EXPECT_EQ(usage->undo(undo).error().code, text("undo-outdated"));
    EXPECT_EQ(rows(), before);
}

TEST_F(UndoneImports, RestoreTheImportThatTheyReplaced)
{
    const QByteArray file = kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n";
    take(file);
    const std::string before = rows();
    options = {.zone = metering::Zone::called(text("Asia/Tokyo")).value(), .isReplacement = true};
    options.columns = {{text("machine"), text("user")}};
    ASSERT_TRUE(usage->undo(takeUndoably(file)));
    EXPECT_EQ(rows(), before);
    EXPECT_EQ(usage->imports()->zones.begin()->second, text("UTC"));
    EXPECT_TRUE(usage->columnsOf()->empty());
    EXPECT_TRUE(take(file).hasReplaced);
}

using RepeatedImports = test::UsageFixture;

TEST_F(RepeatedImports, ReplaceTheEarlierOneInEveryFormat)
{
    const QByteArray table = kUndoHead
                             + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\nida,CAD,2024-06-03 "
                               "17:00,2024-06-03 17:30\nkai,CAD,soon,\n";
    const QByteArray log =
        "7:00:00 (v) TIMESTAMP 6/3/2024\n8:00:00 (v) OUT: \"CAD\" a@m\n8:30:00 (v) DENIED: \"CAD\" "
        "b@n (Licensed number of users already reached.)\n9:00:00 (v) IN: \"CAD\" a@m\n";
    const QByteArray list =
        "Flexible License Manager status on Mon 6/3/2024 10:00\n"
        "Users of CAD:  (Total of 5 licenses issued;  Total of 1 license in use)\n"
        "    eve ws9 ws9 (v1) (lic1/27000 101), start Mon 6/3 8:12\n";
    const auto stored = [this] {
        return std::tuple(rows(), rows(UsageKind::Denials), load().caveats());
    };
    for (const QByteArray& file : {table, log, list}) {
        startOver();
        options = {.zone = metering::Zone()};
        take(file);
        const auto wanted = stored();
        startOver();
        options.zone = metering::Zone::called(text("Asia/Tokyo")).value();
        EXPECT_TRUE(take(file).repeat.isEmpty());
        const std::string first = rows();
        options.zone = metering::Zone();
        EXPECT_FALSE(tryImport(file)) << file.toStdString();
        EXPECT_EQ(rows(), first);
        options = {.zone = metering::Zone(), .isReplacement = true};
        EXPECT_TRUE(take(file).hasReplaced);
        EXPECT_EQ(stored(), wanted) << file.toStdString();
    }
}

TEST_F(RepeatedImports, AreRecognisedWhenTheFileGrewButNotInTheNextExport)
{
    const QByteArray june = kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n";
    take(june);
    options.zone = metering::Zone::called(text("Asia/Tokyo")).value();
    EXPECT_EQ(tryImport(june + "jon,CAD,2024-06-04 08:00,\n").error().code, text("counted-twice"));
    EXPECT_TRUE(take(kUndoHead + "ida,CAD,2024-07-03 08:00,\n").repeat.isEmpty());
}

TEST_F(RepeatedImports, NameTheZoneThatAnUnknownStoredNameWasReadAs)
{
    QByteArray june = kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n";
    QBuffer buffer(&june);
    buffer.open(QIODevice::ReadOnly);
    const metering::Reading reading = metering::readUsage(buffer, options).value();
    FileImport earlier{
        .file = PastImport::of(folder.write(text("usage.txt"), june), options, reading).value()};
    earlier.file.settings[u"zone"] = text("Berlin");
    ASSERT_TRUE(usage->add(reading, nullptr, &earlier));
    options.zone = metering::Zone::called(text("Asia/Tokyo")).value();
    EXPECT_TRUE(tryImport(june).error().message.english().endsWith(text("time zone UTC")));
    const auto other = tryImport(june + "eva,CAD,2024-06-01 08:00,\n", "other.csv");
    EXPECT_TRUE(other.error().cure.english().contains(text("time zone UTC")));
}

TEST_F(RepeatedImports, AreRecognisedInAnOverlappingExportWithAnotherName)
{
    const QByteArray shared = "jon,CAD,2024-06-04 08:00,2024-06-04 09:00\n";
    take(kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n" + shared, "monday.csv");
    options.zone = metering::Zone::called(text("Asia/Tokyo")).value();
    const auto refused = tryImport(kUndoHead + shared + "eva,CAD,2024-06-05 08:00,\n");
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.error().message.english().contains(text("another time zone (UTC)")));
    EXPECT_EQ(load().sessions().size(), 2U);
    take(kUndoHead + "ken,CAD,2024-06-04 08:00,2024-06-04 09:00\n", "tokyo.csv");
    EXPECT_EQ(load().sessions().size(), 3U);
}

const QByteArray kSharedRow = "jon,CAD,2024-06-04 08:00,2024-06-04 09:00\n";
const QByteArray kFirstExport =
    kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n" + kSharedRow;
const QByteArray kSecondExport =
    kUndoHead + kSharedRow + "eva,CAD,2024-06-05 08:00,2024-06-05 09:00\n";

TEST_F(RepeatedImports, NeverReplaceTheRowsOfAnotherFile)
{
    options.zone = metering::Zone::called(text("Asia/Tokyo")).value();
    take(kUndoHead + "ken,CAD,2024-06-04 08:00,2024-06-04 09:00\n", "tokyo.csv");
    options.zone = metering::Zone::called(text("Europe/Berlin")).value();
    take(kFirstExport, "a.csv");
    const std::string before = rows();
    options = {.zone = metering::Zone(), .isReplacement = true};
    const auto refused = tryImport(kSecondExport, "b.csv");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message.english().toStdString(),
                testing::EndsWith("(Europe/Berlin), which was used for a.csv"));
    EXPECT_EQ(rows(), before);
    options.zone = metering::Zone::called(text("Europe/Berlin")).value();
    EXPECT_FALSE(take(kSecondExport, "b.csv").hasReplaced);
}

TEST_F(RepeatedImports, CorrectTwoOverlappingFilesInEitherOrder)
{
    for (const auto& [first, second] :
         {std::pair(kFirstExport, kSecondExport), {kSecondExport, kFirstExport}}) {
        startOver();
        options = {.zone = metering::Zone()};
        take(first, "a.csv");
        take(second, "b.csv");
        options = {.zone = metering::Zone::called(text("Europe/Berlin")).value(),
                   .isReplacement = true};
        EXPECT_TRUE(mentions(take(first, "a.csv").reading.notes, "(UTC) was also used for b.csv."));
        EXPECT_FALSE(mentions(take(second, "b.csv").reading.notes, "was also used"));
        EXPECT_EQ(
            rows(),
            "eva@ CAD 05 06:00-05 07:00; ida@ CAD 03 06:00-03 07:00; jon@ CAD 04 06:00-04 07:00");
        EXPECT_EQ(usage->imports()->importZones(), QStringList(text("Europe/Berlin")));
    }
}

TEST_F(RepeatedImports, AreAcceptedIfTheOtherSettingsChangeNoRow)
{
    const QByteArray june = kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n";
    take(june);
    options.dates = metering::YearFirst;
    EXPECT_FALSE(take(june + "jon,CAD,2024-06-04 08:00,\n").mayCountTwice);
    EXPECT_EQ(load().sessions().size(), 2U);
}

TEST_F(RepeatedImports, DoNotReopenASessionThatTheNewSettingsLeaveUnchanged)
{
    const QByteArray open = kUndoHead + "ida,CAD,2024-06-03 08:00,\n";
    take(open);
    take(kUndoHead + "ida,CAD,2024-06-03 08:00,2024-06-03 09:00\n", "later.csv");
    options.dates = metering::YearFirst;
    options.isReplacement = true;
    EXPECT_TRUE(take(open).hasReplaced);
    EXPECT_EQ(rows(), "ida@ CAD 03 08:00-03 09:00");
}

} // namespace
} // namespace quorate::store
