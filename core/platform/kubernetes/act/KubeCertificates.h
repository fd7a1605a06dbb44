// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"
#include "core/platform/kubernetes/observe/Servers.h"

namespace quorate::platform::kubernetes {

/// The certificates of a Kubernetes cluster: those of the control plane and kubelets, our client
/// certificate, and the TLS secrets, which can be replaced.
class KubeCertificates final : public QObject, public Certificates {
    Q_OBJECT
public:
    explicit KubeCertificates(Servers& servers, QObject* parent = nullptr);

    [[nodiscard]] Async<std::vector<CertificateSite>>
    certificateSites(std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<CertificatePair>>
    certificatePairs(std::stop_token stop) override;
    [[nodiscard]] Async<std::shared_ptr<const Secret>> readPair(QString id,
                                                                std::stop_token stop) override;
    [[nodiscard]] Async<TextList> rehearseExchange(CertificateExchange exchange,
                                                   std::stop_token stop) override;
    [[nodiscard]] Async<bool> exchange(CertificateExchange exchange, IdempotencyKey key,
                                       std::stop_token stop) override;

private:
    [[nodiscard]] Async<KubeAnswer> patch(const CertificateExchange& exchange, bool isTrial,
                                          std::stop_token stop);

    Servers& m_servers;
};

/// The ingresses that use one TLS secret ("shop/web-tls"), with their hosts and addresses.
struct IngressUse {
    QStringList usedBy{};
    QStringList hosts{};
    std::map<QString, QString> addresses{}; ///< host → the address that the ingress reports
};
[[nodiscard]] std::map<QString, IngressUse> ingressUses(const QJsonArray& ingresses);

} // namespace quorate::platform::kubernetes
