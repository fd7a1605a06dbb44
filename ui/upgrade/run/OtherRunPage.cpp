// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/run/OtherRunPage.h"

#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"
#include "ui/upgrade/run/TakeOverDialog.h"

#include <QPushButton>

namespace quorate::ui {

StateMark markOf(const service::OtherRun& other, const run::RunView& view)
{
    const bool isDoubtful =
        !other.rolledBackBy.isEmpty()
        || (view.phase == run::RunPhase::Succeeded && !other.record.cause.isEmpty());
    StateMark mark = markOf(isDoubtful ? run::RunPhase::Paused : view.phase);
    mark.word = other.stateText().translated();
    return mark;
}

OtherRunPage::OtherRunPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    const Theme& theme = context.theme;
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    auto* head = new QHBoxLayout;
    column->addLayout(head);
    m_title = new TextLabel(theme, TextStyle::SentenceStrong, {}, this);
    m_title->setWordWrap(true);
    head->addWidget(m_title, 1);
    const auto addButton = [this, head](const char* name, const QString& caption) {
        auto* button = new QPushButton(caption, this);
        button->setObjectName(QLatin1String(name));
        head->addWidget(button);
        return button;
    };
    m_discard = addButton("otherRunDiscard", tr("Discard…"));
    m_takeOver = addButton("otherRunTakeOver", tr("Take over…"));
    connect(addButton("otherRunClose", tr("All runs")), &QPushButton::clicked, this,
            &OtherRunPage::closed);
    connect(m_discard, &QPushButton::clicked, this, &OtherRunPage::discard);
    connect(m_takeOver, &QPushButton::clicked, this, [this] {
        openTakeOver(m_context, m_cluster->status()->identity.id, m_shown->id(), m_takeOver);
    });
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("otherRunNotice"));
    column->addWidget(m_notice);
    auto* card = new Card(theme, tr("Steps"), this, Card::Padding::Flush);
    card->setCaption(tr("Command output is not shared"));
    m_model = makeRunTableModel(this);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("otherRunSteps"));
    m_table->setAccessibleName(tr("Steps"));
    m_table->setTable(m_model);
    m_table->setEmptyText(tr("The steps are not known."), {});
    card->add(m_table, 1);
    column->addWidget(card, 1);
}

bool OtherRunPage::refresh()
{
    return m_shown && showRun(m_cluster, RunId(m_shown->record.epoch.origin));
}

bool OtherRunPage::showRun(service::ClusterService* cluster, const RunId& id)
{
    const service::OtherRunPtr other =
        cluster != nullptr ? service::otherRunOf(*cluster->status(), id) : nullptr;
    if (!other) {
        return false;
    }
    m_cluster = cluster;
    const service::OtherRunPtr before = std::exchange(m_shown, other);
    const service::StatusPtr status = cluster->status();
    const TimePoint now = m_context.clock.now();
    const run::RunView view = other->view(status->identity);
    const bool isStale = status->nodesReachable == 0 && !run::isEnded(view.phase);
    const StateMark mark = isStale ? StateMark{} : markOf(*other, view);
    m_title->setText(localTimes(other->headline().translated(), now));
    m_notice->setNotice(
        mark.glyph, mark.tone,
        Text::sentences(
            {other->detail(),
             isStale ? Text::tr("No host responds, so this may be out of date") : other->advice()})
            .translated());
    m_takeOver->setVisible(other->isUnderWay() && other->problem.isEmpty());
    m_discard->setVisible(!run::isEnded(view.phase) && view.phase != run::RunPhase::Running
                          && !other->leaseUntil);
    for (QPushButton* button : {m_takeOver, m_discard}) {
        button->setEnabled(!status->readOnly && !isStale);
    }
    m_model->setRows(stepRows(view, now));
    if (!before || before->id() != other->id() || before->record.stepNumber != view.stepNumber) {
        m_table->selectId(run::currentStepId(view).value);
    }
    return true;
}

void OtherRunPage::discard()
{
    m_context.dialogs.confirm({.title = tr("Discard run %1?").arg(m_shown->id().value),
                               .action = tr("Discard run"),
                               .consequence = service::discardConsequence(*m_shown).translated(),
                               .destructive = true},
                              [this, cluster = m_cluster, other = m_shown](bool yes) {
                                  if (!yes || !cluster) {
                                      return;
                                  }
                                  deliver(cluster->discardRun(*other), this,
                                          [this](const Result<service::StatusPtr>& done) {
                                              if (!done) {
                                                  m_context.dialogs.showError(done.error(), [] {});
                                              }
                                          });
                              });
}

} // namespace quorate::ui
