// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ReplicationPage.h"

#include "ui/cluster/ChangeQuestion.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/Outcome.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

using ServerColumn = Column<product::ReplicationState>;

ServerColumn serverColumn(const char* id, const QString& title,
                          std::function<QString(const product::ReplicationState&)> text)
{
    ServerColumn column;
    column.info.id = QString::fromLatin1(id);
    column.info.title = title;
    column.text = std::move(text);
    return column;
}

QString testsOf(const product::ReplicationState& server)
{
    QStringList texts;
    for (const product::ReplicationPeer& peer : server.peers) {
        texts.append(peer.outcome.isEmpty()
                         ? ReplicationPage::tr("%1: not tested").arg(peer.id.value)
                         : QStringLiteral("%1: %2").arg(peer.id.value, peer.text));
    }
    return texts.join(QStringLiteral(" · "));
}

std::vector<ServerColumn> serverColumns()
{
    using State = product::ReplicationState;
    std::vector<ServerColumn> columns;
    columns.push_back(serverColumn("name", ReplicationPage::tr("Server"),
                                   [](const State& state) { return state.name; }));
    columns.push_back(serverColumn("role", ReplicationPage::tr("Role"), [](const State& state) {
        return state.error ? ReplicationPage::tr("Unknown")
                           : QStringLiteral("%1 (%2)").arg(displayName(state.role).translated(),
                                                           product::vendorWord(state.role));
    }));
    columns.push_back(serverColumn("transport", ReplicationPage::tr("Transport"),
                                   [](const State& state) { return state.transport.toUpper(); }));
    columns.push_back(
        serverColumn("lock", ReplicationPage::tr("Lock timeout"), [](const State& state) {
            return state.error ? QString() : ReplicationPage::tr("%1 s").arg(state.lockSeconds);
        }));
    columns.push_back(serverColumn("tests", ReplicationPage::tr("Tests"), testsOf));
    columns.back().info.stretch = true;
    return columns;
}

} // namespace

ReplicationPage::ReplicationPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_states(*this, context.clock, service::lookAtReplication, [this] { showServers(); })
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    auto* row = new QHBoxLayout;
    row->setSpacing(theme.px(8));
    row->addStretch(1);
    m_takeApart = new QPushButton(tr("Disable replication…"), this);
    m_takeApart->setObjectName(QStringLiteral("takeApartButton"));
    m_setUp = new QPushButton(tr("Make primary…"), this);
    m_setUp->setObjectName(QStringLiteral("makePrimaryButton"));
    row->addWidget(m_takeApart);
    row->addWidget(m_setUp);
    column->addLayout(row);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("replicationNotice"));
    column->addWidget(m_notice);
    auto* findings = new Card(theme, tr("Problems"), this);
    m_findings = new AttentionList(theme, findings);
    findings->add(m_findings);
    column->addWidget(findings);
    auto* card = new Card(theme, tr("Servers"), this, Card::Padding::Flush);
    m_model = new SnapshotTableModel<product::ReplicationState>(
        serverColumns(), [](const product::ReplicationState& state) { return state.node.value; },
        this);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("replicationTable"));
    m_table->setAccessibleName(tr("Servers"));
    m_table->setTable(m_model);
    m_table->setEmptyText(tr("No servers to show."),
                          tr("Servers appear here if they use replication."));
    card->add(m_table, 1);
    column->addWidget(card, 1);
    connect(m_table, &TableView::selectedIdsChanged, this, &ReplicationPage::showServers);
    connect(m_setUp, &QPushButton::clicked, this, &ReplicationPage::askPassphrase);
    connect(m_takeApart, &QPushButton::clicked, this, [this] {
        carryOut(service::changeReplication(Text::tr("Disable replication"), *m_states.value(),
                                            product::takeApartSteps(*m_states.value()),
                                            {.transport = QStringLiteral("https")}),
                 tr("Disable replication"));
    });
}

void ReplicationPage::onOtherCluster()
{
    m_states.forget();
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    showServers();
}

void ReplicationPage::refresh()
{
    m_states.keepUp(cluster());
    showServers();
}

void ReplicationPage::showServers()
{
    const States shown = m_states.value().value_or(States{});
    m_model->setRows(shown);
    std::vector<AttentionItem> items;
    for (const product::ReplicationFinding& finding : product::judgeReplication(shown)) {
        const bool isError = finding.severity == Severity::Error;
        items.push_back({.id = finding.text.english(),
                         .glyph = isError ? Glyph::Cross : Glyph::Triangle,
                         .tone = isError ? Tone::Bad : Tone::Warn,
                         .text = finding.text.translated()});
    }
    m_findings->setEmptyText(m_states.value() ? tr("None found.") : tr("Unknown"));
    m_findings->setItems(items);
    const bool mayWrite = cluster() != nullptr && !cluster()->status()->readOnly;
    m_setUp->setEnabled(mayWrite && !m_table->chosenId().isEmpty());
    m_setUp->setToolTip(m_table->chosenId().isEmpty() ? tr("Select a server first") : QString());
    m_takeApart->setEnabled(mayWrite && !product::takeApartSteps(shown).empty());
}

void ReplicationPage::askPassphrase()
{
    const NodeId primary{m_table->chosenId()};
    m_context.dialogs.askText(
        {.title = tr("Make %1 the primary").arg(primary.value),
         .label = tr("Shared passphrase for all servers (at least 8 characters)"),
         .action = tr("Next"),
         .secret = true},
        [guard = QPointer(this), primary](const QString& text) {
            if (!guard || text.isEmpty() || !guard->m_states.value()) {
                return;
            }
            const platform::ReplicationSettings settings{
                .transport = QStringLiteral("https"),
                .passphrase = std::make_shared<const Secret>(text.toUtf8())};
            guard->carryOut(service::changeReplication(
                                Text::tr("Make %1 the primary").arg(primary.value),
                                *guard->m_states.value(),
                                product::setUpSteps(*guard->m_states.value(), primary), settings),
                            tr("Make primary"));
        });
}

void ReplicationPage::carryOut(const service::Change& change, const QString& action)
{
    askChange(m_context, this, {cluster()->status()->identity.id, change, action},
              [this, title = change.title](const Result<int>& done) {
                  showOutcome(*m_notice, title, done);
                  m_states.askSoon();
              });
}

} // namespace quorate::ui
