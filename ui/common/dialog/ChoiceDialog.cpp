// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/dialog/ChoiceDialog.h"

#include "ui/common/dialog/DialogParts.h"
#include "ui/common/widget/PlainLabel.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QPushButton>
#include <QRadioButton>

namespace quorate::ui {
namespace {

QList<int> checkedIds(const QButtonGroup& group)
{
    QList<int> ids;
    for (QAbstractButton* button : group.buttons()) {
        if (button->isChecked()) {
            ids.append(group.id(button));
        }
    }
    return ids;
}

void addSelectAll(PlainDialog& dialog, QButtonGroup& group)
{
    auto* all = new QCheckBox(PlainDialog::tr("Select all"), &dialog);
    all->setObjectName(QStringLiteral("selectAllCheck"));
    dialog.addWidget(all);
    QObject::connect(all, &QCheckBox::clicked, &group, [&group](bool isChecked) {
        for (QAbstractButton* button : group.buttons()) {
            button->setChecked(isChecked);
        }
    });
    QObject::connect(&group, &QButtonGroup::idToggled, all, [&group, all] {
        all->setChecked(checkedIds(group).size() == group.buttons().size());
    });
}

} // namespace

QDialog* makeChoiceDialog(const Theme& theme, QWidget* parent, const Choice& question,
                          Choosing choosing, const QObject& context,
                          std::function<void(QList<int>)> answer)
{
    auto* dialog = new PlainDialog(theme, parent, question.title, Tone::Plain);
    dialog->setObjectName(QStringLiteral("chooseDialog"));
    dialog->addText(question.text);
    auto* group = new QButtonGroup(dialog);
    group->setExclusive(choosing == Choosing::One);
    for (int option = 0; option < question.options.size(); ++option) {
        QAbstractButton* button = nullptr;
        if (choosing == Choosing::One) {
            button = new QRadioButton(dialog);
        } else {
            button = new QCheckBox(dialog);
        }
        button->setText(captionOf(question.options.at(option)));
        button->setObjectName(QStringLiteral("option%1Button").arg(option));
        button->setChecked(question.options.size() == 1);
        group->addButton(button, option);
        dialog->addWidget(button);
    }
    if (choosing == Choosing::Several && question.options.size() > 1) {
        addSelectAll(*dialog, *group);
    }
    dialog->addAnswer(PlainDialog::tr("Cancel"), QDialog::Rejected, QStringLiteral("cancelButton"));
    QPushButton* accept =
        dialog->addAnswer(question.action, QDialog::Accepted, QStringLiteral("acceptButton"));
    accept->setProperty("kind", QStringLiteral("primary"));
    accept->setDefault(true);
    const auto enable = [group, accept] { accept->setEnabled(!checkedIds(*group).isEmpty()); };
    QObject::connect(group, &QButtonGroup::idToggled, accept, enable);
    enable();
    QObject::connect(dialog, &QDialog::finished, &context,
                     [group, answer = std::move(answer)](int result) {
                         answer(result == QDialog::Accepted ? checkedIds(*group) : QList<int>());
                     });
    return dialog;
}

} // namespace quorate::ui
