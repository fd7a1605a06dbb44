// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "app/quorate/WindowHolder.h"
#include "core/translation/Languages.h"
#include "tests/support/TempDir.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/UpgradeWizard.h"

#include <QAction>
#include <QSettings>
#include <QTest>

namespace quorate::ui {
namespace {

class LanguageTest : public WindowFixture {
protected:
    void SetUp() override
    {
        language::speak(test::text("en"));
        openUnpainted(fixtures::gatewayProd());
        EXPECT_FALSE(find<QAction>("languageMenu")->isVisible()) << "nothing would keep the choice";
        window.reset();
        context->settings = &settings;
        holder = std::make_unique<app::WindowHolder>(*context);
        shown().showCluster(clusters->clusters().front());
        shown().show();
    }
    void TearDown() override
    {
        holder.reset();
        language::speak(test::text("en"));
        WindowFixture::TearDown();
    }
    [[nodiscard]] MainWindow& shown() const { return holder->window(); }
    template <typename T>
    [[nodiscard]] T& part(const char* name) const
    {
        return *shown().findChild<T*>(test::text(name));
    }
    void choose(const char* language) const
    {
        part<QAction>(language).trigger();
        test::drainEvents();
    }
    [[nodiscard]] bool isGerman() const
    {
        return part<QAction>("homeAction").text() == test::text("Alle C&luster");
    }

    test::TempDir folder;
    QSettings settings{folder.path(test::text("window.ini")), QSettings::IniFormat};
    std::unique_ptr<app::WindowHolder> holder;
};

TEST_F(LanguageTest, ChangesAtOnceAndTheWindowStaysWhereItWas)
{
    EXPECT_TRUE(part<QAction>("language-").isChecked()) << "that of the desktop";
    shown().showPane(test::text("nodesPane"));
    shown().resize(1100, 720);
    choose("language-de");
    EXPECT_TRUE(isGerman());
    EXPECT_TRUE(shown().isVisible());
    EXPECT_EQ(shown().size(), QSize(1100, 720));
    EXPECT_EQ(shown().currentCluster(), clusters->clusters().front());
    EXPECT_EQ(part<QTabBar>("paneTabs").currentIndex(), 1);
    EXPECT_TRUE(part<QAction>("language-de").isChecked());
    EXPECT_EQ(settings.value(test::text("language")).toString(), test::text("de"))
        << "for the next start";
    choose("language-en");
    EXPECT_FALSE(isGerman());
    EXPECT_TRUE(dialogs.messages.empty());
}

TEST_F(LanguageTest, WaitsForAWizardThatIsOpen)
{
    shown().upgradePane().startWizard();
    UpgradeWizard* wizard = shown().upgradePane().wizard();
    ASSERT_NE(wizard, nullptr);
    choose("language-de");
    EXPECT_EQ(dialogs.messages.size(), 1U) << "it says so";
    const size_t looks = logReads.size();
    ASSERT_TRUE(test::waitUntil([&] { return logReads.size() > looks; })) << "each second";
    EXPECT_FALSE(isGerman());
    EXPECT_EQ(shown().upgradePane().wizard(), wizard);
    Q_EMIT wizard->closed();
    EXPECT_TRUE(test::waitUntil([this] { return isGerman(); }));
}

TEST_F(LanguageTest, WaitsForWhatIsTyped)
{
    shown().showPane(test::text("nodesPane"));
    auto* field = shown().findChild<Pane*>(test::text("nodesPane"))->findChild<QLineEdit*>();
    ASSERT_NE(field, nullptr);
    QTest::keyClicks(field, test::text("node-2"));
    choose("language-de");
    EXPECT_FALSE(isGerman());
    field->clear();
    EXPECT_TRUE(test::waitUntil([this] { return isGerman(); }));
}

} // namespace
} // namespace quorate::ui
