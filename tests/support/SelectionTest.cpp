// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Selection.h"

#include "tests/support/Test.h"

namespace quorate::test {
namespace {

std::optional<QStringList> othersBeside(const CasePlace& extra)
{
    return otherSuites({{text("Own"), text("../../tests/OwnTest.cpp")},
                        {text("Other"), text("tests/OtherTest.cpp")},
                        extra},
                       {text("tests/OwnTest.cpp")});
}

TEST(Selection, LeavesOutTheSuitesOfOtherSources)
{
    EXPECT_EQ(othersBeside({text("Other"), text("tests/ThirdTest.cpp")}),
              QStringList{text("Other")});
}

TEST(Selection, RefusesASuiteThatTwoTestsShare)
{
    EXPECT_FALSE(othersBeside({text("Own"), text("tests/OtherTest.cpp")}));
    EXPECT_FALSE(othersBeside({text("Other"), text("tests/OwnTest.cpp")}));
}

TEST(Selection, RefusesACaseInAHeader)
{
    EXPECT_FALSE(othersBeside({text("Shared"), text("tests/Cases.h")}));
}

TEST(Selection, RefusesSourcesWithoutCases)
{
    EXPECT_FALSE(
        otherSuites({{text("Other"), text("tests/OtherTest.cpp")}}, {text("tests/OwnTest.cpp")}));
}

} // namespace
} // namespace quorate::test
