// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"

#include <qt_windows.h>

#include <wincrypt.h>

namespace quorate::os {
namespace {

/// Building a chain makes Windows download a missing root of Microsoft's root programme.
QByteArray findWindowsRoot(const QByteArrayList& chain)
{
    const HCERTSTORE served = CertOpenStore(CERT_STORE_PROV_MEMORY, 0, 0, 0, nullptr);
    PCCERT_CONTEXT leaf = nullptr;
    for (qsizetype at = 0; at < chain.size(); ++at) {
        CertAddEncodedCertificateToStore(
            served, X509_ASN_ENCODING, reinterpret_cast<const BYTE*>(chain[at].constData()),
            DWORD(chain[at].size()), CERT_STORE_ADD_ALWAYS, at == 0 ? &leaf : nullptr);
    }
    std::string forServers = szOID_PKIX_KP_SERVER_AUTH;
    LPSTR usage = forServers.data();
    CERT_CHAIN_PARA wanted{};
    wanted.cbSize = sizeof wanted;
    wanted.RequestedUsage = {USAGE_MATCH_TYPE_AND, {1, &usage}};
    PCCERT_CHAIN_CONTEXT built = nullptr;
    QByteArray found;
    if (leaf != nullptr
        && CertGetCertificateChain(nullptr, leaf, nullptr, served, &wanted, 0, nullptr, &built)
               != 0) {
        if (built->TrustStatus.dwErrorStatus == CERT_TRUST_NO_ERROR && built->cChain == 1) {
            const CERT_SIMPLE_CHAIN& path = *built->rgpChain[0];
            const CERT_CONTEXT& root = *path.rgpElement[path.cElement - 1]->pCertContext;
            found = QByteArray(reinterpret_cast<const char*>(root.pbCertEncoded),
                               qsizetype(root.cbCertEncoded));
        }
        CertFreeCertificateChain(built);
    }
    CertFreeCertificateContext(leaf);
    CertCloseStore(served, 0);
    return found;
}

} // namespace

RootFinder rootFinder() { return findWindowsRoot; }

} // namespace quorate::os
