// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/FileRow.h"

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Layouts.h"

#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

namespace quorate::ui {

QWidget* makeFileRow(const UiContext& context, QLineEdit* field, const QString& buttonName,
                     const QString& title, const QStringList& filters)
{
    auto* part = new QWidget(field->parentWidget());
    auto* row = flushLayout<QHBoxLayout>(part);
    auto* browse = new QPushButton(QObject::tr("Choose…"), part);
    browse->setObjectName(buttonName);
    browse->setAccessibleDescription(title);
    browse->setAutoDefault(false);
    row->addWidget(field, 1);
    row->addWidget(browse);

    QObject::connect(browse, &QPushButton::clicked, part,
                     [&context, title, filters, target = QPointer(field)] {
                         context.dialogs.askOpenFile({.title = title, .filters = filters},
                                                     [target](const QString& path) {
                                                         if (target && !path.isEmpty()) {
                                                             target->setText(path);
                                                         }
                                                     });
                     });
    return part;
}

} // namespace quorate::ui
