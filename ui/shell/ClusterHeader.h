// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/run/RunService.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QTabBar;

namespace quorate::ui {

class ElidedLabel;
class NoticeBar;
class QuorumBanner;
class TagLabel;

/// Over every pane: name, environment, system and address; the quorum sentence with its age; the
/// tabs. Also maintains the notice about open obligations and read-only mode.
class ClusterHeader final : public QWidget {
    Q_OBJECT

public:
    ClusterHeader(const UiContext& context, QWidget* parent);
    void setCluster(service::ClusterService* cluster);
    void refresh();
    [[nodiscard]] QTabBar* tabs() const { return m_tabs; }
    [[nodiscard]] QuorumBanner* banner() const { return m_banner; }
    /// For the window to place below the page, so that nothing moves when it appears.
    [[nodiscard]] NoticeBar* notice() const { return m_notice; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refreshNotice(const service::ClusterStatus& status);

    const UiContext& m_context;
    service::ClusterService* m_cluster = nullptr;
    ElidedLabel* m_name = nullptr;
    TagLabel* m_tag = nullptr;
    ElidedLabel* m_where = nullptr;
    QuorumBanner* m_banner = nullptr;
    NoticeBar* m_notice = nullptr;
    QTabBar* m_tabs = nullptr;
};

} // namespace quorate::ui
