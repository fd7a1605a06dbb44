// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/StateWords.h"
#include "ui/context/UiContext.h"

#include <QListWidget>
#include <QWidget>

class QPushButton;

namespace quorate::ui {

/// The sidebar: clusters with state, name and margin, and the pages for all clusters. Keyboard:
/// arrow keys, Enter.
class ClusterList final : public QWidget {
    Q_OBJECT

public:
    ClusterList(const UiContext& context, QWidget* parent);
    void setCurrent(const ClusterId& id); ///< empty: the home page
    void mark(const QString& target);     ///< highlights that link until the next setCurrent
    [[nodiscard]] std::optional<ClusterId> current() const;
    void refresh();     ///< texts, ages, counts
    void refreshWork(); ///< only the run and obligation counts

Q_SIGNALS:
    void homeChosen();
    void clusterChosen(const quorate::ClusterId& id);
    void clusterClicked();                  ///< any mouse click, even on the current cluster
    void workChosen(const QString& target); ///< a link, such as "runs"
    void connectRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fitWork();
    void rebuildClusters();
    void refreshCluster(const ClusterId& id);
    void refreshItem(QListWidgetItem& item);
    void refreshHome();
    QListWidget* makeList(const QString& name, const QString& spoken);
    [[nodiscard]] int activeRuns() const;

    const UiContext& m_context;
    QPushButton* m_home = nullptr;
    QListWidget* m_clusters = nullptr;
    QListWidget* m_work = nullptr;
    QPushButton* m_connect = nullptr;
    bool m_filling = false;
};

} // namespace quorate::ui
