// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <map>

namespace quorate::ui {

class BoardPage;
class ExchangePage;
class PageStack;
class TrustPage;

/// Shows the list of all certificates, and leads to the pages that replace a cluster's certificate
/// and that check trust between servers.
class CertificatesPane final : public Pane {
    Q_OBJECT

public:
    CertificatesPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    void showMainPage() override;
    [[nodiscard]] bool isListShown() const;
    ExchangePage& exchange(); ///< also shows the page
    void openRequestDialog();
    TrustPage& trust(); ///< also shows the page

protected:
    /// Files dropped anywhere on the pane become the cluster's candidate.
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void refresh() override;
    void onOtherCluster() override;

private:
    /// Each cluster has its own pages, so switching clusters interrupts nothing.
    struct Work {
        ExchangePage* exchange = nullptr;
        TrustPage* trust = nullptr;
        QWidget* shown = nullptr; ///< one of these pages, or the board
    };
    Work& work(); ///< for the current cluster
    void showPage(QWidget* page);
    /// Asks the window to show `id`. False if that cluster is still not the current one.
    [[nodiscard]] bool turnTo(const ClusterId& id);

    const UiContext& m_context;
    PageStack* m_pages = nullptr;
    BoardPage* m_board = nullptr;
    std::map<ClusterId, Work> m_work;
};

} // namespace quorate::ui
