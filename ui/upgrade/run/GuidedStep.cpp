// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/run/GuidedStep.h"

#include "ui/cluster/NodeDoorActions.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"

#include <QLineEdit>
#include <QPushButton>

namespace quorate::ui {

GuidedStep::GuidedStep(const UiContext& context, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("guidedStep"));
    auto* column = flushLayout<QVBoxLayout>(this);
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
    m_valueTitle = new TextLabel(context.theme, TextStyle::Strong, {}, m_card);
    m_valueTitle->setWordWrap(true);
    m_card->add(m_valueTitle);
    m_value = new QLineEdit(m_card);
    m_value->setObjectName(QStringLiteral("guidedStepValue"));
    m_card->add(m_value);
    m_valueProblem = new TextLabel(context.theme, TextStyle::Body, {}, m_card, Tone::Bad);
    m_valueProblem->setObjectName(QStringLiteral("guidedStepProblem"));
    m_valueProblem->setWordWrap(true);
    m_card->add(m_valueProblem);
    connect(m_value, &QLineEdit::textChanged, m_valueProblem, &QWidget::hide);
    hide();
}

void GuidedStep::showField(const run::RunView& view)
{
    const auto offer = std::ranges::find_if(
        view.offers, [](const run::CommandOffer& each) { return each.asks.has_value(); });
    m_asked = offer == view.offers.end() ? std::nullopt : offer->asks;
    const procedure::ValueSpec spec = m_asked.value_or(procedure::ValueSpec{});
    const QString at = view.id.value + run::currentStepId(view).value + spec.id;
    if (std::exchange(m_askedAt, at) != at) {
        m_value->clear();
        m_valueProblem->hide();
    }
    m_valueTitle->setText(spec.title.translated());
    m_value->setAccessibleName(spec.title.translated());
    m_valueTitle->setVisible(m_asked.has_value());
    m_value->setVisible(m_asked.has_value());
}

std::optional<QString> GuidedStep::checkedValue()
{
    QString value = m_value->text().trimmed();
    const Text problem = procedure::valueProblem(m_asked.value_or(procedure::ValueSpec{}), value);
    if (problem.isEmpty()) {
        return value;
    }
    m_valueProblem->setText(problem.translated());
    m_valueProblem->show();
    m_value->setFocus();
    return std::nullopt;
}

void GuidedStep::showRun(const run::RunView& view)
{
    showField(view);
    const run::StepView* step = run::currentStep(view);
    if (step == nullptr || step->instructions.isEmpty() || step->state != run::StepState::Waiting
        || run::isEnded(view.phase)) {
        m_card->setTitle({});
        m_text->hide();
        m_open->hide();
        setVisible(m_asked.has_value());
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
    m_text->show();
    m_open->setVisible(isWebPage);
    show();
}

} // namespace quorate::ui
