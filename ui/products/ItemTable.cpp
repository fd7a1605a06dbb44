// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ItemTable.h"

#include "core/service/change/ChangeErrors.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Layouts.h"

#include <QSignalBlocker>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr Millis kItemsOldAfter = 3 * kReadEvery;

Column<ItemRow> itemColumn(const ColumnInfo& info, std::size_t at)
{
    Column<ItemRow> column;
    column.info = info;
    column.text = [at](const ItemRow& row) { return row.cells.at(at).text.translated(); };
    column.tone = [at](const ItemRow& row) { return lookOf(row.cells.at(at).mark).tone; };
    column.glyph = [at](const ItemRow& row) { return lookOf(row.cells.at(at).mark).glyph; };
    column.sortValue = [at, isNumeric = info.numeric](const ItemRow& row) {
        const product::MarkedText& cell = row.cells.at(at);
        if (isNumeric) {
            return QVariant(cell.text.english().toLongLong());
        }
        return QVariant(QString::number(int(cell.mark)) + cell.text.translated());
    };
    return column;
}

} // namespace

ItemTable::ItemTable(const UiContext& context, Text subject, QWidget* page)
    : QWidget(page)
    , m_context(context)
    , m_subject(std::move(subject))
{
    hide();
}

void ItemTable::makeView(const char* name, const QString& title,
                         const std::vector<ColumnInfo>& columns)
{
    std::vector<Column<ItemRow>> declared;
    declared.reserve(columns.size());
    for (const ColumnInfo& info : columns) {
        declared.push_back(itemColumn(info, declared.size()));
    }
    m_model = new SnapshotTableModel<ItemRow>(
        std::move(declared), [](const ItemRow& row) { return row.id; }, this);
    auto* card = new Card(m_context.theme, {}, this, Card::Padding::Flush);
    m_view = new TableView(m_context.theme, card);
    m_view->setObjectName(QLatin1String(name));
    m_view->setAccessibleName(title);
    m_view->setTable(m_model);
    m_view->rememberLayout(m_context.settings, QLatin1String(name));
    card->add(m_view);
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(card);
}

void ItemTable::setCluster(service::ClusterService* cluster)
{
    m_cluster = cluster;
    m_forget();
    const QSignalBlocker quiet(m_view);
    m_model->setRows({});
    hide();
}

BarActions ItemTable::pageActions(const product::Finding&) { return {}; }

void ItemTable::setItems(std::vector<ItemRow> rows, product::Summary summary)
{
    if (m_state().error) { // What is no longer known gets no check mark and no warning.
        for (ItemRow& row : rows) {
            for (product::MarkedText& cell : row.cells) {
                cell.mark = cell.mark == product::Mark::Plain ? cell.mark : product::Mark::Unknown;
            }
        }
    }
    m_summary = std::move(summary);
    setVisible(!rows.empty());
    const QSignalBlocker quiet(m_view); // No details are asked for while the rows change.
    m_model->setRows(std::move(rows));
    Q_EMIT changed();
}

product::Summary ItemTable::summary() const
{
    const ReadState state = m_state();
    const auto age = state.at ? std::optional(m_context.clock.now() - *state.at) : std::nullopt;
    if (!state.error) {
        return age && *age <= kItemsOldAfter ? m_summary
                                             : product::unreadSummary(m_subject, {}, age);
    }
    const bool isSilent =
        service::isNoAnswer(*state.error)
        && std::ranges::none_of(m_cluster->status()->snapshot->nodes, &NodeRecord::isReachable);
    const Text failure = isSilent ? Text::tr("No node responded")
                                  : Text::sentences({state.error->message, state.error->cure});
    return product::unreadSummary(m_subject, failure, age);
}

QString ItemTable::whyNotChange() const
{
    if (const ReadState state = m_state(); !state.at || state.error) {
        return summary().findings.front().text.translated();
    }
    if (m_cluster->status()->readOnly) {
        return tr("This cluster is read-only. Turn off Read-only in the Cluster menu");
    }
    return {};
}

BarAction ItemTable::action(const char* name, const QString& title, std::function<void()> run,
                            BarAction::Rank rank, const QString& refusal)
{
    return {QLatin1String(name), title, std::move(run), rank, refusal, refusal.isEmpty()};
}

void ItemTable::ask(const service::Change& change, const QString& verb)
{
    askChange(
        m_context, this, {m_cluster->status()->identity.id, change, verb},
        [this, title = change.title](const Result<int>& done) { Q_EMIT changeEnded(title, done); });
}

} // namespace quorate::ui
