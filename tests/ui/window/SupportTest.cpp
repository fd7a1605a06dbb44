// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Support.h"
#include "core/log/LogFile.h"
#include "tests/support/TempDir.h"
#include "tests/ui/window/WindowFixture.h"
#include "ui/common/dialog/WidgetDialogs.h"
#include "ui/common/widget/Notices.h"

#include <QAction>
#include <QDesktopServices>
#include <QDialog>
#include <QPlainTextEdit>
#include <QTextBrowser>

namespace quorate::ui {
namespace {

class HelpMenu : public WindowFixture {
protected:
    void SetUp() override
    {
        openUnpainted(fixtures::gatewayProd());
        context->home = home.path();
    }

    test::TempDir home;
};

TEST_F(HelpMenu, SavesASupportBundleOrSaysWhyNot)
{
    home.write(u"logs/quorate.log"_s, "a line\n");
    dialogs.fileAnswers = {QString(), home.path(u"missing/b.zip"_s), home.path(u"b.zip"_s)};
    for (int answer = 0; answer < 3; ++answer) {
        find<QAction>("supportBundleAction")->trigger();
    }
    ASSERT_TRUE(
        test::waitUntil([this] { return !dialogs.messages.empty() && !dialogs.errors.empty(); }));
    EXPECT_TRUE(dialogs.fileQuestions.front().fileName.endsWith(u".zip"));
    EXPECT_EQ(dialogs.errors.front().code, u"cannot-write"_s);
    EXPECT_TRUE(dialogs.messages.front().text.contains(home.path(u"b.zip"_s)));
    EXPECT_TRUE(dialogs.messages.front().details.contains(u"quorate.log"));
    EXPECT_TRUE(home.read(u"b.zip"_s).startsWith("PK"));
}

TEST_F(HelpMenu, IsNotNeededForABundleWhenQuorateCannotStart)
{
    dialogs.chooseAnswers = {-1, 0};
    dialogs.fileAnswers = {home.path(u"b.zip"_s)};
    int ended = 0;
    showStartFailure(dialogs, Error{}, home.path(), window.get(), [&ended] { ++ended; });
    EXPECT_EQ(ended, 1);
    showStartFailure(dialogs, Error{}, home.path(), window.get(), [&ended] { ++ended; });
    ASSERT_TRUE(test::waitUntil([&ended] { return ended == 2; }));
    EXPECT_TRUE(home.read(u"b.zip"_s).startsWith("PK"));
}

TEST_F(HelpMenu, OpensTheFolderInWhichShownErrorsAreLogged)
{
    const log::LogFile file(home.path(), u"quorate"_s, false);
    WidgetDialogs real(theme, window.get());
    real.showError(makeError(ErrorKind::Server, u"in-dialog"_s, u"It failed"_s), {});
    NoticeBar notice(theme, window.get());
    for (int refresh = 0; refresh < 3; ++refresh) {
        notice.setError(makeError(ErrorKind::Server, u"in-pane"_s, u"It failed"_s));
    }
    QTextBrowser fileManager; // a stand-in: any object with a signal that takes a URL
    QString opened;
    QObject::connect(&fileManager, &QTextBrowser::anchorClicked,
                     [&opened](const QUrl& url) { opened = url.toLocalFile(); });
    QDesktopServices::setUrlHandler(u"file"_s, &fileManager, "anchorClicked");
    find<QAction>("logFolderAction")->trigger();
    QDesktopServices::unsetUrlHandler(u"file"_s);
    EXPECT_EQ(opened, home.path(u"logs"_s));
    const QByteArray lines = home.read(u"logs/quorate.log"_s);
    EXPECT_EQ(lines.count("[server, in-dialog]"), 1);
    EXPECT_EQ(lines.count("[server, in-pane]"), 1);
}

TEST_F(HelpMenu, AboutShowsTheLogoAndTheSigningKeyAndFoldsErrorsAway)
{
    const auto shown = [this] {
        delete window->findChild<QDialog*>(u"aboutDialog"_s);
        find<QAction>("aboutAction")->trigger();
        test::drainEvents();
        QString text;
        for (const QLabel* label : find<QDialog>("aboutDialog")->findChildren<QLabel*>()) {
            text += label->text();
        }
        return text;
    };
    evidence =
        service::EvidenceIdentity{.subject = u"CN=ops1"_s, .sha256 = QByteArray::fromHex("0a0b0c")};
    EXPECT_TRUE(shown().contains(u"0A:0B:0C"));
    EXPECT_FALSE(find<QLabel>("aboutLogo")->pixmap().isNull());
    evidence = service::EvidenceIdentity{.reason = u"dbus-launch failed"_s};
    const QString text = shown();
    EXPECT_TRUE(text.contains(u"No key for signing evidence"));
    EXPECT_FALSE(text.contains(u"dbus-launch"));
    EXPECT_TRUE(find<QDialog>("aboutDialog")
                    ->findChild<QPlainTextEdit*>()
                    ->toPlainText()
                    .contains(u"dbus-launch"));
}

} // namespace
} // namespace quorate::ui
