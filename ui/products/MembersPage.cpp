// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/MembersPage.h"

#include "core/domain/SshHost.h"
#include "core/quorum/Standing.h"
#include "core/service/change/ProductChanges.h"
#include "core/service/cluster/CheckVerdict.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/CheckFindings.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/Outcome.h"

#include <QPushButton>

#include <algorithm>

namespace quorate::ui {
namespace {

using MemberColumn = Column<MemberRow>;

MemberColumn memberColumn(const char* id, const QString& title, QString MemberRow::*field)
{
    MemberColumn column;
    column.info.id = QString::fromLatin1(id);
    column.info.title = title;
    column.text = [field](const MemberRow& row) { return row.*field; };
    return column;
}

MemberRow rowOf(const quorum::VoterVerdict& voter, bool isLeader, const AvailabilityRules& rules)
{
    MemberRow row{.id = voter.node.value,
                  .name = voter.name.isEmpty() ? voter.node.value : voter.name,
                  .role = isLeader ? Text(leaderWord(rules)).capitalized().translated()
                          : ownerRule(rules) != nullptr ? MembersPage::tr("Member")
                          : voter.isCounted             ? MembersPage::tr("Voter")
                                                        : MembersPage::tr("Non-voter"),
                  .note = voter.text.translated(),
                  .isMember = true};
    switch (voter.state) {
    case quorum::VoterState::Ready:
        row.state = MembersPage::tr("Ready");
        row.tone = Tone::Ok;
        row.glyph = Glyph::Check;
        break;
    case quorum::VoterState::Down:
        row.state = MembersPage::tr("Down");
        row.tone = Tone::Bad;
        row.glyph = Glyph::Cross;
        break;
    case quorum::VoterState::Unknown:
        row.state = MembersPage::tr("Unknown");
        row.tone = Tone::Unknown;
        row.glyph = Glyph::Ring;
        break;
    }
    return row;
}

MemberRow withProblem(MemberRow row, const quorum::Assessment& assessment)
{
    const auto& problems = assessment.service.problems;
    const auto found = std::ranges::find(problems, NodeId{row.id}, &quorum::Problem::node);
    if (found != problems.end() && row.tone == Tone::Ok) {
        row.state = MembersPage::tr("Degraded");
        row.note = found->text.translated();
        row.tone = Tone::Warn;
        row.glyph = Glyph::Triangle;
    }
    return row;
}

MemberRow rowOf(const quorum::Candidate& candidate, bool wasMember)
{
    const bool isSame = candidate.sameProducts.value_or(true);
    MemberRow row{.id = candidate.id.value,
                  .name = candidate.name,
                  .role = MembersPage::tr("Not a member"),
                  .state =
                      candidate.ready ? MembersPage::tr("Can join") : MembersPage::tr("Not ready"),
                  .note = candidate.address,
                  .tone = Tone::Warn,
                  .glyph = Glyph::Triangle};
    if (candidate.learns) {
        row.note = MembersPage::tr("Learner: it does not vote yet");
    } else if (wasMember) {
        row.state = MembersPage::tr("Removed");
        row.note = MembersPage::tr("Reset it before it rejoins. Quorate cannot verify the reset");
        return row;
    } else if (!candidate.ready) {
        row.note =
            MembersPage::tr(
                "Check its connection (%1). If it was a member, reset it before you start it")
                .arg(candidate.address);
    } else if (!isSame) {
        row.state = MembersPage::tr("Out of sync");
        row.note = MembersPage::tr(
            "Its products or version differ. Quorate lists the differences before it joins");
    }
    if (candidate.ready && isSame) {
        row.tone = Tone::Muted;
        row.glyph = Glyph::Plus;
    }
    return row;
}

/// A learner can be removed, unless it is waiting to be promoted.
MemberRow rowOf(const quorum::Learner& learner, bool isCandidate)
{
    MemberRow row{.id = learner.id.value,
                  .name = learner.name,
                  .role = MembersPage::tr("Learner"),
                  .state = MembersPage::tr("Joining"),
                  .note = MembersPage::tr("Receiving the cluster's data; it does not vote yet"),
                  .tone = Tone::Accent,
                  .glyph = Glyph::Ring,
                  .isMember = learner.isDown || !isCandidate};
    if (learner.isSilent) {
        row.state = MembersPage::tr("Unreachable");
        row.note = MembersPage::tr(
            "It has not finished joining. Check its power and network, or replace it");
        row.tone = Tone::Bad;
        row.glyph = Glyph::Cross;
    }
    return row;
}

KeyValueItem itemOf(const quorum::MemberCheck& check)
{
    const QString title = check.title.translated();
    const QString text = check.text.translated();
    switch (check.verdict) {
    case quorum::Verdict::Yes: return {title, text, TextStyle::Body, Tone::Plain, Glyph::Check};
    case quorum::Verdict::No: return {title, text, TextStyle::Body, Tone::Bad, Glyph::Cross};
    case quorum::Verdict::Unknown: break;
    }
    return {title, text, TextStyle::Body, Tone::Warn, Glyph::Triangle};
}

/// True if the newcomer must be compared with the members before it can join.
bool isOutOfSync(const service::MemberWish& wish)
{
    return wish.newcomer && !wish.newcomer->sameProducts.value_or(true);
}

bool isAllowedAfterSync(service::MemberWish wish, const service::ClusterStatus& status)
{
    wish.newcomer->sameProducts = true;
    return service::forecastOf(wish, status).refusal().isEmpty();
}

} // namespace

MembersPage::MembersPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_candidates(*this, context.clock, service::memberCandidates, [this] { showMembers(); })
{
    const Theme& theme = context.theme;
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    column->addWidget(makeButtons());
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("membersNotice"));
    column->addWidget(m_notice);
    std::vector<MemberColumn> columns;
    columns.push_back(memberColumn("name", tr("Node"), &MemberRow::name));
    columns.push_back(memberColumn("role", tr("Role"), &MemberRow::role));
    columns.push_back(memberColumn("state", tr("State"), &MemberRow::state));
    columns.back().tone = [](const MemberRow& row) { return row.tone; };
    columns.back().glyph = [](const MemberRow& row) { return row.glyph; };
    columns.push_back(memberColumn("note", tr("Details"), &MemberRow::note));
    columns.back().info.stretch = true;
    m_model = new SnapshotTableModel<MemberRow>(
        std::move(columns), [](const MemberRow& row) { return row.id; }, this);
    auto* card = new Card(theme, tr("Members and available nodes"), this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("memberTable"));
    m_table->setAccessibleName(tr("Members"));
    m_table->setTable(m_model);
    m_table->setEmptyText(tr("No members to show."), tr("They appear when a node responds."));
    card->add(m_table, 1);
    column->addWidget(card, 1);
    column->addWidget(makeForecast());
    connect(m_table, &TableView::selectedIdsChanged, this, &MembersPage::showForecast);
    connect(m_notice, &NoticeBar::actionChosen, this, [this] {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
        askFor(m_postponed);
    });
}

QWidget* MembersPage::makeButtons()
{
    auto* bar = new QWidget(this);
    auto* row = flushLayout<QHBoxLayout>(bar, m_context.theme.px(8));
    row->addStretch(1);
    const auto add = [bar, row](const QString& words, const char* name) {
        auto* button = new QPushButton(words, bar);
        button->setObjectName(QString::fromLatin1(name));
        row->addWidget(button);
        return button;
    };
    m_reinitialise = add(tr("Reinitialise…"), "reinitialiseMemberButton");
    m_replace = add(tr("Replace…"), "replaceMemberButton");
    m_remove = add(tr("Remove…"), "removeMemberButton");
    m_join = add(tr("Add to cluster…"), "joinMemberButton");
    connect(m_reinitialise, &QPushButton::clicked, this,
            [this] { reinitialise(NodeId{m_table->chosenId()}); });
    connect(m_join, &QPushButton::clicked, this,
            [this] { service::memberOffers(*cluster()).addsHosts ? askHost({}) : askFor(wish()); });
    connect(m_remove, &QPushButton::clicked, this, [this] { askFor(wish()); });
    connect(m_replace, &QPushButton::clicked, this, &MembersPage::askReplacement);
    return bar;
}

void MembersPage::reinitialise(const NodeId& member)
{
    m_table->selectId(member.value);
    askFor({member, service::hostCandidate(member.value)});
}

QWidget* MembersPage::makeForecast()
{
    auto* card = new Card(m_context.theme, tr("Impact"), this);
    m_hint = new TextLabel(m_context.theme, TextStyle::Body, QString(), card, Tone::Muted);
    m_hint->setWordWrap(true);
    card->add(m_hint);
    m_moments = new KeyValueList(m_context.theme, card);
    m_moments->setObjectName(QStringLiteral("memberMoments"));
    card->add(m_moments);
    return card;
}

void MembersPage::refresh()
{
    m_candidates.keepUp(cluster());
    showMembers();
}

std::vector<quorum::Candidate> MembersPage::candidates() const
{
    return m_candidates.value().value_or(Candidates{});
}

void MembersPage::showMembers()
{
    std::vector<MemberRow> rows;
    const auto add = [&rows](MemberRow row) {
        if (std::ranges::count(rows, row.id, &MemberRow::id) == 0) {
            rows.push_back(std::move(row));
        }
    };
    if (cluster() != nullptr) {
        const service::StatusPtr status = cluster()->status();
        for (const quorum::VoterVerdict& voter : status->assessment.verdicts) {
            add(withProblem(
                rowOf(voter, voter.node == status->assessment.leader, status->identity.rules),
                status->assessment));
            m_seenAsVoters.insert(voter.node);
        }
        for (const auto& learner : quorum::learnersOf(*status->snapshot, status->assessment)) {
            add(rowOf(learner, std::ranges::any_of(candidates(), [&learner](const auto& each) {
                          return each.id == learner.id && each.learns;
                      })));
        }
        for (const quorum::Candidate& candidate : candidates()) {
            MemberRow row = rowOf(candidate, m_seenAsVoters.contains(candidate.id));
            if (m_candidates.error()) { // the list is from an earlier poll
                row.state = tr("Unknown");
                row.tone = Tone::Unknown;
                row.glyph = Glyph::Ring;
            }
            add(std::move(row));
        }
    }
    m_model->setRows(std::move(rows));
    showForecast();
}

service::MemberWish MembersPage::wish() const
{
    const MemberRow* row = m_model->find(m_table->chosenId());
    if (row == nullptr) {
        return {};
    }
    if (row->isMember) {
        return {.leaving = NodeId{row->id}};
    }
    const Candidates all = candidates();
    const auto found = std::ranges::find(all, NodeId{row->id}, &quorum::Candidate::id);
    return found == all.end() ? service::MemberWish{} : service::MemberWish{.newcomer = *found};
}

void MembersPage::showForecast()
{
    const auto offers =
        cluster() != nullptr ? service::memberOffers(*cluster()) : service::MemberOffers{};
    service::MemberWish wanted = wish();
    wanted.staysMember = wanted.leaving && offers.reinitialises && !offers.removes;
    const bool mayWrite = cluster() != nullptr && !cluster()->status()->readOnly;
    std::vector<KeyValueItem> moments;
    bool allowed = false;
    if (wanted.leaving || wanted.newcomer) {
        const auto forecast = service::forecastOf(wanted, *cluster()->status());
        allowed = forecast.refusal().isEmpty();
        for (const quorum::MemberMoment& moment : forecast.moments) {
            moments.push_back({moment.when.translated(), moment.sentence.translated(),
                               TextStyle::Body, moment.margin() < 0 ? Tone::Bad : Tone::Plain});
        }
        std::ranges::transform(forecast.checks, std::back_inserter(moments), itemOf);
    } else if (!offers.howToBringOne.isEmpty()) {
        moments.push_back({tr("To add a node"), offers.howToBringOne.translated()});
    }
    m_hint->setText(offers.removes ? tr("Select a node to see the impact of removing or adding it.")
                                   : tr("Select a node to see whether it can be reinitialised."));
    m_hint->setVisible(!wanted.leaving && !wanted.newcomer);
    m_moments->setItems(moments);
    m_join->setEnabled(
        mayWrite && (offers.addsHosts || ((allowed || isOutOfSync(wanted)) && wanted.newcomer)));
    m_remove->setEnabled(mayWrite && allowed && wanted.leaving);
    m_replace->setEnabled(mayWrite && wanted.leaving
                          && (offers.addsHosts || !candidates().empty()));
    m_reinitialise->setEnabled(mayWrite && allowed && wanted.leaving);
    m_reinitialise->setVisible(offers.reinitialises);
    for (QPushButton* button : {m_join, m_remove, m_replace}) {
        button->setVisible(offers.removes);
    }
}

void MembersPage::askHost(const std::optional<NodeId>& leaving)
{
    m_context.dialogs.askText(
        {.title = leaving ? tr("Replace %1").arg(leaving->value) : tr("Add to cluster"),
         .label = tr("New host, as you would give it to ssh"),
         .action = tr("Next"),
         .problem =
             [](const QString& text) {
                 const auto host = nodeOfHost(text);
                 return host ? QString() : host.error().cure.translated();
             }},
        [guard = QPointer(this), leaving](const QString& host) {
            if (guard && !host.isEmpty()) {
                guard->askFor({leaving, service::hostCandidate(host)});
            }
        });
}

void MembersPage::askReplacement()
{
    if (service::memberOffers(*cluster()).addsHosts) {
        askHost(wish().leaving);
        return;
    }
    QStringList names;
    for (const quorum::Candidate& candidate : candidates()) {
        names.append(candidate.address.isEmpty()
                         ? candidate.name
                         : QStringLiteral("%1 (%2)").arg(candidate.name, candidate.address));
    }
    const service::MemberWish wanted = wish();
    m_context.dialogs.choose(
        {.title = tr("Replace %1").arg(m_model->find(m_table->chosenId())->name),
         .text = tr("Select the node that will take its place."),
         .options = names,
         .action = tr("Next")},
        [guard = QPointer(this), wanted, all = candidates()](int option) {
            if (guard && option >= 0) {
                guard->askFor({wanted.leaving, all[static_cast<std::size_t>(option)]});
            }
        });
}

void MembersPage::askFor(const service::MemberWish& wish)
{
    if (cluster() == nullptr) {
        return;
    }
    if (!isOutOfSync(wish) || !isAllowedAfterSync(wish, *cluster()->status())) {
        confirm(wish);
        return;
    }
    deliver(service::checkNewcomer(*cluster(), wish.newcomer->id,
                                   service::activationFolder(m_context.home)),
            this,
            [this, wish, leaving = wish.leaving](const Result<service::NewcomerCheck>& check) {
                if (!check) {
                    m_notice->setError(check.error());
                } else if (isPutAside(*this)) {
                    postpone(wish);
                } else if (check->fix.steps.empty()) {
                    confirm({leaving, check->newcomer});
                } else {
                    offerSync({leaving, check->newcomer}, check->fix);
                }
            });
}

/// The question waits until the user is back on this cluster.
void MembersPage::postpone(const service::MemberWish& wish)
{
    m_postponed = wish;
    m_notice->setNotice(Glyph::Pause, Tone::Plain,
                        tr("The checks ended while another page was shown. No changes were made."),
                        tr("Continue…"));
}

void MembersPage::offerSync(const service::MemberWish& wish, service::Change fix)
{
    const QString name = wish.newcomer->name;
    fix.consequence = Text::sentences(
        {Text::tr("%1 cannot join: %2").arg(name, wish.newcomer->difference), fix.consequence});
    askChange(m_context, this, {cluster()->status()->identity.id, fix, tr("Sync products")},
              [this, wish, name, title = fix.title](const Result<int>& done) {
                  m_candidates.askSoon();
                  if (!done) {
                      showOutcome(*m_notice, title, done);
                      return;
                  }
                  m_postponed = wish;
                  m_notice->setNotice(
                      Glyph::Check, Tone::Ok,
                      tr("The products were synced to %1. It is not a member yet.").arg(name),
                      wish.leaving ? tr("Continue replacement…") : tr("Add to cluster…"));
              });
}

void MembersPage::askOverrides(const service::MemberWish& wish, const service::CheckResults& checks)
{
    ui::askOverrides(m_context.dialogs, checks,
                     [guard = QPointer(this), wish](const QStringList& overrides) {
                         if (guard) {
                             service::MemberWish again = wish;
                             again.overrides += overrides;
                             guard->confirm(again);
                         }
                     });
}

void MembersPage::confirm(const service::MemberWish& wish)
{
    const QString action = wish.reinitialises() ? tr("Reinitialise")
                           : !wish.newcomer     ? tr("Remove")
                           : wish.leaving       ? tr("Replace")
                                                : tr("Add to cluster");
    if (wish.newcomer && wish.newcomer->isHost) {
        m_notice->setNotice(Glyph::Ring, Tone::Plain, tr("Checking %1…").arg(wish.newcomer->name));
    }
    deliver(service::prepareWish(*cluster(), wish), this,
            [this, action, wish](const Result<service::MemberWish>& checked) {
                if (!checked) {
                    m_notice->setError(checked.error());
                    return;
                }
                if (isPutAside(*this)) {
                    postpone(wish);
                    return;
                }
                if (const auto allowed = service::checksAllow(checked->checks); !allowed) {
                    m_notice->setError(allowed.error());
                    askOverrides(wish, checked->checks);
                    return;
                }
                auto change = service::changeMembers(*checked, *cluster());
                if (checked->newcomer && !checked->newcomer->isHost
                    && m_seenAsVoters.contains(checked->newcomer->id)) {
                    change.risks.append(Text::tr("%1 was a member and must be reset before it "
                                                 "rejoins. Quorate cannot verify the reset.")
                                            .arg(checked->newcomer->name));
                }
                m_notice->setNotice(Glyph::None, Tone::Plain, {});
                askChange(m_context, this, {cluster()->status()->identity.id, change, action},
                          [this, title = change.title](const Result<int>& done) {
                              showOutcome(*m_notice, title, done);
                              m_candidates.askSoon();
                          });
            });
}

} // namespace quorate::ui
