// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widget/Fold.h"

#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/PlainLabel.h"

#include <QPointer>
#include <QPushButton>
#include <QSettings>

namespace quorate::ui {

Fold::Fold(const Theme& theme, QSettings* settings, const char* name, const QString& title,
           QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_button(new QPushButton(captionOf(title), this))
    , m_content(new QWidget(this))
{
    for (QWidget* owner : QWidgetList{this, m_content}) {
        flushLayout<QVBoxLayout>(owner, theme.px(8));
    }
    layout()->addWidget(m_button);
    layout()->addWidget(m_content);
    const QString key = QLatin1String("folds/") + QLatin1String(name);
    m_button->setObjectName(QLatin1String(name));
    m_button->setProperty("kind", QStringLiteral("fold"));
    m_button->setAutoDefault(false);
    m_button->setCheckable(true);
    m_button->setChecked(settings != nullptr && settings->value(key).toBool());
    connect(m_button, &QPushButton::toggled, this, &Fold::apply);
    connect(m_button, &QPushButton::clicked, this, [kept = QPointer(settings), key](bool isOpen) {
        if (kept) {
            kept->setValue(key, isOpen);
        }
    });
    apply();
}

void Fold::setTitle(const QString& title) { m_button->setText(captionOf(title)); }

void Fold::add(QWidget* widget) { m_content->layout()->addWidget(widget); }

void Fold::open() { m_button->setChecked(true); }

void Fold::setPinned(bool isPinned)
{
    if (std::exchange(m_isPinned, isPinned) != isPinned) {
        apply();
    }
}

void Fold::apply()
{
    const Glyph closed = isMirrored() ? Glyph::ChevronLeft : Glyph::ChevronRight;
    m_button->setIcon(
        theme().icon(m_button->isChecked() ? Glyph::ChevronDown : closed, Tone::Muted));
    m_button->setVisible(!m_isPinned);
    m_content->setVisible(m_isPinned || m_button->isChecked());
}

void Fold::onThemeChanged()
{
    apply();
    ThemedWidget::onThemeChanged();
}

Fold* addFold(const Theme& theme, QLayout& column, QSettings* settings, const char* name,
              const QString& title, QWidget* content)
{
    auto* fold = new Fold(theme, settings, name, title, column.parentWidget());
    fold->add(content);
    column.addWidget(fold);
    return fold;
}

} // namespace quorate::ui
