// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/EnvironmentMenu.h"

#include "core/service/cluster/Environments.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/dialog/Dialogs.h"

#include <QActionGroup>

namespace quorate::ui {

EnvironmentMenu::EnvironmentMenu(const UiContext& context, QWidget* parent)
    : QMenu(tr("&Environment"), parent)
    , m_context(context)
    , m_choices(new QActionGroup(this))
{
    menuAction()->setObjectName(QStringLiteral("environmentMenu"));
    m_choices->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional);
    for (const Environment environment : service::environmentChoices()) {
        QAction* action =
            m_choices->addAction(addAction(service::displayName(environment).translated()));
        action->setObjectName(QStringLiteral("environment-%1").arg(toString(environment)));
        action->setCheckable(true);
        action->setData(static_cast<int>(environment));
        connect(action, &QAction::triggered, this, [this, environment] { choose(environment); });
    }
    setCluster(nullptr);
}

void EnvironmentMenu::setCluster(service::ClusterService* cluster)
{
    if (m_cluster != nullptr) {
        disconnect(m_cluster, nullptr, this, nullptr);
    }
    m_cluster = cluster;
    if (m_cluster != nullptr) {
        connect(m_cluster, &service::ClusterService::statusChanged, this,
                &EnvironmentMenu::refresh);
    }
    setEnabled(m_cluster != nullptr);
    refresh();
}

void EnvironmentMenu::refresh()
{
    for (QAction* action : m_choices->actions()) {
        action->setChecked(m_cluster != nullptr
                           && action->data().toInt()
                                  == static_cast<int>(m_cluster->status()->identity.environment));
    }
}

void EnvironmentMenu::choose(Environment environment)
{
    refresh(); // keep the old check mark until the change takes effect
    if (m_cluster == nullptr) {
        return;
    }
    const ClusterIdentity identity = m_cluster->status()->identity;
    if (identity.environment != Environment::Production || environment == identity.environment) {
        set(identity.id, environment);
        return;
    }
    Confirmation question;
    question.title = tr("Change the environment of %1 to %2")
                         .arg(clusterName(m_context.clusters, identity),
                              service::displayName(environment).translated());
    question.action = tr("Change environment");
    question.quorumTone = Tone::Plain;
    question.consequence = tr("The cluster will no longer be treated as production. You will not "
                              "have to type a node's name to restart it or shut it down.");
    question.typedName = identity.name;
    m_context.dialogs.confirm(question, [this, id = identity.id, environment](bool yes) {
        if (yes) {
            set(id, environment);
        }
    });
}

void EnvironmentMenu::set(const ClusterId& id, Environment environment)
{
    auto* service = m_context.clusters.service(id);
    if (service == nullptr) {
        return;
    }
    if (const auto kept = service->setEnvironment(environment); !kept) {
        m_context.dialogs.showError(kept.error(), [] {});
    }
}

} // namespace quorate::ui
