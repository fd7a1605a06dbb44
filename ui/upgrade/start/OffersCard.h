// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/work/Offers.h"
#include "ui/context/UiContext.h"

#include <QWidget>

#include <set>

class QGridLayout;
class QPushButton;

namespace quorate::ui {

class Card;
class TextLabel;

/// What the hosts' repositories offer, each with a button. Hidden if a cluster has no such source.
class OffersCard final : public QWidget {
    Q_OBJECT

public:
    OffersCard(const UiContext& context, QWidget* parent);
    void showCluster(service::ClusterService* cluster, bool mayStart);
    [[nodiscard]] bool hasPrimaryAction() const { return !m_offers.empty() || m_needsRefresh; }

Q_SIGNALS:
    /// An upgrade without a procedure is that to a practice package.
    void chosen(const quorate::service::WorkOffer& offer);
    void packagesRequested();

private:
    void setOffers(std::vector<service::WorkOffer> offers);
    [[nodiscard]] QGridLayout* addRow(const service::WorkOffer& offer);
    void addButton(QGridLayout& row, const service::WorkOffer& offer, bool isFirst);
    [[nodiscard]] bool isRefreshing() const;
    void refreshIndexes();

    const UiContext& m_context;
    ClusterId m_cluster;
    QString m_name;
    std::vector<service::WorkOffer> m_offers;
    Card* m_card;
    QWidget* m_rows;
    QWidget* m_footer;
    TextLabel* m_state;
    QPushButton* m_refresh = nullptr;
    bool m_needsRefresh = false;      ///< there is no offer, and an index is missing or old
    std::set<ClusterId> m_refreshing; ///< at the request of this card
};

} // namespace quorate::ui
