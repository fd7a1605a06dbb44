// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/RunPage.h"

#include "core/base/VisibleText.h"
#include "core/run/InspectionText.h"
#include "core/service/run/Rollback.h"
#include "ui/cluster/ScheduleText.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Restyle.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/upgrade/AvailabilityStrip.h"
#include "ui/upgrade/GuidedStep.h"
#include "ui/upgrade/RunProgress.h"
#include "ui/upgrade/RunWords.h"
#include "ui/upgrade/SaveReport.h"
#include "ui/upgrade/TakeOverDialog.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

bool isAnotherRunActive(const UiContext& context, const run::RunView& view)
{
    return context.runs.activeRun(view.cluster.id).value_or(view.id) != view.id;
}

/// The retry of a step that is known to have failed, which needs no second question.
bool isPlainRetry(const run::RunView& view, const run::CommandOffer& offer)
{
    return offer.command == run::RunCommand::RetryStep && stoppedBecause(view, "operation-failed");
}

/// Ignores the second half of a double click: by then, its place stands for another decision.
class OfferButton final : public QPushButton {
public:
    using QPushButton::QPushButton;

protected:
    void mouseDoubleClickEvent(QMouseEvent*) override {}
};

} // namespace

RunPage::RunPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("runPage"));
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    column->addWidget(makeHead());
    m_attention = new NoticeBar(theme, this);
    m_attention->setObjectName(QStringLiteral("runAttention"));
    column->addWidget(m_attention);
    m_guided = new GuidedStep(context, this);
    column->addWidget(m_guided);
    m_availability = new AvailabilityStrip(theme, this);
    column->addWidget(m_availability);
    m_progress = new RunProgress(context, makeSide(), this);
    column->addWidget(m_progress, 1);
    connect(&context.runs, &service::RunService::commandFailed, this,
            [this](const RunId& id, const Error& error) {
                if (id == m_run) {
                    m_isReplanning = false;
                    m_context.dialogs.showError(error, [] {});
                }
            });
    connect(&context.runs, &service::RunService::runChanged, this, [this](const RunId& id) {
        if (id == m_run) {
            refresh();
        }
    });
    connect(&context.clusters, &service::ClusterRegistry::statusChanged, this, [this] {
        if (const auto view = m_run ? m_context.runs.view(*m_run) : nullptr) {
            refreshAttention(*view);
        }
    });
}

QWidget* RunPage::makeHead()
{
    const Theme& theme = m_context.theme;
    auto* head = new QWidget(this);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(4));
    m_title = new TextLabel(theme, TextStyle::SentenceStrong, {}, head);
    m_title->setObjectName(QStringLiteral("runTitle"));
    m_title->setWordWrap(true);
    m_title->setFocusPolicy(Qt::ClickFocus); // or setTabOrder ignores it
    m_meta = new TextLabel(theme, TextStyle::Body, {}, head, Tone::Muted);
    m_meta->setObjectName(QStringLiteral("runMeta"));
    m_meta->setWordWrap(true);
    column->addWidget(m_title);
    column->addWidget(m_meta);
    column->addSpacing(theme.px(4));
    auto* row = new QHBoxLayout; // run actions first, then the back button
    row->setSpacing(theme.px(8));
    m_offerRow = new FlowLayout(theme.px(8));
    row->addLayout(m_offerRow, 1);
    auto* others = new FlowLayout(theme.px(8));
    row->addLayout(others);
    m_handOver = new QPushButton(tr("Hand over…"), head);
    m_handOver->setObjectName(QStringLiteral("handOverButton"));
    connect(m_handOver, &QPushButton::clicked, this,
            [this] { askToHandOver(m_context, *m_run, this); });
    others->addWidget(m_handOver);
    m_rollBack = new QPushButton(tr("Roll back…"), head);
    m_rollBack->setObjectName(QStringLiteral("rollBackRunButton"));
    m_rollBack->setToolTip(tr(
        "Shows the plan for going back to the former version. Nothing changes until you start it"));
    connect(m_rollBack, &QPushButton::clicked, this, &RunPage::rollbackRequested);
    others->addWidget(m_rollBack);
    m_planAgain = new QPushButton(head);
    m_planAgain->setObjectName(QStringLiteral("planAgainButton"));
    connect(m_planAgain, &QPushButton::clicked, this, &RunPage::planAgain);
    others->addWidget(m_planAgain);
    m_report = new QPushButton(tr("Save report…"), head);
    m_report->setObjectName(QStringLiteral("saveReportButton"));
    connect(m_report, &QPushButton::clicked, this, [this] { saveReport(m_context, *m_run, this); });
    others->addWidget(m_report);
    auto* close = new QPushButton(tr("All runs"), head);
    close->setObjectName(QStringLiteral("allRunsButton"));
    connect(close, &QPushButton::clicked, this, &RunPage::closed);
    others->addWidget(close);
    column->addLayout(row);
    return head;
}

QWidget* RunPage::makeSide()
{
    const Theme& theme = m_context.theme;
    m_nowCard = new Card(theme, {}, this);
    m_now = new TextLabel(theme, TextStyle::Body, {}, m_nowCard);
    m_now->setObjectName(QStringLiteral("runNow"));
    m_now->setWordWrap(true);
    m_nowCard->add(m_now);
    m_noReturn = new TextLabel(theme, TextStyle::Body, {}, m_nowCard, Tone::Muted);
    m_noReturn->setObjectName(QStringLiteral("runNoReturn"));
    m_noReturn->setWordWrap(true);
    m_nowCard->add(m_noReturn);
    m_values = new KeyValueList(theme, m_nowCard);
    m_values->setObjectName(QStringLiteral("runValues"));
    m_nowCard->add(m_values);
    m_cleanupTitle =
        new TextLabel(theme, TextStyle::CardTitle, tr("Cleanup tasks"), m_nowCard, Tone::Muted);
    m_nowCard->add(m_cleanupTitle);
    m_obligations = new KeyValueList(theme, m_nowCard);
    m_obligations->setObjectName(QStringLiteral("runObligations"));
    m_nowCard->add(m_obligations);
    m_restored = new QPushButton(tr("Mark cleanup as completed…"), m_nowCard);
    m_restored->setObjectName(QStringLiteral("restoredButton"));
    m_restored->setAccessibleDescription(
        tr("Confirm that you have completed the pending cleanup tasks manually"));
    connect(m_restored, &QPushButton::clicked, this, &RunPage::confirmRestored);
    m_restored->hide();
    m_nowCard->content()->addWidget(m_restored, 0, Qt::AlignLeft);
    m_choicesTitle =
        new TextLabel(theme, TextStyle::CardTitle, tr("Next steps"), m_nowCard, Tone::Muted);
    m_nowCard->add(m_choicesTitle);
    m_undo = new TextLabel(theme, TextStyle::Body, {}, m_nowCard, Tone::Muted);
    m_undo->setObjectName(QStringLiteral("runChoices"));
    m_undo->setWordWrap(true);
    m_nowCard->add(m_undo);
    m_checksTitle =
        new TextLabel(theme, TextStyle::CardTitle, tr("Host checks"), m_nowCard, Tone::Muted);
    m_nowCard->add(m_checksTitle);
    m_checks = new KeyValueList(theme, m_nowCard);
    m_checks->setObjectName(QStringLiteral("runChecks"));
    m_nowCard->add(m_checks);
    m_nowCard->content()->addStretch(1);
    return m_nowCard;
}

void RunPage::showRun(const std::optional<RunId>& id)
{
    if (std::exchange(m_run, id) != id) {
        m_isReplanning = false;
    }
    refresh();
}

/// Focuses the title. On a button, a second Enter would press it; on the steps, the buttons would
/// scroll out of view.
void RunPage::takeFocus() { m_title->setFocus(); }

void RunPage::showObligations()
{
    m_restored->isHidden() ? m_progress->focusSteps() : m_restored->setFocus();
    for (QWidget* at = m_obligations->parentWidget(); at != nullptr; at = at->parentWidget()) {
        if (auto* scroll = qobject_cast<QScrollArea*>(at)) {
            scroll->ensureWidgetVisible(m_obligations);
        }
    }
}

void RunPage::refresh()
{
    const auto view = m_run ? m_context.runs.view(*m_run) : nullptr;
    if (view == nullptr) {
        return;
    }
    m_title->setText(view->title.translated());
    const TimePoint now = m_context.clock.now();
    QStringList meta{view->isDoubtful() || view->isHandedOver ? view->result().translated()
                                                              : markOf(view->phase).word};
    if (view->scheduledFor) {
        meta = {scheduleText(*view, now).translated(), tr("Requested by %1").arg(view->startedBy)};
    } else if (view->startedAt) {
        meta.append(
            tr("Started %1 by %2").arg(sensibleTimeText(*view->startedAt, now), view->startedBy));
    }
    if (view->endedAt) {
        meta.append(tr("Ended %1").arg(clockText(*view->endedAt)));
    } else if (view->expectedEnd) {
        meta.append(tr("Estimated end %1").arg(sensibleTimeText(*view->expectedEnd, now)));
    }
    if (view->window.latestEnd && !view->endedAt) {
        meta.append(
            tr("Maintenance window until %1").arg(sensibleTimeText(*view->window.latestEnd, now)));
    }
    meta.append(tr("Run %1").arg(view->id.value.left(8)));
    m_meta->setText(dotted(meta));
    const bool hasStopped = canEndAndPlan(*view);
    m_planAgain->setText(hasStopped ? tr("End and plan again…") : tr("Plan again…"));
    const QString kind = hasStopped && stoppedBecause(*view, "wrong-version")
                             ? QStringLiteral("primary")
                             : QString();
    setStyleProperty(*m_planAgain, "kind", kind);
    m_planAgain->setVisible(
        hasStopped
        || ((view->phase == run::RunPhase::Failed || view->phase == run::RunPhase::Cancelled)
            && !isAnotherRunActive(m_context, *view)));
    m_handOver->setVisible(!view->isHandedOver && m_context.runs.canHandOver(view->id));
    m_rollBack->setVisible(service::offersRollback(m_context.upgrades, *view)
                           && !isAnotherRunActive(m_context, *view));
    m_report->setVisible(run::isEnded(view->phase) || view->phase == run::RunPhase::Paused);
    refreshOffers(*view);
    refreshAttention(*view);
    m_guided->showRun(*view);
    m_availability->setAvailability(run::availabilityOf(*view, now));
    m_progress->showRun(view);
    refreshSide(*view);
    refreshCleanup(*view);
    refreshChecks(*view);
    continueToPlan(*view);
}

void RunPage::planAgain()
{
    const auto view = m_context.runs.view(*m_run);
    if (!view->rollsBack.isEmpty()) {
        Q_EMIT rollbackRequested();
        return;
    }
    const auto cancel =
        std::ranges::find(view->offers, run::RunCommand::Cancel, &run::CommandOffer::command);
    if (run::isEnded(view->phase) || cancel == view->offers.end()) {
        Q_EMIT planRequested();
        return;
    }
    m_context.dialogs.confirm(
        {.title = tr("End this run and plan again?"),
         .action = tr("End and plan again"),
         .decline = tr("Keep run"),
         .consequence = sentences(
             {cancel->consequence.translated(), tr("A new plan then opens with the same options. "
                                                   "Nothing is installed until you start it.")})},
        [this, id = *m_run](bool yes) {
            if (yes && id == m_run) {
                m_isReplanning = true;
                send(id, run::RunCommand::Cancel);
            }
        });
}

void RunPage::continueToPlan(const run::RunView& view)
{
    if (run::isEnded(view.phase) && std::exchange(m_isReplanning, false)) {
        QTimer::singleShot(0, this, [this, id = view.id] { // once the service has released the run
            if (id == m_run) {
                Q_EMIT planRequested();
            }
        });
    }
}

void RunPage::refreshOffers(const run::RunView& view)
{
    if (view.offers == m_offers && m_offerRow->count() == static_cast<int>(m_offers.size())) {
        return;
    }
    m_offers = view.offers;
    bool hadFocus = false;
    while (QLayoutItem* item = m_offerRow->takeAt(0)) {
        hadFocus = hadFocus || item->widget() == window()->focusWidget(); // even behind a dialog
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    for (const auto& each : m_offers) {
        auto* button = new OfferButton(captionOf(each.title.translated()), m_title->parentWidget());
        button->setObjectName(QStringLiteral("offer-%1").arg(run::toString(each.command)));
        button->setToolTip(visibleText(each.consequence.translated()));
        button->setAccessibleDescription(button->toolTip());
        const bool isMain =
            isPlainRetry(view, each)
            || (each.command == run::RunCommand::Resume && !stoppedBecause(view, "wrong-version"));
        button->setProperty("kind", isMain ? QStringLiteral("primary") : QString());
        if (each.command == run::RunCommand::Pause) { // its title changes; the others must not move
            const QString title = button->text();
            button->setText(Text::tr("Pause before the next step").translated());
            const int width = button->sizeHint().width();
            button->setText(title);
            button->setMinimumWidth(std::max(width, button->sizeHint().width()));
        }
        connect(button, &QPushButton::clicked, this, [this, each] { offer(each); });
        m_offerRow->addWidget(button);
        button->show();
    }
    if (hadFocus) { // keep the focus on this page
        m_offers.empty() ? takeFocus() : m_offerRow->itemAt(0)->widget()->setFocus();
    }
}

void RunPage::refreshAttention(const run::RunView& view)
{
    if (run::isEnded(view.phase)) {
        const Text& quorum = view.quorumNotice;
        const StateMark mark = view.phase == run::RunPhase::Cancelled || view.isDoubtful()
                                   ? StateMark{Glyph::Triangle, Tone::Warn, {}}
                                   : markOf(view.phase);
        m_attention->setNotice(
            mark.glyph, mark.tone,
            localTimes(Text::sentences({view.cause, view.sentence, quorum}).translated(),
                       m_context.clock.now()));
        return;
    }
    if (!view.attention) {
        const QString wait =
            view.waitsUntil ? tr("The run starts when the maintenance window opens at %1. Keep "
                                 "Quorate running until then.")
                                  .arg(sensibleTimeText(*view.waitsUntil, m_context.clock.now()))
                            : QString();
        view.advice.isEmpty() ? m_attention->setNotice(Glyph::Info, Tone::Accent, wait)
                              : m_attention->setNotice(Glyph::Triangle, Tone::Warn,
                                                       sentences({view.advice.translated()}));
        return;
    }
    const auto& attention = *view.attention;
    // GuidedStep shows the instructions.
    const Text next = attention.code == QLatin1String("manual") ? view.advice : attention.next;
    const auto* cluster = m_context.clusters.service(view.cluster.id);
    const Text node =
        cluster != nullptr ? stoppedNodeText(view, *cluster->status()->snapshot) : Text();
    m_attention->setNotice(attention.isFailure() ? Glyph::Cross : Glyph::Triangle,
                           attention.isFailure() ? Tone::Bad : Tone::Warn,
                           localTimes(Text::sentences({refusedCheckText(view), attention.title,
                                                       node, attention.unharmed, next})
                                          .translated(),
                                      m_context.clock.now()));
}

void RunPage::refreshSide(const run::RunView& view)
{
    m_nowCard->setTitle(run::isEnded(view.phase) || view.scheduledFor ? QString()
                        : !view.nodesDown.empty()                     ? tr("Planned outage")
                        : view.nodeOut ? (view.phase == run::RunPhase::Paused ? tr("Stopped on %1")
                                                                              : tr("Working on %1"))
                                             .arg(view.nodeOut->value)
                                       : tr("Current step"));
    m_now->setText(localTimes(positionText(view), m_context.clock.now()));
    m_now->setVisible(!m_now->text().isEmpty());
    TextList notes = view.lineage.notes;
    notes.removeAll(view.sentence);
    m_noReturn->setText(
        Text::join({service::noReturnText(view), Text::sentences(notes)}, "\n").translated());
    m_noReturn->setToolTip(visibleText(view.undo.translated()));
    m_noReturn->setVisible(!m_noReturn->text().isEmpty());
    std::vector<KeyValueItem> items;
    for (const run::CapturedValue& each : view.values) {
        items.push_back(
            {dotted({each.title.translated(), each.node.value_or(NodeId{}).value}), each.value});
    }
    if (items != m_values->items()) {
        m_values->setItems(items);
    }
    m_values->setVisible(!items.empty());
    QString choices = choicesText(view, isAnotherRunActive(m_context, view));
    if (!choices.isEmpty() && view.phase != run::RunPhase::Succeeded && !m_rollBack->isHidden()
        && canRollBack(view)) {
        choices +=
            u'\n'
            + tr("Roll back: Shows a plan that returns the changed nodes to the former version.");
    }
    m_undo->setText(choices);
    m_undo->setVisible(!m_undo->text().isEmpty());
    m_choicesTitle->setVisible(!m_undo->text().isEmpty());
}

/// Reads the stored plan, so it is asked only once for each place at which a run stops.
bool RunPage::canRollBack(const run::RunView& view)
{
    const std::tuple at(view.id, view.phase, view.stepNumber);
    if (std::exchange(m_rollbackJudgedAt, at) != at) {
        m_canRollBack =
            service::rollbackRequest(m_context.runs, m_context.upgrades, view.id).has_value();
    }
    return m_canRollBack;
}

void RunPage::refreshChecks(const run::RunView& view)
{
    std::vector<KeyValueItem> items;
    for (const run::InspectionView& seen : view.inspections) {
        const bool hasFailed = std::ranges::any_of(seen.checks, &procedure::CheckResult::blocks);
        items.push_back({run::titleOf(seen).translated(),
                         Text::join(run::linesOf(view, seen), ". ").translated(), TextStyle::Body,
                         hasFailed ? Tone::Warn : Tone::Plain,
                         hasFailed ? Glyph::Triangle : Glyph::None});
    }
    m_checksTitle->setVisible(!items.empty());
    m_checks->setVisible(!items.empty());
    if (items != m_checks->items()) {
        m_checks->setItems(items);
    }
}

void RunPage::refreshCleanup(const run::RunView& view)
{
    std::vector<KeyValueItem> items;
    for (const auto& obligation : view.obligations) {
        if (!obligation.openedAt) {
            continue;
        }
        const bool open = obligation.isOpen();
        items.push_back({obligation.text().translated(),
                         stateText(obligation, run::isEnded(view.phase)), TextStyle::Body,
                         open ? Tone::Warn : Tone::Muted, open ? Glyph::Flag : Glyph::None});
    }
    m_cleanupTitle->setVisible(!items.empty());
    m_obligations->setVisible(!items.empty());
    if (items != m_obligations->items()) {
        m_obligations->setItems(items);
    }
    m_restored->setVisible(run::isEnded(view.phase) && !service::openTitles(view).isEmpty());
}

void RunPage::offer(const run::CommandOffer& chosen)
{
    const auto view = m_run ? m_context.runs.view(*m_run) : nullptr;
    if (view == nullptr) {
        return;
    }
    // Outside a guided step, "done" overrules a failure or a doubt.
    const bool isGuided = view->attention && view->attention->code == QLatin1String("manual");
    const bool harmless = chosen.command == run::RunCommand::Pause
                          || chosen.command == run::RunCommand::Resume
                          || isPlainRetry(*view, chosen)
                          || (chosen.command == run::RunCommand::ConfirmDone && isGuided);
    if (chosen.asks) {
        sendValue();
        return;
    }
    if (harmless) {
        send(*m_run, chosen.command);
        return;
    }
    m_context.dialogs.confirm(
        {.title = chosen.title.translated(),
         .action = chosen.title.translated(),
         .decline = chosen.command == run::RunCommand::Cancel ? tr("Keep run") : QString(),
         .consequence = sentences({chosen.consequence.translated()})},
        [this, chosen, id = *m_run](bool yes) {
            if (yes) {
                send(id, chosen.command, chosen.check);
            }
        });
}

void RunPage::sendValue()
{
    if (const auto value = m_guided->checkedValue()) {
        if (const auto done = m_context.runs.answer(*m_run, *value); !done) {
            m_context.dialogs.showError(done.error(), [] {});
        }
    }
}

void RunPage::send(const RunId& id, run::RunCommand command, const QString& check)
{
    if (const auto done = check.isEmpty() ? m_context.runs.command(id, command)
                                          : m_context.runs.overrideCheck(id, check);
        !done) {
        m_isReplanning = false;
        m_context.dialogs.showError(done.error(), [] {});
    }
}

void RunPage::confirmRestored()
{
    const auto view = m_run ? m_context.runs.view(*m_run) : nullptr;
    if (view == nullptr) {
        return;
    }
    m_context.dialogs.confirm(
        {.title = tr("Mark cleanup as completed?"),
         .action = tr("Mark as completed"),
         .consequence = tr("Confirm that you have completed these cleanup tasks manually: %1. No "
                           "changes are made to the cluster. Your name is recorded.")
                            .arg(Text::join(service::openTitles(*view), "; ").translated())},
        [this, id = *m_run](bool yes) {
            if (!yes) {
                return;
            }
            if (const auto done = m_context.runs.confirmRestored(id); !done) {
                m_context.dialogs.showError(done.error(), [] {});
            }
        });
}

} // namespace quorate::ui
