// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/updates/GapCard.h"

#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Fold.h"
#include "ui/common/widget/Layouts.h"
#include "ui/updates/UpdatesPane.h"

namespace quorate::ui {
namespace {

constexpr int kGapRowsMax = 8;
constexpr qsizetype kGapNamesLengthMax = 48; ///< characters; the title cannot wrap

std::vector<Column<product::EstateGap>> gapColumns()
{
    using Row = product::EstateGap;
    const auto why = [](const Row& row) { return row.why.translated(); };
    return {
        {.info = {.id = QStringLiteral("cluster"), .title = UpdatesPane::tr("Cluster")},
         .text = &Row::name},
        {.info = {.id = QStringLiteral("host"),
                  .title = UpdatesPane::tr("Host"),
                  .isOptional = true},
         .text = [](const Row& row) { return row.node.value; }},
        {.info = {.id = QStringLiteral("why"), .title = UpdatesPane::tr("Reason"), .stretch = true},
         .text = why,
         .toolTip = why}};
}

} // namespace

GapCard::GapCard(const UiContext& context, const char* name, QWidget* parent)
    : QWidget(parent)
{
    auto* card = new Card(context.theme, {}, this);
    m_model = new SnapshotTableModel<product::EstateGap>(
        gapColumns(),
        [](const product::EstateGap& gap) -> QString {
            return gap.cluster.value + u'\n' + gap.node.value;
        },
        this);
    m_fold = new Fold(context.theme, context.settings, name, {}, card);
    m_table = new TableView(context.theme, m_fold);
    m_table->setTable(m_model);
    m_fold->add(m_table);
    card->add(m_fold);
    flushLayout<QVBoxLayout>(this)->addWidget(card);
    hide();
}

void GapCard::setGaps(const Text& title, const std::vector<product::EstateGap>& gaps)
{
    QStringList names;
    for (const product::EstateGap& gap : gaps) {
        names.append(gap.node.isEmpty() ? gap.name : gap.node.value);
    }
    QString listed = names.join(QStringLiteral(", "));
    if (listed.size() > kGapNamesLengthMax) {
        listed = listed.left(kGapNamesLengthMax) + u'…';
    }
    m_fold->setTitle(Text::join({title, listed}, ": ").translated());
    m_table->setAccessibleName(title.translated());
    m_model->setRows(gaps);
    m_table->fitHeight(std::clamp(m_model->rowCount(), 1, kGapRowsMax));
    setVisible(!gaps.empty());
}

} // namespace quorate::ui
