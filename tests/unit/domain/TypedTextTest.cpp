// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/TypedText.h"

#include "core/domain/ClusterFile.h"
#include "tests/support/Test.h"

#include <QStringEncoder>

namespace quorate {
namespace {

constexpr char kTypedCluster[] = R"({"format": "quorate-cluster/1", "name": "gate # 1, 'b'",
 "system": "mss", "platform": "nodeadmin", "environment": "production",
 "nodes": [{"id": "a", "address": "https://a:9443"}]}
)";

Result<ClusterFile> typedWith(const char* before, const char* after)
{
    return ClusterFile::parse(QByteArray(kTypedCluster).replace(before, after), {});
}

TEST(TypedClusterFile, MeansTheSameHoweverItWasTypedOrSaved)
{
    const auto plain = ClusterFile::parse(kTypedCluster, {});
    ASSERT_TRUE(plain);
    EXPECT_EQ(typedWith("production", " Production "), plain);
    EXPECT_EQ(typedWith("mss", "MSS"), plain);
    EXPECT_EQ(typedWith("\"a\"", "\"a \""), plain);
    EXPECT_EQ(typedWith("https://a:9443", " https://a:9443\xc2\xa0"), plain);
    EXPECT_EQ(typedWith("\n", "\r"), plain);
    const QByteArray utf16 =
        QStringEncoder(QStringEncoder::Utf16BE,
                       QStringEncoder::Flag::WriteBom)(QString::fromLatin1(kTypedCluster));
    EXPECT_EQ(ClusterFile::parse(utf16, {}), plain);
}

TEST(TypedClusterFile, AMistakeIsNamedWithItsLineAndColumn)
{
    const auto said = [](const char* before, const char* after) {
        const auto file = typedWith(before, after);
        return file ? std::string()
                    : file.error().message.english().section(u':', 1).trimmed().toStdString();
    };
    EXPECT_TRUE(said("}]", "},\n]").starts_with("line 4, column 1: "));
    EXPECT_TRUE(said(" \"system", " // ours\n\"system").starts_with("line 2, column 2: "));
    EXPECT_TRUE(said(" \"nodes", "\xc2\xa0\"nodes").starts_with("line 3, column 1: "));
    EXPECT_TRUE(said("{\"format", "```json\n{\"format").starts_with("line 1, column 1: "));
    EXPECT_EQ(said("mss", "m\xdf"), "line 2, column 14: the text is not valid UTF-8");
    EXPECT_TRUE(said("\"mss\",", "\"mss\"").starts_with("line 2, column 18: "));
}

} // namespace
} // namespace quorate
