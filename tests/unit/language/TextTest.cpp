// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/base/Text.h"

#include <QJsonArray>
#include <QJsonObject>

namespace quorate {
namespace {

using test::text;

Text nodes(int count) { return Text::tr("%n nodes are down", "%n node is down", count); }

TEST(Text, FillsPlaceholdersOnce)
{
    EXPECT_EQ(Text::tr("%2 follows %1").arg(text("%2 100%")).arg(7).english(),
              text("7 follows %2 100%"));
    const Text step = Text::fromData(text("Drain {node} to 50%1 {other}"));
    EXPECT_EQ(step.with(text("node"), text("{node}")).english(),
              text("Drain {node} to 50%1 {other}"));
    EXPECT_EQ(step.with(text("other"), nodes(1)).english(),
              text("Drain {node} to 50%1 1 node is down"));
}

TEST(Text, HasEnglishPluralsWithoutATranslator)
{
    EXPECT_EQ(nodes(1).translated(), text("1 node is down"));
    EXPECT_EQ(nodes(0).translated(), text("0 nodes are down"));
    EXPECT_EQ(nodes(2).english(), text("2 nodes are down"));
}

TEST(Text, CombinesParts)
{
    EXPECT_EQ(Text::list({text("a"), text("b"), nodes(2)}).english(),
              text("a, b and 2 nodes are down"));
    EXPECT_EQ(Text::sentences({text("One"), {}, text("Two?")}).english(), text("One. Two?"));
    EXPECT_EQ(Text::join({text("One."), text("Two.")}, "; ").english(), text("One; Two."));
    EXPECT_EQ(Text::tr("a text").capitalized().english(), text("A text"));
    EXPECT_TRUE(Text::join({{}, QString()}, ", ").isEmpty());
}

TEST(Text, IsRestoredFromItsStoredForm)
{
    const Text original =
        Text::sentences({Text::tr("%1: %2").arg(text("node-1"), nodes(1)).capitalized(),
                         Text::fromData(text("Drain {node}"))
                             .with(text("node"), Text::join({nodes(2), nodes(3)}, "/"))});
    const Text restored = Text::fromJson(original.toJson(), original.english());
    EXPECT_TRUE(original.toJson().isObject());
    EXPECT_EQ(restored.toJson(), original.toJson());
}

TEST(Text, IgnoresAStoredFormThatSaysSomethingElse)
{
    for (const QJsonValue& stored : {nodes(1).toJson(), QJsonValue(), QJsonValue(3)}) {
        const Text restored = Text::fromJson(stored, text("Quorum is lost"));
        EXPECT_EQ(restored.english(), text("Quorum is lost"));
        EXPECT_TRUE(restored.toJson().isUndefined());
    }
}

TEST(Text, DoesNotExpandADamagedRecordWithoutBound)
{
    QJsonValue stored = text("x");
    for (int depth = 0; depth < 8; ++depth) {
        stored = QJsonObject{{text("text"), text("%1").repeated(60)},
                             {text("arguments"), QJsonArray{stored}}};
    }
    EXPECT_EQ(Text::fromJson(stored, text("x")).english(), text("x"));
}

} // namespace
} // namespace quorate
