// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/WindowInput.h"

#include "ui/shell/GuideWindow.h"

#include <QApplication>
#include <QDropEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QToolButton>

namespace quorate::ui {

namespace {

/// The dragged file; empty unless exactly one local file is being dragged.
QString draggedFile(const QMimeData& data)
{
    const QList<QUrl> urls = data.urls();
    return urls.size() == 1 && urls.front().isLocalFile() ? urls.front().toLocalFile() : QString();
}

} // namespace

WindowInput::WindowInput(QWidget* window)
    : QObject(window)
{
    window->setAcceptDrops(true);
    qApp->installEventFilter(this);
}

bool WindowInput::eventFilter(QObject* watched, QEvent* event)
{
    const bool isOfInterest = event->type() == QEvent::KeyPress
                              || event->type() == QEvent::DragEnter
                              || event->type() == QEvent::Drop;
    auto* widget = isOfInterest ? qobject_cast<QWidget*>(watched) : nullptr;
    if (widget == nullptr) {
        return false;
    }
    // In Qt, Enter presses a button only in dialogs, and not always the focused one.
    if (event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (auto* dialog = qobject_cast<QDialog*>(widget->window());
            key->matches(QKeySequence::HelpContents) && dialog != nullptr
            && qobject_cast<GuideWindow*>(dialog) == nullptr) {
            Q_EMIT helpRequested(dialog);
            return true;
        }
        const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        const bool isButton =
            qobject_cast<QPushButton*>(widget) != nullptr || qobject_cast<QToolButton*>(widget);
        if (isEnter && isButton && widget->hasFocus() && widget->isEnabled()) {
            static_cast<QAbstractButton*>(widget)->click();
            return true;
        }
        return false;
    }
    auto* drag = static_cast<QDropEvent*>(event);
    const QString path = draggedFile(*drag->mimeData());
    if (path.isEmpty() || widget->window() != parent()) {
        return false;
    }
    if (qobject_cast<QLineEdit*>(widget) != nullptr) {
        event->ignore(); // a field would insert the file as text
        return true;
    }
    if (widget != parent()) {
        return false;
    }
    drag->acceptProposedAction();
    if (event->type() == QEvent::Drop) {
        Q_EMIT fileDropped(path);
    }
    return true;
}

} // namespace quorate::ui
