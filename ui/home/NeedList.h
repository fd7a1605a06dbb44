// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "ui/common/theme/ThemedWidget.h"

class QVBoxLayout;

namespace quorate::ui {

[[nodiscard]] Glyph glyphOf(const service::Need& need);
[[nodiscard]] Tone toneOf(const service::Need& need);

/// Lists needs, one per row: what, on which cluster, why, since when, and a button to go there.
class NeedList final : public ThemedWidget {
    Q_OBJECT

public:
    explicit NeedList(const Theme& theme, QWidget* parent = nullptr);
    void setNeeds(const std::vector<service::Need>& needs, TimePoint now);

Q_SIGNALS:
    void chosen(const quorate::service::Need& need);

protected:
    void onThemeChanged() override;

private:
    [[nodiscard]] static QString sinceText(const service::Need& need, TimePoint now);
    void rebuild();
    [[nodiscard]] QWidget* makeRow(const service::Need& need);

    std::vector<service::Need> m_needs;
    QStringList m_since; ///< display texts, parallel to m_needs
    QVBoxLayout* m_column = nullptr;
};

} // namespace quorate::ui
