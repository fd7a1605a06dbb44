// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/PoolCharts.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/metering/PeakChart.h"
#include "ui/metering/WeekMap.h"

#include <QHBoxLayout>
#include <QPushButton>

#include <array>

namespace quorate::ui {

QWidget* makePoolCharts(const Theme& theme, const MeteringController& controller, QWidget* parent)
{
    auto* card = new Card(theme, {}, parent);
    auto* title = new TextLabel(theme, TextStyle::CardTitle, {}, card, Tone::Muted);
    title->setObjectName(QStringLiteral("chartTitle"));
    title->setWordWrap(true);
    auto* byWeek = new QPushButton(card);
    byWeek->setObjectName(QStringLiteral("weekButton"));
    byWeek->setProperty("kind", QStringLiteral("link"));
    byWeek->setCheckable(true);
    auto* row = new QHBoxLayout;
    row->addWidget(title, 1);
    row->addWidget(byWeek);
    card->content()->addLayout(row);
    auto* chart = new PeakChart(theme, controller.zone(), card);
    auto* week = new WeekMap(theme, card);
    card->add(chart, 1);
    card->add(week, 1);
    const auto refresh = [=, &controller] {
        const report::PoolChart& shown = controller.poolBoard().chart;
        const auto use = controller.shownPool();
        const bool isWeek = use && byWeek->isChecked();
        chart->setBars(shown.bars);
        week->setWeek(shown.week, use ? std::max(use->licences, use->peak) : 0);
        chart->setVisible(!isWeek);
        week->setVisible(isWeek);
        byWeek->setEnabled(use.has_value());
        byWeek->setText(isWeek ? QObject::tr("Over time") : QObject::tr("By hour of the week"));
        const std::array titles{QObject::tr("%1: hourly peak"), QObject::tr("%1: daily peak"),
                                QObject::tr("%1: weekly peak")};
        const QString name = use ? use->title().translated() : QString();
        const QString what = isWeek ? dotted({name, week->busiestText()})
                                    : titles.at(std::size_t(shown.period)).arg(name);
        title->setText(use ? what : QObject::tr("Select one pool first"));
    };
    QObject::connect(&controller, &MeteringController::poolBoardChanged, card, refresh);
    QObject::connect(byWeek, &QPushButton::toggled, card, refresh);
    refresh();
    return card;
}

} // namespace quorate::ui
