// SPDX-License-Identifier: GPL-3.0-or-later
// Properties: what an edit changes, what others did meanwhile, and what takes it back.
#include "tests/support/Test.h"

#include "core/product/Properties.h"

namespace quorate::product {
namespace {

using test::text;

PropertySet sample()
{
    PropertySet set;
    set.properties = {{.key = text("audit"), .value = text("true"), .type = PropertyType::Boolean},
                      {.key = text("limit"),
                       .value = text("45"),
                       .type = PropertyType::Number,
                       .usual = text("30")},
                      {.key = text("own"), .value = text("x")}};
    return set;
}

TEST(Properties, OnlyEditsThatChangeSomethingAreSent)
{
    const PropertyEdits edits{{text("audit"), text("true")},
                              {text("limit"), text("50")},
                              {text("new"), text("1")},
                              {text("own"), std::nullopt},
                              {text("gone"), std::nullopt}};
    const auto changes = changesOf(sample(), edits);
    EXPECT_EQ(diffText(changes), text("- limit = 45\n+ limit = 50\n+ new = 1\n- own = x"));
    EXPECT_EQ(undoOf(changes), (PropertyEdits{{text("limit"), text("45")},
                                              {text("new"), std::nullopt},
                                              {text("own"), text("x")}}));
}

TEST(Properties, RemovingOneWithItsUsualValueChangesNothing)
{
    PropertySet set = sample();
    set.properties[1].value = text("30");
    EXPECT_TRUE(changesOf(set, {{text("limit"), std::nullopt}}).empty());
}

TEST(Properties, ValuesAreJudgedByTheirType)
{
    const PropertySet set = sample();
    EXPECT_TRUE(
        problemOf(set.properties[1], text("many")).english().contains(text("whole number")));
    EXPECT_EQ(problemOf(set.properties[1], text("12")), QString());
    EXPECT_FALSE(problemOf(set.properties[0], text("yes")).isEmpty());
    const Property url{.key = text("u"), .type = PropertyType::Url};
    EXPECT_EQ(problemOf(url, text("https://web.example.com/x")), QString());
    EXPECT_FALSE(problemOf(url, text("web.example.com")).isEmpty());
}

TEST(Properties, TheSecondSeesWhatTheFirstChangedAndWhereTheyClash)
{
    PropertySet now = sample();
    now.properties[1].value = text("60");
    now.properties.push_back({.key = text("theirs"), .value = text("1")});
    const auto theirs = changesBetween(sample(), now);
    EXPECT_EQ(diffText(theirs), text("- limit = 45\n+ limit = 60\n+ theirs = 1"));
    EXPECT_EQ(clashes(theirs, {{text("limit"), text("50")}, {text("audit"), text("false")}}),
              QStringList(text("limit")));
    EXPECT_TRUE(clashes(theirs, {{text("limit"), text("60")}}).isEmpty());
}

TEST(Properties, SecretsAreNotWrittenOut)
{
    const QString diff =
        diffText({{text("DB_PASSWORD"), text("hunter2"), text("hunter3")}}).english();
    EXPECT_FALSE(diff.contains(text("hunter"))) << diff.toStdString();
    for (const char* key : {"db.pwd", "ldap.pass", "sshPassphrase", "AWS_ACCESS_KEY", "tls.key"}) {
        EXPECT_TRUE(isSecret(text(key), text("x"))) << key;
    }
    for (const char* value : {"postgres://u:x@h/d", "host=h;Password=x", "{\"token\": \"x\"}"}) {
        EXPECT_TRUE(isSecret(text("db"), text(value))) << value;
    }
    EXPECT_FALSE(isSecret(text("keyboard.passive"), text("https://host:443/a")));
}

TEST(Properties, SpacesAreDroppedAroundATypedValueAndShownAroundAText)
{
    const PropertySet set = sample();
    EXPECT_EQ(problemOf(set.properties[0], text(" false ")), QString());
    EXPECT_TRUE(changesOf(set, {{text("limit"), text(" 45 ")}}).empty());
    EXPECT_EQ(diffText(changesOf(set, {{text("limit"), text(" 50 ")}, {text("own"), text("x ")}})),
              text("- limit = 45\n+ limit = 50\n- own = x\n+ own = \"x \""));
}

} // namespace
} // namespace quorate::product
