// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/PropertyDialog.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/change/ServiceChanges.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/WrapRows.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/PropertyDelegate.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QMenu>
#include <QPushButton>
#include <QTableWidget>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kDialogWidth = 860;
constexpr int kDialogHeight = 540;
enum PropertyColumn { KeyColumn, ValueColumn, WhatColumn, ColumnCount };

QString hidden() { return PropertyDialog::tr("(hidden)"); }

Text unknownNamesText(const QStringList& keys)
{
    return Text::tr("The service does not list the properties %1. Check the spelling, because a "
                    "misspelt property is saved but has no effect.",
                    "The service does not list the property %1. Check the spelling, because a "
                    "misspelt property is saved but has no effect.",
                    keys.size())
        .arg(Text::list(keys));
}

} // namespace

PropertyDialog::PropertyDialog(const UiContext& context, service::ClusterService& cluster,
                               const product::ServiceId& service, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_cluster(cluster.status()->identity.id)
    , m_offersTasks(quorate::factsOf(cluster.status()->identity.platform).offersTasks)
    , m_editor(new PropertyEditor(cluster, service, this))
{
    const Theme& theme = context.theme;
    setObjectName(QStringLiteral("propertyDialog"));
    setWindowTitle(tr("Properties of %1").arg(service.label()));
    resize(theme.px(kDialogWidth), theme.px(kDialogHeight));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(20), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    column->addWidget(new TextLabel(theme, TextStyle::SentenceStrong, windowTitle(), this));
    m_sets = new QComboBox(this);
    m_sets->setObjectName(QStringLiteral("setCombo"));
    m_sets->setAccessibleName(tr("Property set"));
    column->addWidget(m_sets);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("propertyNotice"));
    column->addWidget(m_notice);
    m_pending = new NoticeBar(theme, this);
    m_pending->setObjectName(QStringLiteral("redeployNotice"));
    column->addWidget(m_pending);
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
                m_isSending = !progress.ended;
                if (progress.ended) {
                    refill();
                    return;
                }
                m_diff->setText(tr("In progress: %1").arg(progress.step.translated()));
                m_more->setEnabled(false);
                m_apply->setEnabled(false);
            });
    connect(m_sets, &QComboBox::activated, m_editor, &PropertyEditor::choose);
    connect(m_table, &QTableWidget::cellChanged, this, &PropertyDialog::onCellChanged);
    connect(m_pending, &NoticeBar::actionChosen, this, &PropertyDialog::redeploy);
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
    m_table->setHorizontalHeaderLabels({tr("Property"), tr("Value"), tr("Description")});
    m_table->horizontalHeader()->setSectionResizeMode(KeyColumn, QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(ValueColumn, QHeaderView::Stretch);
    m_table->horizontalHeader()->setSectionResizeMode(WhatColumn, QHeaderView::Stretch);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->verticalHeader()->hide();
    m_table->setShowGrid(false);
    wrapRows(*m_table);
    m_table->setTabKeyNavigation(false);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    const Theme& theme = m_context.theme;
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setFont(theme.font(TextStyle::Body));
    m_table->horizontalHeader()->setFont(theme.font(TextStyle::CaptionStrong));
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->setItemDelegate(new PropertyDelegate(
        theme, [this](int row, const QString& text) { onTyped(row, text); }, this));
    connect(m_table->itemDelegate(), &QAbstractItemDelegate::closeEditor, this,
            [this] { showChanges(); });
    connect(m_table, &QTableWidget::itemClicked, this, [this](QTableWidgetItem* item) {
        if (item->flags().testFlag(Qt::ItemIsEditable)) {
            m_table->editItem(item);
        }
    });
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
    m_apply = add(m_offersTasks ? tr("Save…") : tr("Save and redeploy…"), "applyPropertiesButton");
    m_apply->setProperty("kind", QStringLiteral("primary"));
    m_more = add(tr("More"), "morePropertiesButton");
    m_more->setMenu(new QMenu(m_more));
    m_more->menu()
        ->addAction(tr("Save without redeploying…"), this, [this] { apply(false); })
        ->setObjectName(QStringLiteral("saveOnlyAction"));
    auto* close = add(tr("Close"), "closePropertiesButton");
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(more, &QPushButton::clicked, this, &PropertyDialog::addProperty);
    connect(m_remove, &QPushButton::clicked, this, &PropertyDialog::removeProperty);
    connect(m_undo, &QPushButton::clicked, m_editor, &PropertyEditor::undo);
    connect(m_apply, &QPushButton::clicked, this, [this] { apply(!m_offersTasks); });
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
        m_sets->addItem(each.title.translated());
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
    showChanges();
}

void PropertyDialog::onTyped(int row, const QString& text)
{
    showChanges({{m_table->item(row, KeyColumn)->text(), text}});
}

void PropertyDialog::showChanges(const product::PropertyEdits& typed)
{
    const auto changes = m_editor->changes(typed);
    if (m_noticeHoldsFor && *m_noticeHoldsFor != changes) {
        m_noticeHoldsFor.reset();
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    }
    const QString problem = m_editor->problem(typed);
    m_diff->setText(!problem.isEmpty() ? problem
                    : changes.empty()
                        ? tr("No changes. Click a value to edit it.")
                        : tr("Changes to apply:\n%1").arg(product::diffText(changes).translated()));
    m_diff->setTone(!problem.isEmpty() ? Tone::Bad : changes.empty() ? Tone::Muted : Tone::Plain);
    m_undo->setEnabled(m_editor->canUndo());
    m_apply->setEnabled(!m_isSending && !changes.empty() && problem.isEmpty());
    m_more->setEnabled(m_apply->isEnabled());
    m_more->setVisible(!m_offersTasks && !m_editor->set().redeploysItself);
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
    if (property.type == product::PropertyType::Boolean
        && (value->text() == u"true" || value->text() == u"false")) {
        value->setFlags(value->flags() & ~Qt::ItemIsEditable);
        value->setCheckState(value->text() == u"true" ? Qt::Checked : Qt::Unchecked);
    }
    QFont font = value->font();
    font.setBold(isEdited);
    font.setStrikeOut(m_editor->isRemoved(property.key) && !property.usual);
    value->setFont(font);
    put(WhatColumn, property.description.translated(), false);
}

void PropertyDialog::onCellChanged(int row, int column)
{
    if (m_isFilling || column != ValueColumn) {
        return;
    }
    const QTableWidgetItem* item = m_table->item(row, column);
    const QString flag = item->checkState() == Qt::Checked ? u"true"_s : u"false"_s;
    m_editor->edit(m_table->item(row, KeyColumn)->text(),
                   item->flags().testFlag(Qt::ItemIsEditable) ? item->text() : flag);
}

void PropertyDialog::addProperty()
{
    m_context.dialogs.askText(
        {.title = tr("Add property"), .label = tr("Name"), .action = tr("Add")},
        [guard = QPointer(this)](const QString& key) {
            if (guard && !key.trimmed().isEmpty()) {
                guard->m_editor->edit(key.trimmed(), QString());
                guard->refill();
                for (const auto* item :
                     guard->m_table->findItems(key.trimmed(), Qt::MatchExactly)) {
                    guard->m_table->setCurrentCell(item->row(), ValueColumn);
                }
                guard->m_table->setFocus();
            }
        });
}

void PropertyDialog::removeProperty()
{
    if (const int row = m_table->currentRow(); row >= 0) {
        m_editor->edit(m_table->item(row, KeyColumn)->text(), std::nullopt);
    }
}

/// Reloads first, so that concurrent changes are shown before they are overwritten.
void PropertyDialog::apply(bool redeploy)
{
    deliver(m_editor->read(), this, [this, redeploy](const Result<bool>& newer) {
        if (!newer) {
            m_notice->setError(newer.error());
        } else if (*newer) {
            m_noticeHoldsFor.reset();
            const QStringList clashes = m_editor->clashes();
            const QString advice = clashes.isEmpty()
                                       ? tr("Your changes do not conflict with these. Nothing was "
                                            "sent. Review them, then apply again.")
                                       : tr("Your changes would overwrite %1. Nothing was sent. "
                                            "Review them, then apply again.")
                                             .arg(Text::list(clashes).translated());
            m_notice->setNotice(
                Glyph::Triangle, Tone::Warn,
                tr("These properties have changed since you opened them:\n%1\n%2")
                    .arg(product::diffText(m_editor->theirs()).translated(), advice));
        } else if (m_offersTasks) {
            send(redeploy);
        } else {
            tryAndSend(redeploy);
        }
    });
}

/// The cluster validates the changes first, so that nobody confirms what it would refuse.
void PropertyDialog::tryAndSend(bool redeploy)
{
    deliver(m_editor->tryOut(), this,
            [this, redeploy, tried = m_editor->changes()](const Result<bool>& taken) {
                if (!taken) {
                    m_noticeHoldsFor = tried;
                    m_notice->setError(taken.error());
                } else if (tried == m_editor->changes()) {
                    send(redeploy);
                }
            });
}

void PropertyDialog::send(bool redeploy)
{
    const auto changes = m_editor->changes();
    const bool isActivated = redeploy || m_editor->set().redeploysItself;
    const bool isRedeployed = redeploy && !m_editor->set().redeploysItself;
    service::Change change = m_editor->change(redeploy);
    if (const QStringList added = m_editor->addedKeys(); !added.isEmpty()) {
        change.risks.append(unknownNamesText(added));
    }
    const auto showApplying = [this] {
        m_noticeHoldsFor.reset();
        m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Applying the changes…"));
    };
    const QString verb = isActivated ? tr("Save and redeploy") : tr("Save");
    askChange(m_context, this, {m_cluster, std::move(change), verb, showApplying},
              [this, changes, isActivated, isRedeployed](const Result<int>& done) {
                  onSent(changes, done, isRedeployed);
                  if (done) {
                      showPending(!isActivated && !m_offersTasks);
                  }
              });
}

void PropertyDialog::onSent(const std::vector<product::PropertyChange>& made,
                            const Result<int>& done, bool isRedeployed)
{
    if (done) {
        m_editor->forget();
        m_made = made;
        showSaved(isRedeployed ? tr("The changes were saved, and %1 was redeployed.")
                                     .arg(m_editor->service().label())
                               : tr("The changes were saved."));
    } else {
        m_noticeHoldsFor.reset();
        m_notice->setError(done.error());
    }
    // Save is disabled now, and would take the keyboard focus with it.
    activateWindow();
    m_table->setFocus();
    read();
}

void PropertyDialog::showSaved(const QString& text)
{
    m_noticeHoldsFor = m_editor->changes();
    m_notice->setNotice(Glyph::Check, Tone::Ok, text, tr("Revert"));
}

void PropertyDialog::showPending(bool isPending)
{
    m_pending->setNotice(
        Glyph::Triangle, Tone::Warn,
        isPending
            ? tr("Redeploy %1 to activate the saved changes.").arg(m_editor->service().label())
            : QString(),
        tr("Redeploy…"));
}

void PropertyDialog::redeploy()
{
    const service::ClusterService* cluster = m_context.clusters.service(m_cluster);
    if (cluster == nullptr) {
        return;
    }
    askChange(m_context, this,
              {m_cluster, service::redeployService(m_editor->service(), *cluster->status()),
               tr("Redeploy")},
              [this](const Result<int>& done) {
                  showPending(!done);
                  if (done) {
                      showSaved(tr("%1 was redeployed with the saved changes.")
                                    .arg(m_editor->service().label()));
                  }
                  m_table->setFocus();
              });
}

} // namespace quorate::ui
