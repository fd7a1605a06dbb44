// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/estate/Proposal.h"
#include "ui/connect/ClusterChoice.h"
#include "ui/context/UiContext.h"

#include <QDialog>

class QProgressBar;
class QVBoxLayout;

namespace quorate::ui {

class KeyValueList;
class NoticeBar;

/// Connects several clusters: those of a folder of cluster files, or those that it finds on the
/// hosts of an Ansible inventory. Needs UiContext::systems. Deletes itself when closed.
class ClustersDialog final : public QDialog {
    Q_OBJECT

public:
    /// Whether this dialog must open the path: a folder, an inventory, or a cluster file with
    /// settings to review or to fill in.
    [[nodiscard]] static bool isNeededFor(const UiContext& context, const QString& path);

    ClustersDialog(const UiContext& context, QWidget* parent);
    /// `sshConfig` may be empty. The hosts of an inventory are asked at once.
    void openPath(const QString& path, const QString& sshConfig);
    void showProposal(const service::Proposal& proposal);

private:
    QLayout* makeButtons();
    void showEntries(const std::vector<service::ClusterEntry>& entries);
    void askHosts(const service::InventoryHosts& inventory);
    void addChoice(ClusterChoice::Offer offer);
    [[nodiscard]] std::vector<ClusterChoice*> chosen() const;
    void connectThese(const std::vector<ClusterChoice*>& choices);
    void continueWith(ClusterChoice* choice);
    void showVerdict();
    void refresh();

    const UiContext& m_context;
    QString m_sshConfig;
    std::vector<ClusterChoice*> m_choices;
    int m_pending = 0;
    TextLabel* m_title = nullptr;
    NoticeBar* m_notice = nullptr;
    QProgressBar* m_progress = nullptr;
    QVBoxLayout* m_rows = nullptr;
    TextLabel* m_othersTitle = nullptr;
    KeyValueList* m_others = nullptr;
    QPushButton* m_close = nullptr;
    QPushButton* m_connect = nullptr;
};

} // namespace quorate::ui
