// SPDX-License-Identifier: GPL-3.0-or-later
// Who votes on a cluster whose etcd runs as on k3s, with and without etcd's client certificate.
#include "tests/integration/kubernetes/LabCtl.h"
#include "tests/integration/kubernetes/ThreeNodes.h"

#include <QScopeGuard>

namespace quorate::platform::kubernetes {
namespace {

using test::text;

class LabVoters : public ThreeNodes {
protected:
    /// Sets the role labels of node-3; each value is JSON.
    static void label(const QByteArray& controlPlane, const QByteArray& etcd)
    {
        const QByteArray role = R"("node-role.kubernetes.io/)";
        const QByteArray patch = R"({"metadata":{"labels":{)" + role + R"(control-plane":)"
                                 + controlPlane + ',' + role + R"(master":)" + controlPlane + ','
                                 + role + R"(etcd":)" + etcd + "}}}";
        lab().act(
            {text("api"), text("PATCH"), text("/api/v1/nodes/node-3"), QString::fromLatin1(patch)});
    }
    static void restoreLabels() { label(R"("")", "null"); }

    /// Polls, because a loaded machine may miss one answer.
    static void expectState(const LabCtl& ctl, const char* state, bool isConfirmed)
    {
        QByteArray said;
        EXPECT_TRUE(test::waitUntil(
            [&] {
                const auto status = ctl.call({text("status"), text("--json")});
                said = status.output + status.errors;
                const QJsonValue quorum = documentOf(status).value(u"quorum");
                return quorum[u"ready"] == 3 && quorum[u"state"] == text(state)
                       && said.contains("were confirmed by") == isConfirmed;
            },
            kSettled))
            << said.toStdString();
    }
};

TEST_F(LabVoters, TheOperatorConfirmsThemUntilTheControlPlaneChanges)
{
    const LabCtl ctl(labOrNone(), false);
    expectState(ctl, "at-risk", false);
    const auto wrong = ctl.call({text("cluster"), text("voters"), text("node-1"), text("node-2")});
    EXPECT_TRUE(wrong.errors.contains("are node-1, node-2, node-3, not"))
        << wrong.errors.toStdString();
    ctl.expectDone({text("connect"), text("--voters"), text("node-1,node-2,node-3")});
    expectState(ctl, "quorate", true);
    {
        const auto restore = qScopeGuard(&restoreLabels);
        label("null", "null");
        EXPECT_TRUE(test::waitUntil(
            [&ctl] {
                return !ctl.call({text("cluster"), text("voters")}).output.contains("node-3");
            },
            kSettled));
    }
    expectState(ctl, "at-risk", false);
}

TEST_F(LabVoters, ANodeWithoutAnApiServerIsAskedAtItsEtcd)
{
    const auto restore = qScopeGuard(&restoreLabels);
    label("null", R"("true")");
    const LabCtl ctl(labOrNone());
    expectState(ctl, "quorate", false);
    EXPECT_TRUE(ctl.call({text("status")}).output.contains(lab().address(3).toLatin1() + ":2379"));
}

} // namespace
} // namespace quorate::platform::kubernetes
