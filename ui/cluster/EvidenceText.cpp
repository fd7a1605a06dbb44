// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/EvidenceText.h"

#include "core/net/TrustStore.h"

#include <QCoreApplication>

namespace quorate::ui {
namespace {

struct EvidenceWords {
    Q_DECLARE_TR_FUNCTIONS(EvidenceText)
};

} // namespace

QString evidenceText(const service::EvidenceIdentity& identity)
{
    if (identity.sha256.isEmpty()) {
        return EvidenceWords::tr("Evidence created on this computer is not signed. %1")
            .arg(Text::sentences({identity.reason}).translated());
    }
    return EvidenceWords::tr("Evidence created on this computer is signed by \"%1\". To verify it, "
                             "compare this SHA-256 fingerprint:\n%2")
        .arg(identity.subject, net::fingerprintText(identity.sha256));
}

} // namespace quorate::ui
