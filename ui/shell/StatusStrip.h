// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/common/widget/PlainLabel.h"
#include "ui/context/UiContext.h"

#include <QStatusBar>

namespace quorate::ui {

/// The status bar: how many nodes respond, the run, the latest event, and who is signed in.
class StatusStrip final : public QStatusBar {
    Q_OBJECT

public:
    StatusStrip(const UiContext& context, QWidget* parent);
    void refresh(const service::ClusterService* service); ///< null: summarise all clusters
    /// The message disappears after a while, or when another cluster is shown.
    void tell(const QString& text);
    void showWaiting(const QString& text); ///< stays until it is replaced
    void tellWithTime(const QString& text);

private:
    [[nodiscard]] QString connectedText() const;
    void dropStaleMessage(const service::ClusterService* service);

    const UiContext& m_context;
    PlainLabel* m_connectionLabel = nullptr;
    PlainLabel* m_workLabel = nullptr;
    PlainLabel* m_messageLabel = nullptr;
    PlainLabel* m_userLabel = nullptr;
    std::optional<TimePoint> m_toldAt; ///< of a message that will disappear
    ClusterId m_cluster;
};

} // namespace quorate::ui
