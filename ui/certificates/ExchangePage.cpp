// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/ExchangePage.h"

#include "core/service/certificate/ByHand.h"
#include "core/service/cluster/Environments.h"
#include "ui/certificates/BoardTable.h"
#include "ui/certificates/Intake.h"
#include "ui/certificates/RequestList.h"
#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"

#include <QClipboard>
#include <QComboBox>
#include <QDragEnterEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QMimeData>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

using Phase = ExchangeController::Phase;
using certificate::NameCheck;
using certificate::Rehearsal;

std::vector<KeyValueItem> factsOf(const Rehearsal& rehearsal)
{
    if (rehearsal.chain.empty()) {
        return {};
    }
    const certificate::Certificate& own = rehearsal.chain.front();
    const auto day = [](TimePoint time) { return toIso(time).left(10); };
    const int days = certificate::daysUntil(own.notAfter, own.notBefore);
    const bool hasKey = !rehearsal.key.isEmpty();
    return {
        {ExchangePage::tr("Name"), own.name, TextStyle::Strong},
        {ExchangePage::tr("Issued by"), own.issuerName},
        {ExchangePage::tr("Valid"),
         ExchangePage::tr("%1 to %2 (%3 d)").arg(day(own.notBefore), day(own.notAfter)).arg(days)},
        {ExchangePage::tr("Key"),
         hasKey ? ExchangePage::tr("%1, matches").arg(rehearsal.key) : ExchangePage::tr("missing"),
         TextStyle::Body, hasKey ? Tone::Plain : Tone::Bad, hasKey ? Glyph::Check : Glyph::Cross},
        {ExchangePage::tr("Chain"),
         rehearsal.chain.size() == 1
             ? ExchangePage::tr("no intermediates")
             : ExchangePage::tr("%1 certificates, in order").arg(rehearsal.chain.size())},
        {ExchangePage::tr("SHA-256"),
         net::fingerprintText(own.sha256).left(11) + QStringLiteral(" … ")
             + net::fingerprintText(own.sha256).right(5),
         TextStyle::Fixed}};
}

std::vector<KeyValueItem> namesOf(const Rehearsal& rehearsal)
{
    std::vector<KeyValueItem> items;
    for (const NameCheck& check : rehearsal.names) {
        const bool isBad = !check.isCovered && check.needed.isRequired;
        items.push_back({check.needed.name,
                         check.isCovered ? check.isCommonName ? ExchangePage::tr("CN, SAN")
                                                              : ExchangePage::tr("SAN")
                                         : ExchangePage::tr("missing"),
                         TextStyle::Body,
                         check.isGood() ? Tone::Ok
                         : isBad        ? Tone::Bad
                                        : Tone::Warn,
                         check.isGood() ? Glyph::Check
                         : isBad        ? Glyph::Cross
                                        : Glyph::Triangle});
    }
    return items;
}

} // namespace

ExchangePage::ExchangePage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_controller(context)
{
    setAcceptDrops(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(context.theme.px(12));
    m_notice = new NoticeBar(context.theme, this);
    m_notice->setObjectName(QStringLiteral("exchangeNotice"));
    column->addWidget(m_notice);
    auto* row = new AdaptiveRow(context.theme, 700, this);
    row->add(makeCandidate(), 1);
    row->add(makeRehearsal(), 2);
    column->addWidget(row, 1);
    connect(&m_controller, &ExchangeController::changed, this, &ExchangePage::showState);
    showState();
}

QWidget* ExchangePage::makeCandidate()
{
    const Theme& theme = m_context.theme;
    auto* card = new Card(theme, tr("Candidate"), this, Card::Padding::Bare);
    m_pair = new QComboBox(card);
    m_pair->setObjectName(QStringLiteral("pairCombo"));
    m_pair->setAccessibleName(tr("Which certificate of the cluster"));
    card->add(m_pair);
    m_facts = new KeyValueList(theme, card);
    card->add(m_facts);
    auto* buttons = new QHBoxLayout;
    auto* files = new QPushButton(tr("Choose file…"), card);
    files->setObjectName(QStringLiteral("chooseCertificateButton"));
    auto* pasted = new QPushButton(tr("Paste"), card);
    pasted->setObjectName(QStringLiteral("pasteCertificateButton"));
    buttons->addWidget(files);
    buttons->addWidget(pasted);
    buttons->addStretch(1);
    card->content()->addLayout(buttons);
    card->add(new TextLabel(theme, TextStyle::CardTitle, tr("Names it covers"), card, Tone::Muted));
    m_names = new KeyValueList(theme, card);
    m_names->setObjectName(QStringLiteral("coveredNames"));
    card->add(m_names);
    m_verdict = new TextLabel(theme, TextStyle::Body, {}, card, Tone::Bad);
    m_verdict->setObjectName(QStringLiteral("exchangeVerdict"));
    m_verdict->setWordWrap(true);
    card->add(m_verdict);
    m_requests = new RequestList(m_context, card);
    card->add(m_requests);
    card->content()->addStretch(1);
    connect(files, &QPushButton::clicked, this, &ExchangePage::chooseFiles);
    connect(pasted, &QPushButton::clicked, this, &ExchangePage::paste);
    connect(m_pair, &QComboBox::activated, this,
            [this](int index) { m_controller.choosePair(m_pair->itemData(index).toString()); });
    return makeScrollingCard(theme, card, this);
}

QWidget* ExchangePage::makeRehearsal()
{
    auto* card = new Card(m_context.theme, tr("What each endpoint serves, and what would change"),
                          this, Card::Padding::Flush);
    m_model = makeExchangeTableModel(this);
    m_table = new TableView(m_context.theme, card);
    m_table->setObjectName(QStringLiteral("exchangeTable"));
    m_table->setAccessibleName(tr("Endpoints"));
    m_table->setTable(m_model);
    m_table->setEmptyText(
        tr("No certificate chosen yet."),
        tr("Drop its files here: certificate, intermediates and key, in any form. Or paste them, "
           "or the HOST:PORT that serves it."),
        tr("Choose file…"));
    card->add(m_table, 1);
    card->add(makeFooter(card));
    connect(m_table, &TableView::emptyActionChosen, this, &ExchangePage::chooseFiles);
    return card;
}

QWidget* ExchangePage::makeFooter(QWidget* parent)
{
    const Theme& theme = m_context.theme;
    auto* footer = new QWidget(parent);
    auto* column = new QVBoxLayout(footer);
    column->setContentsMargins(theme.px(16), theme.px(12), theme.px(16), theme.px(12));
    column->setSpacing(theme.px(8));
    m_hint = new TextLabel(theme, TextStyle::Body, {}, footer, Tone::Muted);
    m_hint->setObjectName(QStringLiteral("exchangeHint"));
    m_hint->setWordWrap(true);
    column->addWidget(m_hint);
    auto* row = new FlowLayout(theme.px(8));
    row->addStretch();
    column->addLayout(row);
    const auto add = [&](const QString& text, const char* name) {
        auto* button = new QPushButton(text, footer);
        button->setObjectName(QLatin1String(name));
        row->addWidget(button);
        return button;
    };
    m_save = add(tr("Save report"), "saveRehearsalButton");
    m_restore = add(tr("Roll back…"), "restoreCertificateButton");
    m_stop = add(tr("Stop watching"), "stopWatchingButton");
    connect(m_stop, &QPushButton::clicked, &m_controller, &ExchangeController::stopWatching);
    auto* back = add(tr("Back"), "leaveExchangeButton");
    m_apply = add(tr("Apply"), "applyCertificateButton");
    m_apply->setProperty("kind", QStringLiteral("primary"));
    connect(m_save, &QPushButton::clicked, this, &ExchangePage::saveReport);
    connect(back, &QPushButton::clicked, this, &ExchangePage::left);
    connect(m_apply, &QPushButton::clicked, this, &ExchangePage::confirmApply);
    connect(m_restore, &QPushButton::clicked, this, [this] {
        m_controller.previewRestore(
            [this](const service::RestorePreview& target) { confirmRestore(target); });
    });
    return footer;
}

void ExchangePage::setCluster(const service::ClusterService* cluster)
{
    const ClusterIdentity identity =
        cluster == nullptr ? ClusterIdentity{} : cluster->status()->identity;
    m_clusterName = identity.name;
    m_environment = identity.environment;
    m_controller.setCluster(identity.id);
}

void ExchangePage::showState()
{
    const QSignalBlocker quiet(m_pair);
    m_pair->clear();
    for (const platform::CertificatePair& pair : m_controller.pairs()) {
        m_pair->addItem(pair.id, pair.id);
    }
    m_pair->setCurrentIndex(m_pair->findData(m_controller.pair()));
    m_pair->setVisible(m_controller.pairs().size() > 1);
    const TimePoint now = m_context.clock.now();
    if (m_controller.error()) {
        m_notice->setError(*m_controller.error());
    } else if (m_controller.phase() == Phase::Working) {
        m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Asking every endpoint"));
    } else {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    }
    if (m_controller.progress()) {
        m_model->setRows(progressLines(*m_controller.progress(), now));
    } else {
        m_model->setRows(m_controller.preview()
                             ? forecastLines(m_controller.preview()->rehearsal, now)
                             : std::vector<ExchangeLine>());
    }
    showCandidate();
    showFooter();
}

void ExchangePage::showCandidate()
{
    const Rehearsal rehearsal =
        m_controller.preview() ? m_controller.preview()->rehearsal : Rehearsal{};
    m_facts->setItems(factsOf(rehearsal));
    m_names->setItems(namesOf(rehearsal));
    m_requests->refresh();
    const bool isBlocked = !rehearsal.blocking.isEmpty();
    const QStringList& lines = isBlocked ? rehearsal.blocking : rehearsal.warnings;
    m_verdict->setTone(isBlocked ? Tone::Bad : Tone::Warn);
    m_verdict->setText(lines.isEmpty()
                           ? QString()
                           : wrappable(lines.join(QStringLiteral(".\n"))) + QLatin1Char('.'));
}

QString ExchangePage::footerText() const
{
    const auto& progress = m_controller.progress();
    const auto& preview = m_controller.preview();
    if (m_controller.phase() == Phase::Applying || m_controller.phase() == Phase::Ended) {
        if (!progress) {
            return m_controller.isByHand() ? tr("Writing the files") : tr("Sending");
        }
        QStringList lines = m_controller.phase() == Phase::Ended ? QStringList() : progress->steps;
        for (int at = 0; at < lines.size(); ++at) {
            lines[at] = tr("%1. %2.").arg(at + 1).arg(lines[at]);
        }
        lines.append(wrappable(progress->text()));
        return lines.join(QLatin1Char('\n'));
    }
    if (!preview) {
        return tr("Nothing is sent before you have seen what it changes.");
    }
    if (!preview->rehearsal.blocking.isEmpty()) {
        return sentences(
            {tr("This certificate can't be used"), preview->rehearsal.blocking.front()});
    }
    if (preview->refusal) {
        return describe(*preview->refusal);
    }
    if (const auto summary = summarize(preview->rehearsal);
        summary.standing() == certificate::Standing::Bad || !summary.isComplete()) {
        return summary.text;
    }
    return preview->isByHand
               ? tr("This product takes a certificate only by hand. Quorate writes the files, says "
                    "where they belong, and watches until every endpoint serves them.")
               : tr("Applying takes a few minutes. The current pair is kept for rollback.");
}

void ExchangePage::showFooter()
{
    m_hint->setText(footerText());
    const auto places =
        m_controller.preview() ? m_controller.preview()->rehearsal.places.size() : 0;
    m_apply->setText(m_controller.isByHand() ? tr("Write the files")
                     : places > 0            ? tr("Apply to %1 endpoints").arg(places)
                                             : tr("Apply"));
    if (window()->focusWidget() == m_apply && !m_controller.canApply()) {
        m_table->setFocus(); // keep the focus on this page
    }
    m_apply->setEnabled(m_controller.canApply());
    m_save->setEnabled(m_controller.preview().has_value());
    m_stop->setVisible(m_controller.phase() == Phase::Applying && m_controller.progress());
    m_restore->setVisible(m_controller.canGoBack());
    m_restore->setEnabled(m_controller.phase() != Phase::Applying);
}

void ExchangePage::dragEnterEvent(QDragEnterEvent* event)
{
    if (event->mimeData()->hasUrls() || event->mimeData()->hasText()) {
        event->acceptProposedAction();
    }
}

void ExchangePage::dropEvent(QDropEvent* event)
{
    const QStringList paths = draggedFiles(*event->mimeData());
    if (paths.isEmpty()) {
        m_controller.addText(event->mimeData()->text().toUtf8());
    } else {
        m_controller.addFiles(paths);
    }
    event->acceptProposedAction();
}

void ExchangePage::paste() { m_controller.addText(QGuiApplication::clipboard()->text().toUtf8()); }

void ExchangePage::chooseFiles()
{
    m_context.dialogs.askOpenFiles(
        {.title = tr("Certificate, intermediates or key"),
         .fileName = {},
         .filters = {tr("All files (*)"),
                     tr("Certificates (*.pem *.crt *.cer *.der *.p7b *.p12 *.pfx "
                        "*.jks *.jceks *.zip *.key)")}},
        [this](const QStringList& paths) {
            if (!paths.isEmpty()) {
                m_controller.addFiles(paths);
            }
        });
}

void ExchangePage::confirmApply()
{
    const auto& preview = *m_controller.preview();
    if (preview.isByHand) { // nothing is sent
        m_controller.apply();
        return;
    }
    QStringList consequence{
        tr("It will serve %1").arg(identityOf(preview.rehearsal.chain.front()))};
    consequence += preview.rehearsal.warnings;
    const BoardSummary verdict = summaryOf(summarize(preview.rehearsal));
    for (const QString& user : preview.pair.usedBy) {
        consequence.append(tr("Used by %1").arg(user));
    }
    m_context.dialogs.confirm(
        {.title = tr("Give %1 another certificate").arg(m_clusterName),
         .action = m_apply->text(),
         .quorumSentence = verdict.text,
         .quorumTone = verdict.tone,
         .consequence = wrappable(consequence.join(QStringLiteral(". "))) + QLatin1Char('.'),
         .whatIsSent = preview.differences.join(QLatin1Char('\n')),
         .typedName = service::countsAsProduction(m_environment) ? m_clusterName : QString()},
        [this](bool yes) {
            if (yes) {
                m_controller.apply();
            }
        });
}

void ExchangePage::confirmRestore(const service::RestorePreview& target)
{
    const QStringList consequence =
        QStringList(tr("Every endpoint of %1 will serve %2").arg(m_clusterName, target.identity))
        + target.warnings;
    m_context.dialogs.confirm(
        {.title = tr("Restore the previous certificate"),
         .action = tr("Restore previous certificate"),
         .consequence = wrappable(consequence.join(QStringLiteral(". "))) + QLatin1Char('.')},
        [this, target](bool yes) {
            if (yes) {
                m_controller.goBack(target);
            }
        });
}

void ExchangePage::saveReport()
{
    m_context.dialogs.askSaveFile(
        {.title = tr("Save the rehearsal"),
         .fileName = QStringLiteral("certificate-rehearsal.txt"),
         .filters = {tr("Texts (*.txt)")}},
        [this](const QString& path) {
            const auto saved = path.isEmpty()
                                   ? Result<void>()
                                   : service::writeFile(path, m_controller.report().toUtf8());
            if (!saved) {
                m_context.dialogs.showError(saved.error(), [] {});
            }
        });
}

} // namespace quorate::ui
