// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Alerts.h"
#include "ui/context/UiContext.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace quorate::ui {

class NoticeBar;

/// Configures alerts for a lost majority, a waiting run or an expiring certificate.
class AlertsDialog final : public QDialog {
    Q_OBJECT

public:
    AlertsDialog(const UiContext& context, service::Alerts& alerts, QWidget* parent);

private:
    [[nodiscard]] service::AlertSettings chosen() const;
    void addFormat(const service::AlertSettings& settings);
    void tryOut();
    void save();
    QLineEdit* addField(const QString& label, const QString& text, const QString& name);

    const UiContext& m_context;
    service::Alerts& m_alerts;
    QCheckBox* m_notification = nullptr;
    QCheckBox* m_sound = nullptr;
    QCheckBox* m_resolved = nullptr;
    QCheckBox* m_updates = nullptr;
    QLineEdit* m_command = nullptr;
    QLineEdit* m_webhook = nullptr;
    QComboBox* m_format = nullptr; ///< in the order of WebhookFormat
    QLineEdit* m_routingKey = nullptr;
    NoticeBar* m_notice = nullptr;
    QPushButton* m_try = nullptr;
    QPushButton* m_save = nullptr;
};

} // namespace quorate::ui
