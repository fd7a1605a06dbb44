// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

#include <memory>

namespace quorate {

/// Errors, grouped by how a caller can react. A closed set: switches over it have no default.
enum class ErrorKind {
    Transport,    ///< no connection, or it broke
    Tls,          ///< the certificate is not trusted, expired, changed, or names another host
    Timeout,      ///< our own time limit expired
    Cancelled,    ///< we stopped it ourselves
    Unauthorized, ///< the credentials or the token are not accepted
    Forbidden,    ///< authenticated, but not allowed
    NotFound,
    Conflict,     ///< the server's current state does not allow it
    Server,       ///< 5xx, or an operation that the node itself reports as failed
    Protocol,     ///< a response that is malformed or exceeds our limits
    Validation,   ///< the input is wrong: file, argument, field
    Precondition, ///< refused by quorum, gate, check or read-only mode; nothing was sent
    Storage,      ///< disk, database, keychain
    Internal,     ///< a bug in our code
};

QString toString(ErrorKind kind);

/// The code of a failure for which this computer lacked time or resources; see Overload.h.
inline constexpr QLatin1String kOverloaded("overloaded");

/// A failure as a value. Layers add context (which node, which step) and never flatten it to a
/// string. User-facing text is built from the fields, by `describe` or by ui::errorText.
struct Error {
    ErrorKind kind = ErrorKind::Internal;
    int httpStatus = 0; ///< 0: there was none
    QString code; ///< stable, kebab-case: "package-unsigned", "certificate-changed"; the server's
                  ///< own if it sent one
    Text message; ///< what happened, one sentence, no secrets
    Text cure;    ///< what to do next, one sentence; may be empty
    QString endpoint; ///< scheme://host:port/path without query
    QString requestId;
    TextList context; ///< outermost last: "observing node-2", "step 12 Install"
    bool retryable = false;

    [[nodiscard]] Error withContext(Text text) const;
    bool operator==(const Error&) const = default;
};

/// "node-2: step 12 Install: the certificate has changed (certificate-changed). Compare the
/// fingerprints …"
Text describe(const Error& error);

/// Shorthand for the common case.
Error makeError(ErrorKind kind, QString code, Text message, Text cure = {});

} // namespace quorate
