// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/system/check/Recording.h"

namespace quorate::systems::check {

/// Replaces private keys and whatever is labelled as a password or token. Unlike the
/// log's redaction, it keeps JSON valid and other lines intact, because jq still has to read them.
[[nodiscard]] QString redactedText(QString text);

/// Removes the secrets whose values are known.
using HideSecrets = std::function<QString(const QString&)>;

/// Turns a recording whose answers are as jq received them into one that can be saved.
[[nodiscard]] Recording redacted(Recording recording, const HideSecrets& hide);

} // namespace quorate::systems::check
