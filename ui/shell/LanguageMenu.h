// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

#include <QMenu>

namespace quorate::ui {

/// Saves the user interface language for the next start.
class LanguageMenu final : public QMenu {
    Q_OBJECT

public:
    LanguageMenu(const UiContext& context, QWidget* parent);

private:
    void choose(const QString& code);

    const UiContext& m_context;
};

} // namespace quorate::ui
