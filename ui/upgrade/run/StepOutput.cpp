// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/run/StepOutput.h"

#include "core/system/Library.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Layouts.h"

namespace quorate::ui {

StepOutput::StepOutput(const Theme& theme, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("stepOutput"));
    auto* column = flushLayout<QVBoxLayout>(this);
    m_card = new Card(theme, tr("Command and output"), this);
    column->addWidget(m_card);
    m_command = new CodeView(theme, CodeView::Mode::Text, 2, m_card);
    m_command->setObjectName(QStringLiteral("stepCommandText"));
    m_command->setAccessibleName(tr("Command"));
    m_output = new CodeView(theme, CodeView::Mode::Log, 4, m_card);
    m_output->setObjectName(QStringLiteral("stepOutputText"));
    m_output->setAccessibleName(tr("Output"));
    m_output->setPlaceholderText(tr("No output"));
    m_card->add(m_command, 1);
    m_card->add(m_output, 3);
}

void StepOutput::showStep(const run::RunView& view, const StepId& step)
{
    const auto hasCommand = [](const run::StepView& each) { return !each.command.isEmpty(); };
    auto shown = std::ranges::find_if(view.steps, hasCommand);
    setVisible(shown != view.steps.end());
    if (shown == view.steps.end()) {
        return;
    }
    for (auto each = view.steps.begin(); each != view.steps.end(); ++each) {
        const bool hasRun = each->startedAt && each->state != run::StepState::Skipped;
        if (hasCommand(*each) && (hasRun || each->id == step)) {
            shown = each;
        }
        if (each->id == step) {
            break;
        }
    }
    const auto number = shown - view.steps.begin() + 1;
    m_card->setCaption(shown->node ? tr("Step %1 on %2").arg(number).arg(shown->node->value)
                                   : tr("Step %1").arg(number));
    m_command->showText(systems::unlinked(shown->command).first.trimmed());
    m_output->showText(shown->output.endsWith(u'\n') ? shown->output.chopped(1) : shown->output);
}

} // namespace quorate::ui
