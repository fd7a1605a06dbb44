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
    EXPECT_EQ(said("}]", "},\n]"), "line 3, column 52: JSON does not allow a trailing comma");
    EXPECT_EQ(said(" \"system", " // ours\n\"system"),
              "line 2, column 2: JSON does not allow comments");
    EXPECT_EQ(said(" \"nodes", "\xc2\xa0\"nodes"),
              "line 3, column 1: a no-break space is not allowed here");
    EXPECT_EQ(said("\"mss\"", "\xe2\x80\x9cmss\xe2\x80\x9d"),
              "line 2, column 12: JSON allows only straight double quotation marks");
    EXPECT_EQ(said("{\"format", "```json\n{\"format"),
              "line 1, column 1: a Markdown code fence is not part of the file");
    EXPECT_TRUE(said("\"mss\",", "\"mss\"").starts_with("line 2, column 18: "));
}

} // namespace
} // namespace quorate
