// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Systems.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QCheckBox;

namespace quorate::ui {

class CodeView;
class TextLabel;

/// Shows a definition's own commands, or how they have changed, before it is accepted.
class CommandsPage final : public QWidget {
    Q_OBJECT

public:
    CommandsPage(const Theme& theme, QWidget* parent);
    /// Clears the check box if the definition differs from the one shown.
    void review(const service::Systems& all, const systems::Definition& definition);
    [[nodiscard]] bool isReviewed() const;

Q_SIGNALS:
    void changed();

private:
    QByteArray m_sha256;
    QString m_own;
    QString m_whole;
    QCheckBox* m_showsWhole = nullptr;
    TextLabel* m_hint = nullptr;
    CodeView* m_commands = nullptr;
    QCheckBox* m_reviewed = nullptr;
};

} // namespace quorate::ui
