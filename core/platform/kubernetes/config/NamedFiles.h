// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/config/Kubeconfig.h"

namespace quorate::platform::kubernetes {

/// A local file that a kubeconfig refers to.
struct NamedFile {
    QString path;       ///< absolute
    QString kubeconfig; ///< the file that names it
};
/// The files that `resolve(context)` and the credentials would read to sign in: token, client
/// certificate and key. Reads nothing itself. Omits the authority file, because only certificates
/// are read from it and none of it is sent.
std::vector<NamedFile> namedFiles(const Kubeconfig& kubeconfig, const QString& context);

} // namespace quorate::platform::kubernetes
