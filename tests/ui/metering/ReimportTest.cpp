// SPDX-License-Identifier: GPL-3.0-or-later
// What the metering pane remembers of an import, and what undoing one restores.
#include "tests/support/Test.h"
#include "tests/ui/metering/MeteringFixture.h"
#include "ui/common/widget/Notices.h"

#include <QComboBox>
#include <QMenu>
#include <QPushButton>

#include <gtest/gtest.h>

namespace quorate::ui {
namespace {

constexpr auto kOneSession = "user,product,start,end\na,P,2026-03-01 09:00,2026-03-01 10:00\n";

class Reimport : public Metering {
protected:
    void SetUp() override
    {
        context.home = home.path();
        open({.days = 0});
    }
    void importIn(const char* zone, const char* name, const QByteArray& bytes)
    {
        preview(name, bytes);
        const auto before = importDialog()->controller().preview();
        pick("importZoneCombo", find<QComboBox>("importZoneCombo").findText(text(zone)));
        ASSERT_TRUE(
            test::waitUntil([&] { return importDialog()->controller().preview() != before; }));
        clickAndReload(find<QPushButton>("importButton"));
    }
    void clickAndReload(QPushButton& button)
    {
        const auto before = pane->controller().data();
        button.click();
        ASSERT_TRUE(test::waitUntil([&] { return pane->controller().data() != before; }));
        settle();
    }
    QPushButton& actionOf(const char* notice)
    {
        return *find<NoticeBar>(notice).findChild<QPushButton*>();
    }
    QString viewZone() { return find<QPushButton>("zoneButton").text(); }
};

TEST_F(Reimport, UndoRestoresTheZoneAndTheRejectedRowsEvenAfterAnExport)
{
    const QByteArray faulty = QByteArray(kOneSession) + "b,P,soon,\n";
    importIn("Europe/Berlin", "u.csv", faulty);
    EXPECT_EQ(viewZone(), text("Europe/Berlin"));
    importIn("Asia/Tokyo", "u.csv", faulty);
    EXPECT_EQ(viewZone(), text("Asia/Tokyo"));
    exported(0);
    ASSERT_TRUE(test::waitUntil(
        [&] { return find<NoticeBar>("meteringNotice").text().startsWith(text("Saved")); }));
    ASSERT_TRUE(actionOf("meteringNotice").isVisible());
    clickAndReload(actionOf("meteringNotice"));
    EXPECT_EQ(viewZone(), text("Europe/Berlin"));
    EXPECT_TRUE(actionOf("usageHeadline").isVisible());
    preview("u.csv", kOneSession);
    EXPECT_EQ(find<QComboBox>("importZoneCombo").currentText(), text("Europe/Berlin"));
    EXPECT_EQ(find<QPushButton>("importButton").text(), text("Import"));
}

TEST_F(Reimport, PreselectsTheFilesOwnZoneAndKeepsTheChosenView)
{
    importIn("Europe/Berlin", "u.csv", kOneSession);
    choose("zoneButton", 1);
    importIn("Asia/Tokyo", "v.csv",
             "user,product,start,end\nb,P,2026-03-02 09:00,\nb,P,2026-03-02 09:00,\n");
    EXPECT_EQ(viewZone(), text("Europe/Berlin"));
    EXPECT_EQ(find<NoticeBar>("meteringNotice").text(),
              text("1 record was added. 1 duplicate row was ignored."));
    preview("u.csv", kOneSession);
    EXPECT_EQ(find<QComboBox>("importZoneCombo").currentText(), text("Europe/Berlin"));
}

} // namespace
} // namespace quorate::ui
