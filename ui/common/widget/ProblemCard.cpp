// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/ProblemCard.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"

#include <QBoxLayout>
#include <QPainter>

namespace quorate::ui {

ProblemCard::ProblemCard(const Theme& theme, const char* name, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_glyph(new QLabel(this))
    , m_title(new TextLabel(theme, TextStyle::SentenceStrong, {}, this))
    , m_quote(new TextLabel(theme, TextStyle::Fixed, {}, this))
    , m_advice(new TextLabel(theme, TextStyle::Strong, {}, this))
    , m_text(new TextLabel(theme, TextStyle::Body, {}, this))
    , m_actions(new ActionBar(theme, this))
{
    setObjectName(QLatin1String(name));
    auto* column = new QVBoxLayout(this);
    auto* head = new QHBoxLayout;
    head->addWidget(m_glyph, 0, Qt::AlignTop);
    head->addWidget(m_title, 1);
    column->addLayout(head);
    for (QWidget* part : QWidgetList{m_quote, m_advice, m_text, m_actions}) {
        column->addWidget(part);
    }
    for (TextLabel* label : {m_title, m_quote, m_advice, m_text}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse); // it may quote a command
    }
    m_quote->setMinimumWidth(1); // a line without spaces must not widen the page
    hide();
}

void ProblemCard::setContent(const Content& content, BarActions actions)
{
    m_actions->setActions(std::move(actions));
    if (content == m_content) {
        return;
    }
    const bool isNews = std::exchange(m_content, content).title != content.title;
    for (const auto& [label, part] : {std::pair(m_title, content.title),
                                      {m_quote, content.quote},
                                      {m_advice, content.advice},
                                      {m_text, content.text}}) {
        label->setText(part);
        label->setVisible(!part.isEmpty());
    }
    setVisible(!content.title.isEmpty());
    setSpokenText(this, text(), isNews && !content.title.isEmpty());
    onThemeChanged();
}

QString ProblemCard::text() const
{
    return sentences({m_content.title, m_content.quote, m_content.advice, m_content.text});
}

void ProblemCard::onThemeChanged()
{
    layout()->setContentsMargins(theme().px(16), theme().px(12), theme().px(16), theme().px(12));
    layout()->setSpacing(theme().px(8));
    m_quote->setMargin(theme().px(8));
    m_glyph->setPixmap(glyphPixmap(m_content.glyph, theme().color(m_content.tone), theme().px(14),
                                   devicePixelRatioF()));
    m_glyph->setFixedHeight(QFontMetrics(theme().font(TextStyle::SentenceStrong)).height());
    ThemedWidget::onThemeChanged();
}

void ProblemCard::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme().color(m_content.tone), 1));
    painter.setBrush(theme().back(m_content.tone));
    const double radius = theme().px(8);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    if (!m_quote->isHidden()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().tokens().panel);
        painter.drawRoundedRect(m_quote->geometry(), radius / 2, radius / 2);
    }
}

} // namespace quorate::ui
