// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/ImportDialog.h"

#include "ui/common/table/TableView.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"

#include <QComboBox>
#include <QFileInfo>
#include <QGridLayout>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr QSize kImportSize{760, 620}; ///< six columns and eight rows; fits a small laptop
constexpr std::size_t kTroublesShown = 3;

/// The possible meanings of a column, named as in ReadOptions::columns.
std::vector<std::pair<QString, QString>> meanings()
{
    const auto word = [](const char* name) { return QString::fromLatin1(name); };
    return {{QString(), ImportDialog::tr("not kept")},
            {word("start"), ImportDialog::tr("start time")},
            {word("end"), ImportDialog::tr("end time")},
            {word("start-time"), ImportDialog::tr("time of day of the start")},
            {word("end-time"), ImportDialog::tr("time of day of the end")},
            {word("duration"), ImportDialog::tr("duration")},
            {word("time"), ImportDialog::tr("time of an event or denial")},
            {word("event"), ImportDialog::tr("kind of event")},
            {word("count"), ImportDialog::tr("number of licences")},
            {word("user"), ImportDialog::tr("user")},
            {word("machine"), ImportDialog::tr("machine")},
            {word("address"), ImportDialog::tr("address")},
            {word("host"), ImportDialog::tr("host")},
            {word("product"), ImportDialog::tr("product")},
            {word("version"), ImportDialog::tr("version")},
            {word("pool"), ImportDialog::tr("pool")},
            {word("reason"), ImportDialog::tr("reason of a denial")}};
}

/// The title of the preview column that reports call `key`.
QString titleOf(const QString& key)
{
    const std::vector<std::pair<const char*, QString>> titles{
        {"user", ImportDialog::tr("User")},       {"machine", ImportDialog::tr("Machine")},
        {"address", ImportDialog::tr("Address")}, {"host", ImportDialog::tr("Host")},
        {"product", ImportDialog::tr("Product")}, {"version", ImportDialog::tr("Version")},
        {"pool", ImportDialog::tr("Pool")},       {"start", ImportDialog::tr("Start time")},
        {"end", ImportDialog::tr("End time")},    {"licences", ImportDialog::tr("Licences")}};
    const auto found = std::ranges::find_if(
        titles, [&key](const auto& each) { return key == QLatin1String(each.first); });
    return found == titles.end() ? key : found->second;
}

} // namespace

ImportDialog::ImportDialog(const UiContext& context, const metering::Zone& zone,
                           const QString& path, const metering::ReadOptions& options,
                           QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_zone(zone)
    , m_controller(path, options)
{
    setObjectName(QStringLiteral("importDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Which column has what?"));
    const Theme& theme = context.theme;
    auto* outer = new QVBoxLayout(this);
    const int margin = theme.px(20);
    outer->setContentsMargins(margin, margin, margin, theme.px(16));
    outer->setSpacing(theme.px(12));
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    outer->addWidget(new PageScroll(page, this), 1);
    auto* intro = new TextLabel(theme, TextStyle::Body,
                                tr("%1 does not say it clearly. Your answer is kept for all files "
                                   "with the same columns.")
                                    .arg(QFileInfo(path).fileName()),
                                this);
    intro->setWordWrap(true);
    column->addWidget(intro);
    column->addWidget(makeColumns());
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("importNotice"));
    column->addWidget(m_notice);
    m_preview = new QVBoxLayout;
    column->addLayout(m_preview, 1);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    m_import = new QPushButton(tr("Import"), this);
    m_import->setObjectName(QStringLiteral("importButton"));
    m_import->setProperty("kind", QStringLiteral("primary"));
    buttons->addWidget(cancel);
    buttons->addWidget(m_import);
    outer->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_import, &QPushButton::clicked, this, [this] {
        const metering::ReadOptions choice = m_controller.options();
        accept();
        Q_EMIT chosen(choice);
    });
    connect(&m_controller, &ImportController::changed, this, &ImportDialog::showState);
    resize(theme.px(kImportSize.width()), theme.px(kImportSize.height()));
    showState();
    m_controller.look();
}

QWidget* ImportDialog::makeColumns()
{
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_columns = new QGridLayout;
    m_columns->setHorizontalSpacing(m_context.theme.px(12));
    m_columns->setVerticalSpacing(m_context.theme.px(6));
    m_columns->setColumnStretch(2, 1);
    column->addLayout(m_columns);
    auto* dates = new QHBoxLayout;
    dates->setSpacing(m_context.theme.px(12));
    m_dates = new QComboBox(page);
    m_dates->setObjectName(QStringLiteral("importDatesCombo"));
    m_dates->setAccessibleName(tr("Dates"));
    m_dates->addItem(tr("detect from the file"), metering::AnyOrder);
    m_dates->addItem(tr("day first"), metering::DayFirst);
    m_dates->addItem(tr("month first"), metering::MonthFirst);
    m_dates->addItem(tr("year first"), metering::YearFirst);
    m_dates->setCurrentIndex(m_dates->findData(m_controller.options().dates));
    dates->addWidget(new TextLabel(m_context.theme, TextStyle::Body, tr("Dates"), page));
    dates->addWidget(m_dates);
    dates->addStretch(1);
    column->addLayout(dates);
    connect(m_dates, &QComboBox::activated, this,
            [this](int at) { m_controller.setDates(quint8(m_dates->itemData(at).toUInt())); });
    return page;
}

void ImportDialog::showState()
{
    m_import->setEnabled(m_controller.canImport());
    if (m_controller.preview()) {
        showColumns();
        showRows();
    }
    showProblems();
}

/// One line per column: its name, its meaning and sample values.
void ImportDialog::showColumns()
{
    const metering::Preview& preview = *m_controller.preview();
    const auto all = meanings();
    for (int at = int(m_meanings.size()); at < int(preview.columns.size()); ++at) {
        const QString& name = preview.columns.at(at);
        QStringList samples;
        for (const QStringList& row : preview.samples) {
            samples.append(row.value(at));
        }
        samples.removeAll(QString());
        auto* meaning = new QComboBox(this);
        meaning->setObjectName(QStringLiteral("columnCombo%1").arg(at));
        meaning->setAccessibleName(name);
        for (const auto& [word, text] : all) {
            meaning->addItem(text, word);
        }
        if (meaning->findData(name.toLower()) < 0) {
            meaning->addItem(tr("an attribute of its own"), name);
        }
        connect(meaning, &QComboBox::activated, this, [this, meaning, at](int chosen) {
            m_controller.setMeaning(at, meaning->itemData(chosen).toString());
        });
        auto* sample = new ElidedLabel(m_context.theme, samples.join(QStringLiteral(" · ")), this);
        sample->setTone(Tone::Muted);
        m_columns->addWidget(new TextLabel(m_context.theme, TextStyle::Strong, name, this), at, 0);
        m_columns->addWidget(meaning, at, 1);
        m_columns->addWidget(sample, at, 2);
        m_meanings.push_back(meaning);
    }
    for (std::size_t at = 0; at < m_meanings.size(); ++at) {
        const QSignalBlocker quiet(m_meanings[at]);
        const int chosen = m_meanings[at]->findData(preview.meanings.value(qsizetype(at)));
        m_meanings[at]->setCurrentIndex(std::max(chosen, 0));
    }
}

void ImportDialog::showRows()
{
    const PreviewRows found = previewRows(*m_controller.preview(), m_zone);
    using Row = ImportRow;
    if (m_table == nullptr || found.heads != m_heads) {
        delete m_table;
        m_heads = found.heads;
        std::vector<Column<Row>> columns;
        for (qsizetype at = 0; at < m_heads.size(); ++at) {
            columns.push_back({.info = {.id = m_heads.at(at), .title = titleOf(m_heads.at(at))},
                               .text = [at](const Row& row) { return row.cells.value(at); }});
        }
        m_table = new TableView(m_context.theme, this);
        m_table->setObjectName(QStringLiteral("importPreview"));
        m_table->setAccessibleName(tr("The first rows as they will be read"));
        m_model = new SnapshotTableModel<Row>(
            std::move(columns), [](const Row& row) { return QString::number(row.number); },
            m_table);
        m_table->setTable(m_model);
        m_table->setEmptyText(tr("No row can be read like this."),
                              tr("Sessions need a start and an end, or a duration."));
        m_preview->addWidget(m_table);
    }
    std::vector<Row> rows;
    for (const QStringList& cells : found.rows) {
        rows.push_back({int(rows.size()), cells});
    }
    m_model->setRows(std::move(rows));
}

void ImportDialog::showProblems()
{
    const auto& preview = m_controller.preview();
    if (m_controller.error()) {
        m_notice->setError(*m_controller.error());
        return;
    }
    if (preview && preview->error) {
        const Error& why = *preview->error;
        if (why.code == QLatin1String("no-columns")) {
            m_notice->setNotice(Glyph::Ring, Tone::Accent,
                                tr("Choose the columns with the start and the end of sessions."));
        } else if (why.code == QLatin1String("ambiguous-dates")) {
            m_notice->setNotice(Glyph::Ring, Tone::Accent,
                                tr("%1. Choose how dates are written.").arg(why.message));
        } else {
            m_notice->setError(why);
        }
        return;
    }
    if (!preview || preview->reading.unreadable == 0) {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
        return;
    }
    const metering::Reading& reading = preview->reading;
    QStringList lines{
        tr("Of the first %1 rows %2 cannot be read.").arg(reading.rows).arg(reading.unreadable)};
    for (std::size_t at = 0; at < std::min(reading.troubles.size(), kTroublesShown); ++at) {
        lines.append(
            tr("Line %1: %2.").arg(reading.troubles[at].line).arg(reading.troubles[at].text));
    }
    m_notice->setNotice(Glyph::Triangle, Tone::Warn, lines.join(QLatin1Char(' ')));
}

} // namespace quorate::ui
