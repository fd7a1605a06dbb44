// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/YamlReader.h"

#include "tests/support/Test.h"

#include <QStringEncoder>

namespace quorate::procedure::yaml {
namespace {

using test::text;

/// The values, or the error.
std::string typedYaml(const QByteArray& bytes)
{
    const auto root = parse(bytes, text("f"), text("bad"));
    if (!root) {
        return root.error().message.english().toStdString();
    }
    Report report{text("f"), text("bad"), {}, {}};
    MapReader top(report, *root, {}, {text("id"), text("step")});
    MapReader step(report, top.map(text("step")), {}, {text("on"), text("for"), text("wait")});
    const QStringList values{top.idText(text("id")),
                             text(step.flagOr(text("on"), true) ? "on" : "off"),
                             step.choice(text("for"), {text("test"), text("production")}),
                             QString::number(step.duration(text("wait")).count())};
    return (report.error ? report.error->message.english() : values.join(u' ')).toStdString();
}

QByteArray typedSample(const char* before, const char* after)
{
    return QByteArray("# A sample\nid: a\nstep:\n  on: false\n  for: production\n  wait: 2 s\n")
        .replace(before, after);
}

TEST(TypedYaml, MeansTheSameHoweverItWasTypedOrSaved)
{
    const QByteArray utf16 =
        QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
            QString::fromLatin1(typedSample("\n", "\r\n")));
    for (const QByteArray& typed :
         {typedSample("\n", "\r"), utf16, typedSample("false", "FALSE"),
          typedSample("production", "\" Production \""), typedSample("id: a", "id: ' a '"),
          typedSample("false", "false\xc2\xa0"), typedSample("2 s", "2\xc2\xa0s")}) {
        EXPECT_EQ(typedYaml(typed), "a off production 2000") << typed.toStdString();
    }
}

TEST(TypedYaml, AnotherEncodingIsRefused)
{
    EXPECT_EQ(typedYaml(typedSample("2 s\n", "2 s # caf\xe9")),
              "f:6:18: the text is not valid UTF-8");
    EXPECT_EQ(typedYaml(QByteArray::fromHex("61003a0020003100")),
              "f:1:2: the file is binary, or UTF-16 without a byte order mark");
}

TEST(TypedYaml, ATabOrANoBreakSpaceIsNamedWithItsLineAndColumn)
{
    EXPECT_TRUE(
        typedYaml(typedSample("# A sample", "```yaml")).starts_with("f:1:1: not valid YAML: "));
    const std::string advice = " is not allowed here; use ordinary spaces";
    EXPECT_EQ(typedYaml(typedSample("  on", "\ton")), "f:4:1: a tab" + advice);
    EXPECT_EQ(typedYaml(typedSample("  wait", " \twait")), "f:6:2: a tab" + advice);
    EXPECT_EQ(typedYaml(typedSample("  on", "\xc2\xa0\xc2\xa0on")),
              "f:4:1: a no-break space" + advice);
    EXPECT_EQ(typedYaml(typedSample("  wait", " \xc2\xa0wait")),
              "f:6:2: a no-break space" + advice);
    EXPECT_EQ(typedYaml(typedSample("for: ", "for:\xc2\xa0")), "f:5:7: a no-break space" + advice);
    EXPECT_EQ(typedYaml(typedSample("wait: ", "wait:\xc2\xa0")),
              "f:6:8: a no-break space" + advice);
}

} // namespace
} // namespace quorate::procedure::yaml
