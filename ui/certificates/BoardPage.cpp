// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/BoardPage.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/certificate/ByHand.h"
#include "core/service/certificate/ExchangeService.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "ui/certificates/Intake.h"
#include "ui/cluster/ActiveExchange.h"
#include "ui/cluster/ScopeLabel.h"
#include "ui/cluster/StateWords.h"
#include "ui/cluster/TaskBar.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"

#include <QCheckBox>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QSplitter>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

using certificate::Certificate;

QString chainText(std::vector<Certificate> chain, const std::optional<Certificate>& root)
{
    if (root) {
        chain.push_back(*root);
    }
    QStringList lines;
    for (const Certificate& certificate : chain) {
        lines.append(BoardPage::tr("%1, expires %2")
                         .arg(certificate.name, toIso(certificate.notAfter).left(10)));
    }
    if (!chain.empty() && !chain.back().isSelfIssued) {
        lines.append(
            BoardPage::tr("%1 (root, not sent by the server)").arg(chain.back().issuerName));
    }
    return lines.join(QLatin1Char('\n'));
}

std::vector<KeyValueItem> factsOf(const certificate::BoardRow& row)
{
    std::vector<KeyValueItem> items = certificateFacts(row.problems, row.chain, row.root);
    if (row.error) {
        items.push_back({BoardPage::tr("Not checked"), describe(*row.error).translated(),
                         TextStyle::Body, Tone::Unknown});
    }
    if (!row.protocol.isEmpty()) {
        items.push_back({BoardPage::tr("Protocol"),
                         row.asksForCertificate
                             ? BoardPage::tr("%1, client certificate requested").arg(row.protocol)
                             : row.protocol});
    }
    return items;
}

/// The replacements and rollbacks in progress, on one cluster or (if `only` is empty) on all.
QString workText(const UiContext& context, const QString& only)
{
    QString text;
    for (const ClusterId& id : context.clusters.clusters()) {
        const auto* cluster = context.clusters.service(id);
        const auto* work = activeExchange(context, id);
        if (cluster != nullptr && work != nullptr && (only.isEmpty() || only == id.value)) {
            text +=
                (work->isRestore ? BoardPage::tr("A certificate rollback is in progress on %1.")
                                 : BoardPage::tr("A certificate replacement is in progress on %1."))
                    .arg(cluster->status()->identity.name)
                + u' ';
        }
    }
    return text;
}

/// The root that would make the row trusted; null if there is none or it is not at hand.
const Certificate* untrustedRootOf(const BoardLine* line)
{
    const certificate::Problem* refusal = line == nullptr ? nullptr : refusalOf(line->row);
    if (refusal == nullptr) {
        return nullptr;
    }
    if (refusal->code == QLatin1String("self-signed")) {
        return &line->row.chain.front();
    }
    return refusal->code == QLatin1String("unknown-authority") && line->row.root ? &*line->row.root
                                                                                 : nullptr;
}

} // namespace

std::vector<KeyValueItem> certificateFacts(const std::vector<certificate::Problem>& problems,
                                           const std::vector<Certificate>& chain,
                                           const std::optional<Certificate>& root)
{
    std::vector<KeyValueItem> items;
    for (const certificate::Problem& problem : problems) {
        items.push_back({problem.isError ? BoardPage::tr("Error") : BoardPage::tr("Warning"),
                         wrappable(Text::sentences({problem.text, problem.cure}).translated()),
                         TextStyle::Body, problem.isError ? Tone::Bad : Tone::Warn});
    }
    if (!chain.empty()) {
        const Certificate& own = chain.front();
        items.push_back({BoardPage::tr("Names"), own.names.join(QStringLiteral(", "))});
        items.push_back({BoardPage::tr("Chain"), chainText(chain, root)});
        items.push_back({BoardPage::tr("Key"), own.key});
        items.push_back({BoardPage::tr("SHA-256"), inTwoLines(net::fingerprintText(own.sha256)),
                         TextStyle::Fixed});
    }
    return items;
}

BoardPage::BoardPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_certificates(*context.certificates)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(context.theme.px(12));
    column->addLayout(makeActions());
    makeBar();
    column->addWidget(m_filter);
    m_notice = new NoticeBar(context.theme, this);
    m_notice->setObjectName(QStringLiteral("boardNotice"));
    column->addWidget(m_notice);
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->setHandleWidth(context.theme.px(14));
    splitter->addWidget(makeTable());
    m_detailsPlace = makeDetails();
    splitter->addWidget(m_detailsPlace);
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    splitter->setChildrenCollapsible(false);
    column->addWidget(splitter, 1);
    column->addWidget(new TaskBar(m_context, "certificates", this));
    connect(&m_certificates, &service::CertificateService::changed, this, &BoardPage::showBoard);
    if (context.exchanges != nullptr) {
        connect(context.exchanges, &service::ExchangeService::progressed, this,
                &BoardPage::showBoard);
    }
    showBoard();
}

QLayout* BoardPage::makeActions()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(m_context.theme.px(8));
    m_scope = new ScopeLabel(m_context, this);
    row->addWidget(m_scope, 1);
    row->addStretch();
    const auto add = [this, row](const QString& text, const char* name) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        row->addWidget(button);
        return button;
    };
    connect(add(tr("Add CA…"), "addAuthorityButton"), &QPushButton::clicked, this,
            &BoardPage::addAuthority);
    m_restore = add(tr("Roll back…"), "boardRestoreButton");
    m_exchange = add(tr("Replace certificate…"), "exchangeButton");
    m_exchange->setProperty("kind", QStringLiteral("primary"));
    connect(m_restore, &QPushButton::clicked, this, [this] { Q_EMIT restoreRequested(target()); });
    connect(m_exchange, &QPushButton::clicked, this,
            [this] { Q_EMIT exchangeRequested(target()); });
    return row;
}
void BoardPage::makeBar()
{
    m_filter = new FilterBar(m_context.theme, this);
    m_filter->setPlaceholder(tr("Filter certificates"));
    m_age = new TextLabel(m_context.theme, TextStyle::Caption, {}, this, Tone::Muted);
    m_age->setObjectName(QStringLiteral("boardAge"));
    m_onlyThis = new QCheckBox(tr("Only this cluster"), this);
    m_onlyThis->setObjectName(QStringLiteral("onlyThisClusterCheck"));
    m_look = new QPushButton(tr("Refresh"), this);
    m_look->setObjectName(QStringLiteral("lookButton"));
    auto* more = new QPushButton(tr("More"), this);
    more->setObjectName(QStringLiteral("boardMenuButton"));
    more->setToolTip(tr("Additional endpoints, exports, signing requests"));
    auto* menu = new QMenu(more);
    menu->addAction(tr("Additional &endpoints…"), this, &BoardPage::editEndpoints);
    menu->addAction(tr("Export &calendar…"), this, [this] { save(true); });
    menu->addAction(tr("E&xport CSV…"), this, [this] { save(false); });
    menu->addSeparator();
    menu->addAction(tr("&Verify certificate…"), this, &BoardPage::judgeRequested);
    menu->addAction(tr("Create signing &request…"), this, &BoardPage::requestRequested);
    menu->addAction(tr("Check &trust between servers…"), this, &BoardPage::trustRequested);
    menu->addSeparator();
    QMenu* added = menu->addMenu(tr("Re&move trusted CA"));
    connect(menu, &QMenu::aboutToShow, this, [this, added] { listAuthorities(added); });
    more->setMenu(menu);
    for (QWidget* each : std::initializer_list<QWidget*>{m_age, m_onlyThis, m_look, more}) {
        m_filter->addWidget(each);
    }
    connect(m_filter, &FilterBar::textChanged, this, [this](const QString& text) {
        m_table->proxy()->setFilterText(text);
        m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    });
    connect(m_filter, &FilterBar::leaveDown, this, [this] { m_table->setFocus(); });
    connect(m_onlyThis, &QCheckBox::toggled, this, &BoardPage::showBoard);
    connect(m_look, &QPushButton::clicked, this, &BoardPage::look);
}

QWidget* BoardPage::makeTable()
{
    auto* card = new Card(m_context.theme, tr("Certificates"), this, Card::Padding::Flush);
    m_model = makeBoardTableModel(this);
    m_table = new TableView(m_context.theme, card);
    m_table->setObjectName(QStringLiteral("boardTable"));
    m_table->setAccessibleName(tr("Certificates"));
    m_table->setTable(m_model);
    m_table->rememberLayout(m_context.settings, QStringLiteral("certificates"));
    m_table->sortByColumn(0, Qt::AscendingOrder);
    m_table->setEmptyText(
        tr("No certificates to show."),
        tr("Quorate reads the certificate of each endpoint with a TLS handshake."), tr("Refresh"));
    card->add(m_table, 1);
    connect(m_table, &TableView::selectedIdsChanged, this, &BoardPage::showChosen);
    connect(m_table, &TableView::emptyActionChosen, this, &BoardPage::look);
    return card;
}

QWidget* BoardPage::makeDetails()
{
    m_details = new Card(m_context.theme, {}, this, Card::Padding::Bare);
    m_facts = new KeyValueList(m_context.theme, m_details);
    m_facts->setObjectName(QStringLiteral("certificateFacts"));
    m_details->add(m_facts);
    m_trust = new QPushButton(tr("Add as trusted CA…"), m_details);
    m_trust->setObjectName(QStringLiteral("trustRootButton"));
    m_details->content()->insertWidget(0, m_trust, 0, Qt::AlignLeft);
    connect(m_trust, &QPushButton::clicked, this, [this] {
        if (const Certificate* root = untrustedRootOf(m_model->find(m_table->chosenId()))) {
            confirmAuthorities({.certificates = {*root}});
        }
    });
    m_details->content()->addStretch(1);
    return makeScrollingCard(m_context.theme, m_details, this);
}

void BoardPage::setCluster(const service::ClusterService* cluster)
{
    m_cluster = cluster == nullptr ? QString() : cluster->status()->identity.id.value;
    m_onlyThis->setEnabled(cluster != nullptr);
    showBoard();
}

void BoardPage::focusFilter() { m_filter->focusField(); }

void BoardPage::look()
{
    m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Checking all endpoints…"));
    deliver(m_certificates.look(), this, [this](const Result<service::BoardPtr>& board) {
        if (!board) {
            m_notice->setError(board.error());
        }
    });
}

void BoardPage::refresh()
{
    const service::Board& board = *m_certificates.board();
    m_age->setText(
        board.takenAt
            ? tr("Checked %1 ago").arg(durationText(m_context.clock.now() - *board.takenAt))
            : QString());
}

void BoardPage::showBoard()
{
    m_shown = m_certificates.board();
    service::Board board = *m_shown;
    m_scope->narrowTo(m_onlyThis->isChecked() ? m_context.clusters.service(ClusterId{m_cluster})
                                              : nullptr);
    if (m_onlyThis->isChecked()) {
        std::erase_if(board.rows, [this](const certificate::BoardRow& row) {
            return row.place.clusterId != m_cluster;
        });
    }
    m_model->setRows(boardLines(board, m_context.clock.now()));
    m_filter->setCounts(m_table->proxy()->rowCount(), m_model->rowCount());
    const BoardSummary summary =
        board.takenAt
            ? summaryOf(summarize(board.rows, m_context.clock.now(), {.waiting = board.waiting}))
            : BoardSummary{.text = tr("Certificates have not been checked yet.")};
    const QString work = workText(m_context, m_onlyThis->isChecked() ? m_cluster : QString());
    const bool isUnsettled = !work.isEmpty() && summary.tone == Tone::Ok;
    m_notice->setNotice(isUnsettled ? Glyph::Turning : summary.glyph,
                        isUnsettled ? Tone::Accent : summary.tone, work + summary.text);
    refresh();
    showChosen();
}

void BoardPage::showChosen()
{
    const BoardLine* line = m_model->find(m_table->chosenId());
    m_details->setTitle(
        line == nullptr ? QString() : dotted({endpointText(line->row.place), line->row.address}));
    m_detailsPlace->setVisible(line != nullptr); // otherwise the table uses the space
    m_facts->setItems(line == nullptr ? std::vector<KeyValueItem>() : factsOf(line->row));
    m_trust->setVisible(untrustedRootOf(line) != nullptr);
    showActions();
}

ClusterId BoardPage::target() const
{
    const BoardLine* line = m_model->find(m_table->chosenId());
    return ClusterId{line == nullptr ? m_cluster : line->row.place.clusterId};
}

void BoardPage::showActions()
{
    const service::ClusterService* cluster = m_context.clusters.service(target());
    const QString name = cluster == nullptr ? QString() : cluster->status()->identity.name;
    const bool isPossible = cluster != nullptr && m_context.exchanges != nullptr;
    const bool isOnHosts =
        isPossible && quorate::factsOf(cluster->status()->identity.platform).findsCertificates;
    const bool isSame = std::exchange(m_offeredFor, target()) == target();
    if (isOnHosts && isSame && (m_shown->waiting > 0 || m_shown->takenAt == m_offeredAt)) {
        return; // asking again would examine the hosts again
    }
    m_offeredAt = m_shown->takenAt;
    const QString without = tr("Select an endpoint that belongs to a cluster");
    m_exchange->setToolTip(cluster == nullptr ? without
                                              : tr("Replace the certificate of %1").arg(name));
    m_restore->setToolTip(
        cluster == nullptr ? without : tr("Restore the previous certificate of %1").arg(name));
    if (!isSame || !isOnHosts) {
        m_exchange->setEnabled(isPossible && !isOnHosts);
        m_restore->setEnabled(isPossible && !isOnHosts);
    }
    if (!isOnHosts) {
        return;
    }
    // There it depends on what discovery has found.
    deliver(m_context.exchanges->pairs(target()), this,
            [this, id = target()](const Result<std::vector<platform::CertificatePair>>& pairs) {
                if (id != target()) {
                    return;
                }
                m_exchange->setEnabled(pairs && !pairs->empty());
                m_restore->setEnabled(pairs && platform::areOnHosts(*pairs));
                if (!pairs) {
                    m_exchange->setToolTip(describe(pairs.error()).translated());
                }
                if (!m_restore->isEnabled()) {
                    m_restore->setToolTip(describe(service::noFormer()).translated());
                }
            });
}

void BoardPage::editEndpoints()
{
    m_context.dialogs.askText(
        {.title = tr("Additional endpoints"),
         .label =
             tr("HOST:PORT, postgresql://HOST, smtp://HOST or ldap://HOST, separated by spaces"),
         .text = m_certificates.endpoints().join(QLatin1Char(' ')),
         .action = tr("Save endpoints")},
        [this](const QString& text) {
            if (text.isNull()) {
                return;
            }
            static const QRegularExpression between(QStringLiteral("[\\s,;]+"));
            const auto kept = m_certificates.setEndpoints(text.split(between, Qt::SkipEmptyParts));
            if (kept) {
                look();
            } else {
                m_context.dialogs.showError(kept.error(), [] {});
            }
        });
}

void BoardPage::addAuthority()
{
    const auto add = [this](const Result<certificate::Bundle>& found) {
        if (found) {
            confirmAuthorities(*found);
        } else {
            m_context.dialogs.showError(found.error(), [] {});
        }
    };
    m_context.dialogs.askOpenFiles(
        {.title = tr("Choose CA certificates"), .filters = {tr("All files (*)")}},
        [this, add](const QStringList& paths) {
            if (!paths.isEmpty()) {
                readChosen(m_context, this, paths, add);
            }
        });
}

void BoardPage::confirmAuthorities(const certificate::Bundle& found)
{
    Confirmation question{
        .title = tr("Add trusted CA"),
        .action = tr("Add trusted CA"),
        .consequence = tr("This affects certificate checks only, not connections to clusters."),
        .risks = {tr("Every server certificate issued by the certificates below will be shown as "
                     "trusted. Compare the fingerprints with a source you trust.")},
        .table = {.head = {tr("Certificate"), tr("SHA-256")}}};
    for (const Certificate& one : found.certificates) {
        if (one.isAuthority || one.isSelfIssued) {
            question.table.rows.push_back(
                {tr("%1, expires %2").arg(one.name, toIso(one.notAfter).left(10)),
                 wrappable(net::fingerprintText(one.sha256))});
        }
    }
    for (const certificate::Problem& problem : found.problems) {
        question.risks.append(Text::sentences({problem.text}).translated());
    }
    m_context.dialogs.confirm(question, [this, all = found.certificates](bool yes) {
        if (const auto added = yes ? m_certificates.addAuthorities(all) : Result<void>(); !added) {
            m_context.dialogs.showError(added.error(), [] {});
        }
    });
}

void BoardPage::listAuthorities(QMenu* menu)
{
    menu->clear();
    for (const Certificate& one : m_certificates.authorities()) {
        QString title = tr("%1, expires %2").arg(one.name, toIso(one.notAfter).left(10));
        menu->addAction(title.replace(u'&', QLatin1String("&&")), this, [this, one] {
            auto rest = m_certificates.authorities();
            std::erase(rest, one);
            if (const auto saved = m_certificates.setAuthorities(rest); !saved) {
                m_context.dialogs.showError(saved.error(), [] {});
            }
        });
    }
    menu->setEnabled(!menu->isEmpty());
}

void BoardPage::save(bool asCalendar)
{
    m_context.dialogs.askSaveFile(
        {.title = asCalendar ? tr("Export expiry dates") : tr("Export certificate list"),
         .fileName =
             asCalendar ? QStringLiteral("certificates.ics") : QStringLiteral("certificates.csv"),
         .filters = {asCalendar ? tr("iCalendar files (*.ics)") : tr("CSV files (*.csv)")}},
        [this, asCalendar](const QString& path) {
            const TimePoint now = m_context.clock.now();
            const auto& rows = m_shown->rows;
            const auto saved =
                path.isEmpty()
                    ? Result<void>()
                    : service::writeFile(path, asCalendar ? toCalendar(rows, now, m_shown->waiting)
                                                          : toCsv(rows, now, m_shown->waiting));
            if (!saved) {
                m_context.dialogs.showError(saved.error(), [] {});
            }
        });
}

} // namespace quorate::ui
