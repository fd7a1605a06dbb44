// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

#include <QMenu>

namespace quorate::ui {

/// Selects the user interface language.
class LanguageMenu final : public QMenu {
    Q_OBJECT

public:
    LanguageMenu(const UiContext& context, QWidget* parent);

Q_SIGNALS:
    void chosen(); ///< a different language was saved in the settings

private:
    void choose(const QString& code);

    const UiContext& m_context;
};

} // namespace quorate::ui
