// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QJsonObject>

namespace quorate::sandbox {

/// The metadata of a practice activation file.
struct ActivationManifest {
    QString product; ///< "host_access_for_the_cloud"
    QString title;
    QString version;
    QString kind = QStringLiteral("base"); ///< or "add-on"
    QString system = QStringLiteral("mss");
    QString validUntil;                     ///< RFC 3339; empty: never expires
    [[nodiscard]] QString fileName() const; ///< "activation.PRODUCT-VERSION.jaw"
};

/// One line of JSON and one with its SHA-256.
[[nodiscard]] QByteArray activationText(const ActivationManifest& manifest);
/// Fails with 422 "activation-damaged" if the content is unreadable or does not match the name.
[[nodiscard]] Result<ActivationManifest> readActivationText(const QString& name,
                                                            const QByteArray& content);

} // namespace quorate::sandbox
