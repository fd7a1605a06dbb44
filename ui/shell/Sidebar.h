// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/ClusterNews.h"
#include "ui/shell/PaneStack.h"

namespace quorate::ui {

class ClusterList;
class SideList;

/// The pages for all clusters with their badges, and below them the clusters.
class Sidebar final : public QWidget {
    Q_OBJECT

public:
    /// `pages` must outlive it.
    Sidebar(const UiContext& context, const std::vector<PaneStack::Entry>& pages, QWidget* parent);
    void markCluster(const ClusterId& id);
    void markPage(const QString& link); ///< "home", "cleanup", or "page:" and a pane's name
    void tick();                        ///< once a second
    void focusFilter();

Q_SIGNALS:
    void pageChosen(const QString& link);
    void clusterChosen(const quorate::ClusterId& id);
    void clusterClicked(); ///< with the left button, even on the marked cluster
    void clusterMenuRequested(const QPoint& globalPosition); ///< for the marked cluster
    void connectRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refreshPages();
    void fitPages();

    const UiContext& m_context;
    const std::vector<PaneStack::Entry>& m_entries;
    SideList* m_pages;
    ClusterList* m_clusters;
    ClusterNews* m_news;
};

} // namespace quorate::ui
