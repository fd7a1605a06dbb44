// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"

namespace quorate::ctl {

/// A command line to copy: `words`, the options that it shares with this one, and `hosts`.
[[nodiscard]] QString commandToCopy(const Arguments& arguments, QStringList words,
                                    const QStringList& hosts);
[[nodiscard]] QStringList connectWords(const QString& system);

} // namespace quorate::ctl
