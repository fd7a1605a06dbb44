// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/UpdatesCard.h"

#include "core/domain/Exclusions.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

#include <QCheckBox>

namespace quorate::ui {
namespace {

constexpr int kUpdateRowsWhenEmpty = 3; ///< room for the placeholder
constexpr qsizetype kAdvisoriesShownMax = 8;

QString advisoriesText(const UpdateRow& row, qsizetype linesMax)
{
    TextList lines = row.fixes.advisoryLines();
    if (const qsizetype more = lines.size() - linesMax; more > 0) {
        lines.resize(linesMax);
        lines.append(Text::tr("and %1 more").arg(more));
    }
    return translated(lines).join(u'\n');
}

Column<UpdateRow> fixesColumn()
{
    using Row = UpdateRow;
    return {.info = {.id = QStringLiteral("fixes"),
                     .title = UpdatesCard::tr("Fixes"),
                     .stretch = true,
                     .isOptional = true},
            .text = &Row::notes,
            .sortValue =
                [](const Row& row) {
                    return row.fixes.isSecurity ? 2 + int(row.fixes.severity())
                                                : int(row.fixes.isUnclassified);
                },
            .tone =
                [](const Row& row) {
                    if (!row.fixes.isSecurity) {
                        return Tone::Muted;
                    }
                    return row.fixes.severity() == FixSeverity::Critical ? Tone::Bad : Tone::Warn;
                },
            .glyph =
                [](const Row& row) { return row.fixes.isSecurity ? Glyph::Triangle : Glyph::None; },
            .toolTip =
                [](const Row& row) {
                    return QStringList{row.notes, advisoriesText(row, kAdvisoriesShownMax)}
                        .join(u'\n')
                        .trimmed();
                }};
}

std::vector<Column<UpdateRow>> updateColumns()
{
    using Row = UpdateRow;
    const auto optional = [](const char* id, const QString& title) {
        return ColumnInfo{.id = QLatin1String(id), .title = title, .isOptional = true};
    };
    std::vector<Column<Row>> columns{
        {.info = {.id = QStringLiteral("package"), .title = UpdatesCard::tr("Package")},
         .text = &Row::package,
         .tick = &Row::tick},
        {.info = optional("from", UpdatesCard::tr("Installed")), .text = &Row::from},
        {.info = {.id = QStringLiteral("to"),
                  .title = UpdatesCard::tr("New version"),
                  .stretch = true},
         .text = &Row::to,
         .toolTip = &Row::to},
        {.info = optional("release", UpdatesCard::tr("Operating system")), .text = &Row::release},
        fixesColumn(),
        {.info = optional("pending", UpdatesCard::tr("Pending for")),
         .text = &Row::pendingFor,
         .sortValue = [](const Row& row) { return ageOrder(row.fixes.since); }},
        {.info = optional("hosts", UpdatesCard::tr("Hosts")), .text = &Row::hosts}};
    columns.back().info.stretch = true;
    addEnvironmentColumns(columns);
    // The filter finds a CVE in it even while it is hidden.
    columns.push_back({.info = {.id = QStringLiteral("advisories"),
                                .title = UpdatesCard::tr("Advisories"),
                                .shownAtFirst = false},
                       .text = [](const Row& row) {
                           return Text::join(row.fixes.advisoryLines(), "; ").translated();
                       }});
    return columns;
}

} // namespace

bool isChosen(const PackageChoice& choice, const QString& package, const product::Fixes& fixes)
{
    return (fixes.isSecurity || !choice.securityOnly)
           && !choice.leftOut.contains(withoutArchitecture(package));
}

UpdatesCard::UpdatesCard(const Theme& theme, const QString& title, QWidget* parent)
    : QWidget(parent)
    , m_model(new SnapshotTableModel<UpdateRow>(updateColumns(), &UpdateRow::id, this))
{
    auto* card = new Card(theme, title, this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setAccessibleName(title);
    m_table->setTable(m_model);
    card->add(m_table);
    m_advisories = new TextLabel(theme, TextStyle::Body, {}, card, Tone::Muted);
    m_advisories->setObjectName(QStringLiteral("updateAdvisories"));
    m_advisories->setWordWrap(true);
    m_advisories->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_advisories->setContentsMargins(theme.px(12), theme.px(4), theme.px(12), theme.px(8));
    m_advisories->hide();
    card->add(m_advisories);
    flushLayout<QVBoxLayout>(this)->addWidget(card);
    connect(m_table, &TableView::selectedIdsChanged, this, &UpdatesCard::showAdvisories);
    connect(m_table, &TableView::ticksChosen, this, &UpdatesCard::tickRows);
    hide();
}

void UpdatesCard::setRows(UpdateRows rows)
{
    m_rows = std::move(rows);
    showRows();
    setVisible(!m_rows.empty());
}

void UpdatesCard::setRowsMax(int rows)
{
    m_rowsMax = rows;
    const int count = m_model->rowCount();
    m_table->fitHeight(count == 0 ? kUpdateRowsWhenEmpty : std::min(count, m_rowsMax));
}

QStringList UpdatesCard::packagesOf(const QStringList& ids) const
{
    QStringList packages;
    for (const QString& id : ids) {
        if (const UpdateRow* row = m_model->find(id)) {
            packages.append(withoutArchitecture(row->package));
        }
    }
    packages.removeDuplicates();
    return packages;
}

QCheckBox* UpdatesCard::offerChoice(QWidget* parent)
{
    m_securityOnly = new QCheckBox(tr("Security fixes only"), parent);
    m_securityOnly->setObjectName(QStringLiteral("securityOnlyCheck"));
    m_securityOnly->setToolTip(tr("This choice, and that of packages, applies to one patch"));
    connect(m_securityOnly, &QCheckBox::toggled, this, [this](bool isOn) {
        setChoice({isOn, m_choice.leftOut});
    });
    return m_securityOnly;
}

void UpdatesCard::setChoice(const PackageChoice& choice)
{
    if (std::exchange(m_choice, choice) == choice) {
        return;
    }
    m_securityOnly->setChecked(choice.securityOnly);
    showRows();
    Q_EMIT choiceChanged();
}

void UpdatesCard::tickRows(const QStringList& ids, bool isOn)
{
    const QStringList packages = packagesOf(ids);
    PackageChoice choice = m_choice;
    choice.leftOut.removeIf([&packages](const QString& name) { return packages.contains(name); });
    if (!isOn) {
        choice.leftOut += packages;
        choice.leftOut.sort();
    }
    setChoice(choice);
}

void UpdatesCard::showRows()
{
    UpdateRows shown;
    for (const UpdateRow& row : m_rows) {
        const bool isOfKind = row.fixes.isSecurity || !m_choice.securityOnly;
        if (!isOfKind && !row.fixes.isUnclassified) { // that may be a security fix
            continue;
        }
        Tick& tick = shown.emplace_back(row).tick;
        if (m_securityOnly != nullptr) {
            tick = isChosen(m_choice, row.package, row.fixes) ? Tick::On : Tick::Off;
            tick = row.isInstallable && isOfKind ? tick : Tick::Locked;
        }
    }
    m_table->setEmptyText(shown.empty() ? tr("None of the known updates is a security fix.")
                                        : tr("No update matches the filter."),
                          {});
    m_model->setRows(std::move(shown));
    setRowsMax(m_rowsMax);
    showAdvisories();
}

void UpdatesCard::showAdvisories()
{
    const UpdateRow* row = m_model->find(m_table->chosenId());
    m_advisories->setText(row != nullptr ? advisoriesText(*row, kAdvisoriesShownMax) : QString());
    m_advisories->setVisible(!m_advisories->text().isEmpty());
}

} // namespace quorate::ui
