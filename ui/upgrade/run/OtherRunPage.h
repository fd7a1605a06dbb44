// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/team/OtherRuns.h"
#include "ui/context/UiContext.h"
#include "ui/upgrade/plan/PlanFacts.h"

#include <QPointer>
#include <QWidget>

class QPushButton;

namespace quorate::ui {

class NoticeBar;
class TableView;
class TextLabel;

[[nodiscard]] StateMark markOf(const service::OtherRun& other, const run::RunView& view);

/// A colleague's run, as the hosts have recorded it.
class OtherRunPage final : public QWidget {
    Q_OBJECT

public:
    OtherRunPage(const UiContext& context, QWidget* parent);
    /// False if the cluster has no such run.
    bool showRun(service::ClusterService* cluster, const RunId& id);
    /// False once the run is no longer listed.
    bool refresh();

Q_SIGNALS:
    void closed();

private:
    void discard();

    const UiContext& m_context;
    QPointer<service::ClusterService> m_cluster;
    service::OtherRunPtr m_shown;
    TextLabel* m_title = nullptr;
    NoticeBar* m_notice = nullptr;
    QPushButton* m_takeOver = nullptr;
    QPushButton* m_discard = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<StepRow>* m_model = nullptr;
};

} // namespace quorate::ui
