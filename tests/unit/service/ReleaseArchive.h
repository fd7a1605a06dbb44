// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/ChildProcess.h"
#include "tests/support/Environment.h"
#include "tests/support/Test.h"

namespace quorate::test {

/// Unpacks tests/golden/store/release-NAME.tar.xz.
inline void unpackRelease(const char* name, const QString& folder)
{
    const QString archive = text("tests/golden/store/release-%1.tar.xz").arg(text(name));
    ChildProcess process;
    process.setWorkingDirectory(folder);
    process.start(text(QUORATE_CMAKE), {text("-E"), text("tar"), text("xf"), sourcePath(archive)});
    ASSERT_EQ(process.waitForEnd(), 0) << process.errors().toStdString();
}

} // namespace quorate::test
