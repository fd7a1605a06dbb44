// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/run/RunPage.h"

#include "core/base/VisibleText.h"
#include "core/service/rollback/Rollback.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/upgrade/run/GuidedStep.h"
#include "ui/upgrade/run/RunProgress.h"
#include "ui/upgrade/run/RunWords.h"
#include "ui/upgrade/run/SaveReport.h"
#include "ui/upgrade/run/TakeOverDialog.h"

#include <QApplication>
#include <QPushButton>
#include <QTimer>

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
    return offer.command == run::RunCommand::RetryStep
           && stoppedBecause(view, run::PauseReason::OperationFailed);
}

} // namespace

RunPage::RunPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("runPage"));
    const Theme& theme = context.theme;
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    column->addWidget(makeHead());
    m_attention = new ProblemCard(theme, "runAttention", this);
    column->addWidget(m_attention);
    m_guided = new GuidedStep(context, this);
    column->addWidget(m_guided);
    column->addWidget(makeCleanup());
    m_details = new KeyValueList(theme, this);
    m_details->setObjectName(QStringLiteral("runDetails"));
    m_progress = new RunProgress(context, m_details, this);
    column->addWidget(m_progress);
    column->addStretch(1);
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
    connect(&context.clusters, &service::ClusterRegistry::statusChanged, this,
            [this](const ClusterId& id) {
                const auto view = m_run && isVisible() ? m_context.runs.view(*m_run) : nullptr;
                if (view && view->cluster.id == id) {
                    refreshAttention(*view);
                }
            });
}

QWidget* RunPage::makeHead()
{
    const Theme& theme = m_context.theme;
    auto* head = new QWidget(this);
    auto* row = flushLayout<QHBoxLayout>(head);
    auto* column = new QVBoxLayout;
    row->addLayout(column, 1);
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
    m_actions = new ActionBar(theme, head);
    row->addWidget(m_actions, 0, Qt::AlignTop);
    return head;
}

QWidget* RunPage::makeCleanup()
{
    auto* card = new Card(m_context.theme, tr("Cleanup tasks"), this);
    m_obligations = new KeyValueList(m_context.theme, card);
    m_obligations->setObjectName(QStringLiteral("runObligations"));
    card->add(m_obligations);
    m_restored = new QPushButton(tr("Mark cleanup as completed…"), card);
    m_restored->setObjectName(QStringLiteral("restoredButton"));
    m_restored->setAccessibleDescription(
        tr("Confirm that you have completed the pending cleanup tasks manually"));
    connect(m_restored, &QPushButton::clicked, this, &RunPage::confirmRestored);
    card->content()->addWidget(m_restored, 0, Qt::AlignLeft);
    card->hide();
    return card;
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
    if (m_restored->isVisibleTo(this)) {
        m_restored->setFocus();
    } else if (auto* details = findChild<QPushButton*>(QStringLiteral("runDetailsFold"))) {
        details->setChecked(true);
        details->setFocus();
    }
}

void RunPage::refresh()
{
    const auto view = m_run ? m_context.runs.view(*m_run) : nullptr;
    if (view == nullptr) {
        return;
    }
    const TimePoint now = m_context.clock.now();
    m_title->setText(runTitleText(*view));
    m_meta->setText(runStateText(*view, now));
    m_meta->setVisible(!m_meta->text().isEmpty());
    refreshAttention(*view);
    m_guided->showRun(*view);
    m_progress->showRun(view);
    if (const auto details = runDetails(*view, now); details != m_details->items()) {
        m_details->setItems(details);
    }
    refreshCleanup(*view);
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

BarActions RunPage::offeredActions(const run::RunView& view, const service::StopAdvice& advice)
{
    using enum BarAction::Rank;
    BarActions actions;
    for (const run::CommandOffer& each : view.offers) {
        const bool isUsual = view.attention ? each.command == advice.command
                                            : each.command == run::RunCommand::Pause
                                                  || each.command == run::RunCommand::Resume;
        const BarAction::Rank usual =
            advice.way == service::StopAdvice::Way::Command ? Primary : Beside;
        actions.push_back({QLatin1String("offer-") + run::toString(each.command),
                           each.title.translated(), [this, each] { offer(each); },
                           isUsual ? usual : More, each.consequence.translated()});
    }
    return actions;
}

BarActions RunPage::actionsOf(const run::RunView& view, const service::StopAdvice& advice)
{
    using enum BarAction::Rank;
    using Way = service::StopAdvice::Way;
    BarActions actions = offeredActions(view, advice);
    const bool isLatest = m_context.clusters.service(view.cluster.id) != nullptr
                          && !isAnotherRunActive(m_context, view);
    const bool hasEnded = run::isEnded(view.phase);
    const bool isGivenUp =
        isLatest && (view.phase == run::RunPhase::Failed || view.phase == run::RunPhase::Cancelled);
    if (isLatest && service::offersRollback(m_context.upgrades, view)
        && service::hasRollbackProcedure(m_context.upgrades, view)) {
        const bool isLikely = view.phase != run::RunPhase::Succeeded && canRollBack(view);
        actions.push_back({QStringLiteral("rollBackRunButton"), tr("Roll back…"),
                           [this] { Q_EMIT rollbackRequested(); },
                           advice.way == Way::RollBack ? Primary
                           : isLikely                  ? Beside
                                                       : More,
                           tr("Shows the plan for going back to the former version. Nothing "
                              "changes until you start it")});
    }
    if (canEndAndPlan(view) || isGivenUp) {
        actions.push_back({QStringLiteral("planAgainButton"),
                           hasEnded ? tr("Plan again…") : tr("End and plan again…"),
                           [this] { planAgain(); },
                           advice.way == Way::PlanAgain ? Primary
                           : hasEnded                   ? Beside
                                                        : More});
    }
    if (!service::overdueText(view, m_context.clock.now()).isEmpty()) {
        actions.push_back({QStringLiteral("showOutputButton"), tr("Show output"),
                           [this] { m_progress->showSteps(); }, Primary});
    }
    if (!view.isHandedOver && m_context.runs.canHandOver(view.id)) {
        actions.push_back({QStringLiteral("handOverButton"), tr("Hand over…"),
                           [this] { askToHandOver(m_context, *m_run, this); }});
    }
    actions.push_back({QStringLiteral("allRunsButton"), tr("Updates and all runs"),
                       [this] { Q_EMIT closed(); }, hasEnded ? Beside : More});
    if (hasEnded || view.phase == run::RunPhase::Paused) {
        actions.push_back({QStringLiteral("saveReportButton"), tr("Save report…"),
                           [this] { saveReport(m_context, *m_run, this); },
                           hasEnded ? Beside : More});
    }
    return actions;
}

void RunPage::refreshAttention(const run::RunView& view)
{
    const auto* cluster = m_context.clusters.service(view.cluster.id);
    const TimePoint now = m_context.clock.now();
    const run::StopCause cause = run::stopCauseOf(view);
    const service::StopAdvice advice =
        service::adviceOnStop(view, cause, view.attention && canRollBack(view));
    const ProblemCard::Content content =
        run::isEnded(view.phase) ? resultCard(view, isAnotherRunActive(m_context, view), now)
        : view.attention         ? stopCard(view, cause, advice.text,
                                    cluster != nullptr ? cluster->status().get() : nullptr, now)
                                 : waitCard(view, now);
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    const BarActions actions = actionsOf(view, advice);
    if (hadFocus
        && content.title.isEmpty() != m_attention->isHidden()) { // its button is about to go
        takeFocus();
    }
    m_attention->setContent(content, content.title.isEmpty() ? BarActions() : actions);
    m_actions->setActions(content.title.isEmpty() ? actions : BarActions());
}

/// Reads the stored plan, so it is asked only once for each place at which a run stops.
bool RunPage::canRollBack(const run::RunView& view)
{
    const std::tuple at(view.id, view.phase, view.stepNumber);
    if (std::exchange(m_rollbackJudgedAt, at) != at) {
        m_canRollBack = service::canRollBack(m_context.runs, m_context.upgrades, view);
    }
    return m_canRollBack;
}

/// While a run is active, it does these itself.
void RunPage::refreshCleanup(const run::RunView& view)
{
    if (const auto items = cleanupItems(view); items != m_obligations->items()) {
        m_obligations->setItems(items);
    }
    m_obligations->parentWidget()->setVisible(run::isEnded(view.phase)
                                              && !service::openTitles(view).isEmpty());
}

void RunPage::offer(const run::CommandOffer& chosen)
{
    const auto view = m_run ? m_context.runs.view(*m_run) : nullptr;
    if (view == nullptr) {
        return;
    }
    // Outside a guided step, "done" overrules a failure or a doubt.
    const bool isGuided = run::reasonOf(view->attention) == run::PauseReason::Manual;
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
         .action = chosen.command == run::RunCommand::SkipStep ? tr("Continue")
                                                               : chosen.title.translated(),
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
