// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/RecoveryCard.h"

#include "ui/cluster/RecoveryQuestion.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QGridLayout>
#include <QPushButton>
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
    using Start = service::WayOut::Start;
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
    auto* grid = new QGridLayout(m_rows);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setColumnStretch(0, 1);
    for (int row = 0; row < std::ssize(m_ways); ++row) {
        const service::WayOut& way = m_ways[static_cast<std::size_t>(row)];
        const Text line =
            Text::layout("%1. %2").arg(row + 1).arg(Text::sentences({way.title, way.text}));
        auto* label = new TextLabel(m_context.theme, TextStyle::Body, line.translated(), m_rows);
        label->setWordWrap(true);
        grid->addWidget(label, row, 0);
        if (way.start == Start::ByHand) {
            continue;
        }
        auto* button = new QPushButton(way.start == Start::WithBackup ? tr("Choose a backup")
                                       : way.start == Start::WithPlan ? tr("Plan…")
                                                                      : tr("Start…"),
                                       m_rows);
        button->setObjectName(way.procedure.value + QLatin1String("Button"));
        button->setAccessibleDescription(way.title.translated());
        grid->addWidget(button, row, 1);
        connect(button, &QPushButton::clicked, this, [this, way] { begin(way); });
    }
    m_card->add(m_rows);
    m_card->setCaption(m_ways.size() > 1 ? tr("least destructive first") : QString());
    setVisible(!m_ways.empty());
}

void RecoveryCard::begin(const service::WayOut& way)
{
    if (way.start == service::WayOut::Start::Directly) {
        askRecovery(
            m_context, *m_progress,
            {m_cluster, {.procedure = way.procedure}, tr("Start"), [this](const RunId& run) {
                 Q_EMIT linkChosen(QLatin1String("run:") + run.value);
             }});
    } else {
        Q_EMIT linkChosen(way.start == service::WayOut::Start::WithBackup
                              ? QStringLiteral("backups")
                              : QLatin1String("plan:") + way.procedure.value);
    }
}

} // namespace quorate::ui
