// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/TrustPage.h"

#include "core/net/TrustStore.h"
#include "ui/certificates/BoardTable.h"
#include "ui/certificates/Intake.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"

#include <QPushButton>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace quorate::ui {
namespace {

using certificate::TrustCell;
using certificate::TrustMember;
using TrustState = TrustCell::State;

const TrustCell* cellFor(const TrustLine& line, const QString& server)
{
    const auto found = std::ranges::find(line.cells, server, &TrustCell::whom);
    return found == line.cells.end() ? nullptr : &*found;
}

QString textOf(const TrustCell* cell)
{
    if (cell == nullptr) {
        return QStringLiteral("–");
    }
    switch (cell->state) {
    case TrustState::Trusted: return TrustPage::tr("Until %1").arg(toIso(*cell->until).left(10));
    case TrustState::Missing: return TrustPage::tr("Not trusted");
    case TrustState::Misnamed: return TrustPage::tr("Name mismatch");
    case TrustState::Unknown: return TrustPage::tr("Unknown");
    }
    return {};
}

Glyph glyphOf(const TrustCell* cell)
{
    return cell == nullptr                      ? Glyph::None
           : cell->state == TrustState::Trusted ? Glyph::Check
           : cell->state == TrustState::Unknown ? Glyph::Ring
                                                : Glyph::Cross;
}

Tone toneOf(const TrustCell* cell)
{
    return cell == nullptr                      ? Tone::Muted
           : cell->state == TrustState::Trusted ? Tone::Ok
           : cell->state == TrustState::Unknown ? Tone::Unknown
                                                : Tone::Bad;
}

std::vector<Column<TrustLine>> trustColumns(const QStringList& servers)
{
    using Row = TrustLine;
    std::vector<Column<Row>> columns;
    columns.push_back({.info = {.id = QStringLiteral("server"), .title = TrustPage::tr("Server")},
                       .text = [](const Row& line) { return line.server; }});
    for (const QString& server : servers) {
        columns.push_back(
            {.info = {.id = server, .title = TrustPage::tr("Trusts %1").arg(server)},
             .text = [server](const Row& line) { return textOf(cellFor(line, server)); },
             .tone = [server](const Row& line) { return toneOf(cellFor(line, server)); },
             .glyph = [server](const Row& line) { return glyphOf(cellFor(line, server)); },
             .toolTip =
                 [server](const Row& line) {
                     const TrustCell* cell = cellFor(line, server);
                     return cell == nullptr || cell->through.isEmpty()
                                ? QString()
                                : TrustPage::tr("Trusted through %1").arg(cell->through);
                 }});
    }
    return columns;
}

/// The details to verify on the server itself before letting others trust it.
KeyValueItem shownItem(const TrustMember& member)
{
    if (member.shown.empty()) {
        return {member.name, member.error ? describe(*member.error).translated() : QString(),
                TextStyle::Body, Tone::Unknown};
    }
    const certificate::Certificate& own = member.shown.front();
    return {member.name, TrustPage::tr("%1, issued by %2, expires %3\nSHA-256 %4")
                             .arg(own.name, own.issuerName, toIso(own.notAfter).left(10),
                                  net::fingerprintText(own.sha256))};
}

} // namespace

TrustPage::TrustPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    auto* column = flushLayout<QVBoxLayout>(this, context.theme.px(12));
    makeBar(column);
    m_notice = new NoticeBar(context.theme, this);
    m_notice->setObjectName(QStringLiteral("trustNotice"));
    column->addWidget(m_notice);
    m_matrix = new Card(context.theme, tr("Trust between servers"), this, Card::Padding::Flush);
    column->addWidget(m_matrix, 1);
    auto* details = new Card(context.theme, tr("Next steps"), this, Card::Padding::Bare);
    m_work = new AttentionList(context.theme, details);
    m_work->setObjectName(QStringLiteral("trustWork"));
    m_work->setEmptyText(tr("No action needed."));
    details->add(m_work);
    m_shown = new KeyValueList(context.theme, details);
    details->add(m_shown);
    details->content()->addStretch(1);
    column->addWidget(makeScrollingCard(context.theme, details, this), 1);
    connect(m_work, &AttentionList::actionChosen, this, &TrustPage::chooseTrusted);
    showMembers();
}

void TrustPage::makeBar(QVBoxLayout* column)
{
    auto* row = new QHBoxLayout;
    row->setSpacing(m_context.theme.px(8));
    const auto add = [this, row](const QString& text, const char* name, void (TrustPage::*act)()) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, act);
        return button;
    };
    add(tr("Back"), "leaveTrustButton", &TrustPage::left);
    row->addStretch(1);
    add(tr("Edit servers…"), "trustServersButton", &TrustPage::editServers);
    add(tr("Refresh"), "trustLookButton", &TrustPage::look);
    m_save = add(tr("Save certificates…"), "saveTrustButton", &TrustPage::save);
    column->addLayout(row);
}

/// A column for each server.
void TrustPage::makeTable()
{
    if (m_table != nullptr) {
        m_table->hide();
        m_table->deleteLater();
    }
    m_table = new TableView(m_context.theme, m_matrix);
    m_table->setObjectName(QStringLiteral("trustTable"));
    m_table->setAccessibleName(tr("Trust between servers"));
    m_model = new SnapshotTableModel<TrustLine>(
        trustColumns(m_columns), [](const TrustLine& line) { return line.server; }, m_table);
    m_table->setTable(m_model);
    m_table->setEmptyText(
        tr("No servers have been added."),
        tr("Servers that replicate over HTTPS must trust each other's certificates."),
        tr("Edit servers…"));
    connect(m_table, &TableView::emptyActionChosen, this, &TrustPage::editServers);
    m_matrix->add(m_table, 1);
}

void TrustPage::setCluster(const service::ClusterService* cluster)
{
    const service::StatusPtr status = cluster == nullptr ? nullptr : cluster->status();
    const ClusterId id = status ? status->identity.id : ClusterId{};
    if (id == m_cluster) {
        return;
    }
    m_cluster = id;
    m_servers.clear();
    for (const NodeRecord& node : status ? status->snapshot->nodes : std::vector<NodeRecord>()) {
        if (!node.address.isEmpty()) { // users use the default port; practice nodes have only one
            m_servers.append(status->practice
                                 ? node.address
                                 : QUrl(QStringLiteral("https://") + node.address).host());
        }
    }
    take({});
}

void TrustPage::look()
{
    const int round = ++m_round;
    m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Checking all servers…"));
    deliver(m_context.certificates->lookAtServers(m_servers), this,
            [this, round](Result<service::TrustMembers> members) {
                if (round != m_round) {
                    return;
                }
                if (!members) {
                    m_notice->setError(members.error());
                    return;
                }
                for (TrustMember& member : *members) { // keep what the user entered
                    const auto before =
                        std::ranges::find(m_members, member.name, &TrustMember::name);
                    if (before != m_members.end() && !member.trusted) {
                        member.trusted = before->trusted;
                        member.isPartial = before->isPartial;
                    }
                }
                take(*std::move(members));
            });
}

void TrustPage::take(service::TrustMembers members)
{
    ++m_round;
    m_members = std::move(members);
    showMembers();
}

void TrustPage::showMembers()
{
    QStringList names;
    std::vector<TrustLine> lines;
    for (const TrustMember& member : m_members) {
        names.append(member.name);
        lines.push_back({member.name, {}});
    }
    const auto cells = certificate::trustAmong(m_members, m_context.clock.now());
    for (const TrustCell& cell : cells) {
        std::ranges::find(lines, cell.who, &TrustLine::server)->cells.push_back(cell);
    }
    if (m_table == nullptr || names != m_columns) {
        m_columns = names;
        makeTable();
    }
    m_model->setRows(std::move(lines));
    showWork(cells);
}

void TrustPage::showWork(const std::vector<TrustCell>& cells)
{
    std::vector<AttentionItem> items;
    for (const QString& step : translated(service::trustSteps(cells))) {
        items.push_back({.id = step, .glyph = Glyph::Cross, .tone = Tone::Bad, .text = step});
    }
    std::vector<KeyValueItem> shown;
    for (const TrustMember& member : m_members) {
        shown.push_back(shownItem(member));
        if (!member.trusted || member.isPartial) {
            items.push_back(
                {.id = member.name,
                 .glyph = Glyph::Ring,
                 .tone = Tone::Unknown,
                 .text = tr("%1 does not report which certificates it trusts. Choose the files "
                            "from its certificates folder, or an export of its trust list")
                             .arg(member.name),
                 .action = tr("Choose files…")});
        }
    }
    m_work->setItems(items);
    m_shown->setItems(shown);
    const certificate::Finding finding = trustFinding(cells);
    const BoardSummary look = summaryOf(finding.standing, finding.text);
    m_notice->setNotice(look.glyph, look.tone, look.text);
    m_save->setEnabled(std::ranges::any_of(
        m_members, [](const TrustMember& member) { return !member.shown.empty(); }));
}

void TrustPage::editServers()
{
    m_context.dialogs.askText({.title = tr("Servers that must trust each other"),
                               .label = tr("HOST or HOST:PORT, separated by spaces"),
                               .text = m_servers.join(QLatin1Char(' ')),
                               .action = tr("Check servers")},
                              [this](const QString& text) {
                                  if (text.isNull()) {
                                      return;
                                  }
                                  static const QRegularExpression between(
                                      QStringLiteral("[\\s,;]+"));
                                  m_servers = text.split(between, Qt::SkipEmptyParts);
                                  m_servers.removeDuplicates();
                                  look();
                              });
}

void TrustPage::chooseTrusted(const QString& server)
{
    m_context.dialogs.askOpenFiles(
        {.title = tr("Certificates that %1 trusts").arg(server), .filters = {tr("All files (*)")}},
        [this, server](const QStringList& paths) {
            if (paths.isEmpty()) {
                return;
            }
            readChosen(m_context, this, paths, [this, server](Result<certificate::Bundle> list) {
                const auto member = std::ranges::find(m_members, server, &TrustMember::name);
                if (!list) {
                    m_context.dialogs.showError(list.error(), [] {});
                } else if (member != m_members.end()) {
                    member->trusted = std::move(list->certificates);
                    member->isPartial =
                        std::ranges::any_of(list->problems, &certificate::Problem::isGap);
                    showMembers();
                }
            });
        });
}

void TrustPage::save()
{
    m_context.dialogs.askDirectory({.title = tr("Save the certificates of all servers")},
                                   [this](const QString& folder) {
                                       if (!folder.isEmpty()) {
                                           saveTo(folder, false);
                                       }
                                   });
}

void TrustPage::saveTo(const QString& folder, bool mayReplace)
{
    const auto saved = service::saveCertificates(folder, m_members, mayReplace);
    if (saved) {
        m_notice->setNotice(Glyph::Check, Tone::Ok,
                            Text::tr("%n certificates were saved to %1.",
                                     "%n certificate was saved to %1.", saved->size())
                                .arg(folder)
                                .translated());
    } else if (saved.error().kind == ErrorKind::Conflict) {
        m_context.dialogs.confirm(
            {.title = tr("Overwrite existing files"),
             .action = tr("Overwrite files"),
             .consequence = Text::sentences({saved.error().message}).translated()},
            [this, folder](bool yes) {
                if (yes) {
                    saveTo(folder, true);
                }
            });
    } else {
        m_context.dialogs.showError(saved.error(), [] {});
    }
}

} // namespace quorate::ui
