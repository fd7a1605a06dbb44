// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/run/AvailabilityStrip.h"

#include "ui/common/widget/Labels.h"

#include <QPainter>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kStripHeight = 16;

} // namespace

AvailabilityStrip::AvailabilityStrip(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_sentence(new TextLabel(theme, TextStyle::Body, {}, this))
{
    setToolTip(tr(
        "Availability since the run began. Green: served. Red: not served. Thin line: no data."));
    m_sentence->setObjectName(QStringLiteral("runAvailability"));
    m_sentence->setWordWrap(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, theme.px(kStripHeight + 4), 0, 0);
    column->addWidget(m_sentence);
    hide();
}

void AvailabilityStrip::setAvailability(const run::Availability& availability)
{
    m_sentence->setText(availability.sentence.translated());
    setVisible(!availability.sentence.isEmpty());
    if (std::exchange(m_bars, availability.bars) != availability.bars) {
        update();
    }
}

/// The three states differ in height as well as in colour.
void AvailabilityStrip::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const qreal full = theme().px(kStripHeight);
    const auto fill = [&](const run::AvailabilityBar& bar, qreal height, Tone tone) {
        const QRectF area(bar.left * width(), (full - height) / 2, bar.width * width(), height);
        painter.fillRect(visual(area, rect()), theme().color(tone));
    };
    QRegion ticks; // a solid bar would look like progress
    for (int left = 0; left < width(); left += theme().px(6)) {
        ticks += QRect(left, 0, theme().px(3), height());
    }
    painter.setClipRegion(ticks);
    fill({.width = 1}, 1, Tone::Muted);
    for (const run::AvailabilityBar& bar : m_bars) {
        painter.setClipRegion(bar.isServed ? ticks : QRegion(rect()));
        fill(bar, bar.isServed ? full * 3 / 4 : full, bar.isServed ? Tone::Ok : Tone::Bad);
    }
}

} // namespace quorate::ui
