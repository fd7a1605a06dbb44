// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/context/UiContext.h"

#include <QPointer>
#include <QWidget>

namespace quorate::ui {

/// Base class for the main window's tabs. A hidden pane does not track its cluster; it is refreshed
/// when shown.
class Pane : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;
    /// Sets the cluster to show; null for none.
    void setCluster(service::ClusterService* cluster);
    /// Ctrl+F.
    virtual void focusFilter() {}
    /// Called once a second while visible, to update ages.
    virtual void tick() { refresh(); }
    /// Called when a link leads here. A pane with several pages turns to the one that links mean.
    virtual void showMainPage() {}

Q_SIGNALS:
    /// A link in a pane that leads to another one: "upgrade", "nodes", "activity", "run:7f3a".
    void linkChosen(const QString& target);
    /// The work that kept the program from exiting has finished.
    void workEnded();

protected:
    [[nodiscard]] service::ClusterService* cluster() const { return m_cluster; }
    /// Shows what is known now; also called when there is no cluster.
    virtual void refresh() = 0;
    /// Called before the first refresh after a cluster switch, to drop the old cluster's state.
    virtual void onOtherCluster() {}
    void showEvent(QShowEvent* event) override;

private:
    QPointer<service::ClusterService> m_cluster;
};

} // namespace quorate::ui
