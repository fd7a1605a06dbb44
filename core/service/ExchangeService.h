// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Certificates.h"

#include <QObject>

namespace quorate::service {

/// Another certificate for a cluster.
struct ExchangeWish {
    ClusterId cluster{};
    QString pair{}; ///< CertificatePair::id; empty: the one that is meant when nobody says which
    /// Certificate, intermediates and key. Shared, since keys are never copied.
    std::shared_ptr<const certificate::Bundle> candidate{};
    /// Where the pair in use is kept for the way back; empty: in the keychain. By hand: where the
    /// new one is written; empty: a folder of its own below the home.
    QString keepFolder{};
};

struct ExchangePreview {
    /// That of the wish, with its key from the keychain when the request was made here.
    std::shared_ptr<const certificate::Bundle> candidate{};
    platform::CertificatePair pair{};
    certificate::Rehearsal rehearsal{};
    QStringList differences{};      ///< in the cluster's own words, after a trial
    std::optional<Error> refusal{}; ///< why nothing can be sent from here
    /// The platform has no way: a person installs it, and Quorate watches.
    bool isByHand = false;
};

/// One place while the certificate changes.
struct SiteProgress {
    enum class State { Former, New, Silent } state = State::Former;
    certificate::BoardRow row{};
    std::optional<TimePoint> newSince{}; ///< when it was first seen with the new one
    bool operator==(const SiteProgress&) const = default;
};
struct ExchangeProgress {
    ClusterId cluster{};
    QString pair{};
    QString name{}; ///< of the new certificate
    TimePoint startedAt{};
    std::vector<SiteProgress> sites{};
    QStringList steps{};  ///< by hand: what a person does now, in order
    bool isEnded = false; ///< all serve it, or the time is over
    [[nodiscard]] int done() const;
    [[nodiscard]] bool isComplete() const { return done() == int(sites.size()); }
    bool operator==(const ExchangeProgress&) const = default;
};

/// Gives clusters other certificates: rehearses, keeps the former pair, sends, and watches until
/// every place serves the new one. Lives on the GUI thread.
class ExchangeService : public QObject {
    Q_OBJECT
public:
    /// "Applying takes minutes" (domain.md): as long as a node may take to be ready again.
    static constexpr Millis kWatchMax = std::chrono::minutes(15);

    using QObject::QObject;
    ~ExchangeService() override = default;

    [[nodiscard]] virtual Async<std::vector<platform::CertificatePair>>
    pairs(ClusterId cluster) = 0;
    /// Asks every place and, where it can, the cluster itself. Changes nothing.
    [[nodiscard]] virtual Async<ExchangePreview> rehearse(ExchangeWish wish) = 0;
    /// Precondition "read-only", "lease-held", "rehearsal-failed"; Storage when the former pair
    /// cannot be kept: nothing was sent then. Answers when every place serves the new one, or after
    /// kWatchMax with who does not; `progressed` tells of the way. By hand nothing is sent: the
    /// files are written, and `progressed` tells the steps first.
    [[nodiscard]] virtual Async<ExchangeProgress> apply(ExchangeWish wish) = 0;
    /// Back to the pair before the last `apply`. NotFound "no-former-pair".
    [[nodiscard]] virtual Async<ExchangeProgress> goBack(ClusterId cluster, QString pair,
                                                         QString keepFolder) = 0;

    /// Ends what `apply` or `goBack` waits for, with the state that it has. What was sent stays.
    virtual void stopWatching(const ClusterId& cluster) = 0;

Q_SIGNALS:
    void progressed(const quorate::service::ExchangeProgress& progress);
};

/// Writes `certificate.pem` (in order, without the root) and `key.pem` into a folder that only its
/// owner may enter, made when need be. Returns their paths. Storage "cannot-write".
[[nodiscard]] Result<QStringList> writePair(const QString& folder, const QByteArray& chainPem,
                                            const Secret& keyPem);
/// The same in a folder that a person has named: Conflict "file-taken" when another pair lies
/// there.
[[nodiscard]] Result<QStringList> writePairApart(const QString& folder, const QByteArray& chainPem,
                                                 const Secret& keyPem);

} // namespace quorate::service
