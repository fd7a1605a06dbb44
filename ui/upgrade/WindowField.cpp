// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/Card.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/upgrade/WizardPages.h"

#include <QCheckBox>
#include <QDateTimeEdit>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {

QWidget* WizardPage::addWindowEnd(Card& card, const QString& title, const QString& name,
                                  std::optional<TimePoint> procedure::Window::*end)
{
    auto* check = new QCheckBox(title, &card);
    check->setObjectName(name + QLatin1String("Check"));
    TimePoint suggested = std::chrono::ceil<std::chrono::hours>(m_context.clock.now())
                          + std::chrono::hours(end == &procedure::Window::latestEnd ? 4 : 0);
    if (const auto& saved = m_controller.savedPlan()) {
        suggested = std::max(suggested, saved->window.earliestStart.value_or(suggested));
    }
    auto* edit = new QDateTimeEdit(
        QDateTime::fromMSecsSinceEpoch(suggested.time_since_epoch().count()), &card);
    edit->setObjectName(name + QLatin1String("Edit"));
    edit->setAccessibleName(title);
    edit->setDisplayFormat(QStringLiteral("yyyy-MM-dd HH:mm"));
    edit->setButtonSymbols(QAbstractSpinBox::NoButtons);
    edit->hide();
    auto* row = new FlowLayout(theme().px(12));
    row->addWidget(check);
    row->addWidget(edit);
    card.content()->addLayout(row);
    const auto apply = [this, check, edit, end] {
        edit->setVisible(check->isChecked());
        procedure::Window chosen = m_controller.window();
        chosen.*end = check->isChecked()
                          ? std::optional(TimePoint(Millis(edit->dateTime().toMSecsSinceEpoch())))
                          : std::nullopt;
        m_controller.setWindow(chosen);
    };
    connect(&m_controller, &UpgradeController::changed, check, [this, check, edit, end] {
        if (const auto at = m_controller.window().*end;
            at && !check->isChecked()) { // from an earlier run, or a file
            const QSignalBlocker quietCheck(check);
            const QSignalBlocker quietEdit(edit);
            check->setChecked(true);
            edit->setDateTime(QDateTime::fromMSecsSinceEpoch(at->time_since_epoch().count()));
            edit->show();
        }
    });
    connect(check, &QCheckBox::toggled, this, apply);
    connect(edit, &QDateTimeEdit::dateTimeChanged, this, apply);
    return edit;
}

} // namespace quorate::ui
