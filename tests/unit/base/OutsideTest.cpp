// SPDX-License-Identifier: GPL-3.0-or-later
// What others named or wrote: files that are opened, texts that are shown.
#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <sys/stat.h>

namespace quorate {
namespace {

using test::text;

#ifdef Q_OS_UNIX
TEST(PlainFile, WhatIsNoPlainFileIsRefusedAtOnce)
{
    const test::TempDir folder;
    const QString fifo = folder.path(text("fifo"));
    ASSERT_EQ(::mkfifo(QFile::encodeName(fifo).constData(), 0600), 0);
    for (const QString& path : {fifo, folder.path(), text("/dev/zero")}) {
        const auto read = readPlainFile(path, 100, "wrong-file");
        ASSERT_FALSE(read) << path.toStdString();
        EXPECT_EQ(read.error().code, text("wrong-file"));
        EXPECT_TRUE(read.error().message.english().endsWith(text("it is not a regular file")));
    }
    EXPECT_EQ(readPlainFile(folder.path(text("absent")), 100).error().code, text("cannot-read"));
}
#endif

TEST(PlainFile, IsReadWholeOrNotAtAll)
{
    const test::TempDir folder;
    const QString path = folder.write(text("f"), "12345");
    EXPECT_EQ(readPlainFile(path, 5).value(), QByteArray("12345"));
    EXPECT_EQ(readPlainFile(path, 4).error().code, text("file-too-large"));
    EXPECT_EQ(readPlainFile(folder.write(text("empty"), ""), 4).value(), QByteArray());
}

#ifdef Q_OS_UNIX
TEST(PlainFile, IsWrittenOnlyWhereNothingElseIs)
{
    const test::TempDir folder;
    const QString fifo = folder.path(text("fifo"));
    ASSERT_EQ(::mkfifo(QFile::encodeName(fifo).constData(), 0600), 0);
    for (const QString& path : {fifo, folder.path(), text("/dev/full")}) {
        const auto saved = saveFile(path, "text", Readers::Owner, "not-saved");
        ASSERT_FALSE(saved) << path.toStdString();
        EXPECT_EQ(saved.error().code, text("not-saved"));
        EXPECT_FALSE(QFileInfo(path).isFile()) << "it was replaced";
    }
    const QString path = folder.write(text("f"), "before");
    ASSERT_TRUE(saveFile(path, "after"));
    EXPECT_EQ(readPlainFile(path, 10).value(), QByteArray("after"));
}
#endif

TEST(PlainFile, LiesInAFolderOnlyWhenNoLinkLeadsOut)
{
    const test::TempDir folder;
    const QString beside = folder.write(text("in/beside"), "");
    const QString outside = folder.write(text("outside"), "");
    const QString in = folder.path(text("in"));
    ASSERT_TRUE(QFile::link(outside, in + text("/link")));
    ASSERT_TRUE(QFile::link(in, folder.path(text("other-name"))));
    EXPECT_TRUE(liesIn(in, beside));
    EXPECT_TRUE(liesIn(folder.path(text("other-name")), beside));
    EXPECT_FALSE(liesIn(in, outside));
    EXPECT_FALSE(liesIn(in, in + text("/../outside")));
    EXPECT_FALSE(liesIn(in, in + text("/link")));
    ASSERT_TRUE(QFile::link(folder.path(text("absent")), in + text("/dangling")));
    EXPECT_FALSE(liesIn(in, in + text("/dangling")));
    EXPECT_FALSE(liesIn(in, in + text("/../absent")));
    EXPECT_TRUE(liesIn(in, in + text("/absent")));
    EXPECT_FALSE(liesIn(folder.path(), beside));
}

TEST(VisibleText, ShowsWhatCouldSteerATerminalOrMisleadAReader)
{
    EXPECT_EQ(visibleText(text("a\x1b[2J\x07\r\n\tb\xc2\x9b\x7f")),
              text("a\\x1b[2J\\x07\\r\\n\\tb\\x9b\\x7f"));
    EXPECT_EQ(visibleText(text("x\xe2\x80\xaey\xe2\x80\xa8z\xe2\x80\x8b")),
              text("x\\u202ey\\u2028z\\u200b"));
    EXPECT_EQ(visibleText(text("\xf3\xa0\x81\x81")), text("\\ue0041")); // a tag, which nobody sees
    EXPECT_EQ(visibleLines(text("a\n\tb\r")), text("a\n\tb\\r"));
    EXPECT_EQ(visibleText(QString(QChar(0))), text("\\x00"));
}

TEST(VisibleText, LeavesOrdinaryTextAloneAlsoTheSecondTime)
{
    const QString ordinary = text("Zürich · n\xc5\x93ud-1 — 節点 \xf0\x9f\x99\x82 C:\\new");
    EXPECT_EQ(visibleText(ordinary), ordinary);
    const QString once = visibleText(text("\x1b\xe2\x80\xae"));
    EXPECT_EQ(visibleText(once), once);
}

TEST(VisibleText, JsonKeepsItsValue)
{
    const QJsonObject object{{text("name"), text("\x1b\xc2\x9b\xe2\x80\xae\xf3\xa0\x81\x81 ü")}};
    const QByteArray json = visibleJson(object);
    EXPECT_EQ(QJsonDocument::fromJson(json).object(), object);
    EXPECT_EQ(json, QByteArray("{\"name\":\"\\u001b\\u009b\\u202e\\udb40\\udc41 \xc3\xbc\"}"));
}

} // namespace
} // namespace quorate
