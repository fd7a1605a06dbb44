// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/ui/common/DialogsFake.h"
#include "ui/common/dialog/WidgetDialogs.h"
#include "ui/common/widget/Notices.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTest>
#include <QToolButton>

namespace quorate::ui {
namespace {

using test::text;

class RealDialogs : public testing::Test {
protected:
    void SetUp() override
    {
        theme.install(*qApp);
        window.show();
    }
    QPushButton* button(const char* name) { return window.findChild<QPushButton*>(text(name)); }
    Theme theme;
    QWidget window;
    std::unique_ptr<WidgetDialogs> dialogs = std::make_unique<WidgetDialogs>(theme, &window);
};

Confirmation destructive()
{
    return {.title = text("Remove node-2"),
            .action = text("Remove node-2"),
            .quorumSentence = text("3 of 3 ready, needs 2."),
            .quorumTone = Tone::Warn,
            .consequence = text("Its data is lost."),
            .whatIsSent = text("POST /members"),
            .typedName = text("gateway-prod"),
            .destructive = true};
}

TEST_F(RealDialogs, ADestructiveChangeNeedsTheNameTyped)
{
    std::optional<bool> answer;
    dialogs->confirm(destructive(), [&](bool yes) { answer = yes; });
    EXPECT_FALSE(answer.has_value());
    QPushButton* accept = button("confirmButton");
    ASSERT_NE(accept, nullptr);
    EXPECT_EQ(accept->text(), text("Remove node-2"));
    EXPECT_FALSE(accept->isEnabled());
    EXPECT_FALSE(accept->isDefault());
    auto* field = window.findChild<QLineEdit*>(text("typedNameField"));
    field->setText(text("gateway-pro"));
    EXPECT_FALSE(accept->isEnabled());
    field->setText(text("gateway-prod"));
    EXPECT_TRUE(accept->isEnabled());
    field->setText(text(" gateway-prod "));
    EXPECT_TRUE(accept->isEnabled());
    accept->click();
    EXPECT_EQ(answer, std::optional(true));
}

TEST_F(RealDialogs, ALongConfirmationOpensAtItsFirstRisk)
{
    constexpr int kRisks = 40;
    for (const QString& typedName : {QString(), text("gateway-prod")}) {
        dialogs->confirm({.title = text("Install"),
                          .action = text("Install"),
                          .whatIsSent = text("PUT"),
                          .typedName = typedName,
                          .risks = QStringList(kRisks, text("A risk."))},
                         {});
        auto* dialog = window.findChild<QDialog*>(text("confirmDialog"));
        dialog->activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(dialog));
        test::drainEvents();
        const QScrollBar* bar = dialog->findChild<QScrollArea*>()->verticalScrollBar();
        EXPECT_GT(bar->maximum(), 0);
        EXPECT_EQ(bar->value(), 0);
        ASSERT_NE(dialog->focusWidget(), nullptr);
        EXPECT_FALSE(dialog->focusWidget()->visibleRegion().isEmpty());
        dialog->reject();
        test::drainEvents();
    }
}

TEST_F(RealDialogs, CancelAndEscapeAreNo)
{
    int answers = 0;
    bool last = true;
    const auto take = [&](bool yes) {
        ++answers;
        last = yes;
    };
    dialogs->confirm(destructive(), take);
    button("cancelButton")->click();
    EXPECT_EQ(answers, 1);
    EXPECT_FALSE(last);
    test::drainEvents();
    dialogs->confirm(destructive(), take);
    window.findChild<QDialog*>(text("confirmDialog"))->reject();
    EXPECT_EQ(answers, 2);
    EXPECT_FALSE(last);
}

TEST_F(RealDialogs, AConsentIsGivenOnlyByItsOwnTick)
{
    Confirmation question{.title = text("Drain node-2"), .action = text("Drain node-2")};
    question.consents = {{text("one"), text("Also the one")},
                         {text("two"), text("Also the other")}};
    QStringList given{text("unset")};
    const auto ask = [&] {
        dialogs->askConfirmation(question, [&](bool yes, const QStringList& consents) {
            EXPECT_TRUE(yes);
            given = consents;
        });
    };
    ask();
    button("confirmButton")->click();
    EXPECT_EQ(given, QStringList());
    test::drainEvents();
    ask();
    window.findChild<QCheckBox*>(text("consent-two"))->setChecked(true);
    button("confirmButton")->click();
    EXPECT_EQ(given, QStringList{text("two")});
}

TEST_F(RealDialogs, AListChoosesNothingByItself)
{
    const Choice question{.title = text("Remove files"),
                          .options = {text("R&D"), text("b"), text("c")},
                          .action = text("Remove")};
    QList<int> chosen;
    dialogs->chooseSeveral(question, [&](const QList<int>& options) { chosen = options; });
    EXPECT_FALSE(button("acceptButton")->isEnabled());
    window.findChild<QCheckBox*>(text("selectAllCheck"))->click();
    window.findChild<QCheckBox*>(text("option1Button"))->click();
    EXPECT_FALSE(window.findChild<QCheckBox*>(text("selectAllCheck"))->isChecked());
    button("acceptButton")->click();
    EXPECT_EQ(chosen, QList<int>({0, 2}));
    test::drainEvents();
    int one = 0;
    dialogs->choose(question, [&](int option) { one = option; });
    window.findChild<QAbstractButton*>(text("option2Button"))->click();
    button("cancelButton")->click();
    EXPECT_EQ(one, -1);
}

TEST_F(RealDialogs, RisksAndFactsAreSetApart)
{
    Confirmation question = destructive();
    question.risks = {text("Its data will be lost.")};
    question.table = {{text("Node"), text("Voters")}, {{text("node-2"), text("2")}}};
    dialogs->confirm(question, {});
    EXPECT_EQ(window.findChild<NoticeBar*>(text("riskNotice"))->text(), question.risks.front());
    EXPECT_EQ(window.findChild<QWidget*>(text("dialogTable"))->findChildren<QLabel*>().size(), 4);
}

TEST_F(RealDialogs, AFingerprintIsOnOneLineIfTheWindowIsWideEnough)
{
    const QString half = QString::fromLatin1(QByteArray(16, '\xab').toHex(':').toUpper());
    Confirmation question = destructive();
    question.table = {.rows = {{text("SHA-256"), half + u'\n' + half}}};
    const auto shownAt = [&](int width) {
        window.resize(width, window.height());
        dialogs->confirm(question, {});
        test::drainEvents();
        auto* dialog = window.findChildren<QDialog*>().back();
        const auto* label =
            dialog->findChild<QWidget*>(text("dialogTable"))->findChildren<QLabel*>().back();
        const QString shown = label->text();
        EXPECT_LE(label->mapTo(dialog, QPoint(label->sizeHint().width(), 0)).x(), dialog->width());
        dialog->reject();
        test::drainEvents();
        return shown;
    };
    EXPECT_EQ(shownAt(1280), QString(half + u':' + half));
    EXPECT_EQ(shownAt(700), QString(half + u'\n' + half));
}
TEST_F(RealDialogs, OneAtATimeAndNoneAfterTheFacadeIsGone)
{
    int closed = 0;
    dialogs->showMessage({.title = text("First")}, [&] { ++closed; });
    dialogs->showError(makeError(ErrorKind::Tls, text("certificate-changed"), text("It changed")),
                       [&] { ++closed; });
    const auto open = window.findChildren<QDialog*>();
    ASSERT_EQ(open.size(), 2);
    EXPECT_TRUE(open[0]->isVisible());
    EXPECT_FALSE(open[1]->isVisible());
    open[0]->findChild<QPushButton*>(text("closeButton"))->click();
    EXPECT_EQ(closed, 1);
    EXPECT_TRUE(open[1]->isVisible());
    open[1]->findChild<QToolButton*>(text("copyDetailsButton"))->click();
    EXPECT_TRUE(QGuiApplication::clipboard()->text().contains(text("certificate-changed")));
    QDialog* second = open[1];
    dialogs.reset();
    second->close();
    EXPECT_EQ(closed, 1);
}

TEST_F(RealDialogs, AWrongPasswordIsSelectedSoThatTypingReplacesIt)
{
    dialogs->askText({.secret = true, .problem = [](const QString&) { return text("Wrong"); }}, {});
    auto* field = window.findChild<QLineEdit*>(text("textField"));
    field->setText(text("guess"));
    button("acceptButton")->click();
    EXPECT_TRUE(field->hasSelectedText());
}

TEST_F(RealDialogs, TextAndChoicesAndFiles)
{
    QString typed;
    dialogs->askText({.title = text("Name"),
                      .label = text("Name"),
                      .text = text("old"),
                      .action = text("Rename"),
                      .problem =
                          [](const QString& answer) {
                              return answer == text("old") ? text("It has this name") : QString();
                          }},
                     [&](const QString& answer) { typed = answer; });
    button("acceptButton")->click();
    EXPECT_EQ(window.findChild<NoticeBar*>(text("answerNotice"))->text(), text("It has this name"));
    test::drainEvents();
    const auto* notice = window.findChild<NoticeBar*>(text("answerNotice"));
    EXPECT_EQ(notice->visibleRegion().boundingRect().height(), notice->height());
    EXPECT_TRUE(typed.isEmpty()) << "it stays open until the answer can be taken";
    window.findChild<QLineEdit*>(text("textField"))->setText(text("new"));
    button("acceptButton")->click();
    EXPECT_EQ(typed, text("new"));
    test::drainEvents();
    int option = -2;
    dialogs->choose({.title = text("Run"), .options = {text("Pause"), text("Stop")}},
                    [&](int answer) { option = answer; });
    button("option1Button")->click();
    EXPECT_EQ(option, 1);
    test::drainEvents();
    QString file = text("unset");
    dialogs->askOpenFile({.title = text("Open")}, [&](const QString& answer) { file = answer; });
    auto* dialog = window.findChild<QFileDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->reject();
    EXPECT_EQ(file, QString());
}

TEST_F(RealDialogs, SavingAddsTheSuffixAndAsksBeforeThatReplacesAFile)
{
    test::TempDir folder;
    std::optional<QString> saved;
    const auto saveAs = [&](const char* name) {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        saved.reset();
        dialogs->askSaveFile({.fileName = text("usage.pdf")},
                             [&](const QString& path) { saved = path; });
        QDialog* dialog = window.findChild<QFileDialog*>();
        dialog->findChild<QLineEdit*>(text("fileNameEdit"))->setText(folder.path(text(name)));
        dialog->accept();
        test::drainEvents();
    };
    saveAs("nov.txt");
    EXPECT_EQ(saved, folder.path(text("nov.txt")));
    saveAs("nov");
    EXPECT_EQ(saved, folder.path(text("nov.pdf")));
    const QString existing = folder.write(text("nov.pdf"), "old");
    saveAs("nov");
    ASSERT_FALSE(saved.has_value());
    button("confirmButton")->click();
    EXPECT_EQ(saved, existing);
    saveAs("nov");
    qobject_cast<QDialog*>(button("confirmButton")->window())->reject();
    EXPECT_EQ(saved, QString());
}

TEST(DialogsFake, AnswersFromItsQueuesAndCountsWhatWasNotExpected)
{
    DialogsFake fake;
    fake.confirmAnswers = {true};
    std::vector<bool> answers;
    const auto take = [&](bool yes) { answers.push_back(yes); };
    fake.confirm(destructive(), take);
    fake.confirm(destructive(), take);
    EXPECT_EQ(answers, (std::vector{true, false}));
    EXPECT_EQ(fake.unexpected, 1);
    EXPECT_EQ(fake.confirmations.size(), 2U);
    fake.immediate = false;
    fake.fileAnswers = {text("/a.pkg")};
    QString file;
    fake.askOpenFile({}, [&](const QString& answer) { file = answer; });
    EXPECT_TRUE(file.isEmpty());
    ASSERT_TRUE(fake.isAsking());
    fake.answerNext();
    EXPECT_EQ(file, text("/a.pkg"));
}

} // namespace
} // namespace quorate::ui
