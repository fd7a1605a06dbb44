// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// Several ctest tests share one program (`quorate_test(… IN …)`). Each starts it through a link
// with its own name, and then runs only the suites of its own sources.
#include <QStringList>

#include <optional>
#include <vector>

namespace quorate::test {

struct CasePlace {
    QString suite;
    QString file;
};

/// The suites that are not in `sources`. Prints the reason and returns nothing if `sources` have no
/// case, or if a case could not be assigned: it is in a header, or its suite is only partly there.
[[nodiscard]] std::optional<QStringList> otherSuites(const std::vector<CasePlace>& cases,
                                                     const QStringList& sources);

/// Narrows GoogleTest's filter to the suites of the test that `program` is named after.
[[nodiscard]] bool selectOwnSuites(const QString& program);

} // namespace quorate::test
