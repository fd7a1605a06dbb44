// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/plan/CheckList.h"

#include "ui/common/Format.h"
#include "ui/common/table/TableView.h"
#include "ui/common/table/WrapRows.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

#include <QCheckBox>

namespace quorate::ui {

CheckList::CheckList(const Theme& theme, UpgradeController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_model(makeCheckTableModel(this))
    , m_table(new TableView(theme, this))
    , m_chosen(new TextLabel(theme, TextStyle::Body, {}, this))
    , m_override(
          new QCheckBox(tr("Override this check on all nodes (recorded in the report)"), this))
{
    constexpr int kRows = 8;
    m_table->setObjectName(QStringLiteral("checkTable"));
    m_table->setAccessibleName(tr("Checks"));
    m_table->setTable(m_model);
    m_table->setRowsLeast(kRows);
    wrapRows(*m_table);
    m_table->setEmptyText(tr("No results yet."),
                          tr("The checks use the current status of every node."));
    m_chosen->setObjectName(QStringLiteral("chosenCheck"));
    m_chosen->setWordWrap(true);
    m_override->setObjectName(QStringLiteral("overrideCheck"));
    auto* column = flushLayout<QVBoxLayout>(this);
    for (QWidget* part : QWidgetList{m_table, m_chosen, m_override}) {
        column->addWidget(part);
    }
    connect(m_override, &QCheckBox::clicked, this, [this](bool isTicked) {
        if (const CheckRow* chosen = m_model->find(m_table->chosenId())) {
            m_controller.overrideCheck(QString(chosen->overridable), isTicked);
        }
    });
    connect(m_table, &TableView::selectedIdsChanged, this, &CheckList::showChosen);
}

void CheckList::showChosen()
{
    const CheckRow* row = m_model->find(m_table->chosenId());
    m_chosen->setVisible(row != nullptr);
    m_override->setVisible(row != nullptr && !row->overridable.isEmpty());
    if (row != nullptr) {
        m_override->setChecked(m_controller.overrides().contains(row->overridable));
        m_chosen->setText(
            sentences({QStringLiteral("%1: %2").arg(dotted({row->title, row->node}), row->found),
                       row->cure}));
    }
}

void CheckList::refresh()
{
    m_model->setRows(checkRows(m_controller.checks(), m_controller.overrides()));
    if (m_model->rowCount() > 0 && m_table->selectedIds().isEmpty()) {
        m_table->selectId(m_model->idAt(0));
    }
    showChosen();
}

} // namespace quorate::ui
