// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Properties.h"
#include "core/service/cluster/ClusterService.h"
#include "ui/context/UiContext.h"

#include <QDialog>
#include <QPointer>
#include <QTimer>

class QCheckBox;
class QPlainTextEdit;

namespace quorate::ui {

class FilterBar;
class NoticeBar;

/// Shows the last few minutes of logs for one service or all of a node's services. Can filter lines
/// and follow new output.
class LogDialog final : public QDialog {
    Q_OBJECT

public:
    LogDialog(const UiContext& context, service::ClusterService& cluster,
              product::ServiceId service, QWidget* parent);
    LogDialog(const UiContext& context, service::ClusterService& cluster, const NodeId& node,
              QWidget* parent);

private:
    using Lines = std::vector<product::LogLine>;
    using Ask = std::function<Async<Lines>(platform::Properties&)>;
    LogDialog(const UiContext& context, service::ClusterService& cluster, const QString& whose,
              Ask ask, QWidget* parent);
    void read();
    void showLines();

    QPointer<service::ClusterService> m_cluster;
    Ask m_ask;
    FilterBar* m_filter = nullptr;
    QCheckBox* m_follow = nullptr;
    NoticeBar* m_notice = nullptr;
    QPlainTextEdit* m_text = nullptr;
    QTimer m_again;
    Lines m_lines;
};

} // namespace quorate::ui
