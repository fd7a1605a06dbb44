// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/CommandsPage.h"

#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

#include <QCheckBox>

namespace quorate::ui {

CommandsPage::CommandsPage(const Theme& theme, QWidget* parent)
    : QWidget(parent)
{
    constexpr int kLines = 6;
    auto* column = flushLayout<QVBoxLayout>(this);
    m_hint = new TextLabel(theme, TextStyle::Body, {}, this, Tone::Muted);
    m_hint->setWordWrap(true);
    m_commands = new CodeView(theme, CodeView::Mode::Text, kLines, this);
    m_commands->setObjectName(QStringLiteral("definitionCommands"));
    m_commands->setAccessibleName(tr("Commands"));
    m_showsWhole = new QCheckBox(tr("Show the whole text, with Quorate's own library"), this);
    m_showsWhole->setObjectName(QStringLiteral("wholeTextCheck"));
    m_reviewed = new QCheckBox(tr("I have reviewed these commands"), this);
    m_reviewed->setObjectName(QStringLiteral("reviewedCheck"));
    column->addWidget(m_hint);
    column->addWidget(m_commands, 1);
    column->addWidget(m_showsWhole);
    column->addWidget(m_reviewed);
    setFocusProxy(m_commands);
    connect(m_showsWhole, &QCheckBox::toggled, this,
            [this](bool isWhole) { m_commands->showText(isWhole ? m_whole : m_own); });
    connect(m_reviewed, &QCheckBox::clicked, this, &CommandsPage::changed);
}

void CommandsPage::review(const service::Systems& all, const systems::Definition& definition)
{
    if (std::exchange(m_sha256, definition.sha256) == definition.sha256) {
        return;
    }
    const systems::Review review = all.review(definition);
    m_own = review.text;
    m_whole = systems::wholeText(definition);
    m_hint->setText(review.summary.translated());
    m_showsWhole->setChecked(false);
    m_commands->showText(m_own);
    m_reviewed->setChecked(false);
}

bool CommandsPage::isReviewed() const { return m_reviewed->isChecked(); }

} // namespace quorate::ui
