// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/MembersPage.h"

#include "core/base/VisibleText.h"
#include "core/platform/feature/Members.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

Async<std::vector<quorum::Candidate>> readCandidates(service::ClusterService& cluster)
{
    return platform::askOffered<platform::Members>(
        cluster.platform(), [](platform::Members& of) { return of.candidates({}); });
}

/// Instructions for adding a node; empty if new nodes appear automatically.
QString howToBringOne(service::ClusterService& cluster)
{
    const auto members = cluster.platform().offered<platform::Members>();
    return members ? (*members)->howToBringOne() : QString();
}

using MemberColumn = Column<MemberRow>;

MemberColumn memberColumn(const char* id, const QString& title, QString MemberRow::*field)
{
    MemberColumn column;
    column.info.id = QString::fromLatin1(id);
    column.info.title = title;
    column.text = [field](const MemberRow& row) { return row.*field; };
    return column;
}

MemberRow rowOf(const quorum::VoterVerdict& voter)
{
    MemberRow row{.id = voter.node.value,
                  .name = voter.name.isEmpty() ? voter.node.value : voter.name,
                  .role = MembersPage::tr("Voter"),
                  .note = voter.text,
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

MemberRow rowOf(const quorum::Candidate& candidate)
{
    const bool fits = candidate.ready && candidate.sameProducts.value_or(true);
    return {.id = candidate.id.value,
            .name = candidate.name,
            .role = MembersPage::tr("Could join"),
            .state = candidate.ready ? MembersPage::tr("Ready") : MembersPage::tr("Not ready"),
            .note = candidate.learns ? MembersPage::tr("A learner: it does not vote yet")
                    : candidate.sameProducts.value_or(true)
                        ? candidate.address
                        : MembersPage::tr("Its products or version are different"),
            .tone = fits ? Tone::Muted : Tone::Warn,
            .glyph = fits ? Glyph::Plus : Glyph::Triangle};
}

KeyValueItem itemOf(const quorum::MemberCheck& check)
{
    switch (check.verdict) {
    case quorum::Verdict::Yes:
        return {shownWord(check.title), check.text, TextStyle::Body, Tone::Plain, Glyph::Check};
    case quorum::Verdict::No:
        return {shownWord(check.title), check.text, TextStyle::Body, Tone::Bad, Glyph::Cross};
    case quorum::Verdict::Unknown: break;
    }
    return {shownWord(check.title), check.text, TextStyle::Body, Tone::Warn, Glyph::Triangle};
}

} // namespace

MembersPage::MembersPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_candidates(*this, context.clock, readCandidates, [this] { showMembers(); })
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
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
    columns.push_back(memberColumn("note", tr("What is known"), &MemberRow::note));
    columns.back().info.stretch = true;
    m_model = new SnapshotTableModel<MemberRow>(
        std::move(columns), [](const MemberRow& row) { return row.id; }, this);
    auto* card =
        new Card(theme, tr("Members, and nodes that could join"), this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("memberTable"));
    m_table->setAccessibleName(tr("Members"));
    m_table->setTable(m_model);
    m_table->setEmptyText(tr("No member is known."), tr("They appear when a node answers."));
    card->add(m_table, 1);
    column->addWidget(card, 1);
    column->addWidget(makeForecast());
    connect(m_table, &TableView::selectedIdsChanged, this, &MembersPage::showForecast);
}

QWidget* MembersPage::makeButtons()
{
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(m_context.theme.px(8));
    row->addStretch(1);
    const auto add = [bar, row](const QString& words, const char* name) {
        auto* button = new QPushButton(words, bar);
        button->setObjectName(QString::fromLatin1(name));
        row->addWidget(button);
        return button;
    };
    m_replace = add(tr("Replace…"), "replaceMemberButton");
    m_remove = add(tr("Remove…"), "removeMemberButton");
    m_join = add(tr("Join…"), "joinMemberButton");
    connect(m_join, &QPushButton::clicked, this, [this] { askFor(wish(), tr("Join")); });
    connect(m_remove, &QPushButton::clicked, this, [this] { askFor(wish(), tr("Remove")); });
    connect(m_replace, &QPushButton::clicked, this, &MembersPage::askReplacement);
    return bar;
}

QWidget* MembersPage::makeForecast()
{
    auto* card = new Card(m_context.theme, tr("What it would mean"), this);
    m_moments = new KeyValueList(m_context.theme, card);
    m_moments->setObjectName(QStringLiteral("memberMoments"));
    m_checks = new KeyValueList(m_context.theme, card);
    m_checks->setObjectName(QStringLiteral("memberChecks"));
    card->add(m_moments);
    card->add(m_checks);
    return card;
}

void MembersPage::onOtherCluster()
{
    m_candidates.forget();
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    showMembers();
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
    if (cluster() != nullptr) {
        for (const quorum::VoterVerdict& voter : cluster()->status()->assessment.verdicts) {
            rows.push_back(rowOf(voter));
        }
        for (const quorum::Candidate& candidate : candidates()) {
            rows.push_back(rowOf(candidate));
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
    const service::MemberWish wanted = wish();
    const bool mayWrite = cluster() != nullptr && !cluster()->status()->readOnly;
    std::vector<KeyValueItem> moments;
    std::vector<KeyValueItem> checks;
    bool allowed = false;
    if (wanted.leaving || wanted.newcomer) {
        const auto forecast = service::forecastOf(wanted, *cluster()->status());
        allowed = forecast.refusal().isEmpty();
        for (const quorum::MemberMoment& moment : forecast.moments) {
            moments.push_back({shownWord(moment.when), moment.sentence, TextStyle::Body,
                               moment.margin() < 0 ? Tone::Bad : Tone::Plain});
        }
        std::ranges::transform(forecast.checks, std::back_inserter(checks), itemOf);
    } else {
        moments.push_back(
            {tr("Choose a node"), tr("to see what removing or joining it would mean")});
        if (const QString how = cluster() != nullptr ? howToBringOne(*cluster()) : QString();
            !how.isEmpty()) {
            moments.push_back({tr("A new node"), how});
        }
    }
    m_moments->setItems(moments);
    m_checks->setItems(checks);
    m_join->setEnabled(mayWrite && allowed && wanted.newcomer);
    m_remove->setEnabled(mayWrite && allowed && wanted.leaving);
    m_replace->setEnabled(mayWrite && wanted.leaving && !candidates().empty());
}

void MembersPage::askReplacement()
{
    QStringList names;
    for (const quorum::Candidate& candidate : candidates()) {
        names.append(candidate.name);
    }
    const service::MemberWish wanted = wish();
    m_context.dialogs.choose({.title = tr("Replace %1").arg(m_table->chosenId()),
                              .text = tr("Which node takes its place?"),
                              .options = names},
                             [guard = QPointer(this), wanted, all = candidates()](int option) {
                                 if (guard && option >= 0) {
                                     service::MemberWish both = wanted;
                                     both.newcomer = all[static_cast<std::size_t>(option)];
                                     guard->askFor(both, tr("Replace"));
                                 }
                             });
}

void MembersPage::askFor(const service::MemberWish& wish, const QString& action)
{
    if (cluster() == nullptr) {
        return;
    }
    const auto change = service::changeMembers(wish, *cluster());
    askChange(m_context, this, {cluster()->status()->identity.id, change, action},
              [this, title = change.title](const Result<int>& done) {
                  m_notice->setNotice(
                      done ? Glyph::Check : Glyph::Cross, done ? Tone::Ok : Tone::Bad,
                      done ? tr("%1: done").arg(title) : tr("%1: failed").arg(title));
                  m_candidates.askSoon();
              });
}

} // namespace quorate::ui
