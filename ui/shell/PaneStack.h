// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <QStackedWidget>

#include <functional>
#include <vector>

namespace quorate::ui {

/// The property with which a pane, or a page inside it, names its page of the guide.
inline constexpr const char* kGuidePageProperty = "guidePage";

/// The window's panes, one per page. Each is created on first use.
class PaneStack final : public QStackedWidget {
    Q_OBJECT

public:
    struct Entry {
        QString name; ///< the pane's object name and lookup key
        QString title;
        std::function<Pane*(QWidget* parent)> make{};
        QString guidePage{}; ///< what F1 opens: "upgrade"
        /// For a cluster over SSH: whether the pane has anything to show. Empty: always.
        std::function<bool(service::ClusterService&)> hasContent{};

        [[nodiscard]] Pane* create(QWidget* parent) const; ///< with its name and guide page
    };

    explicit PaneStack(QWidget* parent = nullptr);

    /// Returns the new index. `make` runs once, later, on the GUI thread.
    int add(Entry entry);
    [[nodiscard]] const Entry& entry(int index) const
    {
        return m_entries[static_cast<size_t>(index)];
    }
    [[nodiscard]] int indexOfName(const QString& name) const; ///< -1: there is none
    /// False if the pane has nothing to show for the current cluster.
    [[nodiscard]] bool isOffered(int index) const;
    /// Creates the pane if needed.
    Pane* pane(int index);
    /// Creates the pane if needed and shows it.
    void showPane(int index);
    /// Null only when nothing was added.
    [[nodiscard]] Pane* shownPane() { return count() == 0 ? nullptr : pane(currentIndex()); }
    /// Applies to all panes, including those created later; null for no cluster.
    void setCluster(service::ClusterService* cluster);

Q_SIGNALS:
    void paneMade(Pane* pane);

private:
    std::vector<Entry> m_entries;
    std::vector<Pane*> m_panes; ///< null: not created yet; an empty page is the placeholder
    QPointer<service::ClusterService> m_cluster;
};

} // namespace quorate::ui
