// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QWidget>

#include <functional>
#include <vector>

namespace quorate::ui {

struct BarAction {
    // With an underlying type here, the lupdate of Qt 6.8 misses the class below.
    enum class Rank { Primary, Beside, More };
    QString name{}; ///< of its button or menu item
    QString title{};
    std::function<void()> run{};
    Rank rank = Rank::More;
    QString consequence{};
    bool isEnabled = true;
};
using BarActions = std::vector<BarAction>;

/// At most two buttons, the primary one first. All other actions are under More.
class ActionBar final : public QWidget {
    Q_OBJECT

public:
    ActionBar(const Theme& theme, QWidget* parent);
    void setActions(BarActions actions);

private:
    void rebuild();

    BarActions m_actions;
};

} // namespace quorate::ui
