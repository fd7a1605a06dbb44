// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/PropertyDialog.h"

#include "ui/cluster/ChangeQuestion.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QTableWidget>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kDialogWidth = 760;
constexpr int kDialogHeight = 540;
enum PropertyColumn { KeyColumn, ValueColumn, WhatColumn, ColumnCount };

QString hidden() { return PropertyDialog::tr("(not shown)"); }

} // namespace

PropertyDialog::PropertyDialog(const UiContext& context, service::ClusterService& cluster,
                               const product::ServiceId& service, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_cluster(cluster.status()->identity.id)
    , m_editor(new PropertyEditor(cluster, service, this))
{
    const Theme& theme = context.theme;
    setObjectName(QStringLiteral("propertyDialog"));
    setWindowTitle(tr("Properties of %1").arg(service.text()));
    resize(theme.px(kDialogWidth), theme.px(kDialogHeight));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(20), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    column->addWidget(new TextLabel(theme, TextStyle::SentenceStrong, windowTitle(), this));
    m_sets = new QComboBox(this);
    m_sets->setObjectName(QStringLiteral("setCombo"));
    m_sets->setAccessibleName(tr("Which properties"));
    column->addWidget(m_sets);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("propertyNotice"));
    column->addWidget(m_notice);
    makeTable();
    column->addWidget(m_table, 1);
    m_diff = new TextLabel(theme, TextStyle::Fixed, {}, this);
    m_diff->setObjectName(QStringLiteral("propertyDiff"));
    m_diff->setWordWrap(true);
    column->addWidget(m_diff);
    makeButtons();

    connect(m_editor, &PropertyEditor::changed, this, &PropertyDialog::refill,
            Qt::QueuedConnection); // the edited cell is still in use
    connect(&cluster, &service::ClusterService::changeProgressed, this,
            [this](const service::ChangeProgress& progress) {
                if (progress.ended) {
                    refill();
                    return;
                }
                m_diff->setText(tr("Under way: %1").arg(progress.step));
                m_apply->setEnabled(false);
            });
    connect(m_sets, &QComboBox::activated, m_editor, &PropertyEditor::choose);
    connect(m_table, &QTableWidget::cellChanged, this, &PropertyDialog::onCellChanged);
    connect(m_notice, &NoticeBar::actionChosen, this, [this] {
        m_editor->takeBack(m_made);
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    });
    refill();
    read();
}

void PropertyDialog::makeTable()
{
    m_table = new QTableWidget(0, ColumnCount, this);
    m_table->setObjectName(QStringLiteral("propertyTable"));
    m_table->setAccessibleName(tr("Properties"));
    m_table->setHorizontalHeaderLabels({tr("Property"), tr("Value"), tr("What it is")});
    m_table->horizontalHeader()->setSectionResizeMode(KeyColumn, QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(ValueColumn, QHeaderView::Stretch);
    m_table->horizontalHeader()->setSectionResizeMode(WhatColumn, QHeaderView::Stretch);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setDefaultSectionSize(m_context.theme.rowHeight());
    m_table->setShowGrid(false);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
}

void PropertyDialog::makeButtons()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(m_context.theme.px(8));
    const auto add = [this, row](const QString& words, const char* name) {
        auto* button = new QPushButton(words, this);
        button->setObjectName(QString::fromLatin1(name));
        button->setAutoDefault(false);
        row->addWidget(button);
        return button;
    };
    auto* more = add(tr("Add…"), "addPropertyButton");
    m_remove = add(tr("Remove"), "removePropertyButton");
    m_undo = add(tr("Undo"), "undoPropertyButton");
    row->addStretch(1);
    m_redeploy = new QCheckBox(tr("Redeploy afterwards"), this);
    m_redeploy->setObjectName(QStringLiteral("redeployCheck"));
    row->addWidget(m_redeploy);
    m_try = add(tr("Try out"), "tryPropertiesButton");
    m_try->setToolTip(tr("The cluster checks the change but saves nothing"));
    m_apply = add(tr("Apply…"), "applyPropertiesButton");
    auto* close = add(tr("Close"), "closePropertiesButton");
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(more, &QPushButton::clicked, this, &PropertyDialog::addProperty);
    connect(m_remove, &QPushButton::clicked, this, &PropertyDialog::removeProperty);
    connect(m_undo, &QPushButton::clicked, m_editor, &PropertyEditor::undo);
    connect(m_try, &QPushButton::clicked, this, &PropertyDialog::tryOut);
    connect(m_apply, &QPushButton::clicked, this, &PropertyDialog::apply);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
}

void PropertyDialog::read()
{
    deliver(m_editor->read(), this, [this](const Result<bool>& newer) {
        if (!newer) {
            m_notice->setError(newer.error());
        }
    });
}

void PropertyDialog::refill()
{
    m_isFilling = true;
    const product::PropertySet& set = m_editor->set();
    m_sets->clear();
    for (const product::PropertySet& each : m_editor->sets()) {
        m_sets->addItem(each.title);
    }
    m_sets->setCurrentIndex(m_editor->chosen());
    m_sets->setVisible(m_editor->sets().size() > 1);
    const QStringList added = m_editor->addedKeys();
    m_table->setRowCount(static_cast<int>(set.properties.size()) + static_cast<int>(added.size()));
    int row = 0;
    for (const product::Property& property : set.properties) {
        fillRow(row++, property);
    }
    for (const QString& key : added) {
        fillRow(row++, {.key = key, .description = tr("New")});
    }
    m_isFilling = false;
    const auto changes = m_editor->changes();
    const QString problem = m_editor->problem();
    m_diff->setText(!problem.isEmpty() ? problem
                    : changes.empty()  ? tr("Nothing will be sent.")
                                       : tr("Will be sent:\n%1").arg(product::diffText(changes)));
    m_diff->setTone(!problem.isEmpty() ? Tone::Bad : changes.empty() ? Tone::Muted : Tone::Plain);
    m_undo->setEnabled(m_editor->canUndo());
    m_try->setEnabled(!changes.empty() && problem.isEmpty());
    m_apply->setEnabled(!changes.empty() && problem.isEmpty());
    m_redeploy->setVisible(!set.redeploysItself);
}

void PropertyDialog::fillRow(int row, const product::Property& property)
{
    const bool isSecret = product::isSecret(property.key, property.value);
    const bool isEdited = m_editor->valueOf(property.key) != property.value;
    const auto put = [this, row](int column, const QString& text, bool editable) {
        auto* item = new QTableWidgetItem(text);
        item->setFlags(editable ? item->flags() : item->flags() & ~Qt::ItemIsEditable);
        item->setToolTip(text);
        m_table->setItem(row, column, item);
        return item;
    };
    put(KeyColumn, property.key, false);
    auto* value =
        put(ValueColumn, isSecret && !isEdited ? hidden() : m_editor->valueOf(property.key), true);
    QFont font = value->font();
    font.setBold(isEdited);
    font.setStrikeOut(m_editor->isRemoved(property.key) && !property.usual);
    value->setFont(font);
    put(WhatColumn, property.description, false);
}

void PropertyDialog::onCellChanged(int row, int column)
{
    if (!m_isFilling && column == ValueColumn) {
        m_editor->edit(m_table->item(row, KeyColumn)->text(), m_table->item(row, column)->text());
    }
}

void PropertyDialog::addProperty()
{
    m_context.dialogs.askText(
        {.title = tr("Add a property"), .label = tr("Its name"), .action = tr("Add")},
        [guard = QPointer(this)](const QString& key) {
            if (guard && !key.trimmed().isEmpty()) {
                guard->m_editor->edit(key.trimmed(), QString());
            }
        });
}

void PropertyDialog::removeProperty()
{
    if (const int row = m_table->currentRow(); row >= 0) {
        m_editor->edit(m_table->item(row, KeyColumn)->text(), std::nullopt);
    }
}

void PropertyDialog::tryOut()
{
    deliver(m_editor->tryOut(), this, [this](const Result<bool>& taken) {
        if (taken) {
            m_notice->setNotice(Glyph::Check, Tone::Ok,
                                tr("The cluster would accept it. Nothing was changed."));
        } else {
            m_notice->setError(taken.error());
        }
    });
}

/// Reloads first, so that concurrent changes are shown before they are overwritten.
void PropertyDialog::apply()
{
    deliver(m_editor->read(), this, [this](const Result<bool>& newer) {
        if (!newer) {
            m_notice->setError(newer.error());
        } else if (*newer) {
            const QStringList clashes = m_editor->clashes();
            m_notice->setNotice(
                Glyph::Triangle, Tone::Warn,
                tr("Somebody has changed this meanwhile:\n%1\n%2 Nothing was sent; look at it, and "
                   "apply again.")
                    .arg(product::diffText(m_editor->theirs()),
                         clashes.isEmpty() ? tr("Your changes do not touch that.")
                                           : tr("You would overwrite %1.")
                                                 .arg(clashes.join(QStringLiteral(", ")))));
        } else {
            send();
        }
    });
}

void PropertyDialog::send()
{
    const auto changes = m_editor->changes();
    askChange(m_context, this, {m_cluster, m_editor->change(m_redeploy->isChecked()), tr("Apply")},
              [this, changes](const Result<int>& done) { onSent(changes, done); });
}

void PropertyDialog::onSent(const std::vector<product::PropertyChange>& made,
                            const Result<int>& done)
{
    if (done) {
        m_editor->forget();
        m_made = made;
        m_notice->setNotice(Glyph::Check, Tone::Ok, tr("Done."), tr("Take it back"));
    } else {
        m_notice->setError(done.error());
    }
    read();
}

} // namespace quorate::ui
