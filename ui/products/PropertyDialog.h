// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"
#include "ui/products/PropertyEditor.h"

#include <QDialog>

class QComboBox;
class QPushButton;
class QTableWidget;

namespace quorate::ui {

class NoticeBar;
class TextLabel;

/// Edits one service's properties in a table. Validates input immediately and shows what will be
/// sent below. Concurrent changes by others are shown before anything is sent.
class PropertyDialog final : public QDialog {
    Q_OBJECT

public:
    PropertyDialog(const UiContext& context, service::ClusterService& cluster,
                   const product::ServiceId& service, QWidget* parent);
    [[nodiscard]] PropertyEditor& editor() { return *m_editor; }

private:
    void makeTable();
    void makeButtons();
    void read();
    void refill();
    void showChanges(const product::PropertyEdits& typed = {});
    void onTyped(int row, const QString& text);
    void fillRow(int row, const product::Property& property);
    void onCellChanged(int row, int column);
    void addProperty();
    void removeProperty();
    void apply(bool redeploy);
    void tryAndSend(bool redeploy);
    void send(bool redeploy);
    void onSent(const std::vector<product::PropertyChange>& made, const Result<int>& done,
                bool isRedeployed);
    void showSaved(const QString& text);
    void showPending(bool isPending);
    void redeploy();

    const UiContext& m_context;
    ClusterId m_cluster;
    bool m_offersTasks; ///< such a system has no dry run, and its redeploy is a task of its own
    PropertyEditor* m_editor = nullptr;
    QComboBox* m_sets = nullptr;
    QTableWidget* m_table = nullptr;
    NoticeBar* m_notice = nullptr;
    NoticeBar* m_pending = nullptr; ///< saved changes that need a redeploy
    TextLabel* m_diff = nullptr;
    QPushButton* m_undo = nullptr;
    QPushButton* m_remove = nullptr;
    QPushButton* m_more = nullptr;
    QPushButton* m_apply = nullptr;
    std::vector<product::PropertyChange> m_made; ///< the last applied changes, for reverting
    /// The unsaved changes for which the notice holds. Any other edit withdraws it.
    std::optional<std::vector<product::PropertyChange>> m_noticeHoldsFor;
    bool m_isFilling = false;
    bool m_isSending = false;
};

} // namespace quorate::ui
