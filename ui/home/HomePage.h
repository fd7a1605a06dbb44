// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/LastBackups.h"
#include "ui/context/UiContext.h"
#include "ui/home/HomeFacts.h"

#include <QWidget>

class QComboBox;

namespace quorate::ui {

class Card;
class Fold;
class ProblemCard;
class QuorumBanner;
class TableView;
class TextLabel;

/// All clusters on one page: what needs attention, each cluster's state, and recent events.
class HomePage final : public QWidget {
    Q_OBJECT

public:
    HomePage(const UiContext& context, QWidget* parent);
    void refresh();

Q_SIGNALS:
    void needChosen(const quorate::service::Need& need);
    void clusterChosen(const quorate::ClusterId& id);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeHead();
    QWidget* makeClusters();
    QWidget* makeHappened();
    void showNeeds(const std::vector<service::Need>& needs);

    const UiContext& m_context;
    service::LastBackups m_backups;
    TextLabel* m_counts = nullptr;
    QuorumBanner* m_banner = nullptr;
    Card* m_needsCard = nullptr;
    ProblemCard* m_first = nullptr;
    Fold* m_othersFold = nullptr;
    AttentionList* m_others = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<ClusterRow>* m_model = nullptr;
    QComboBox* m_which = nullptr;
    HappenedChart* m_happened = nullptr;
    EventList* m_events = nullptr;
};

} // namespace quorate::ui
