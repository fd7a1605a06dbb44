// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/certificates/ExchangeController.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/ProblemCard.h"

/// What ExchangeDialog shows, computed without widgets.
namespace quorate::ui {

/// Names the certificate only where it is known which one will be replaced.
[[nodiscard]] QString importTitle(const ExchangeController& work, const QString& clusterName);
[[nodiscard]] ProblemCard::Content importBanner(const UiContext& context,
                                                const ExchangeController& work);
/// The checks of the dry run, or else how far each endpoint has come.
[[nodiscard]] std::vector<AttentionItem> importLines(const ExchangeController& work);
[[nodiscard]] std::vector<KeyValueItem> importDetails(const ExchangeController& work);
/// The root of the new certificate, if one of the files holds it.
[[nodiscard]] std::optional<certificate::Certificate> rootAmong(const ExchangeController& work);
/// Whether this computer lacks only the root to trust the new certificate.
[[nodiscard]] bool lacksRoot(const ExchangeController& work);

} // namespace quorate::ui
