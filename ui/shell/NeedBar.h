// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "ui/common/widget/Notices.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

/// Whether the window of `widget` is so short that notices above the page must be brief.
[[nodiscard]] bool isLow(const Theme& theme, const QWidget& widget);

/// Shows the first need below every page, unless the page already shows it.
class NeedBar final : public NoticeBar {
    Q_OBJECT

public:
    using IsShown = std::function<bool(const service::Need&)>;
    NeedBar(const UiContext& context, IsShown isShown, QWidget* parent);
    void refresh();

Q_SIGNALS:
    void needChosen(const service::Need& need);

private:
    const UiContext& m_context;
    IsShown m_isShown;
    std::optional<service::Need> m_need;
};

} // namespace quorate::ui
