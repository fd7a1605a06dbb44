// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <vector>

class QTabBar;

namespace quorate::ui {

class PageStack;
class ProgressRow;

/// "Products": a page for each thing that the cluster's platform offers, and the change
/// that is under way, whichever page began it.
class ProductsPane final : public Pane {
    Q_OBJECT

public:
    ProductsPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    /// Whether any of its pages has something to show for this cluster.
    [[nodiscard]] static bool hasPages(service::ClusterService& cluster);

protected:
    void refresh() override;
    void onOtherCluster() override;

private:
    void addPage(const char* name, const QString& title, Pane* page,
                 std::function<bool(service::ClusterService&)> isOffered);
    void refreshTabs();
    void showProgress(const service::ChangeProgress& progress);
    [[nodiscard]] Pane* shownPage() const;

    struct Page {
        Pane* pane = nullptr;
        std::function<bool(service::ClusterService&)> isOffered{};
    };
    std::vector<Page> m_pages;
    QTabBar* m_tabs = nullptr;
    PageStack* m_stack = nullptr;
    ProgressRow* m_progress = nullptr;
    QMetaObject::Connection m_followed;
};

} // namespace quorate::ui
