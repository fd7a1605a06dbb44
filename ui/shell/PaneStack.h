// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterRegistry.h"
#include "ui/cluster/Pane.h"

#include <QStackedWidget>

#include <functional>
#include <memory>
#include <vector>

namespace quorate::ui {

/// The property with which a pane, or a page inside it, names its page of the guide.
inline constexpr const char* kGuidePageProperty = "guidePage";

/// The tabs of the cluster that is shown. Each cluster has panes of its own, created on first use,
/// so no result, filter, draft or late reply can reach another cluster's page. The panes of the
/// other clusters wait outside the window.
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
    ~PaneStack() override;
    Q_DISABLE_COPY_MOVE(PaneStack)

    /// Returns the new index. Add all before the first pane is shown.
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
    /// Takes the panes out of the window, until `setCluster` names their cluster again.
    void putAside();
    void setCluster(service::ClusterService* cluster);               ///< null for none
    void discardRemoved(service::ClusterRegistry& clusters);         ///< among those put aside
    [[nodiscard]] std::vector<Pane*> ofAllClusters(int index) const; ///< those that exist

Q_SIGNALS:
    void paneMade(Pane* pane);

private:
    struct Page {
        Pane* pane = nullptr; ///< null: not created yet; an empty page is the placeholder
        QWidget* scroll = nullptr;
    };
    struct Panes {
        ClusterId id{};
        QPointer<service::ClusterService> cluster{};
        std::vector<Page> pages{};
        std::unique_ptr<QWidget> shelf{}; ///< their parent while they are put aside
        [[nodiscard]] bool holdsWork() const;
    };
    QWidget* replacePage(int index, QWidget* page);
    void discardIf(const std::function<bool(const Panes&)>& isUnwanted);

    std::vector<Entry> m_entries;
    Panes m_shown;
    std::vector<Panes> m_aside; ///< the last one shown comes first
};

} // namespace quorate::ui
