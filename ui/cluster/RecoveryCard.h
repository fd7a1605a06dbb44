// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/recovery/Remedies.h"
#include "ui/context/UiContext.h"

#include <QWidget>

namespace quorate::ui {

class Card;
class NoticeBar;

/// The recommended action for a cluster in trouble, with the other options folded. Hidden if there
/// is nothing.
class RecoveryCard final : public QWidget {
    Q_OBJECT

public:
    RecoveryCard(const UiContext& context, QWidget* parent);
    void showCluster(service::ClusterService* cluster);

Q_SIGNALS:
    void linkChosen(const QString& target); ///< as in Pane

private:
    [[nodiscard]] QWidget* makeRow(const service::WayOut& way, bool isRecommended);
    void begin(const service::WayOut& way);

    const UiContext& m_context;
    ClusterId m_cluster;
    std::vector<service::WayOut> m_ways;
    Card* m_card = nullptr;
    NoticeBar* m_progress = nullptr;
    QWidget* m_rows = nullptr;
    bool m_showsOthers = false;
};

} // namespace quorate::ui
