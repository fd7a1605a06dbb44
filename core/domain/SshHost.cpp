// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/SshHost.h"

#include "core/base/TypedAddress.h"

#include <QRegularExpression>

namespace quorate {

Result<ClusterFileNode> nodeOfHost(const QString& typed)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(QStringLiteral(
        R"((?:ssh://)?(?:((?:\w[\w.-]*\\)?\w[\w.@-]*)@)?(?|(\w[\w.-]*)(?::(\d{1,5}))?|\[([0-9A-Fa-f:.]+)\](?::(\d{1,5}))?|([0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*))/?)")));
    const QRegularExpressionMatch match = form.match(typed.trimmed());
    QUrl address;
    address.setScheme(QStringLiteral("ssh"));
    address.setHost(match.captured(2));
    if (address.isValid() && !match.captured(1).isEmpty()) {
        address.setUserName(match.captured(1));
    }
    if (address.isValid() && !match.captured(3).isEmpty()) {
        address.setPort(match.captured(3).toInt());
    }
    if (!match.hasMatch() || !address.isValid() || address.host().isEmpty()
        || address.port() == 0) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                    Text::tr("\"%1\" is not a valid SSH host")
                        .arg(quorate::withoutPassword(typed).left(80)),
                    Text::tr("Use the form host, user@host or host:port"));
    }
    return ClusterFileNode{NodeId{match.captured(2)}, match.captured(2), address};
}

} // namespace quorate
