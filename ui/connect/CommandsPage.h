// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/Definition.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QCheckBox;

namespace quorate::ui {

class CodeView;
class TextLabel;

/// Shows every command of a system definition before it is accepted.
class CommandsPage final : public QWidget {
    Q_OBJECT

public:
    CommandsPage(const Theme& theme, QWidget* parent);
    /// Clears the check box if the definition differs from the one shown.
    void review(const systems::Definition& definition);
    [[nodiscard]] bool isReviewed() const;

Q_SIGNALS:
    void changed();

private:
    QByteArray m_sha256;
    TextLabel* m_hint = nullptr;
    CodeView* m_commands = nullptr;
    QCheckBox* m_reviewed = nullptr;
};

} // namespace quorate::ui
