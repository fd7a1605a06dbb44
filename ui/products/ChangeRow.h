// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

#include <QPointer>
#include <QWidget>

namespace quorate::ui {

class ProgressRow;
class Theme;

/// The change that is under way on a cluster, whichever page began it. Hidden while there is none.
class ChangeRow final : public QWidget {
    Q_OBJECT

public:
    ChangeRow(const Theme& theme, QWidget* pane);
    void setCluster(service::ClusterService* cluster);

private:
    void showProgress(const service::ChangeProgress& progress);

    QPointer<service::ClusterService> m_cluster;
    ProgressRow* m_progress;
};

} // namespace quorate::ui
