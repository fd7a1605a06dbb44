// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widget/PlainLabel.h"
#include "ui/context/UiContext.h"

#include <QStatusBar>

namespace quorate::ui {

/// The status bar: how many nodes respond, the run, the latest event, and who is signed in.
class StatusStrip final : public QStatusBar {
    Q_OBJECT

public:
    StatusStrip(const UiContext& context, QWidget* parent);
    void refresh(const service::ClusterService* service); ///< null: summarise all clusters
    void tell(const QString& text) { m_messageLabel->setText(text); }
    void tellWithTime(const QString& text);

private:
    [[nodiscard]] QString connectedText() const;

    const UiContext& m_context;
    PlainLabel* m_connectionLabel = nullptr;
    PlainLabel* m_workLabel = nullptr;
    PlainLabel* m_messageLabel = nullptr;
    PlainLabel* m_userLabel = nullptr;
};

} // namespace quorate::ui
