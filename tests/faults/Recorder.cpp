// SPDX-License-Identifier: GPL-3.0-or-later
// Polls every host of the only cluster in a data folder, and prints their settings and answers.
// Usage: fault_recorder HOME
#include "core/platform/feature/Trials.h"
#include "core/service/Services.h"
#include "core/service/cluster/HostReport.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QTextStream>

namespace quorate {
namespace {

QJsonObject recordOf(const platform::Trial& trial, const systems::Findings& findings)
{
    QJsonObject settings;
    for (const auto& [id, value] : findings.settings) {
        settings[id] = value;
    }
    QJsonObject answers;
    for (const QString& name : trial.answers.keys()) {
        QJsonObject answer = trial.answers[name].toObject();
        answer.remove(u"json"); // it follows from the text
        answers[name] = answer;
    }
    return {{u"settings"_s, settings}, {u"answers"_s, answers}};
}

int record(service::ClusterService& cluster)
{
    while (!cluster.platform().offered<platform::Trials>()) { // the account is looked up first
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    QJsonObject hosts;
    const std::vector<ClusterFileNode> nodes = cluster.clusterFile().nodes;
    for (const ClusterFileNode& node : nodes) {
        const auto poll = [&node](platform::Trials& trials) { return trials.trial(node.id); };
        deliver(platform::askOffered<platform::Trials>(cluster.platform(), poll), &cluster,
                [&](const Result<platform::Trial>& trial) {
                    hosts[node.id.value] =
                        trial ? recordOf(*trial, service::findingsOf(cluster.platform(), node.id))
                              : QJsonObject();
                    if (hosts.size() == std::ssize(nodes)) {
                        QTextStream(stdout) << QJsonDocument(hosts).toJson();
                        QCoreApplication::quit();
                    }
                });
    }
    return QCoreApplication::exec();
}

} // namespace
} // namespace quorate

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const auto services = quorate::service::Services::open(
        {.home = QCoreApplication::arguments().value(1), .useKeychain = false});
    if (!services || (*services)->clusters().clusters().size() != 1) {
        qWarning("The data folder must have exactly one cluster.");
        return 1;
    }
    auto& clusters = (*services)->clusters();
    return quorate::record(*clusters.service(clusters.clusters().front()));
}
