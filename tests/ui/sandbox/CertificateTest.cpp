// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/sandbox/LiveWindow.h"

#include "ui/common/widget/ProblemCard.h"
#include "ui/shell/WorkWatch.h"

namespace quorate::ui {
namespace {

class LiveCertificates : public LiveWindow {
protected:
    bool waitForVerdict(const char* title)
    {
        return test::waitUntil([&] { return verdict()->content().title == QLatin1String(title); },
                               kStepLimit);
    }
    ProblemCard* verdict() { return window().findChild<ProblemCard*>(u"importVerdict"_s); }
};

TEST_F(LiveCertificates, ThePracticeCertificateIsInstalledAndRolledBack)
{
    openProgram();
    connectCluster();
    window().showPane(u"certificatesPane"_s);
    ASSERT_TRUE(press(u"lookButton"_s));
    ASSERT_TRUE(press(u"exchangeButton"_s));
    ASSERT_TRUE(press(u"practiceCertificateButton"_s));
    ASSERT_TRUE(waitForVerdict("Ready to install")) << verdict()->text().toStdString();
    EXPECT_EQ(visible(u"exchangeDialog"_s)->windowTitle(),
              u"Replace practice-mss.example on practice-mss"_s);
    ASSERT_TRUE(press(u"applyCertificateButton"_s));
    EXPECT_TRUE(window().findChild<WorkWatch*>()->isAnythingUnderWay());
    ASSERT_TRUE(press(u"leaveExchangeButton"_s));
    ASSERT_TRUE(waitForVerdict("The new certificate is installed"))
        << verdict()->text().toStdString();
    EXPECT_EQ(verdict()->content().tone, Tone::Ok);

    ASSERT_TRUE(press(u"exchangeButton"_s));
    ASSERT_TRUE(press(u"restoreCertificateButton"_s));
    ASSERT_TRUE(press(u"applyCertificateButton"_s));
    EXPECT_TRUE(waitForVerdict("The previous certificate is back"))
        << verdict()->text().toStdString();
}

} // namespace
} // namespace quorate::ui
