// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"
#include "core/service/certificate/CertificateService.h"
#include "core/system/Tasks.h"
#include "ui/certificates/BoardTable.h"
#include "ui/common/widget/ActionBar.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QVBoxLayout;

namespace quorate::ui {

class CertificateDetails;
class EmptyState;
class FilterBar;
class HeadlineBar;
class TableView;

/// Lists certificates, the most urgent first, with details of the selected one.
class BoardPage final : public QWidget {
    Q_OBJECT

public:
    BoardPage(const UiContext& context, QWidget* parent);
    /// An empty ID lists all clusters and the additional endpoints.
    void setCluster(const ClusterId& cluster);
    void refresh();
    void focusFilter();
    /// The page's own cluster, or else that of the selected row. It may be empty.
    [[nodiscard]] ClusterId target() const;
    [[nodiscard]] QString chosenEndpoint() const;
    /// The names that a successor of the selected certificate needs.
    [[nodiscard]] QStringList neededNames() const;

Q_SIGNALS:
    void exchangeRequested();
    void restoreRequested();
    void judgeRequested();
    void requestRequested();
    void trustRequested();
    void linkChosen(const QString& target);

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// What can be done on the target, as of one scan.
    struct Offer {
        ClusterId cluster{};
        std::optional<TimePoint> scan{};
        bool canReplace = false;
        bool canRestore = false;
        QString whyNot{};
        std::vector<platform::CertificatePair> pairs{};
        std::vector<systems::Task> tasks{};
    };

    [[nodiscard]] QWidget* makeList();
    [[nodiscard]] const certificate::Entry* chosen() const;
    [[nodiscard]] std::vector<certificate::BoardRow> ownRows() const;
    void look();
    void showBoard();
    void showHeadline(const std::vector<certificate::BoardRow>& rows);
    void showLines(std::vector<BoardLine> lines);
    void findOffer();
    [[nodiscard]] BarActions rowActions();
    [[nodiscard]] BarActions pageActions();
    void editEndpoints();
    void save(bool asCalendar);

    const UiContext& m_context;
    service::CertificateService& m_certificates;
    ClusterId m_cluster;
    Offer m_offer;
    bool m_hasAuthorities = false;
    QString m_followed; ///< the row that was selected because it was the most urgent
    HeadlineBar* m_headline = nullptr;
    FilterBar* m_filter = nullptr;
    EmptyState* m_empty = nullptr;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_list = nullptr;
    BoardTableModel* m_model = nullptr;
    TableView* m_table = nullptr;
    CertificateDetails* m_details = nullptr;
};

} // namespace quorate::ui
