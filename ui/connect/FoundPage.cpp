// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/FoundPage.h"

#include "core/base/VisibleText.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/connect/HostLines.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QRadioButton>

namespace quorate::ui {

FoundPage::FoundPage(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_systems(new QButtonGroup(this))
{
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    connect(m_systems, &QButtonGroup::idClicked, this, &FoundPage::changed);
}

void FoundPage::showSurvey(const service::HostSurvey& survey)
{
    delete m_content;
    m_choices.clear();
    m_content = new QWidget(this);
    auto* column = flushLayout<QVBoxLayout>(m_content);
    for (const service::FoundSystem& found : survey.found) {
        addSystem(found);
    }
    column->addStretch(1);
    layout()->addWidget(m_content);
    m_systems->button(0)->setChecked(true);
    setFocusProxy(m_systems->button(0));
}

void FoundPage::addNote(QWidget* part, const QString& text, Tone tone)
{
    auto* label = new TextLabel(m_theme, TextStyle::Body, text, part, tone);
    label->setWordWrap(true);
    part->layout()->addWidget(label);
}

void FoundPage::addSystem(const service::FoundSystem& found)
{
    auto* button = new QRadioButton(
        visibleText(found.definition->title).replace(u'&', QLatin1String("&&")), m_content);
    button->setObjectName(QStringLiteral("found-%1").arg(found.definition->id));
    m_systems->addButton(button, static_cast<int>(m_choices.size()));
    auto* details = new QWidget(m_content);
    auto* column = new QVBoxLayout(details);
    column->setContentsMargins(m_theme.px(24), 0, 0, m_theme.px(8));
    auto* state = new KeyValueList(m_theme, details);
    state->setItems(hostLines(*found.definition, {found.report}));
    column->addWidget(state);
    if (!found.members.isEmpty()) {
        addNote(details,
                tr("The host reports these other members. Quorate has not contacted them yet. You "
                   "can add or correct hosts on the next page."),
                Tone::Plain);
    }
    Choice choice{found.definition->id};
    for (const QString& member : found.members) {
        auto* box = new QCheckBox(visibleText(member), details);
        box->setObjectName(QStringLiteral("member-%1").arg(member));
        box->setChecked(true);
        column->addWidget(box);
        connect(box, &QCheckBox::toggled, this, &FoundPage::changed);
        choice.members.emplace_back(member, box);
    }
    for (const Text& note : found.notes) {
        addNote(details, note.translated(), Tone::Plain);
    }
    m_choices.push_back(std::move(choice));
    m_content->layout()->addWidget(button);
    m_content->layout()->addWidget(details);
    details->hide();
    connect(button, &QRadioButton::toggled, details, &QWidget::setVisible);
}

QString FoundPage::system() const
{
    return m_choices[static_cast<size_t>(m_systems->checkedId())].system;
}

QStringList FoundPage::members() const
{
    QStringList selected;
    for (const auto& [member, box] :
         m_choices[static_cast<size_t>(m_systems->checkedId())].members) {
        if (box->isChecked()) {
            selected.append(member);
        }
    }
    return selected;
}

} // namespace quorate::ui
