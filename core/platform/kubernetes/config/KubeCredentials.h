// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/net/Http.h"
#include "core/platform/kubernetes/config/ExecPlugin.h"

#include <QObject>

#include <list>
#include <memory>
#include <set>

class QTimer;

namespace quorate::platform::kubernetes {

/// The credentials sent with one request. `generation` counts all changes; `identityGeneration`
/// counts certificate changes, which need new connections.
struct KubeCredential {
    SecretPtr bearer;
    SecretPtr basic; ///< "user:password", not yet encoded
    net::ClientIdentity identity;
    net::HttpHeaders headers; ///< Impersonate-…
    int generation = 0;
    int identityGeneration = 0;
};

/// Keeps one user's credentials fresh. A token file is re-read when it changes, and at least once a
/// minute. A plug-in is run when its result is about to expire or was rejected; concurrent callers
/// share one run. Shared by the clients of all API servers of a cluster; lives on their thread.
class KubeCredentials final : public QObject {
    Q_OBJECT
public:
    struct Options {
        KubeUser user;
        ExecCluster cluster;
        std::set<QByteArray> approved; ///< keys of commands that may run without asking
        ExecConsent consent;           ///< null: unapproved commands are refused
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        ExecLimits limits;
        std::shared_ptr<const Clock> clock;
        /// Called when a plug-in takes longer than `slowAfter`, with a text that names the plug-in
        /// and its timeout. Called with an empty text when the wait is over.
        std::function<void(const Text& what)> onSlow;
        Millis slowAfter{2000}; ///< after this long, say what we are waiting for
    };
    explicit KubeCredentials(Options options, QObject* parent = nullptr);
    ~KubeCredentials() override;

    /// Errors: Unauthorized "exec-plugin-refused" (no consent), "token-file-unreadable", and those
    /// of readClientIdentity and runExec.
    [[nodiscard]] Async<KubeCredential> current(std::stop_token stop);
    /// Whether a call to `current` would have to wait for a plug-in.
    [[nodiscard]] bool isSigningIn() const { return m_renewing && !isExecUsable(); }
    /// Reports that the server rejected a credential (401). Returns true if `current` may now
    /// return a different one, so a retry is worthwhile. Repeated rejections or failures run the
    /// plug-in at most once per kRefusalPause.
    [[nodiscard]] bool refuse(const KubeCredential& refused);

    static constexpr Millis kTokenFileAge{60'000}; ///< as in client-go
    static constexpr Millis kExpiryMargin{30'000}; ///< renewed this long before it expires
    static constexpr Millis kRefusalPause{10'000};

private:
    struct Parked {
        Resolver<KubeCredential> out;
        std::optional<std::stop_callback<std::function<void()>>> onStop;
    };
    [[nodiscard]] Result<void> refreshFiles();
    [[nodiscard]] Result<void> readToken();
    [[nodiscard]] Result<void> readCertificate();
    void adoptIdentity(net::ClientIdentity identity);
    [[nodiscard]] bool isExecFresh() const;
    [[nodiscard]] bool isExecUsable() const; ///< still valid, even if about to expire
    void renew();
    void askConsent(const ExecCommand& command);
    void run(const ExecCommand& command);
    void renewed(Result<ExecResult> result);
    void answerParked(const Result<KubeCredential>& result);

    Options m_options;
    KubeCredential m_credential;
    bool m_usesExec = false;
    std::optional<TimePoint> m_lookedAt; ///< last check of the files' sizes and times
    std::optional<TimePoint> m_readAt;   ///< last time the files were read
    QByteArray m_stamp;                  ///< their sizes and times when they were read
    bool m_execReady = false;
    bool m_renewing = false;
    std::unique_ptr<QTimer> m_slow; ///< set while a plug-in runs; inactive once `onSlow` was called
    std::optional<TimePoint> m_expiresAt;
    std::optional<TimePoint> m_refusedAt;
    std::optional<Error> m_execFailure;
    TimePoint m_execFailedAt;
    std::set<QByteArray> m_denied;
    std::list<Parked> m_parked;
    std::stop_source m_stop;
};

} // namespace quorate::platform::kubernetes
