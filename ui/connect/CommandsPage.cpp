// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/CommandsPage.h"

#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Labels.h"

#include <QCheckBox>
#include <QVBoxLayout>

namespace quorate::ui {

CommandsPage::CommandsPage(const Theme& theme, QWidget* parent)
    : QWidget(parent)
{
    constexpr int kLines = 6;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_hint = new TextLabel(theme, TextStyle::Body, {}, this, Tone::Muted);
    m_hint->setWordWrap(true);
    m_commands = new CodeView(theme, CodeView::Mode::Text, kLines, this);
    m_commands->setObjectName(QStringLiteral("definitionCommands"));
    m_commands->setAccessibleName(tr("Commands"));
    m_reviewed = new QCheckBox(tr("I have reviewed these commands"), this);
    m_reviewed->setObjectName(QStringLiteral("reviewedCheck"));
    column->addWidget(m_hint);
    column->addWidget(m_commands, 1);
    column->addWidget(m_reviewed);
    connect(m_reviewed, &QCheckBox::clicked, this, &CommandsPage::changed);
}

void CommandsPage::review(const systems::Definition& definition)
{
    if (std::exchange(m_sha256, definition.sha256) == definition.sha256) {
        return;
    }
    m_hint->setText((definition.sudo
                         ? tr("The definition in %1 is new or has changed. Its commands run as "
                              "root. Nothing runs until you accept them.")
                         : tr("The definition in %1 is new or has changed. Nothing runs until you "
                              "accept its commands."))
                        .arg(definition.folder));
    m_commands->showText(systems::commandsText(definition));
    m_reviewed->setChecked(false);
}

bool CommandsPage::isReviewed() const { return m_reviewed->isChecked(); }

} // namespace quorate::ui
