// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gtest/gtest.h>

#include <QString>

namespace quorate::test {

/// Reports that a lab or a program that the test needs is missing; the caller then returns. The
/// test is skipped, except with CI=true: a build server must run everything, so there it fails.
inline void reportMissing(const QString& what)
{
    if (qgetenv("CI") == "true") {
        FAIL() << what.toStdString() << " (with CI=true, this test is not skipped)";
    }
    GTEST_SKIP() << what.toStdString();
}

} // namespace quorate::test
