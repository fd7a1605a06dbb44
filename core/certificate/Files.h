// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Read.h"

namespace quorate::certificate {

/// Our own limit per folder; /etc/ssl/certs has 300 files.
constexpr int kFilesMax = 2000;

/// Reads files and folders into one bundle, without duplicates. With several files, each problem
/// names its file. Unrelated files in a folder are skipped. Storage error "unreadable-file" if one
/// of `paths` cannot be read.
[[nodiscard]] Result<Bundle> readFiles(const QStringList& paths, const Secret& password = {});
/// Reads certificates to trust. Validation error "no-authority" if a file contains none.
[[nodiscard]] Result<std::vector<Certificate>> readAuthorities(const QStringList& paths);
/// Adds the contents of `more` to `bundle`, skipping duplicates.
void merge(Bundle& bundle, Bundle more);

} // namespace quorate::certificate
