// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "ui/context/UiContext.h"

#include <QTimer>
#include <QWidget>

#include <map>
#include <set>

namespace quorate::ui {

using ClusterIds = std::set<ClusterId>;

/// Whether the widget is visible in a window that is not minimised.
[[nodiscard]] bool isOnScreen(const QWidget& widget);

/// Tells a widget that lists all clusters which of them it must look at again. A status that only
/// confirms the last one is no news, a burst is passed on as one, and a hidden widget hears nothing
/// until it is shown. Lives as long as the widget.
class ClusterNews final : public QObject {
    Q_OBJECT

public:
    ClusterNews(const UiContext& context, QWidget& list);
    void passOnSoon(); ///< for news that this object does not follow, of no cluster in particular
    /// Call once a second. Returns the clusters whose ages or work may have changed without news,
    /// and a few of the others in turn.
    [[nodiscard]] ClusterIds takeDue();

Q_SIGNALS:
    /// Also for a cluster that has been removed. May be empty.
    void arrived(const quorate::ui::ClusterIds& clusters);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void onStatus(const ClusterId& id);
    void onNeeds();
    void markEach();
    void markAll();
    void passOn();

    const UiContext& m_context;
    QWidget& m_list;
    std::map<ClusterId, service::StatusPtr> m_statuses; ///< as last passed on
    std::vector<service::Need> m_needs;
    ClusterIds m_marked;
    ClusterIds m_restless;
    bool m_hasNews = false;
    std::size_t m_turn = 0;
    QTimer m_timer;
};

} // namespace quorate::ui
