// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Observation.h"

namespace quorate {

/// A poll's `symptoms` choose the advice, but change no verdict. They are kept among a node's
/// facts.
inline constexpr QLatin1String kSymptomPrefix("symptom:");

[[nodiscard]] inline bool hasSymptom(const NodeSelf& self, const QString& id)
{
    return self.facts.contains(kSymptomPrefix + id);
}

} // namespace quorate
