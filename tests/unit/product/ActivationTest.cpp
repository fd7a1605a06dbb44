// SPDX-License-Identifier: GPL-3.0-or-later
// Activation files: read, and judged against what the nodes have, before anything is sent.
#include "tests/unit/product/ProductSamples.h"

#include <algorithm>

namespace quorate::product {
namespace {

Result<ActivationFile> read(const QString& name, const QByteArray& content)
{
    return readActivation(name, content);
}

QString codeOf(const QString& name, const QByteArray& content)
{
    const auto file = read(name, content);
    return file ? QString() : file.error().code;
}

TEST(Activation, AFileThatDescribesItselfIsReadAsAWhole)
{
    const auto file = read(fileName("host", "14.2.0"), fileText("host", "14.2.0", "add-on"));
    ASSERT_TRUE(file) << describe(file.error()).english().toStdString();
    EXPECT_EQ(file->what.product, text("host"));
    EXPECT_EQ(file->what.version, (Version{14, 2, 0, 0}));
    EXPECT_EQ(file->what.kind, ProductKind::AddOn);
    EXPECT_EQ(toIso(*file->what.validUntil), text("2027-03-31T00:00:00.000Z"));
    EXPECT_EQ(file->system, SystemKind::Mss);
    EXPECT_FALSE(file->opaque);
}

TEST(Activation, OfAVendorsFileTheNameIsUnderstoodAndNoMoreIsClaimed)
{
    const auto file =
        read(text("activation.advanced_authentication-14.1.jaw"), QByteArray("PK\x03\x04 bytes"));
    ASSERT_TRUE(file);
    EXPECT_TRUE(file->opaque);
    EXPECT_EQ(file->what.title, text("Advanced Authentication"));
    EXPECT_EQ(file->what.kind, ProductKind::AddOn);
    EXPECT_EQ(file->what.validUntil, std::nullopt);
}

TEST(Activation, EachKindOfWrongFileHasItsOwnMessage)
{
    const QByteArray good = fileText("host", "14.2.0");
    EXPECT_EQ(codeOf(text("licence.jaw"), "PK"), text("activation-name"));
    EXPECT_EQ(codeOf(fileName("host", "14.2.0"), {}), text("activation-damaged"));
    QByteArray changed = good;
    changed.replace("Host", "Hose");
    EXPECT_EQ(codeOf(fileName("host", "14.2.0"), changed), text("activation-damaged"));
    EXPECT_EQ(codeOf(fileName("host", "14.2.0"), good.left(good.size() / 2)),
              text("activation-damaged"));
    EXPECT_EQ(codeOf(fileName("host", "14.3.0"), good), text("activation-damaged"))
        << "it was renamed";
    EXPECT_EQ(codeOf(fileName("host", "14.2.0"), QByteArray(kActivationBytesMax + 1, 'x')),
              text("activation-too-large"));
}

TEST(Activation, ARenamedFileGetsItsNameBackOrIsToldIt)
{
    EXPECT_EQ(read(text("good (1).jaw"), fileText("host", "14.2.0")).value().what.file,
              fileName("host", "14.2.0"));
    EXPECT_EQ(codeOf(text("good (1).jaw"), fileText("../host", "14.2.0")),
              text("activation-damaged"));
    const auto opaque = read(text("activation.host-14.2.0 (1).jaw"), "PK");
    ASSERT_FALSE(opaque);
    EXPECT_TRUE(
        opaque.error().message.english().endsWith(text("Rename it to activation.host-14.2.0.jaw")));
}

class Judging : public testing::Test {
protected:
    /// "name version[ add-on]" each.
    ActivationChoice judge(const QStringList& files, SystemKind system = SystemKind::Mss)
    {
        std::vector<ChosenFile> chosen;
        for (const QString& file : files) {
            const QStringList words = file.split(QLatin1Char(' '));
            const QByteArray product = words[0].toLatin1();
            const QByteArray version = words[1].toLatin1();
            const QString name = fileName(product.constData(), version.constData());
            chosen.emplace_back(name, read(name, fileText(product.constData(), version.constData(),
                                                          words.size() > 2 ? "add-on" : "base")));
        }
        return judgeActivations(chosen, nodes, system, now);
    }
    std::vector<NodeProducts> nodes{node("node-1", {"host 14.1.0"}),
                                    node("node-2", {"host 14.1.0"}),
                                    node("node-3", {"host 14.1.0"})};
    TimePoint now = fromIso(text("2026-12-18T00:00:00.000Z")).value();
};

TEST_F(Judging, ANewerOneGoesToAllAndSaysWhatBecomesObsolete)
{
    const auto choice = judge({text("host 14.2.0")});
    EXPECT_EQ(choice.refusal, QString());
    EXPECT_EQ(choice.files[0].goesTo.size(), 3U);
    EXPECT_TRUE(
        choice.files[0].text.english().contains(text("14.1.0, which may disconnect users")));
}

TEST_F(Judging, OnlyNodesThatLackItGetIt)
{
    nodes[2] = node("node-3", {"host 14.1.0", "extra 14.1.0"});
    const auto choice = judge({text("extra 14.1.0 add-on")});
    EXPECT_EQ(choice.files[0].goesTo,
              (std::vector{NodeId{text("node-1")}, NodeId{text("node-2")}}));
}

TEST_F(Judging, DuplicateOlderForeignExpiredAndTwiceAreToldApart)
{
    const auto textOf = [this](const QStringList& files, SystemKind system = SystemKind::Mss) {
        const auto choice = judge(files, system);
        EXPECT_TRUE(choice.files.back().goesTo.empty());
        return choice.files.back().text;
    };
    EXPECT_TRUE(textOf({text("host 14.1.0")}).english().contains(text("Already installed")));
    EXPECT_TRUE(textOf({text("host 14.0.0")}).english().contains(text("the newer version 14.1.0")));
    EXPECT_TRUE(textOf({text("host 14.2.0")}, SystemKind::Cm)
                    .english()
                    .contains(text("This file is not for")));
    EXPECT_TRUE(textOf({text("host 14.2.0"), text("host 14.2.0")})
                    .english()
                    .contains(text("more than once")));
    now = fromIso(text("2028-01-01T00:00:00.000Z")).value();
    EXPECT_TRUE(textOf({text("host 14.2.0")}).english().contains(text("Expired on 2027-03-31")));
}

TEST_F(Judging, AddOnsAloneNeedABaseProduct)
{
    nodes[1] = node("node-2", {});
    EXPECT_TRUE(judge({text("extra 14.1.0 add-on")})
                    .refusal.english()
                    .contains(text("node-2 has no base")));
    EXPECT_EQ(judge({text("extra 14.1.0 add-on"), text("host 14.1.0")}).refusal, QString());
}

TEST_F(Judging, NothingIsSentWhileANodeIsNotKnown)
{
    nodes[1].error = makeError(ErrorKind::Timeout, text("t"), text("no answer"));
    EXPECT_TRUE(judge({text("host 14.2.0")})
                    .refusal.english()
                    .contains(text("The products on node-2 are unknown")));
}

} // namespace
} // namespace quorate::product
