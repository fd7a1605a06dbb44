// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/home/NeedList.h"

#include "core/base/VisibleText.h"
#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace quorate::ui {

Glyph glyphOf(const service::Need& need)
{
    using Kind = service::Need::Kind;
    switch (need.kind) {
    case Kind::RunStarted:
    case Kind::RunEnded:
    case Kind::Run: return Glyph::Pause;
    case Kind::Quorum: return Glyph::Cross;
    case Kind::Access: return Glyph::Lock;
    case Kind::Obligation: return Glyph::Flag;
    case Kind::Node:
    case Kind::Certificate:
    case Kind::Updates:
    case Kind::Pool:
    case Kind::Other: break;
    }
    return Glyph::Triangle;
}

Tone toneOf(const service::Need& need)
{
    return need.severity == Severity::Error     ? Tone::Bad
           : need.severity == Severity::Warning ? Tone::Warn
                                                : Tone::Plain;
}

/// Only a run records when its trouble began. Anything else may have begun, or ended and begun
/// again, while nothing was monitored.
QString NeedList::sinceText(const service::Need& need, TimePoint now)
{
    if (!need.since) {
        return {};
    }
    const auto lasted = std::chrono::floor<std::chrono::minutes>(now - *need.since);
    const QString at = sensibleTimeText(*need.since, now);
    if (need.kind != service::Need::Kind::Run) {
        return tr("detected %1").arg(at);
    }
    return lasted.count() < 2 ? tr("since %1").arg(at) // "60 s" would look exact
                              : tr("since %1 (%2)").arg(at, durationText(lasted));
}

NeedList::NeedList(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    setAccessibleName(tr("Needs attention"));
}

void NeedList::setNeeds(const std::vector<service::Need>& needs, TimePoint now)
{
    QStringList since;
    for (const service::Need& need : needs) {
        since.append(sinceText(need, now));
    }
    if (needs != m_needs || since != m_since) { // once a minute

        m_needs = needs;
        m_since = since;
        rebuild();
    }
}

void NeedList::rebuild()
{
    const QString focused = isAncestorOf(focusWidget()) ? focusWidget()->objectName() : QString();
    while (QLayoutItem* item = m_column->takeAt(0)) {
        if (item->widget() != nullptr) { // its button may be handling a click right now
            item->widget()->hide();
            item->widget()->setParent(nullptr);
            item->widget()->deleteLater();
        }
        delete item;
    }
    m_column->setSpacing(theme().px(10));
    for (const service::Need& need : m_needs) {
        m_column->addWidget(makeRow(need));
    }
    if (!focused.isEmpty() && !m_needs.empty()) {
        auto* same = findChild<QPushButton*>(focused);
        (same != nullptr ? same : findChild<QPushButton*>())->setFocus();
    }
}

QWidget* NeedList::makeRow(const service::Need& need)
{
    auto* owner = new QWidget(this);
    auto* row = new QHBoxLayout(owner);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(theme().px(12));
    auto* words = new QVBoxLayout;
    words->setSpacing(theme().px(2));
    auto* head = new QHBoxLayout;
    head->setSpacing(theme().px(10));
    auto* pill = new StatusPill(theme(), owner);
    pill->setStatus(glyphOf(need), need.title.translated(), toneOf(need));
    head->addWidget(pill);
    head->addWidget(new TextLabel(theme(), TextStyle::Strong, need.clusterName, owner));
    const QString since = m_since.value(static_cast<int>(&need - m_needs.data()));
    head->addWidget(new TextLabel(theme(), TextStyle::Body, since, owner, Tone::Muted));
    head->addStretch(1);
    words->addLayout(head);
    auto* text = new TextLabel(theme(), TextStyle::Body, need.text.translated(), owner);
    text->setWordWrap(true);
    words->addWidget(text);
    row->addLayout(words, 1);
    auto* button = new QPushButton(need.action.translated(), owner);
    button->setObjectName(QStringLiteral("need-%1").arg(need.id));
    button->setAccessibleName(
        QStringLiteral("%1, %2, %3")
            .arg(button->text(), visibleText(need.title.translated()), need.clusterName));
    button->setAccessibleDescription(visibleText(need.text.translated()));
    if (&need == &m_needs.front()) {
        button->setProperty("kind", QStringLiteral("primary"));
    }
    connect(button, &QPushButton::clicked, this, [this, need] { Q_EMIT chosen(need); });
    row->addWidget(button, 0, Qt::AlignVCenter);
    return owner;
}

void NeedList::onThemeChanged()
{
    rebuild();
    ThemedWidget::onThemeChanged();
}

} // namespace quorate::ui
