// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/certificates/ExchangeController.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/ProblemCard.h"

/// What ExchangeDialog shows, computed without widgets.
namespace quorate::ui {

[[nodiscard]] ProblemCard::Content importBanner(const UiContext& context,
                                                const ExchangeController& work);
/// The checks of the dry run, or else how far each endpoint has come.
[[nodiscard]] std::vector<AttentionItem> importLines(const ExchangeController& work);
[[nodiscard]] std::vector<KeyValueItem> importDetails(const ExchangeController& work);

} // namespace quorate::ui
