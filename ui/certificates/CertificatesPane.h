// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/Pane.h"

#include <map>

namespace quorate::ui {

class BoardPage;
class ExchangePage;
class PageStack;
class TrustPage;

/// The board of all certificates; behind "Exchange…" another one for the cluster that is shown, and
/// behind "More" servers that have to trust each other.
class CertificatesPane final : public Pane {
    Q_OBJECT

public:
    CertificatesPane(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    ExchangePage& exchange(); ///< shows it
    void openRequestDialog();
    TrustPage& trust(); ///< shows it
    [[nodiscard]] bool isInUse() const override;

protected:
    /// Files are another certificate for the cluster, wherever they are dropped.
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void refresh() override;
    void onOtherCluster() override;

private:
    /// Each cluster has its own, so that nothing ends when another one is looked at.
    struct Work {
        ExchangePage* exchange = nullptr;
        TrustPage* trust = nullptr;
        QWidget* shown = nullptr; ///< one of them, or the board
    };
    Work& work(); ///< of the cluster that is shown
    void showPage(QWidget* page);

    const UiContext& m_context;
    PageStack* m_pages = nullptr;
    BoardPage* m_board = nullptr;
    std::map<ClusterId, Work> m_work;
};

} // namespace quorate::ui
