// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Inputs.h"
#include "ui/common/theme/ThemedWidget.h"

class QGridLayout;

namespace quorate::ui {

/// The files that have been read, what each of them adds, and a link to remove it.
class InputList final : public ThemedWidget {
    Q_OBJECT

public:
    InputList(const Theme& theme, QWidget* parent);
    /// `hasKey`: the dry run has found the key, if need be in the keychain.
    void setInputs(const certificate::Inputs& inputs, bool hasKey);

Q_SIGNALS:
    void removeRequested(std::size_t input);

protected:
    void onThemeChanged() override;

private:
    void rebuild();
    void addRow(const certificate::Part& part, int row);

    std::vector<certificate::Part> m_parts;
    QStringList m_names; ///< a part with an index beyond these is from the keychain
    QGridLayout* m_grid = nullptr;
};

} // namespace quorate::ui
