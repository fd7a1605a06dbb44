// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/GuidedStep.h"

#include "ui/cluster/NodeDoorActions.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Lists.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace quorate::ui {

GuidedStep::GuidedStep(const UiContext& context, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("guidedStep"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_card = new Card(context.theme, {}, this);
    column->addWidget(m_card);
    m_text = new KeyValueList(context.theme, m_card);
    m_text->setObjectName(QStringLiteral("guidedStepText"));
    m_card->add(m_text);
    m_open = new QPushButton(tr("Open in browser"), m_card);
    m_open->setObjectName(QStringLiteral("guidedStepLinkButton"));
    m_card->content()->addWidget(m_open, 0, Qt::AlignLeft);
    connect(m_open, &QPushButton::clicked, this,
            [this, &context] { openInBrowser(context.dialogs, m_link); });
    hide();
}

void GuidedStep::showRun(const run::RunView& view)
{
    const run::StepView* step = run::currentStep(view);
    if (step == nullptr || step->instructions.isEmpty() || step->state != run::StepState::Waiting
        || run::isEnded(view.phase)) {
        hide();
        return;
    }
    m_link = QUrl(step->link, QUrl::StrictMode);
    const bool isWebPage =
        m_link.scheme() == QLatin1String("https") || m_link.scheme() == QLatin1String("http");
    std::vector<KeyValueItem> items{
        {tr("Instructions"), step->instructions.translated().trimmed()},
        {tr("Address"), step->link, TextStyle::Fixed},
        {tr("What to look for"), step->lookFor.translated().trimmed()},
        {tr("Confirm"), step->question.translated().trimmed(), TextStyle::Strong}};
    std::erase_if(items, [](const KeyValueItem& item) { return item.value.isEmpty(); });
    if (items != m_text->items()) { // otherwise each poll would clear the operator's selection
        m_text->setItems(items);
    }
    m_card->setTitle(step->node ? tr("Manual step on %1").arg(step->node->value)
                                : tr("Manual step"));
    m_open->setVisible(isWebPage);
    show();
}

} // namespace quorate::ui
