// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Parity.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"

class QPushButton;

namespace quorate::ui {

class AttentionList;
class Card;
class FilterBar;
class MatrixView;
class NoticeBar;
class TextLabel;

/// Shows which node has which product, the differences, and how to fix them. Activation files can
/// be chosen in a dialog or dropped.
class ActivationsPage final : public Pane {
    Q_OBJECT

public:
    ActivationsPage(const UiContext& context, QWidget* parent);
    void focusFilter() override;
    /// Reads and checks the files, shows what would happen to each, and asks for confirmation.
    void install(const QStringList& paths);

protected:
    void refresh() override;
    void onOtherCluster() override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    using Nodes = std::vector<product::NodeProducts>;
    QWidget* makeDifferences();
    void showProducts();
    void showGaps();
    void refreshActions();
    [[nodiscard]] QString whyNotChange() const; ///< empty if changes are allowed
    void askFiles();
    void installPracticeFile();
    void askInstall(const product::ActivationChoice& choice);
    void removeChosen();
    void askNodes(const product::Activation& file);
    void removeFrom(const Nodes& nodes, const QString& file);
    void mend();
    void onChanged(const Text& what, const Result<int>& done);

    const UiContext& m_context;
    FilterBar* m_filter = nullptr;
    TextLabel* m_age = nullptr;
    QPushButton* m_install = nullptr;
    QPushButton* m_practice = nullptr;
    QPushButton* m_remove = nullptr;
    QPushButton* m_mend = nullptr;
    NoticeBar* m_notice = nullptr;
    MatrixView* m_matrix = nullptr;
    Card* m_differencesCard = nullptr;
    AttentionList* m_differences = nullptr;
    Reading<Nodes> m_nodes;
    product::Parity m_parity;
    bool m_hadGap = false; ///< the notice is about nodes whose products could not be read
};

} // namespace quorate::ui
