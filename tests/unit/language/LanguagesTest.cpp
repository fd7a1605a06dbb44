// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/translation/Languages.h"

#include <algorithm>

namespace quorate::language {
namespace {

using test::text;

class LanguageOfSystem : public testing::Test {
protected:
    void SetUp() override
    {
        for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
            before[name] = qgetenv(name);
            qunsetenv(name);
        }
    }
    void TearDown() override
    {
        for (const auto& [name, value] : before) {
            value.isNull() ? qunsetenv(name) : qputenv(name, value);
        }
    }
    std::map<const char*, QByteArray> before;
};

TEST_F(LanguageOfSystem, IsThatOfTheTerminal)
{
    qputenv("LANG", "de_AT.UTF-8");
    EXPECT_EQ(languageOfSystem(), text("de"));
    qputenv("LC_ALL", "C.UTF-8");
    EXPECT_EQ(languageOfSystem(), text("en"));
    qputenv("LC_ALL", "xx_XX");
    EXPECT_EQ(languageOfSystem(), text("en"));
}

TEST(Languages, AreNamedByThoseWhoSpeakThem)
{
    const auto all = languages();
    EXPECT_EQ(all.front().name, text("English"));
    EXPECT_TRUE(std::ranges::any_of(
        all, [](const Language& each) { return each.name == text("Deutsch"); }));
}

} // namespace
} // namespace quorate::language
