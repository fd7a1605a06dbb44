// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "ui/context/UiContext.h"

#include <QMenu>
#include <QPointer>

class QActionGroup;

namespace quorate::ui {

/// Shows and sets the current cluster's environment. Leaving production needs confirmation, because
/// acts then no longer require a typed name.
class EnvironmentMenu final : public QMenu {
    Q_OBJECT

public:
    EnvironmentMenu(const UiContext& context, QWidget* parent);
    void setCluster(service::ClusterService* cluster);

private:
    void choose(Environment environment);
    void set(const ClusterId& id, Environment environment);
    void refresh();

    const UiContext& m_context;
    QPointer<service::ClusterService> m_cluster;
    QActionGroup* m_choices = nullptr;
};

} // namespace quorate::ui
