// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/WebServerFront.h"
#include "ui/context/UiContext.h"

#include <QDialog>
#include <QPointer>

class QLineEdit;
class QPushButton;

namespace quorate::ui {

class NoticeBar;
class TextLabel;

/// Puts a cluster behind a web server. Checks the server's address, shows the remaining work and
/// what will be sent, then changes the services.
class WebServerDialog final : public QDialog {
    Q_OBJECT

public:
    WebServerDialog(const UiContext& context, service::ClusterService& cluster, QWidget* parent);

private:
    void readCurrent();
    void check();
    void showFront(const service::WebServerFront& front);
    void apply();

    const UiContext& m_context;
    QPointer<service::ClusterService> m_cluster;
    service::WebServerFront m_front;
    QLineEdit* m_address = nullptr;
    NoticeBar* m_notice = nullptr;
    TextLabel* m_findings = nullptr;
    TextLabel* m_changes = nullptr;
    QPushButton* m_check = nullptr;
    QPushButton* m_apply = nullptr;
};

} // namespace quorate::ui
