// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <map>

namespace quorate::ui {

class BoardPage;
class ExchangeDialog;
class PageStack;
class TrustPage;

/// Shows the certificates of its cluster, or without one those of all clusters and the additional
/// endpoints. Leads to the import, and to the page that checks trust between servers.
class CertificatesPane final : public Pane {
    Q_OBJECT

public:
    CertificatesPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    void showMainPage() override;
    [[nodiscard]] bool isListShown() const;
    /// Opens the import for the pane's cluster, or else for that of the selected row.
    ExchangeDialog& exchange();
    void openRequestDialog();
    TrustPage& trust(); ///< also shows the page

protected:
    /// Files dropped anywhere on the pane go to the import.
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void refresh() override;
    void onOtherCluster() override;

private:
    [[nodiscard]] ClusterId clusterId() const;

    const UiContext& m_context;
    PageStack* m_pages = nullptr;
    BoardPage* m_board = nullptr;
    /// Each cluster has its own, so switching clusters loses nothing that the user has entered.
    std::map<ClusterId, TrustPage*> m_trust;
};

} // namespace quorate::ui
