// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class NoticeBar;
class TextLabel;

/// Shown while no cluster is known. Offers three ways to get started.
class WelcomePage final : public QWidget {
    Q_OBJECT

public:
    /// Without `canPractise` the practice cluster is not offered.
    WelcomePage(const Theme& theme, bool canPractise, QWidget* parent);
    /// Shows `what` while a practice cluster is starting; empty clears it.
    void setBusy(const QString& what);

Q_SIGNALS:
    void connectRequested();
    void fileRequested();
    void practiceRequested();
    void guideRequested();

private:
    QPushButton* addWay(QVBoxLayout* column, const QString& action, const QString& what,
                        const QString& name);

    const Theme& m_theme;
    QPushButton* m_practice = nullptr;
    NoticeBar* m_busy = nullptr;
};

} // namespace quorate::ui
