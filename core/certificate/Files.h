// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Read.h"

namespace quorate::certificate {

/// Reads files and folders, with their subfolders, into one bundle without duplicates. With several
/// files, each problem names its file. Storage error "unreadable-file" if one of `paths` cannot be
/// read.
[[nodiscard]] Result<Bundle> readFiles(const QStringList& paths, const Secret& password = {});
/// Reads certificates to trust, and their CRLs. Validation error "no-authority" if a file contains
/// none or cannot be read in full.
[[nodiscard]] Result<Bundle> readAuthorities(const QStringList& paths, const Secret& password = {});
/// Adds the contents of `more` to `bundle`, skipping duplicates.
void merge(Bundle& bundle, Bundle more);

} // namespace quorate::certificate
