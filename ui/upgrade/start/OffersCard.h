// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/run/KeptEndings.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QGridLayout;
class QPushButton;

namespace quorate::ui {

class Card;
class TextLabel;

/// Something that can be installed without a file.
struct UpgradeOffer {
    QString title{};
    QString detail{};
    QString tag{}; ///< about security fixes
    QString action{};
    ProcedureId procedure{}; ///< empty: a practice package
    QString version{};
    std::vector<NodeId> nodes{};                 ///< empty: all
    std::optional<service::KeptEnding> ending{}; ///< instead of `procedure`
    bool continuesRow = false; ///< a further button beside that of the offer before it
    bool isSecondary = false;  ///< a later button is the more likely choice
    bool operator==(const UpgradeOffer&) const = default;
};

/// What the hosts' repositories offer, each with a button. Hidden if a cluster has no such source.
class OffersCard final : public QWidget {
    Q_OBJECT

public:
    OffersCard(const UiContext& context, QWidget* parent);
    void showCluster(service::ClusterService* cluster, bool mayStart);
    [[nodiscard]] bool hasPrimaryAction() const { return !m_offers.empty() || m_needsRefresh; }

Q_SIGNALS:
    void chosen(const quorate::ui::UpgradeOffer& offer);
    void packagesRequested();

private:
    void setOffers(std::vector<UpgradeOffer> offers);
    [[nodiscard]] QGridLayout* addRow(const UpgradeOffer& offer);
    void addButton(QGridLayout& row, const UpgradeOffer& offer, bool isFirst);
    void refreshIndexes();

    const UiContext& m_context;
    ClusterId m_cluster;
    std::vector<UpgradeOffer> m_offers;
    Card* m_card;
    QWidget* m_rows;
    QWidget* m_footer;
    TextLabel* m_state;
    QPushButton* m_refresh = nullptr;
    bool m_needsRefresh = false; ///< there is no offer, and an index is missing or old
    bool m_isRefreshing = false;
};

} // namespace quorate::ui
