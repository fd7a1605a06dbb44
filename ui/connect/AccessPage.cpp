// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/AccessPage.h"

#include "core/base/VisibleText.h"
#include "ui/common/TypedPath.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Fold.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/connect/FileRow.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kRowsShown = 3; ///< at least; more when there is room

using platform::Entry;

SnapshotTableModel<Entry>* makeModel(QObject* parent)
{
    std::vector<Column<Entry>> columns;
    columns.push_back(
        {.info = {.id = QStringLiteral("name"), .title = AccessPage::tr("Name"), .stretch = true},
         .text = [](const Entry& row) { return row.name; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("cluster"), .title = AccessPage::tr("Cluster")},
         .text = [](const Entry& row) { return row.cluster; }});
    columns.push_back({.info = {.id = QStringLiteral("user"), .title = AccessPage::tr("User")},
                       .text = [](const Entry& row) { return row.user; }});
    return new SnapshotTableModel<Entry>(
        std::move(columns), [](const Entry& row) { return row.name; }, parent);
}

QVBoxLayout* columnOf(QWidget* widget, int spacing)
{
    auto* column = flushLayout<QVBoxLayout>(widget, spacing);
    return column;
}

} // namespace

AccessPage::AccessPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("accessPage"));
    auto* column = columnOf(this, context.theme.px(12));
    column->addWidget(makeEntries(), 1);
    m_leasePart = makeLease();
    column->addWidget(m_leasePart);
}

QWidget* AccessPage::makeEntries()
{
    const Theme& theme = m_context.theme;
    auto* card = new Card(theme, {}, this, Card::Padding::Flush);
    m_model = makeModel(this);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("contextTable"));
    m_table->setAccessibleName(tr("Clusters in this file"));
    m_table->setTable(m_model);
    m_table->setMinimumHeight((kRowsShown + 1) * theme.rowHeight());
    card->add(m_table, 1);
    setFocusProxy(m_table);
    connect(m_table, &TableView::selectedIdsChanged, this, [this] {
        fillLease();
        Q_EMIT changed();
    });
    connect(m_table, &TableView::idActivated, this, &AccessPage::activated);
    return card;
}

QWidget* AccessPage::makeLease()
{
    const Theme& theme = m_context.theme;
    auto* part = new QWidget(this);
    auto* column = columnOf(part, theme.px(6));
    auto* row = new QHBoxLayout;
    auto* label = new TextLabel(theme, TextStyle::Body, tr("Maintenance lease namespace"), part);
    m_lease = new QLineEdit(part);
    m_lease->setObjectName(QStringLiteral("leaseNamespaceEdit"));
    m_lease->setAccessibleName(label->text());
    label->setBuddy(m_lease);
    row->addWidget(label);
    row->addWidget(m_lease, 1);
    auto* hint =
        new TextLabel(theme, TextStyle::Body,
                      tr("The lease prevents two operators from changing the cluster at the same "
                         "time. Everyone who manages this cluster must use the same namespace."),
                      part, Tone::Muted);
    hint->setWordWrap(true);
    column->addLayout(row);
    column->addWidget(hint);
    connect(m_lease, &QLineEdit::textChanged, this, &AccessPage::changed);
    return part;
}

QWidget* AccessPage::makeFiles(const platform::Registration& access)
{
    const Theme& theme = m_context.theme;
    auto* fold = new Fold(theme, nullptr, "moreButton", access.texts.more.translated(), this);
    auto* section = new QWidget(fold);
    auto* form = new QFormLayout(section);
    form->setContentsMargins(theme.px(20), 0, 0, 0);
    m_fields.clear();
    for (const platform::Option& option : access.options) {
        if (const QString label = option.label.translated(); !label.isEmpty()) {
            auto* field = m_fields.emplace_back(new QLineEdit(section));
            field->setObjectName(QString::fromLatin1(option.name));
            field->setAccessibleName(label);
            form->addRow(label, makeFileRow(m_context, field, {}, label,
                                            {tr("PEM files (*.pem *.crt *.key *.cer)"),
                                             tr("All files (*)")}));
            connect(field, &QLineEdit::textChanged, this, &AccessPage::changed);
        }
    }
    auto* hint = new TextLabel(theme, TextStyle::Body, access.texts.moreHint.translated(), section,
                               Tone::Muted);
    hint->setWordWrap(true);
    form->addRow(hint);
    fold->add(section);
    fold->setVisible(!m_fields.empty());
    connect(fold->findChild<QPushButton*>(), &QPushButton::toggled, this, [this, section] {
        PageScroll::letGrow(section); // only grow, so a size set by the user is kept
        window()->resize(window()->size().expandedTo(window()->sizeHint()));
    });
    return fold;
}

/// Fills in the selected entry's namespace, unless the user has typed one.
void AccessPage::fillLease()
{
    const auto chosen = std::ranges::find(m_entries, entry(), &Entry::name);
    if (chosen != m_entries.end() && !m_lease->isModified()) {
        m_lease->setText(chosen->leaseNamespace);
    }
}

void AccessPage::setEntries(const platform::Registration& access, const std::vector<Entry>& list)
{
    const QSignalBlocker quiet(this);
    m_entries = list;
    m_lease->clear(); // also resets isModified()
    m_model->setRows(list);
    if (!list.empty()) {
        m_table->selectId(list.front().name);
    }
    fillLease();
    m_leasePart->setVisible(access.checkLeaseNamespace != nullptr);
    delete m_more;
    m_more = makeFiles(access);
    layout()->addWidget(m_more);
}

QString AccessPage::entry() const { return m_table->chosenId(); }

QString AccessPage::leaseNamespace() const { return m_lease->text().trimmed(); }

bool AccessPage::isComplete() const
{
    return !entry().isEmpty() && (m_leasePart->isHidden() || !leaseNamespace().isEmpty());
}

platform::Given AccessPage::files() const
{
    platform::Given given;
    for (const QLineEdit* field : m_fields) {
        if (const QString path = typedPath(*field); !path.isEmpty()) {
            given[field->objectName()] = {path};
        }
    }
    return given;
}

} // namespace quorate::ui
