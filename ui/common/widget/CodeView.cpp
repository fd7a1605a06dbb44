// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/CodeView.h"

#include "core/base/VisibleText.h"

#include <QScrollBar>

namespace quorate::ui {

CodeView::CodeView(const Theme& theme, Mode mode, int lines, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
    , m_mode(mode)
    , m_lines(lines)
{
    setTabChangesFocus(true);
    setLayoutDirection(Qt::LeftToRight);
    if (mode == Mode::Input) {
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    } else {
        setReadOnly(true);
        setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    }
    const auto followTheme = [this] { setFont(m_theme.font(TextStyle::Fixed)); };
    followTheme();
    connect(&theme, &Theme::changed, this, followTheme);
}

void CodeView::showText(QString text)
{
    // Progress meters end their lines with a carriage return.
    text.replace(QLatin1String("\r\n"), QLatin1String("\n")).replace(u'\r', u'\n');
    if (text == m_shown) {
        return;
    }
    QScrollBar* bar = verticalScrollBar();
    const int position = bar->value();
    const bool isReading = position < bar->maximum() && text.startsWith(m_shown);
    m_shown = text;
    setPlainText(visibleLines(text));
    if (m_mode == Mode::Log && isReading) {
        bar->setValue(position);
    } else if (m_mode == Mode::Log) {
        moveCursor(QTextCursor::End);
        bar->setValue(bar->maximum());
    }
}

void CodeView::resizeEvent(QResizeEvent* event)
{
    QScrollBar* bar = verticalScrollBar();
    const bool wasAtEnd = bar->value() == bar->maximum();
    QPlainTextEdit::resizeEvent(event);
    if (m_mode == Mode::Log && wasAtEnd) {
        bar->setValue(bar->maximum());
    }
}

QStringList CodeView::lines() const
{
    QStringList all = toPlainText().split(u'\n');
    for (QString& line : all) {
        line = line.trimmed();
    }
    all.removeAll(QString());
    return all;
}

QSize CodeView::minimumSizeHint() const
{
    constexpr int kWidthMin = 160;
    constexpr int kFrame = 20; // the frame, the style sheet's padding and the document's margin
    return {m_theme.px(kWidthMin), m_lines * fontMetrics().lineSpacing() + m_theme.px(kFrame)};
}

} // namespace quorate::ui
