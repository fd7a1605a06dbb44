// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/screenshots/Scenes.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/system/Folders.h"
#include "ui/connect/ClustersDialog.h"
#include "ui/connect/CommandsPage.h"
#include "ui/connect/ConnectDialog.h"
#include "ui/connect/HostsPage.h"

#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace quorate::scenes {
namespace {

/// Null if the system definitions cannot be opened.
ui::ConnectDialog* dialogWithSystems(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    const std::vector<Scene> scenes = catalogue();
    const auto first = std::ranges::find(scenes, QStringLiteral("connect"), &Scene::name);
    auto* dialog = qobject_cast<ui::ConnectDialog*>(first->build(stage, theme));
    return stage->services ? dialog : nullptr;
}

service::HostReport brokerReport(const QString& host, bool isHealthy)
{
    Observation seen;
    seen.self.state = isHealthy ? NodeState::Ready : NodeState::NotReady;
    if (!isHealthy) {
        Condition failure;
        failure.text = QStringLiteral("The health command failed: RabbitMQ is not running");
        seen.self.conditions.push_back(failure);
    }
    const QJsonObject answer{{QStringLiteral("text"), QStringLiteral("RabbitMQ is running")}};
    return {.host = NodeId{host}, .result = seen, .answers = {{service::kHealthSetting, answer}}};
}

QWidget* serviceDialog(std::unique_ptr<Stage>& stage, ui::Theme& theme, int healthy)
{
    ui::ConnectDialog* dialog = dialogWithSystems(stage, theme);
    if (dialog == nullptr) {
        return nullptr;
    }
    const QStringList hosts = QStringLiteral("mq-1 mq-2 mq-3").split(u' ');
    const QString broker = QStringLiteral("rabbitmq-server");
    const QString exporter = QStringLiteral("prometheus-node-exporter");
    dialog->controller().showSurvey(service::HostSurvey{
        .host = {.name = hosts.first()},
        .services = {{broker, broker, QStringLiteral("3.10.8"), QList{5672, 15672, 25672}},
                     {exporter, exporter, QStringLiteral("1.5.0"), QList<int>{9100}}}});
    dialog->findChild<QLineEdit*>(QStringLiteral("serviceHostsEdit"))->setText(hosts.join(u' '));
    dialog->findChild<QLineEdit*>(QStringLiteral("healthEdit"))
        ->setText(QStringLiteral("rabbitmq-diagnostics -q check_running"));
    std::vector<service::HostReport> reports;
    for (const QString& host : hosts) {
        reports.push_back(brokerReport(host, std::ssize(reports) < healthy));
    }
    dialog->controller().showTests(reports);
    return dialog;
}

QWidget* missingSetting(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    ui::ConnectDialog* dialog = dialogWithSystems(stage, theme);
    if (dialog == nullptr) {
        return nullptr;
    }
    dialog->findChild<ui::HostsPage*>()->fill(
        service::kAnyService, {.hosts = QStringLiteral("mq-1 mq-2 mq-3").split(u' '),
                               .settings = {{service::kUnitSetting, QStringLiteral("nats")}}});
    dialog->findChild<QPushButton*>(QStringLiteral("testHostsButton"))->click();
    return dialog;
}

/// The template was accepted, and its status command was then filled in.
QWidget* changedDefinition(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    constexpr qint64 kBytesMax = 64LL * 1024;
    ui::ConnectDialog* dialog = dialogWithSystems(stage, theme);
    if (dialog == nullptr) {
        return nullptr;
    }
    const QString id = QStringLiteral("mydb");
    service::Systems& all = stage->services->systems();
    const QString path = QDir(systems::createDefinition(stage->folder->path(), id, {}).value_or(id))
                             .filePath(QStringLiteral("system.yaml"));
    const auto edited =
        all.find(id)
            .and_then([&all](const systems::DefinitionPtr& first) { return all.accept(*first); })
            .and_then([&path] { return readPlainFile(path, kBytesMax); })
            .and_then([&path](QByteArray text) {
                return saveFile(
                    path,
                    text.replace("echo 'The definition has no status command yet.' >&2; exit 1",
                                 "curl -fsS -m 2 http://127.0.0.1:8080/status"));
            });
    dialog->controller().testHosts(id, {.hosts = {QStringLiteral("db-1")}});
    for (QLabel* label : dialog->findChild<ui::CommandsPage*>()->findChildren<QLabel*>()) {
        label->setText(label->text().replace(
            QFileInfo(path).path(), QStringLiteral("~/.local/share/quorate/systems/mydb")));
    }
    return edited ? dialog : nullptr;
}

service::ProposedCluster proposedCluster(const QString& name, const QString& system,
                                         Environment environment)
{
    service::ProposedCluster cluster{.file = {.name = name, .environment = environment},
                                     .system = system};
    for (const int number : {1, 2, 3}) {
        cluster.file.nodes.push_back({.name = QStringLiteral("%1-%2").arg(name).arg(number)});
    }
    return cluster;
}

QWidget* inventoryDialog(std::unique_ptr<Stage>& stage, ui::Theme& theme)
{
    if (dialogWithSystems(stage, theme) == nullptr) {
        return nullptr;
    }
    using State = service::HostRemark::State;
    service::Proposal proposal{
        .clusters = {proposedCluster(u"billing"_s, u"Galera"_s, Environment::Staging),
                     proposedCluster(u"edge"_s, u"keepalived"_s, Environment::Untagged),
                     proposedCluster(u"kv"_s, u"etcd"_s, Environment::Production),
                     proposedCluster(u"orders"_s, u"Patroni"_s, Environment::Production)},
        .hosts = {{u"mail"_s, State::NothingKnown, Text::tr("Runs no system that Quorate knows.")}},
        .hostCount = 12};
    proposal.clusters[2].known = store::ClusterProfile{.file = proposal.clusters[2].file};
    proposal.clusters[3].notes = {
        Text::tr("These members were not found in the inventory, and were not contacted: %1.")
            .arg(u"orders-3"_s)};
    auto* dialog = new ui::ClustersDialog(stage->context, stage->window.get());
    dialog->setAttribute(Qt::WA_DontShowOnScreen);
    dialog->showProposal(proposal);
    dialog->show();
    return dialog;
}

} // namespace

std::vector<Scene> connectScenes()
{
    return {{QStringLiteral("connect-service"),
             [](auto& stage, auto& theme) { return serviceDialog(stage, theme, 3); }},
            {QStringLiteral("connect-service-fails"),
             [](auto& stage, auto& theme) { return serviceDialog(stage, theme, 2); }},
            {QStringLiteral("connect-inventory"), inventoryDialog},
            {QStringLiteral("connect-required"), missingSetting},
            {QStringLiteral("connect-review"), changedDefinition}};
}

} // namespace quorate::scenes
