// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"
#include "core/base/MoveIntoPlace.h"
#include "core/log/Streams.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QDir>
#include <QStandardPaths>
#include <QTemporaryFile>

namespace quorate::os {
namespace {

/// A real bash, with the PATH of the Finder.
class LoginShell : public testing::Test {
protected:
    void SetUp() override
    {
        qputenv("HOME", home.path().toUtf8());
        qputenv("PATH", "/usr/bin:/bin:/of/homebrew");
    }
    void TearDown() override
    {
        qputenv("HOME", m_home);
        qputenv("PATH", m_path);
    }

    test::TempDir home;

private:
    QByteArray m_home = qgetenv("HOME");
    QByteArray m_path = qgetenv("PATH");
};

TEST_F(LoginShell, SuppliesProgramsAndVariables)
{
    const QString own = home.write(u"my tools/ssh"_s, "");
    QFile::setPermissions(own, QFile::ReadOwner | QFile::ExeOwner);
    home.write(u".bash_profile"_s, R"(printf GREETING=hello; read -r answer
case $- in *i*) PATH="$HOME/my tools:/usr/bin" ;; esac
export OF_PROFILE='a=b
c' QT_OF_PROFILE=1)");
    ASSERT_TRUE(adoptLoginEnvironment(u"bash"_s, Seconds(60)));
    EXPECT_EQ(QStandardPaths::findExecutable(u"ssh"_s), own);
    EXPECT_TRUE(qgetenv("PATH").endsWith(":/of/homebrew"));
    EXPECT_EQ(qgetenv("OF_PROFILE"), "a=b\nc");
    EXPECT_FALSE(qEnvironmentVariableIsSet("GREETING"));
    EXPECT_FALSE(qEnvironmentVariableIsSet("QT_OF_PROFILE"));
}

TEST_F(LoginShell, ThatHangsOrIsMissingChangesNothing)
{
    home.write(u".bash_profile"_s, "export OF_HANGING=1; exec sleep 600");
    EXPECT_FALSE(adoptLoginEnvironment(u"bash"_s, Millis(200)));
    EXPECT_FALSE(adoptLoginEnvironment(home.path(u"none"_s)));
    EXPECT_FALSE(qEnvironmentVariableIsSet("OF_HANGING"));
}

TEST(MoveIntoPlace, TriesAgainForLessThanAGap)
{
    const test::TempDir folder;
    const QString path = folder.path(u"backup"_s);
    QTemporaryFile part(path + u".part"_s);
    ASSERT_TRUE(part.open() && part.write("data") == 4 && part.flush() && QDir().mkdir(path));
    unsigned long waited = 0;
    EXPECT_FALSE(moveIntoPlace(part, path, [&waited](unsigned long ms) { waited += ms; }));
    EXPECT_EQ(waited, 3000U);
    EXPECT_TRUE(moveIntoPlace(part, path, [&path](auto) { QDir().rmdir(path); }));
    EXPECT_EQ(folder.read(u"backup"_s), "data");
}

TEST(Streams, AStalledReaderGetsWhatFitsInOrder)
{
    const test::TempDir folder;
    const QByteArray reader =
        "cd '" + folder.path().toUtf8() + "'; until [ -e go ]; do sleep 0.05; done; cat >read";
    // NOLINTNEXTLINE(bugprone-command-processor): the reader is a shell script
    std::FILE* stream = popen(reader.constData(), "w");
    ASSERT_NE(stream, nullptr);
    const QByteArray moreThanAPipe(2'000'000, 'x');
    {
        const log::StreamWriter writer(moreThanAPipe.size() + 2);
        for (const QByteArray& bytes : QByteArrayList{moreThanAPipe, "a", "b", "dropped"}) {
            log::writeStream(stream, bytes);
        }
        folder.write(u"go"_s, "");
    }
    log::writeStream(stream, "c");
    pclose(stream);
    EXPECT_EQ(folder.read(u"read"_s).mid(moreThanAPipe.size() - 1), "xabc");
}

} // namespace
} // namespace quorate::os
