// SPDX-License-Identifier: GPL-3.0-or-later
// How a workload is set, and the patch that changes it.
#include "tests/support/Test.h"

#include "core/platform/kubernetes/act/PropertySets.h"

#include <QJsonDocument>

namespace quorate::platform::kubernetes {
namespace {

QJsonObject parsed(const char* text) { return QJsonDocument::fromJson(text).object(); }

const char* const kWeb = R"({"metadata":{"name":"web","namespace":"shop","resourceVersion":"17"},
  "spec":{"template":{"spec":{
    "containers":[{"name":"main","env":[{"name":"MODE","value":"fast"},
        {"name":"KEY","valueFrom":{"configMapKeyRef":{"name":"keys","key":"k"}}}],
        "envFrom":[{"configMapRef":{"name":"common"}}]}],
    "volumes":[{"name":"v","configMap":{"name":"files"}},{"name":"w","configMap":{"name":"keys"}}]}}}})";

TEST(PropertySets, OnlyOwnValuesAreEnvironmentAndEachConfigMapIsNamedOnce)
{
    const auto sets = environmentSets(parsed(kWeb));
    ASSERT_EQ(sets.size(), 1U);
    EXPECT_EQ(sets[0].id, test::text("environment main"));
    EXPECT_EQ(sets[0].tag, test::text("17"));
    ASSERT_EQ(sets[0].properties.size(), 1U);
    EXPECT_EQ(sets[0].properties[0].key, test::text("MODE"));
    EXPECT_EQ(configMapsOf(parsed(kWeb)),
              (QStringList{test::text("common"), test::text("keys"), test::text("files")}));
}

TEST(PropertySets, PatchesHoldTheVersionThatWasRead)
{
    const auto set = environmentSets(parsed(kWeb)).front();
    EXPECT_EQ(
        patchOf(set, {{test::text("MODE"), test::text("fast"), std::nullopt},
                      {test::text("X"), {}, test::text("1")}}),
        parsed(R"({"metadata":{"resourceVersion":"17"},"spec":{"template":{"spec":{"containers":
                [{"name":"main","env":[{"name":"MODE","$patch":"delete"},{"name":"X","value":"1"}]}]}}}})"));
    const auto map = configMapSet(parsed(
        R"({"metadata":{"name":"keys","namespace":"shop","resourceVersion":"9"},"data":{"k":"1"}})"));
    EXPECT_EQ(map.title, test::text("ConfigMap shop/keys"));
    EXPECT_EQ(patchOf(map, {{test::text("k"), test::text("1"), std::nullopt}}),
              parsed(R"({"metadata":{"resourceVersion":"9"},"data":{"k":null}})"));
}

TEST(PropertySets, LogLinesKeepTheirTimeToTheMillisecond)
{
    const auto lines = logLinesOf("2026-03-02T22:37:40.123456789Z one two\n"
                                  "2026-03-02T22:37:41Z\n"
                                  "2026-03-02T22:37:42.5Z three\nnot a line\n",
                                  test::text("web-1"));
    ASSERT_EQ(lines.size(), 3U);
    EXPECT_EQ(toIso(lines[0].at), test::text("2026-03-02T22:37:40.123Z"));
    EXPECT_EQ(lines[0].text, test::text("one two"));
    EXPECT_EQ(toIso(lines[2].at), test::text("2026-03-02T22:37:42.500Z"));
}

} // namespace
} // namespace quorate::platform::kubernetes
