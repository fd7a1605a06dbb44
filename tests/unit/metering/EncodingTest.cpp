// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fixtures/Packing.h"
#include "tests/unit/metering/UsageFixture.h"

#include <QStringEncoder>

// Usage files that are not UTF-8.
namespace quorate::store {
namespace {

using test::text;

class Encodings : public test::UsageFixture {
protected:
    static QByteArray tableOf(const QByteArray& user)
    {
        return "product,start,end,user\nP,2024-06-03 08:00,2024-06-03 09:00," + user;
    }
    static QByteArray unmarked(QStringConverter::Encoding encoding, const QByteArray& utf8)
    {
        return QStringEncoder(encoding)(QString::fromUtf8(utf8));
    }
    static std::string sessionOf(const std::string& user) { return user + "@ P 03 08:00-03 09:00"; }

    /// The message and the remedy.
    std::string refusalOf(const QByteArray& bytes)
    {
        const auto file = tryImport(bytes);
        if (file) {
            return {};
        }
        return Text::sentences({file.error().message, file.error().cure}).english().toStdString();
    }

    /// Stores what 0.6 did: the rows in the encoding that it guessed, and settings without one.
    void importByGuess(const QByteArray& bytes, const char* guess)
    {
        startOver();
        QFile file(folder.write(text("usage.txt"), bytes));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        auto reading =
            metering::readUsage(file, {.zone = metering::Zone(), .encoding = text(guess)}).value();
        const FileImport import{
            .file = PastImport::of(file.fileName(), {.zone = metering::Zone()}, reading).value()};
        reading.source = import.file.path;
        ASSERT_TRUE(usage->add(reading, nullptr, &import));
    }

    const QByteArray cyrillic = tableOf("\xc8\xe2\xe0\xed\n");
};

TEST_F(Encodings, AreNeverGuessed)
{
    EXPECT_EQ(
        refusalOf(cyrillic),
        "Line 2, column 37: the text is not valid UTF-8. Save the file as UTF-8 (in Excel, as "
        "\"CSV UTF-8\"), or specify its encoding, for example with --encoding windows-1252.");
    EXPECT_EQ(rows(), "");
    options.encoding = text("windows-1251");
    take(cyrillic);
    EXPECT_EQ(rows(), sessionOf("Иван"));
}

TEST_F(Encodings, OfSeveralBytesAreCheckedToo)
{
    options.encoding = text("Shift_JIS");
    EXPECT_TRUE(refusalOf(tableOf("\x83\n"))
                    .starts_with("Line 2, column 37: the text is not valid Shift_JIS"));
}

TEST_F(Encodings, AByteOrderMarkTakesPrecedence)
{
    options.encoding = text("windows-1252");
    take("\xef\xbb\xbf" + tableOf("Jörg"));
    EXPECT_EQ(rows(), sessionOf("Jörg"));
}

TEST_F(Encodings, ALateInvalidByteStoresNothing)
{
    const QByteArray filler = (QByteArray(99, ' ') + '\n').repeated(30'000);
    const QByteArray table = tableOf("a\n") + filler + "P,2024-06-03 08:00,,Ren\xe9";
    const QByteArray log = "8:00:00 (lmgrd) TIMESTAMP 6/3/2024\n8:10:00 (v) OUT: \"P\" a@m\n";
    const QByteArray list =
        "Flexible License Manager status on Mon 6/3/2024 9:00\n"
        "Users of P:  (Total of 5 licenses issued;  Total of 0 licenses in use)\n";
    for (const QByteArray& bytes :
         QByteArrayList{table, table + "e\n", QByteArray(table).replace('\n', '\r'),
                        test::packed({{"u", table}}, true), log + filler + "\xf6\n",
                        list + filler + "\xf6\n"}) {
        const std::string said = refusalOf(bytes);
        EXPECT_TRUE(said.starts_with("Line 30003, ")) << said;
    }
    EXPECT_EQ(rows(), "");
    EXPECT_TRUE(usage->imports()->imports.empty());
    EXPECT_TRUE(usage->pools()->empty());
}

TEST_F(Encodings, ACharacterMaySpanTwoChunks)
{
    const QByteArray row =
        "P,2024-06-03 08:00,2024-06-03 09:00," + QByteArray("€").repeated(300) + '\n';
    for (const char* shift : {"", "\n", "\n\n"}) {
        EXPECT_EQ(take(shift + tableOf("a\n") + row.repeated(1200))
                      .reading.names.tables[metering::field::User]
                      .size(),
                  3U);
    }
}

TEST_F(Encodings, Utf16WithoutAMarkIsNamed)
{
    for (const char* user : {"a\n", "Jörg\n"}) {
        for (const auto encoding : {QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
            EXPECT_EQ(refusalOf(unmarked(encoding, tableOf(user))),
                      "The file is binary, or UTF-16 without a byte order mark. If it is text, "
                      "save it as "
                      "UTF-8, or specify its encoding, for example with --encoding UTF-16LE.");
        }
    }
    options.encoding = text("UTF-16LE");
    take(unmarked(QStringConverter::Utf16LE, tableOf("Jörg\n")));
    EXPECT_EQ(rows(), sessionOf("Jörg"));
}

TEST_F(Encodings, AFileThatWasReadByAGuessAddsNothing)
{
    for (const auto& [bytes, guess] :
         {std::pair(tableOf("J\xf6rg\n"), "windows-1252"),
          {unmarked(QStringConverter::Utf16LE, tableOf("Jörg\n")), "UTF-16LE"}}) {
        importByGuess(bytes, guess);
        options.encoding = text(guess);
        for (const bool isReplacement : {false, true}) {
            options.isReplacement = isReplacement;
            const ImportedFile again = take(bytes);
            EXPECT_EQ(again.added.sessions.added, 0);
            EXPECT_FALSE(again.mayCountTwice);
            EXPECT_EQ(rows(), sessionOf("Jörg"));
        }
    }
}

TEST_F(Encodings, AWrongGuessCanBeReplacedButNotCountedTwice)
{
    importByGuess(cyrillic, "windows-1252");
    options.encoding = text("windows-1251");
    EXPECT_TRUE(
        refusalOf(cyrillic).starts_with("This file was already imported with other settings"));
    EXPECT_EQ(rows(), sessionOf("Èâàí"));
    options.isReplacement = true;
    EXPECT_TRUE(take(cyrillic).hasReplaced);
    EXPECT_EQ(rows(), sessionOf("Иван"));
}

} // namespace
} // namespace quorate::store
