// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/MeteringPane.h"

#include "core/base/VisibleText.h"
#include "core/service/UsageRecorder.h"
#include "ui/cluster/ScopeLabel.h"
#include "ui/cluster/StateWords.h"
#include "ui/cluster/TaskBar.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/metering/ImportDialog.h"
#include "ui/metering/PeakChart.h"
#include "ui/metering/UsageBar.h"
#include "ui/metering/UsageTabs.h"
#include "ui/metering/UsageWords.h"
#include "ui/metering/WeekMap.h"

#include <QFileInfo>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

Async<std::vector<platform::LiveSession>> readLive(service::ClusterService& cluster)
{
    return platform::askOffered<platform::Metering>(
        cluster.platform(), [](platform::Metering& of) { return of.sessionsNow({}); });
}

} // namespace

MeteringPane::MeteringPane(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_controller(new MeteringController(usagePlace(context), metering::Zone::system(),
                                          context.clock, this))
    , m_live(*this, context.clock, readLive, [this] { showLive(); })
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(14));
    m_scope = new ScopeLabel(m_context, this);
    column->addWidget(m_scope);
    column->addWidget(makeBar());
    m_imported = new NoticeBar(theme, this);
    m_imported->setObjectName(QStringLiteral("importResult"));
    column->addWidget(m_imported);
    m_outcome = new NoticeBar(theme, this);
    m_outcome->setObjectName(QStringLiteral("meteringNotice"));
    column->addWidget(m_outcome);
    m_unrecorded = new NoticeBar(theme, this);
    m_unrecorded->setObjectName(QStringLiteral("unrecordedNotice"));
    column->addWidget(m_unrecorded);
    m_pages = new PageStack(this);
    m_empty = new EmptyState(theme, m_pages);
    auto* board = new QWidget(m_pages);
    auto* rows = new QVBoxLayout(board);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(theme.px(14));
    m_headline = new NoticeBar(theme, board);
    m_headline->setObjectName(QStringLiteral("usageHeadline"));
    rows->addWidget(m_headline);
    const auto addNote = [&](const QString& name) {
        auto* note = new TextLabel(theme, TextStyle::Body, {}, board, Tone::Muted);
        note->setObjectName(name);
        note->setWordWrap(true);
        note->hide();
        rows->addWidget(note);
        return note;
    };
    m_deleted = addNote(QStringLiteral("deletedUsage"));
    m_otherZones = addNote(QStringLiteral("otherZones"));
    rows->addWidget(makeCharts(), 3);
    rows->addWidget(makeTables(), 2);
    m_pages->addWidget(m_empty);
    m_pages->addWidget(board);
    column->addWidget(m_pages, 1);
    column->addWidget(new TaskBar(m_context, "metering", this));
    connect(m_empty, &EmptyState::actionChosen, this, &MeteringPane::fillEmpty);
    connect(m_controller, &MeteringController::stateChanged, this, &MeteringPane::showState);
    connect(m_controller, &MeteringController::boardChanged, this, &MeteringPane::showBoard);
    connect(m_controller, &MeteringController::imported, this, &MeteringPane::showImported);
    connect(m_controller, &MeteringController::importUndone, this, [this] {
        startAfresh(tr("The import was undone."));
        m_rejectedRows = m_rejectedBefore;
    });
    connect(m_controller, &MeteringController::usageDeleted, this, &MeteringPane::showDeleted);
    connect(m_imported, &NoticeBar::actionChosen, this, [this] {
        m_imported->hide();
        m_controller->undoImport();
    });
    connect(m_headline, &NoticeBar::actionChosen, this, &MeteringPane::showRejected);
    followRecorder();
    showState();
}

QWidget* MeteringPane::makeBar()
{
    auto* bar = new UsageBar(m_context, *m_controller, this);
    connect(bar, &UsageBar::importWanted, this, &MeteringPane::askImport);
    connect(bar, &UsageBar::placeChanged, this, [this] { startAfresh({}); });
    connect(m_controller, &MeteringController::workEnded, this,
            [this](const QString& outcome, const std::optional<Error>& error) {
                if (error) {
                    showImportError(*m_outcome, *error);
                } else {
                    m_outcome->setNotice(Glyph::Check, Tone::Ok, outcome);
                }
            });
    connect(bar, &UsageBar::answered, this, [this](const QString& sentence) {
        m_outcome->setNotice(Glyph::Ring, Tone::Plain, sentence);
    });
    return bar;
}

void MeteringPane::startAfresh(const QString& notice)
{
    if (m_context.usage != nullptr) {
        m_context.usage->setPlace(usagePlace(m_context));
    }
    m_outcome->setNotice(Glyph::Check, Tone::Ok, notice);
    m_imported->hide();
    m_rejectedRows.clear();
}

QWidget* MeteringPane::makeCharts()
{
    const Theme& theme = m_context.theme;
    auto* charts = new AdaptiveRow(theme, 600, this);
    m_chartCard = new Card(theme, stepWords(6), charts);
    m_chart = new PeakChart(theme, m_controller->zone(), m_chartCard);
    m_chartCard->add(m_chart, 1);
    charts->add(m_chartCard, 13);
    auto* week = new Card(theme, tr("Usage by day and hour"), charts);
    m_week = new WeekMap(theme, week);
    m_busiest = new TextLabel(theme, TextStyle::Body, {}, week, Tone::Muted);
    m_busiest->setWordWrap(true);
    week->add(m_week, 1);
    week->add(m_busiest);
    charts->add(week, 7);
    return charts;
}

QWidget* MeteringPane::makeTables()
{
    auto* card = new Card(m_context.theme, {}, this, Card::Padding::Flush);
    m_tabs = new UsageTabs(m_context, *m_controller, card);
    connect(m_tabs, &UsageTabs::tabChanged, this, &MeteringPane::showScope);
    card->add(m_tabs, 1);
    return card;
}

void MeteringPane::focusFilter() { m_tabs->focusFilter(); }

void MeteringPane::onOtherCluster()
{
    m_live.forget();
    showLive();
}

void MeteringPane::showLive()
{
    m_tabs->setLive(m_live.value());
    showScope();
}

/// Only the live sessions are specific to the selected cluster.
void MeteringPane::showScope()
{
    if (!m_tabs->showsLive() || cluster() == nullptr) {
        m_scope->narrowTo(nullptr);
        return;
    }
    m_scope->setText(tr("All clusters (In use now: %1 only)")
                         .arg(clusterName(m_context.clusters, cluster()->status()->identity)));
}

void MeteringPane::followRecorder()
{
    if (m_context.usage == nullptr) {
        return;
    }
    connect(m_context.usage, &service::UsageRecorder::stored, this, [this] {
        m_isLoaded = false;
        refresh();
    });
    connect(m_context.usage, &service::UsageRecorder::tried, this, &MeteringPane::noteUnreached);
    connect(m_controller, &MeteringController::stateChanged, this, &MeteringPane::noteUnreached);
}

void MeteringPane::noteUnreached()
{
    QStringList names;
    TextList reasons;
    const auto& usage = m_controller->data();
    for (const ClusterId& id : m_context.clusters.clusters()) {
        service::ClusterService* service = m_context.clusters.service(id);
        const auto error = m_context.usage->errorOf(id);
        // A cluster that is signed out does not say whether it has usage; its earlier data does.
        const bool hasData = usage && usage->sessions.names().clusters.contains(id.value);
        if (service == nullptr || !error
            || !(hasData || service->platform().offered<platform::Metering>())) {
            continue;
        }
        const QString name = clusterName(m_context.clusters, service->status()->identity);
        reasons << Text::tr("The usage of %1 is not being recorded").arg(name) << error->message
                << error->cure;
        if (hasData) { // otherwise no report includes it
            names.append(name);
        }
    }
    m_unrecorded->setNotice(Glyph::Triangle, Tone::Warn,
                            visibleText(Text::sentences(reasons).translated()));
    m_controller->setUnreached(names);
}

void MeteringPane::refresh()
{
    m_live.keepUp(cluster());
    if (isVisible() && !std::exchange(m_isLoaded, true)) {
        m_controller->load();
    }
}

void MeteringPane::showState()
{
    using State = MeteringController::State;
    const State state = m_controller->state();
    const bool hasData = m_controller->hasData();
    const bool hasCurve = state == State::Loading && !m_controller->board().steps.empty();
    m_pages->setCurrentIndex(hasData || hasCurve ? 1 : 0);
    m_tabs->setVisible(hasData);
    if (!hasData) {
        m_headline->setNotice(Glyph::Ring, Tone::Unknown, tr("Loading usage data…"));
    }
    if (state == State::Failed) {
        m_empty->setText(tr("The usage data could not be loaded."), {}, tr("Retry"));
    } else if (state == State::Loading) {
        m_empty->setText(tr("Loading usage data…"), {});
    } else {
        m_empty->setText(tr("There is no usage data yet."),
                         tr("Import a CSV, TSV or Excel file, a FlexNet log or lmstat output."),
                         tr("Import…"));
    }
    if (const auto& error = m_controller->error()) {
        m_outcome->setError(*error);
    }
}

void MeteringPane::fillEmpty()
{
    if (m_controller->state() == MeteringController::State::Failed) {
        m_outcome->setNotice(Glyph::None, Tone::Plain, {});
        m_controller->load();
    } else {
        askImport();
    }
}

void MeteringPane::showBoard()
{
    const report::UsageBoard& board = m_controller->board();
    const std::size_t pools = board.facts.verdict.pools.size();
    m_chart->setSteps(board.steps, board.facts.available);
    m_chartCard->setTitle(dotted(
        {stepWords(board.stepHours), pools > 1 ? tr("Total of %1 pools").arg(pools) : QString()}));
    if (!m_controller->isWhole()) {
        return;
    }
    const report::UsageFacts& facts = board.facts;
    const UsageHeadline headline = headlineOf(board, m_controller->zone());
    m_headline->setNotice(headline.glyph, headline.tone, headline.text,
                          m_rejectedRows.empty() ? QString() : tr("Show rejected rows"));
    m_deleted->setText(deletedWords(facts.deleted, m_controller->zone()));
    m_deleted->setVisible(facts.deleted.until != 0);
    const QStringList zones =
        store::zonesUnlike(m_controller->data()->zones, m_controller->zone(), facts.hourly.bounds);
    m_otherZones->setText(
        tr("Days and times are shown in %1, but usage was imported in %2. Daily and monthly peaks "
           "depend on the time zone, which you can change above.")
            .arg(m_controller->zone().name(), Text::list(zones).translated()));
    m_otherZones->setVisible(!zones.isEmpty());
    m_chartCard->setCaption(dotted(
        {facts.sessions == 1 ? tr("1 session") : tr("%1 sessions").arg(numberText(facts.sessions)),
         facts.available > 0 ? tr("limit %1").arg(numberText(facts.available)) : QString()}));
    m_week->setWeek(facts.week, facts.available > 0 ? facts.available : double(facts.peak));
    m_busiest->setText(m_week->busiestText());
}

void MeteringPane::askImport()
{
    m_context.dialogs.askOpenFile(
        {.title = tr("Import usage data"),
         .filters = {tr("Tables and logs (*.csv *.tsv *.txt *.log *.xlsx *.gz)"),
                     tr("All files (*)")}},
        [this](const QString& path) {
            if (!path.isEmpty()) {
                previewImport(path);
            }
        });
}

void MeteringPane::previewImport(const QString& path)
{
    deliver(
        m_controller->importOptions(), this, [this, path](const Result<ImportDefaults>& defaults) {
            if (!defaults) {
                m_outcome->setError(defaults.error());
                return;
            }
            auto* dialog = new ImportDialog(m_context, m_controller->zone(), path, *defaults, this);
            connect(dialog, &ImportDialog::chosen, this,
                    [this, path, dialog](const metering::ReadOptions& options) {
                        m_previewedNotes = dialog->controller().preview()->reading.notes;
                        m_replacedPath = options.removesOldRows ? options.earlierPath : QString();
                        m_imported->hide();
                        m_outcome->setNotice(Glyph::Ring, Tone::Unknown, tr("Importing…"));
                        m_controller->importFile(path, options);
                    });
            dialog->open();
        });
}

void MeteringPane::showImported(const store::ImportedFile& file)
{
    const metering::Reading& reading = file.reading;
    const bool isWhole = file.outcome == store::ImportedFile::Outcome::Complete
                         && file.added.old.pools.isEmpty() && !file.mayCountTwice
                         && !file.hasDoubtfulTimes;
    m_outcome->setNotice(Glyph::None, Tone::Plain, {});
    m_imported->setNotice(isWhole ? Glyph::Check : Glyph::Triangle, isWhole ? Tone::Ok : Tone::Warn,
                          importWords(file, std::exchange(m_previewedNotes, {})),
                          m_controller->canUndoImport() ? tr("Undo import") : QString());
    m_rejectedBefore = m_rejectedRows;
    m_rejectedRows.erase(reading.source);
    m_rejectedRows.erase(m_replacedPath);
    if (!reading.troubles.empty()) {
        m_rejectedRows[reading.source] = {reading.unreadable, reading.troubles};
    }
}

void MeteringPane::showDeleted(const Text& pool)
{
    m_imported->hide();
    m_outcome->setNotice(
        Glyph::Check, Tone::Ok,
        visibleText(
            Text::sentences({Text::tr("The usage of \"%1\" was deleted").arg(pool)}).translated()));
}
void MeteringPane::showRejected()
{
    DialogTable table{.head = {tr("File"), tr("Line"), tr("Reason")}};
    qint64 count = 0;
    for (const auto& [path, rejected] : m_rejectedRows) {
        count += rejected.count;
        for (const metering::Trouble& trouble : rejected.listed) {
            table.rows.push_back({visibleText(QFileInfo(path).fileName()),
                                  QString::number(trouble.line),
                                  visibleText(trouble.text.translated())});
        }
    }
    const auto listed = qint64(table.rows.size());
    const QString words =
        sentences({Text::tr("%n rows were rejected.", "%n row was rejected.", count).translated(),
                   listed < count ? tr("Only %1 of them are listed.").arg(listed) : QString(),
                   tr("Correct the file and import it again. Rows that are already stored are not "
                      "counted twice.")});
    m_context.dialogs.showMessage(
        {.tone = Tone::Warn, .title = tr("Rejected rows"), .text = words, .table = table}, [] {});
}

} // namespace quorate::ui
