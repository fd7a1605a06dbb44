// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QByteArray>
#include <QStringList>

#include <vector>

namespace quorate::language {

/// A source text and its translation.
struct Message {
    QString context{}; ///< the source folder; a hint for translators
    QString source{};  ///< English
    /// One translation, or singular and plural if the source contains "%n". Empty: untranslated.
    QStringList texts{};
    bool operator==(const Message&) const = default;
};
using Catalogue = std::vector<Message>;

/// Parses a Qt Linguist file (*.ts). Messages marked as unfinished get no texts.
[[nodiscard]] Result<Catalogue> readCatalogue(const QByteArray& ts);

} // namespace quorate::language
