// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/CleanupPage.h"

#include "core/domain/HostNotes.h"
#include "core/service/cluster/KnownClusters.h"
#include "core/service/run/RunService.h"
#include "ui/cluster/ClusterNews.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"

#include <QVBoxLayout>

namespace quorate::ui {

std::vector<CleanupTask> cleanupTasks(const UiContext& context)
{
    std::vector<CleanupTask> tasks;
    std::map<ClusterId, std::vector<service::RunSummaryPtr>> runsOf;
    for (const auto& view : context.runs.runs()) {
        runsOf[view->cluster.id].push_back(view);
    }
    for (const ClusterId& id : context.clusters.clusters()) {
        const auto& runs = runsOf[id];
        TextList open = service::openObligations(runs, id);
        for (const auto& view : runs) {
            for (const Text& title : service::openTitles(*view)) {
                if (open.removeOne(title)) {
                    tasks.push_back({id, view->id, title});
                }
            }
        }
        const auto snapshot = context.clusters.service(id)->status()->snapshot;
        for (const Text& note : snapshot ? hostNotes(*snapshot, kCleanupTaskNote) : TextList()) {
            tasks.push_back({id, {}, note});
        }
    }
    return tasks;
}

CleanupPage::CleanupPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("cleanupPage"));
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    column->addWidget(new TextLabel(theme, TextStyle::Title, tr("Pending cleanup"), this));
    auto* tasks = new Card(theme, {}, this, Card::Padding::Bare);
    m_list = new AttentionList(theme, tasks);
    tasks->add(m_list);
    tasks->content()->addStretch(1);
    m_card = makeScrollingCard(theme, tasks, this);
    column->addWidget(m_card, 1);
    m_empty = new EmptyState(theme, this);
    m_empty->setText(tr("No cleanup tasks are pending"),
                     tr("Temporary changes that a run makes, such as starting SSH on a node, are "
                        "listed here until they are reverted."));
    column->addWidget(m_empty, 1);
    connect(m_list, &AttentionList::actionChosen, this,
            [this](const QString& id) { Q_EMIT runChosen(RunId{id.section(u' ', 1)}); });
    connect(new ClusterNews(context, *this), &ClusterNews::arrived, this, &CleanupPage::refresh);
}

void CleanupPage::refresh()
{
    const service::DistinctNames names(m_context.clusters);
    std::vector<AttentionItem> items;
    for (const CleanupTask& task : cleanupTasks(m_context)) {
        const service::StatusPtr status = m_context.clusters.service(task.cluster)->status();
        const QString name = names.of(status->identity);
        const Text title = !task.run.isEmpty() && task.run == status->hold.run
                               ? Text::sentences({task.title, service::leaveCleanupText()})
                               : task.title;
        items.push_back({.id = QString::number(items.size()) + u' ' + task.run.value,
                         .glyph = Glyph::Flag,
                         .text = Text::layout("%1: %2").arg(name, title).translated(),
                         .action = task.run.value.isEmpty() ? QString() : tr("Open run")});
    }
    m_list->setItems(items);
    m_card->setVisible(!items.empty());
    m_empty->setVisible(items.empty());
}

} // namespace quorate::ui
