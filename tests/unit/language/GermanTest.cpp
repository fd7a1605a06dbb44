// SPDX-License-Identifier: GPL-3.0-or-later
// The compiled translations, as the programs load them.
#include "tests/support/Test.h"

#include "core/base/Text.h"
#include "core/translation/Languages.h"

#include <QCoreApplication>

namespace quorate::language {
namespace {

using test::text;

class German : public testing::Test {
protected:
    void SetUp() override { speak(text("de")); }
    void TearDown() override { speak(text("en")); }
};

Text attempts(int count) { return Text::tr("after %n attempts", "after %n attempt", count); }

TEST_F(German, HasPlurals)
{
    EXPECT_EQ(attempts(1).translated(), text("nach 1 Versuch"));
    EXPECT_EQ(attempts(3).translated(), text("nach 3 Versuchen"));
    EXPECT_EQ(attempts(3).english(), text("after 3 attempts"));
}

TEST_F(German, TranslatesNestedTextsButNoNames)
{
    const Text both = Text::list({text("an integer"), Text::tr("an integer")});
    EXPECT_EQ(both.translated(), text("an integer und eine ganze Zahl"));
    EXPECT_EQ(Text::fromJson(both.toJson(), both.english()).translated(), both.translated());
}

TEST_F(German, ShowsATextWithoutItsSourceAsStored)
{
    EXPECT_EQ(Text::fromJson({}, text("after 3 attempts")).translated(), text("after 3 attempts"));
}

TEST_F(German, IncludesTheTextsOfQt)
{
    EXPECT_EQ(QCoreApplication::translate("QPlatformTheme", "Cancel"), text("Abbrechen"));
}

} // namespace
} // namespace quorate::language
