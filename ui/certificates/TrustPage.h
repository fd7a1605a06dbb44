// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/CertificateService.h"
#include "core/service/cluster/ClusterService.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class AttentionList;
class Card;
class KeyValueList;
class NoticeBar;
class TableView;

/// Whether one server trusts each of the others.
struct TrustLine {
    QString server;
    std::vector<certificate::TrustCell> cells; ///< one for each other server
    bool operator==(const TrustLine&) const = default;
};

/// For replicating servers that must trust each other. Shows a matrix of who trusts whom, what is
/// missing, and the files and steps that fix it.
class TrustPage final : public QWidget {
    Q_OBJECT

public:
    TrustPage(const UiContext& context, QWidget* parent);
    /// Starts over with the cluster's nodes, unless that cluster is already shown.
    void setCluster(const service::ClusterService* cluster);
    void look();

Q_SIGNALS:
    void left();

private:
    void makeBar(QVBoxLayout* column);
    void makeTable();
    void take(service::TrustMembers members);
    void showMembers();
    void showWork(const std::vector<certificate::TrustCell>& cells);
    void editServers();
    void chooseTrusted(const QString& server);
    void save();
    void saveTo(const QString& folder, bool mayReplace);

    const UiContext& m_context;
    ClusterId m_cluster;
    QStringList m_servers; ///< the addresses to query
    QStringList m_columns; ///< server names, one per matrix column
    service::TrustMembers m_members;
    int m_round = 0; ///< used to drop outdated responses
    QPushButton* m_save = nullptr;
    NoticeBar* m_notice = nullptr;
    Card* m_matrix = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<TrustLine>* m_model = nullptr;
    AttentionList* m_work = nullptr;
    KeyValueList* m_shown = nullptr;
};

} // namespace quorate::ui
