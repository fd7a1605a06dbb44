// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/context/UiContext.h"

#include <QPointer>
#include <QWidget>

namespace quorate::ui {

/// A link that shows the cluster and then follows `target` there: "updates", "upgrade".
[[nodiscard]] QString clusterLink(const ClusterId& cluster, const QString& target = {});

/// Marks the widget that keeps the panes of a cluster while another one is shown.
inline constexpr const char* kPutAsideProperty = "putAside";
/// Whether `part` belongs to such a pane. It must then not ask questions, which would seem to be
/// about the cluster that is shown.
[[nodiscard]] bool isPutAside(const QWidget& part);

/// Base class for the main window's tabs. Each cluster has panes of its own (see PaneStack). A
/// hidden pane does not track its cluster; it is refreshed when shown.
class Pane : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;
    /// Sets the cluster to show. The window calls it once; a page for all clusters has none.
    void setCluster(service::ClusterService* cluster);
    /// Ctrl+F.
    virtual void focusFilter() {}
    /// Called once a second while visible, to update ages.
    virtual void tick() { refresh(); }
    /// Called when a link leads here. A pane with several pages turns to the one that links mean.
    virtual void showMainPage() {}
    /// Whether deleting the pane would lose something that the user has entered or started.
    [[nodiscard]] virtual bool holdsWork() const { return false; }

Q_SIGNALS:
    /// A link in a pane that leads to another one: "upgrade", "nodes", "activity", "run:7f3a",
    /// "page:runsPane", or a clusterLink.
    void linkChosen(const QString& target);
    /// The work that kept the program from exiting has finished.
    void workEnded();

protected:
    [[nodiscard]] service::ClusterService* cluster() const { return m_cluster; }
    /// Shows what is known now; also called when there is no cluster.
    virtual void refresh() = 0;
    /// Called when the cluster is set, before the first refresh.
    virtual void onOtherCluster() {}
    void showEvent(QShowEvent* event) override;

private:
    QPointer<service::ClusterService> m_cluster;
};

} // namespace quorate::ui
