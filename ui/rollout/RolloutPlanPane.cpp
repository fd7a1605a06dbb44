// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/rollout/RolloutPlanPane.h"

#include "core/base/Clock.h"
#include "core/procedure/plan/PlanSummary.h"
#include "core/service/work/PlanSynopsis.h"
#include "ui/cluster/RolloutLinks.h"
#include "ui/common/Format.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Fold.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/TickRow.h"
#include "ui/rollout/WaveCards.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <ranges>

namespace quorate::ui {
namespace {

Text productionWord() { return Text::tr("production"); }

bool reachesProduction(const rollout::Rollout& rollout)
{
    return std::ranges::contains(rollout.waves, Environment::Production,
                                 &rollout::Wave::environment);
}

bool changesHosts(const rollout::Rollout& rollout)
{
    return std::ranges::any_of(rollout.waves, [](const rollout::Wave& wave) {
        return std::ranges::any_of(wave.members,
                                   [](const rollout::Member& each) { return !each.hosts.empty(); });
    });
}

/// By ID, a line for each cluster that has the warning.
std::map<QString, QStringList> warningLines(const rollout::Rollout& rollout, bool needConsent)
{
    std::map<QString, QStringList> lines;
    const auto add = [&](const QString& name, const std::vector<rollout::Warning>& warnings) {
        for (const rollout::Warning& warning : warnings) {
            if (warning.needsConsent == needConsent) {
                lines[warning.id] << Text::join({name, warning.text}, ": ").translated();
            }
        }
    };
    add({}, rollout.warnings);
    for (const rollout::Wave& wave : rollout.waves) {
        for (const rollout::Member& member : wave.members) {
            add(member.name, member.warnings);
        }
    }
    return lines;
}

/// One line for all the clusters that have the warning. Empty if they differ in it.
QString briefWarning(const service::RolloutPlan& planned, const QString& id, TimePoint now)
{
    QStringList names;
    QStringList lines;
    for (const rollout::Member& member : planned.rollout.waves
                                             | std::views::transform(&rollout::Wave::members)
                                             | std::views::join) {
        const auto warning = std::ranges::find(member.warnings, id, &rollout::Warning::id);
        const auto plan = planned.plans.find(member.cluster);
        if (warning != member.warnings.end() && plan != planned.plans.end()) {
            names << member.name;
            lines << service::consentLine({.id = id, .text = warning->text}, plan->second, nullptr,
                                          now)
                         .translated();
        }
    }
    lines.removeDuplicates();
    return lines.size() == 1 ? Text::join({Text::list(names), lines.first()}, ": ").translated()
                             : QString();
}

KeyValueItem planOfMember(const service::RolloutPlan& planned, const rollout::Member& member)
{
    TextList lines{rollout::stateText(member)};
    if (const auto plan = planned.plans.find(member.cluster); plan != planned.plans.end()) {
        const procedure::PlanSummary summary = procedure::summarise(plan->second);
        const auto labelled = [](const Text& pattern, const TextList& facts) {
            const Text said = Text::sentences(facts);
            return said.isEmpty() ? said : pattern.arg(said);
        };
        lines = {summary.synopsis.title,
                 labelled(Text::tr("Order: %1"), {summary.order}),
                 labelled(Text::tr("Users: %1"), {summary.users}),
                 labelled(Text::tr("If it fails: %1"), {summary.ifItFails}),
                 labelled(Text::tr("Risks: %1"), summary.risks),
                 labelled(Text::tr("Left out: %1"), summary.leftOut)};
    }
    return {rollout::nameOf(member).translated(), Text::join(lines, "\n").translated()};
}

} // namespace

RolloutPlanPane::RolloutPlanPane(const UiContext& context, QWidget* parent)
    : WavesPane(context, "rolloutPlanHeadline", parent)
{
    const Theme& theme = context.theme;
    m_blockers = addList("rolloutBlockers", tr("Resolve this first"));
    m_column->addWidget(m_waves);
    m_consents = new Card(theme, {}, this);
    m_column->addWidget(m_consents);
    m_absent = addList("absentClusters", tr("Not part of this rollout"));
    addFolds();
    auto* failure = new TextLabel(
        theme, TextStyle::Body,
        tr("That cluster stops, and no further one starts. Runs under way finish, and nothing is "
           "rolled back. The rollout "
           "alerts you and waits. A crash, restart or outage in a soak time halts it too."),
        this);
    failure->setWordWrap(true);
    addFolded("rolloutFailureFold", tr("If something fails"), failure)
        ->setHint(tr("That cluster stops, and no further one starts."));
    m_plans = new KeyValueList(theme, this);
    m_plans->setObjectName(u"memberPlans"_s);
    addFolded("rolloutPlansFold", tr("Each cluster's plan"), m_plans);
    layout()->addWidget(makeFooter());

    connect(m_waves, &WaveCards::clusterTicked, this, &RolloutPlanPane::takePart);
    connect(m_absent, &AttentionList::actionChosen, this,
            [this](const QString& id) { takePart(ClusterId{id}, true); });
    connect(m_waves, &WaveCards::soakChosen, this, [this](Environment wave, Millis soak) {
        m_soaks[wave] = soak;
        refresh();
    });
    connect(m_waves, &WaveCards::approvalTicked, this, [this](Environment wave, bool isNeeded) {
        std::erase(m_request.pauseBefore, wave);
        if (isNeeded) {
            m_request.pauseBefore.push_back(wave);
        }
        refresh();
    });
}

RolloutPlanPane::~RolloutPlanPane() { m_planning.request_stop(); }

QWidget* RolloutPlanPane::makeFooter()
{
    const Theme& theme = m_context.theme;
    auto* footer = new QWidget(this);
    auto* frame = new QVBoxLayout(footer);
    frame->setContentsMargins(theme.px(20), theme.px(8), theme.px(20), theme.px(12));
    auto* row = new FlowLayout(theme.px(8));
    frame->addLayout(row);
    auto* back = new QPushButton(tr("Back"), footer);
    back->setObjectName(u"rolloutBackButton"_s);
    back->setToolTip(tr("Discards this plan"));
    m_ticket = new QLineEdit(footer);
    m_ticket->setObjectName(u"rolloutTicketEdit"_s);
    m_ticket->setAccessibleName(tr("Ticket"));
    m_ticket->setPlaceholderText(tr("Ticket (optional)"));
    m_ticket->setMaxLength(procedure::kTicketMax);
    const QString demand = tr("Type \"%1\" to confirm").arg(productionWord().translated());
    m_demand = new TextLabel(theme, TextStyle::Body, demand, footer);
    m_word = new QLineEdit(footer);
    m_word->setObjectName(u"rolloutConsentEdit"_s);
    m_word->setAccessibleName(demand);
    m_start = new QPushButton(tr("Start rollout"), footer);
    m_start->setObjectName(u"startRolloutButton"_s);
    m_start->setProperty("kind", u"primary"_s);
    row->addWidget(back);
    row->addWidget(m_ticket);
    row->addStretch();
    for (QWidget* part : QWidgetList{m_demand, m_word, m_start}) {
        row->addWidget(part);
    }
    connect(back, &QPushButton::clicked, this, [this] { leave(u"page:updatesPane"_s); });
    connect(m_word, &QLineEdit::textChanged, this, &RolloutPlanPane::refresh);
    connect(m_word, &QLineEdit::returnPressed, m_start, &QPushButton::click);
    connect(m_start, &QPushButton::clicked, this, &RolloutPlanPane::start);
    return footer;
}

void RolloutPlanPane::begin(const rollout::Request& request)
{
    m_hasDraft = true;
    m_request = request;
    m_request.soak = request.defaultSoak();
    m_request.pauseBefore = {Environment::Production};
    m_soaks.clear();
    m_plan = {};
    m_ticket->clear();
    m_headline->setFocus();
    plan();
}

void RolloutPlanPane::takePart(const ClusterId& cluster, bool takesPart)
{
    std::erase(m_request.leftOut, cluster);
    if (!takesPart) {
        m_request.leftOut.push_back(cluster);
    }
    plan();
}

void RolloutPlanPane::plan()
{
    std::exchange(m_planning, {}).request_stop();
    m_problem.reset();
    m_progress = Text();
    m_word->clear(); // it was given for the previous plan
    showPlan();
    const std::stop_token stop = m_planning.get_token();
    const auto tell = [self = QPointer(this), stop](const Text& text) {
        if (self && !stop.stop_requested() && self->m_progress) {
            self->m_progress = text;
            self->refresh();
        }
    };
    deliver(m_context.rollouts->plan(m_request, service::Channel::Window, tell, stop), this,
            [this, stop](const Result<service::RolloutPlan>& planned) {
                if (!stop.stop_requested()) {
                    onPlanned(planned);
                }
            });
}

void RolloutPlanPane::onPlanned(const Result<service::RolloutPlan>& planned)
{
    m_progress.reset();
    if (planned) {
        m_plan = *planned;
    } else {
        m_problem = planned.error();
    }
    const QPointer<QWidget> focused = window()->focusWidget();
    const bool wasHere = isAncestorOf(focused);
    showPlan();
    if (isVisible() && wasHere && (focused == m_headline || !focused->isVisible())) {
        focusFirstAnswer();
    }
}

void RolloutPlanPane::focusFirstAnswer()
{
    const auto open =
        std::ranges::find_if(m_ticks, [](const Tick& tick) { return !tick.box->isChecked(); });
    if (open != m_ticks.end()) {
        open->box->setFocus();
    } else if (m_word->isVisible() && m_word->isEnabled()) {
        m_word->setFocus();
    } else {
        m_headline->setFocus();
    }
}

void RolloutPlanPane::showPlan()
{
    std::vector<AttentionItem> blockers;
    for (const Error& error : m_problem ? std::vector{*m_problem} : m_plan.rollout.blockers) {
        const Text what = Text::join(error.context + TextList{error.message}, ": ");
        blockers.push_back({error.code, Glyph::Cross, Tone::Bad,
                            Text::sentences({what, error.cure}).translated()});
    }
    m_blockers->setItems(blockers);
    m_blockers->parentWidget()->setVisible(!blockers.empty());
    std::vector<AttentionItem> absent;
    for (const rollout::Absentee& each : m_plan.rollout.absent) {
        const bool canReturn = std::ranges::contains(m_plan.rollout.request.leftOut, each.cluster);
        absent.push_back({each.cluster.value, Glyph::Minus, Tone::Muted,
                          Text::join({each.name, each.reason}, ": ").translated(),
                          canReturn ? tr("Include") : QString()});
    }
    m_absent->setItems(absent);
    m_absent->parentWidget()->setVisible(!absent.empty());
    std::vector<KeyValueItem> plans;
    for (const rollout::Wave& wave : m_plan.rollout.waves) {
        for (const rollout::Member& member : wave.members) {
            plans.push_back(planOfMember(m_plan, member));
        }
    }
    m_plans->setItems(plans);
    showContents(m_plan.rollout);
    showConsents();
    refresh();
}

/// A tick outlasts a new plan only if its text has stayed the same.
void RolloutPlanPane::showConsents()
{
    const Theme& theme = m_context.theme;
    const std::vector<Tick> before = std::exchange(m_ticks, {});
    discardWidgets(*m_consents->content());
    for (const auto& [id, lines] : warningLines(m_plan.rollout, true)) {
        const QString text = lines.join(u'\n');
        const QString brief = briefWarning(m_plan, id, m_context.clock.now());
        auto* row = brief.isEmpty() || sentences({brief}) == sentences({text})
                        ? new TickRow(theme, text, m_consents)
                        : new TickRow(theme, brief, m_consents, text);
        const auto same = std::ranges::find(before, text, &Tick::text);
        row->box()->setObjectName(u"accept-"_s + id);
        row->box()->setChecked(same != before.end() && same->box->isChecked());
        connect(row->box(), &QCheckBox::toggled, this, &RolloutPlanPane::refresh);
        m_consents->add(row);
        row->show(); // at once, so that it can take the focus
        m_ticks.push_back({id, text, row->box()});
    }
    for (const auto& [id, lines] : warningLines(m_plan.rollout, false)) {
        auto* note = new TextLabel(theme, TextStyle::Body, lines.join(u'\n'), this);
        note->setWordWrap(true);
        m_consents->add(note);
    }
    m_consents->setTitle(m_ticks.empty() ? QString() : tr("Accept before you start"));
    m_consents->setVisible(!m_consents->content()->isEmpty());
}

rollout::Rollout RolloutPlanPane::draft() const
{
    rollout::Rollout chosen = m_plan.rollout;
    chosen.request.ticket = m_ticket->text().trimmed();
    chosen.request.leftOut = m_request.leftOut;
    chosen.request.pauseBefore.clear();
    for (rollout::Wave& wave : chosen.waves) {
        const bool isFirst = &wave == &chosen.waves.front();
        wave.needsApproval = std::ranges::contains(m_request.pauseBefore, wave.environment)
                             && (!isFirst || wave.environment == Environment::Production);
        if (wave.needsApproval) {
            chosen.request.pauseBefore.push_back(wave.environment);
        }
        if (m_soaks.contains(wave.environment) && &wave != &chosen.waves.back()) {
            wave.soak = m_soaks.at(wave.environment);
        }
    }
    return chosen;
}

QStringList RolloutPlanPane::accepted() const
{
    QStringList ids;
    for (const Tick& tick : m_ticks) {
        if (tick.box->isChecked()) {
            ids << tick.id;
        }
    }
    return ids;
}

QString RolloutPlanPane::whyNotStartable() const
{
    if (m_progress || m_problem) {
        return tr("There is no plan yet");
    }
    if (std::ssize(m_ticks) > accepted().size()) {
        return tr("Accept each warning first");
    }
    const auto confirmed =
        rollout::confirm(draft(), accepted(), m_context.userName, m_context.clock.now());
    if (!confirmed) {
        return confirmed.error().message.translated();
    }
    if (!changesHosts(m_plan.rollout)) {
        return tr("There is nothing to do");
    }
    const QStringList words{productionWord().translated(), productionWord().english()};
    if (reachesProduction(m_plan.rollout)
        && !words.contains(m_word->text().trimmed(), Qt::CaseInsensitive)) {
        return m_word->accessibleName();
    }
    return {};
}

void RolloutPlanPane::refresh()
{
    if (!m_hasDraft) {
        return;
    }
    const rollout::Rollout shown = draft();
    const rollout::Windows windows = m_context.rollouts->windows();
    showTitle(tr("Updates"),
              shown.waves.empty() ? tr("Rollout") : rollout::titleOf(shown).translated());
    m_waves->showWaves(shown, windows);
    if (m_progress) {
        m_headline->setContent(
            {Glyph::Turning, Tone::Accent, tr("Planning the rollout…"), m_progress->translated()});
    } else if (m_problem) {
        m_headline->setContent({Glyph::Cross, Tone::Bad, tr("This rollout cannot be planned.")});
    } else {
        showVerdict(shown, windows);
    }
    const bool isBlocked = !m_progress && !m_blockers->items().empty();
    m_headline->setActions(
        {{u"replanButton"_s, tr("Check again"), [this] { plan(); },
          isBlocked ? BarAction::Rank::Primary : BarAction::Rank::Beside,
          tr("Refreshes the indexes, and plans every cluster again"), !m_progress}});
    m_demand->setVisible(reachesProduction(shown));
    m_word->setVisible(reachesProduction(shown));
    m_word->setEnabled(!m_progress && !isBlocked);
    const QString whyNot = whyNotStartable();
    m_start->setEnabled(whyNot.isEmpty());
    m_start->setToolTip(whyNot);
}

void RolloutPlanPane::start()
{
    const auto id = procedure::checkedTicket(m_ticket->text()).and_then([this](const QString&) {
        return m_context.rollouts->start(draft(), accepted());
    });
    if (!id) {
        m_context.dialogs.showError(id.error(), [] {});
        return;
    }
    leave(kRolloutLink + id->value);
}

void RolloutPlanPane::leave(const QString& link)
{
    m_planning.request_stop();
    m_hasDraft = false;
    m_start->setEnabled(false);
    Q_EMIT linkChosen(link);
}

} // namespace quorate::ui
