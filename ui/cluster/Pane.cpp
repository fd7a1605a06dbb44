// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/Pane.h"

#include "ui/cluster/TaskBar.h"

namespace quorate::ui {

QString clusterLink(const ClusterId& cluster, const QString& target)
{
    return QStringLiteral("cluster:%1:%2").arg(cluster.value, target);
}

bool isPutAside(const QWidget& part) { return part.window()->property(kPutAsideProperty).toBool(); }

void Pane::setCluster(service::ClusterService* cluster)
{
    if (cluster == m_cluster) {
        return;
    }
    if (m_cluster != nullptr) {
        disconnect(m_cluster, nullptr, this, nullptr);
    }
    m_cluster = cluster;
    if (m_cluster != nullptr) {
        connect(m_cluster, &service::ClusterService::statusChanged, this, [this] {
            if (isVisible()) {
                refresh();
            }
        });
    }
    for (TaskBar* tasks : findChildren<TaskBar*>()) {
        tasks->setCluster(cluster);
    }
    onOtherCluster();
    refresh();
}

void Pane::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

} // namespace quorate::ui
