// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/HeadlineBar.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"

#include <QGridLayout>

namespace quorate::ui {

HeadlineBar::HeadlineBar(const Theme& theme, const char* name, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_glyph(new QLabel(this))
    , m_verdict(new TextLabel(theme, TextStyle::SentenceStrong, {}, this))
    , m_details(new TextLabel(theme, TextStyle::Body, {}, this, Tone::Muted))
    , m_actions(new ActionBar(theme, this))
{
    setObjectName(QLatin1String(name));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(theme.px(8));
    grid->setVerticalSpacing(theme.px(4));
    grid->addWidget(m_glyph, 0, 0);
    grid->addWidget(m_verdict, 0, 1);
    grid->addWidget(m_actions, 0, 2);
    grid->addWidget(m_details, 1, 1, 1, 2);
    grid->setColumnStretch(1, 1);
    for (TextLabel* label : {m_verdict, m_details}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_details->hide();
}

void HeadlineBar::setContent(const Content& content)
{
    if (content == m_content) {
        return;
    }
    const bool isNews = std::exchange(m_content, content).verdict != content.verdict;
    m_verdict->setText(content.verdict);
    m_details->setText(content.details);
    m_details->setVisible(!content.details.isEmpty());
    setSpokenText(this, text(), isNews && isVisible());
    onThemeChanged();
}

void HeadlineBar::setActions(BarActions actions) { m_actions->setActions(std::move(actions)); }

QString HeadlineBar::text() const { return sentences({m_content.verdict, m_content.details}); }

void HeadlineBar::onThemeChanged()
{
    m_glyph->setVisible(m_content.glyph != Glyph::None);
    m_glyph->setPixmap(glyphPixmap(m_content.glyph, theme().color(m_content.tone), theme().px(14),
                                   devicePixelRatioF()));
    ThemedWidget::onThemeChanged();
}

} // namespace quorate::ui
