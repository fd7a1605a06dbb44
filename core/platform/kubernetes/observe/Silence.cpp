// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/Silence.h"

namespace quorate::platform::kubernetes {
namespace {

/// Ranks how well an error explains a missing response. When requests share a handshake, only one
/// gets the certificate error.
int weightOf(const Error& error)
{
    return error.code.startsWith(QLatin1String("certificate-")) ? 2 : isSilence(error.kind) ? 0 : 1;
}

} // namespace

bool isSilence(ErrorKind kind)
{
    return kind == ErrorKind::Transport || kind == ErrorKind::Timeout;
}

bool isOfProxy(const Error& error) { return error.code.startsWith(QLatin1String("proxy-")); }

bool saysMore(const Error& later, const Error& before)
{
    return weightOf(later) > 0 && weightOf(later) >= weightOf(before);
}

Text cureBehind(const QString& balancer, const QUrl& own)
{
    return Text::tr("The kubeconfig points to %1, which is not a node address and may be a load "
                    "balancer. Only a node's own API server can report on its etcd. Allow this "
                    "computer to reach %2 on port %3 directly")
        .arg(balancer, own.host())
        .arg(own.port(443));
}

} // namespace quorate::platform::kubernetes
