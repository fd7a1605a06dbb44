// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/connect/ConnectController.h"

#include <QWidget>

class QCheckBox;
class QPushButton;

namespace quorate::ui {

class CertificateView;

/// Shows the certificates that must be accepted, and offers to add their CA instead.
class FingerprintPage final : public QWidget {
    Q_OBJECT

public:
    FingerprintPage(const UiContext& context, ConnectController& controller, QWidget* parent);
    void review(); ///< shows the controller's certificates, and clears the check box
    [[nodiscard]] QString question() const;
    [[nodiscard]] bool isCompared() const;

Q_SIGNALS:
    void changed();

private:
    void askForAuthority();

    const UiContext& m_context;
    ConnectController& m_controller;
    CertificateView* m_certificates = nullptr;
    QCheckBox* m_compared = nullptr;
    QPushButton* m_addCa = nullptr;
};

} // namespace quorate::ui
