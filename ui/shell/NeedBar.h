// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Attention.h"
#include "ui/common/Notices.h"
#include "ui/common/UiContext.h"

namespace quorate::ui {

/// The window of `widget` has so few lines of text that what stands above the page must be brief.
[[nodiscard]] bool isLow(const Theme& theme, const QWidget& widget);

/// Above every page: the first thing that waits for a person, unless the page shows it already.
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
