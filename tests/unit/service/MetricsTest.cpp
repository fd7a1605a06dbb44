// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/Metrics.h"

#include "tests/fixtures/FixtureClusters.h"
#include "tests/support/Test.h"

#include <gmock/gmock.h>

namespace quorate::service {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;

std::vector<std::string> metricLines(const MeasuredCluster& cluster, const Board& board = {})
{
    std::vector<std::string> lines;
    for (const QByteArray& line :
         metricsText({cluster}, board, fixtures::sceneTime()).split('\n')) {
        lines.push_back(line.toStdString());
    }
    return lines;
}

StatusPtr measured(const ClusterStatus& status) { return std::make_shared<ClusterStatus>(status); }

TEST(Metrics, FollowTheVerdict)
{
    EXPECT_THAT(
        metricLines({u"a"_s, measured(fixtures::gatewayProd())}),
        IsSupersetOf({R"(quorate_serving{cluster="a"} 1)", R"(quorate_margin{cluster="a"} 1)",
                      R"(quorate_node_state{cluster="a",node="node-2",state="ready"} 1)"}));
    EXPECT_THAT(
        metricLines({u"a"_s, measured(fixtures::gatewayProdLost())}),
        IsSupersetOf({R"(quorate_serving{cluster="a"} 0)", R"(quorate_margin{cluster="a"} -1)"}));
}

TEST(Metrics, ShowThatAlertsDoNotGetOut)
{
    const QByteArray failing =
        metricsText({}, {}, fixtures::sceneTime(), {.owed = 3, .isFailing = true, .dropped = 2});
    EXPECT_THAT(failing.split('\n'),
                IsSupersetOf({"quorate_alert_delivery_failing 1", "quorate_alerts_owed 3",
                              "quorate_alerts_dropped 2"}));
}

TEST(Metrics, WhatIsUnknownIsNoNumber)
{
    const ClusterStatus status = fixtures::gatewayProdCutOff();
    const Board board{
        .rows = {{.place = {.clusterId = status.identity.id.value, .endpoint = u"db:443"_s}}}};
    const auto lines =
        metricLines({.name = u"a"_s,
                     .status = measured(status),
                     .updates = {{.node = NodeId{u"node-1"_s}, .problem = u"No index"_s}},
                     .backups = {{.complete = false}}},
                    board);
    EXPECT_THAT(
        lines,
        IsSupersetOf(
            {R"(quorate_serving{cluster="a"} NaN)", R"(quorate_margin{cluster="a"} NaN)",
             R"(quorate_pending_updates{cluster="a",node="node-1"} NaN)",
             R"(quorate_certificate_expiry_timestamp_seconds{cluster="a",endpoint="db:443",address="",sha256=""} NaN)"}));
    EXPECT_THAT(lines, Not(Contains(HasSubstr("backup"))));
}

TEST(Metrics, ANameStaysALabelAndTheNewestBackupCounts)
{
    const auto backup = [](qint64 seconds, bool isComplete) {
        return product::Backup{.createdAt = TimePoint(Seconds(seconds)), .complete = isComplete};
    };
    EXPECT_THAT(
        metricLines({.name = u"a\"\\\nb"_s,
                     .status = measured(fixtures::gatewayProd()),
                     .backups = {backup(1798700001, true), backup(1798700002, true),
                                 backup(1798700003, false)}}),
        Contains(R"(quorate_last_backup_timestamp_seconds{cluster="a\"\\\nb"} 1798700002)"));
}

} // namespace
} // namespace quorate::service
