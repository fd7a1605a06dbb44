// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/UpdatesCard.h"

#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Layouts.h"

namespace quorate::ui {

UpdatesCard::UpdatesCard(const Theme& theme, const QString& title, QWidget* parent)
    : QWidget(parent)
{
    using Row = SharedUpdate;
    std::vector<Column<Row>> columns;
    columns.push_back({.info = {.id = QStringLiteral("package"), .title = tr("Package")},
                       .text = [](const Row& row) { return row.update.name; }});
    columns.push_back({.info = {.id = QStringLiteral("from"), .title = tr("Installed")},
                       .text = [](const Row& row) { return row.update.from; }});
    columns.push_back({.info = {.id = QStringLiteral("to"), .title = tr("New version")},
                       .text = [](const Row& row) { return row.update.to; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("note"), .title = tr("Note")},
         .text = [](const Row& row) { return kindText(row.update).translated(); },
         .tone = [](const Row& row) { return row.update.isSecurity ? Tone::Warn : Tone::Plain; },
         .glyph =
             [](const Row& row) { return row.update.isSecurity ? Glyph::Triangle : Glyph::None; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("hosts"), .title = tr("Hosts"), .stretch = true},
         .text = [](const Row& row) { return row.nodes.join(QStringLiteral(", ")); }});
    m_model = new SnapshotTableModel<Row>(
        std::move(columns),
        [](const Row& row) -> QString { return row.update.name + u' ' + row.nodes.front(); }, this);
    auto* card = new Card(theme, title, this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setAccessibleName(title);
    m_table->setTable(m_model);
    card->add(m_table);
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(card);
    hide();
}

void UpdatesCard::setUpdates(const UpdatesByNode& updates)
{
    constexpr int kRowsMax = 10; // then it scrolls
    m_model->setRows(sharedUpdates(updates));
    m_table->fitHeight(std::min(m_model->rowCount(), kRowsMax));
    setVisible(m_model->rowCount() > 0);
}

} // namespace quorate::ui
