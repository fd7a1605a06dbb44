// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace quorate::platform::kubernetes {

/// Strips bulky members that our tables do not show (managedFields, images, capacity and so on)
/// from the JSON of nodes, workloads or pods, including lists and watch events. Works on the raw
/// text, before anything is allocated for them; a node shrinks from 5 KB to 2 KB. Only object and
/// array values are removed, so labels with the same names survive. Do not use it for a drain,
/// which needs a pod's volumes.
///
/// Text found to be malformed is returned unchanged, for the parser to report.
[[nodiscard]] QByteArray withoutBulk(const QByteArray& text);

} // namespace quorate::platform::kubernetes
