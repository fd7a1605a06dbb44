// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/TabOrder.h"

#include <QWidget>

#include <algorithm>
#include <vector>

namespace quorate::ui {
namespace {

using Widgets = std::vector<QWidget*>;

bool isLeftOf(const QWidget* one, const QWidget* other)
{
    return one->x() != other->x() ? one->x() < other->x() : one->y() < other->y();
}

/// A widget belongs to a line if its top is above the middle of a widget already in that line.
void orderLines(Widgets& parts)
{
    std::ranges::stable_sort(parts, {}, &QWidget::y);
    for (auto first = parts.begin(); first != parts.end();) {
        int middle = (*first)->geometry().center().y();
        auto last = first + 1;
        while (last != parts.end() && (*last)->y() <= middle) {
            middle = std::max(middle, (*last++)->geometry().center().y());
        }
        std::stable_sort(first, last, isLeftOf);
        first = last;
    }
}

void addStops(const QWidget& part, Widgets& stops)
{
    Widgets inner;
    for (QObject* child : part.children()) {
        auto* widget = qobject_cast<QWidget*>(child);
        if (widget != nullptr && !widget->isWindow() && !widget->isHidden()) {
            inner.push_back(widget);
        }
    }
    orderLines(inner);
    for (QWidget* widget : inner) {
        // A heading that was given the focus is no stop, but Tab must continue from there.
        const bool isFocused =
            widget == widget->window()->focusWidget() && widget->focusPolicy() != Qt::NoFocus;
        if (((widget->focusPolicy() & Qt::TabFocus) != 0 || isFocused)
            && widget->focusProxy() == nullptr) {
            stops.push_back(widget);
        }
        addStops(*widget, stops);
    }
}

} // namespace

void orderTabs(QWidget& window)
{
    Widgets stops;
    addStops(window, stops);
    for (std::size_t next = 1; next < stops.size(); ++next) {
        QWidget::setTabOrder(stops[next - 1], stops[next]);
    }
}

} // namespace quorate::ui
