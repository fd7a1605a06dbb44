// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/RemovedRunPane.h"

#include "ui/cluster/StateWords.h"
#include "ui/common/widget/Labels.h"
#include "ui/upgrade/run/RunPage.h"

#include <QVBoxLayout>

namespace quorate::ui {

PaneStack::Entry RemovedRunPane::entry(const UiContext& context)
{
    return {.name = QStringLiteral("removedRunPane"),
            .title = tr("Run of a removed cluster"),
            .make = [&context](QWidget* parent) { return new RemovedRunPane(context, parent); },
            .guidePage = QStringLiteral("upgrade")};
}

RemovedRunPane::RemovedRunPane(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_cluster(new TextLabel(context.theme, TextStyle::Strong, {}, this))
    , m_run(new RunPage(context, this))
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->addWidget(m_cluster);
    column->addWidget(m_run, 1);
    connect(m_run, &RunPage::closed, this,
            [this] { Q_EMIT linkChosen(QStringLiteral("page:runsPane")); });
}

void RemovedRunPane::showRun(const RunId& id)
{
    m_cluster->setText(removedClusterName(m_context.runs.view(id)->cluster.name));
    m_run->showRun(id);
    m_run->takeFocus();
}

void RemovedRunPane::refresh() { m_run->refresh(); }

} // namespace quorate::ui
