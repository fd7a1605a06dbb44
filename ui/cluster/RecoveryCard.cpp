// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/RecoveryCard.h"

#include "ui/cluster/RecoveryQuestion.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QGridLayout>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

namespace quorate::ui {

RecoveryCard::RecoveryCard(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_card(new Card(context.theme, tr("What to do"), this))
    , m_progress(new NoticeBar(context.theme, m_card))
{
    setObjectName(QStringLiteral("recoveryCard"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_card);
    m_card->add(m_progress);
    hide();
}

void RecoveryCard::showCluster(service::ClusterService* cluster)
{
    std::vector<service::WayOut> ways;
    if (cluster != nullptr) {
        m_cluster = cluster->status()->identity.id;
        ways = service::waysOut(*cluster, m_context.upgrades, m_context.runs);
    }
    if (ways == m_ways) {
        return;
    }
    m_ways = std::move(ways);
    if (m_rows != nullptr) {
        m_rows->hide();
        m_rows->deleteLater();
    }
    m_rows = new QWidget(m_card);
    auto* column = new QVBoxLayout(m_rows);
    column->setContentsMargins(0, 0, 0, 0);
    auto* others = new QToolButton(m_rows);
    others->setObjectName(QStringLiteral("otherOptionsButton"));
    others->setText(tr("Other options"));
    others->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    others->setArrowType(Qt::RightArrow);
    others->setAutoRaise(true);
    others->setCheckable(true);
    others->setVisible(m_ways.size() > 1);
    connect(others, &QToolButton::toggled, this, [this, others](bool isOpen) {
        m_showsOthers = isOpen;
        others->setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow);
    });
    for (const service::WayOut& way : m_ways) {
        const bool isRecommended = &way == &m_ways.front();
        QWidget* row = makeRow(way, isRecommended);
        column->addWidget(row);
        if (isRecommended) {
            column->addWidget(others);
        } else {
            row->hide();
            connect(others, &QToolButton::toggled, row, &QWidget::setVisible);
        }
    }
    others->setChecked(m_showsOthers);
    m_card->add(m_rows);
    setVisible(!m_ways.empty());
}

QWidget* RecoveryCard::makeRow(const service::WayOut& way, bool isRecommended)
{
    using Start = service::WayOut::Start;
    auto* row = new QWidget(m_rows);
    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setColumnStretch(0, 1);
    const auto addLine = [&](int line, TextStyle style, const Text& text) {
        auto* label = new TextLabel(m_context.theme, style, text.translated(), row);
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse); // it may quote a command
        grid->addWidget(label, line, 0);
    };
    addLine(0, isRecommended ? TextStyle::SentenceStrong : TextStyle::Strong, way.title);
    addLine(1, TextStyle::Body, way.text);
    if (way.start != Start::ByHand) {
        auto* button = new QPushButton(way.start == Start::WithBackup ? tr("Choose a backup")
                                       : way.start == Start::WithPlan ? tr("Plan…")
                                                                      : tr("Run…"),
                                       row);
        button->setObjectName(way.procedure.value + QLatin1String("Button"));
        button->setAccessibleDescription(way.title.translated());
        if (isRecommended) {
            button->setProperty("kind", QStringLiteral("primary"));
        }
        grid->addWidget(button, 0, 1, 2, 1);
        connect(button, &QPushButton::clicked, this, [this, way] { begin(way); });
    }
    return row;
}

void RecoveryCard::begin(const service::WayOut& way)
{
    if (way.start == service::WayOut::Start::Directly) {
        askRecovery(m_context, *m_progress,
                    {m_cluster, {.procedure = way.procedure}, tr("Run"), [this](const RunId& run) {
                         Q_EMIT linkChosen(QLatin1String("run:") + run.value);
                     }});
    } else {
        Q_EMIT linkChosen(way.start == service::WayOut::Start::WithBackup
                              ? QStringLiteral("backups")
                              : QLatin1String("plan:") + way.procedure.value);
    }
}

} // namespace quorate::ui
