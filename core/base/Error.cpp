// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Error.h"

namespace quorate {

QString toString(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Transport: return QStringLiteral("transport");
    case ErrorKind::Tls: return QStringLiteral("tls");
    case ErrorKind::Timeout: return QStringLiteral("timeout");
    case ErrorKind::Cancelled: return QStringLiteral("cancelled");
    case ErrorKind::Unauthorized: return QStringLiteral("unauthorized");
    case ErrorKind::Forbidden: return QStringLiteral("forbidden");
    case ErrorKind::NotFound: return QStringLiteral("not-found");
    case ErrorKind::Conflict: return QStringLiteral("conflict");
    case ErrorKind::Server: return QStringLiteral("server");
    case ErrorKind::Protocol: return QStringLiteral("protocol");
    case ErrorKind::Validation: return QStringLiteral("validation");
    case ErrorKind::Precondition: return QStringLiteral("precondition");
    case ErrorKind::Storage: return QStringLiteral("storage");
    case ErrorKind::Internal: return QStringLiteral("internal");
    }
    return {};
}

Error Error::withContext(Text text) const
{
    Error copy = *this;
    copy.context.append(std::move(text));
    return copy;
}

Text describe(const Error& error)
{
    TextList parts(error.context.rbegin(), error.context.rend());
    parts.append(error.message);
    Text text = Text::join(parts, ": ");
    if (!error.code.isEmpty()) {
        text = Text::layout("%1 (%2)").arg(text, error.code);
    }
    return Text::join({text, error.cure}, ". ");
}

Error makeError(ErrorKind kind, QString code, Text message, Text cure)
{
    Error error;
    error.kind = kind;
    error.code = std::move(code);
    error.message = std::move(message);
    error.cure = std::move(cure);
    error.retryable = kind == ErrorKind::Transport || kind == ErrorKind::Timeout;
    return error;
}

} // namespace quorate
