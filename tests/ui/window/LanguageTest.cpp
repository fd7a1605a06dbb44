// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "core/translation/Languages.h"
#include "tests/support/TempDir.h"

#include <QAction>
#include <QSettings>

namespace quorate::ui {
namespace {

class LanguageTest : public WindowFixture {
protected:
    void SetUp() override
    {
        language::speak(test::text("en"));
        openUnpainted(fixtures::gatewayProd());
        EXPECT_FALSE(find<QAction>("languageMenu")->isVisible()) << "nothing would save the choice";
        context->settings = &settings;
        window = std::make_unique<MainWindow>(*context);
    }
    void TearDown() override
    {
        WindowFixture::TearDown();
        language::speak(test::text("en"));
    }

    test::TempDir folder;
    QSettings settings{folder.path(test::text("window.ini")), QSettings::IniFormat};
};

TEST_F(LanguageTest, IsSavedAndAppliesAtTheNextStart)
{
    EXPECT_TRUE(find<QAction>("language-")->isChecked()) << "the system's";
    find<QAction>("language-de")->trigger();
    ASSERT_EQ(dialogs.messages.size(), 1U);
    EXPECT_TRUE(dialogs.messages[0].text.contains(test::text("next time you start")));
    EXPECT_EQ(find<QAction>("homeAction")->text(), test::text("&All clusters"));

    language::speak(settings.value(test::text("language")).toString());
    window = std::make_unique<MainWindow>(*context);
    EXPECT_EQ(find<QAction>("homeAction")->text(), test::text("Alle C&luster"));
    EXPECT_TRUE(find<QAction>("language-de")->isChecked());
}

} // namespace
} // namespace quorate::ui
