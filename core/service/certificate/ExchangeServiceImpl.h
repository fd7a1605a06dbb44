// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/certificate/CertificateService.h"
#include "core/service/certificate/ExchangeRestore.h"
#include "core/service/certificate/HostExchange.h"
#include "core/service/certificate/NodeExchange.h"
#include "core/service/certificate/SigningRequests.h"
#include "core/service/cluster/ClusterRegistry.h"

namespace quorate::service {

class ExchangeServiceImpl final : public ExchangeService {
    Q_OBJECT
public:
    ExchangeServiceImpl(Context& context, ClusterRegistry& clusters,
                        CertificateService& certificates, SigningRequests& requests,
                        UpgradeService& upgrades, RunService& runs, QObject* parent = nullptr);

    [[nodiscard]] Async<std::vector<platform::CertificatePair>> pairs(ClusterId cluster) override;
    [[nodiscard]] Async<ExchangePreview> rehearse(ExchangeWish wish) override;
    [[nodiscard]] Async<ExchangeProgress> apply(ExchangeWish wish) override;
    [[nodiscard]] Async<RunId> startRun(const ExchangeWish& wish, const TextList& confirmed,
                                        const Answers& start) override;
    [[nodiscard]] Async<RestorePreview> previewRestore(ClusterId cluster, QString pair,
                                                       QString keepFolder) override;
    [[nodiscard]] Async<ExchangeProgress> goBack(ClusterId cluster, QString pair,
                                                 QString keepFolder, QByteArray confirmed,
                                                 RestartConsent restarts) override;

    void stopWatching(const ClusterId& cluster) override;

private:
    using SecretPtr = std::shared_ptr<const Secret>;
    [[nodiscard]] Async<Restore> findRestore(const ClusterId& cluster, const QString& pair,
                                             const QString& folder);
    template <typename T, typename Call>
    [[nodiscard]] Async<T> ask(const ClusterId& cluster, Call call);
    template <typename T, typename Call>
    [[nodiscard]] Async<T> onHosts(const ClusterId& cluster, Call call);
    [[nodiscard]] Async<std::vector<platform::CertificatePair>>
    servedPairs(const ClusterId& cluster);
    [[nodiscard]] Async<platform::CertificatePair> findPair(const ClusterId& cluster,
                                                            const QString& id);
    [[nodiscard]] std::optional<Error> refusalOf(const ClusterId& cluster) const;
    [[nodiscard]] Async<bool> keepFormer(const ExchangeWish& wish, const QString& pair,
                                         const certificate::Certificate& next);
    [[nodiscard]] Async<int> send(const ClusterId& cluster, const ExchangeOrder& order);
    [[nodiscard]] Async<ExchangePreview> withRestarts(const ExchangeWish& wish,
                                                      const ExchangePreview& preview);
    [[nodiscard]] Async<ExchangeProgress> watchFor(const ClusterId& cluster,
                                                   const platform::CertificatePair& pair,
                                                   ExchangeProgress progress);
    [[nodiscard]] Async<ExchangeProgress> letDoByHand(const ExchangeWish& wish,
                                                      const ExchangePreview& preview);
    [[nodiscard]] std::vector<net::TlsEndpoint> typedEndpoints() const;
    [[nodiscard]] Async<ExchangePreview> visit(const ExchangeWish& wish,
                                               const platform::CertificatePair& pair);
    [[nodiscard]] Async<BoardPtr> visitOthers();
    void judge(const ExchangeWish& wish, const platform::CertificatePair& pair,
               const certificate::RehearsalInput& seen, const Resolver<ExchangePreview>& out);
    void note(const ClusterId& cluster, const Text& text);

    Context& m_context;
    ClusterRegistry& m_clusters;
    CertificateService& m_certificates;
    SigningRequests& m_requests;
    UpgradeService& m_upgrades;
    RunService& m_runs;
};

} // namespace quorate::service
