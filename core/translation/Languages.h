// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <vector>

namespace quorate::language {

struct Language {
    QString code{}; ///< "de"
    QString name{}; ///< the language's native name
};
/// English first.
[[nodiscard]] std::vector<Language> languages();

/// Uses LC_ALL, LC_MESSAGES and LANG like other terminal programs, otherwise the system setting.
/// Returns a code from languages(); falls back to English.
[[nodiscard]] QString languageOfSystem();

/// Sets the application's language, including date and number formats. Existing windows keep their
/// texts. An empty `code` selects the system language.
void speak(const QString& code);

} // namespace quorate::language
