// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/ExchangeService.h"
#include "ui/context/UiContext.h"

#include <QObject>

namespace quorate::ui {

/// Replaces one cluster's certificate, from reading the files until every endpoint serves it. Has
/// no widgets.
class ExchangeController final : public QObject {
    Q_OBJECT

public:
    enum class Phase {
        Empty,     ///< nothing chosen yet
        Working,   ///< reading or rehearsing
        Rehearsed, ///< `preview` says what would happen
        Applying,  ///< `progress` says which endpoints already serve it
        Ended,
    };
    explicit ExchangeController(const UiContext& context, QObject* parent = nullptr);

    /// Starts over and requests the cluster's certificates, unless work on this cluster has begun.
    void setCluster(const ClusterId& cluster);
    void choosePair(const QString& id);
    /// For a certificate::RolloutChoice.
    void allow(const QString& choice, bool isAllowed);
    /// Adds files and folders to the candidate, since a key may be in a separate file. A new server
    /// certificate replaces the previous one.
    void addFiles(const QStringList& paths);
    /// Adds pasted text, which is then wiped. For a HOST:PORT, fetches the certificates it serves.
    void addText(const QByteArray& text);
    void clear(); ///< forgets the candidate
    void apply();
    /// Finds out what a rollback would install. If there is nothing, sets `error` instead. On
    /// hosts, the previous files become the candidate, and `use` is not called.
    void previewRestore(const std::function<void(const service::RestorePreview&)>& use);
    void goBack(const service::RestorePreview& confirmed); ///< forgets the candidate
    void stopWatching() { m_exchanges.stopWatching(m_cluster); }

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] const std::vector<platform::CertificatePair>& pairs() const { return m_pairs; }
    [[nodiscard]] const QString& pair() const { return m_pair; }
    [[nodiscard]] const std::optional<service::ExchangePreview>& preview() const
    {
        return m_preview;
    }
    [[nodiscard]] const std::optional<service::ExchangeProgress>& progress() const
    {
        return m_progress;
    }
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] bool canApply() const;
    /// Whether a previous pair may exist, on the cluster or in the keychain.
    [[nodiscard]] bool canGoBack() const;
    /// Whether the user installs the certificate; Quorate only writes the files and watches.
    [[nodiscard]] bool isByHand() const { return m_preview && m_preview->isByHand; }
    [[nodiscard]] bool isOnHosts() const { return platform::areOnHosts(m_pairs); }
    [[nodiscard]] bool isRollback() const { return m_isRollback; }
    [[nodiscard]] const QStringList& allowed() const { return m_allowed; }
    /// The rehearsal as text, for saving.
    [[nodiscard]] QString report() const;

Q_SIGNALS:
    void changed();
    void runStarted(const quorate::RunId& run);

private:
    void take(Result<certificate::Bundle> bundle);
    void rehearse();
    void startRun();
    void previewSavedPair(const std::function<void(const service::RestorePreview&)>& use);
    [[nodiscard]] service::ExchangeWish wish() const;
    /// After a replacement, takes each endpoint's problems from the latest scan.
    void followBoard();
    void watch(const std::function<Async<service::ExchangeProgress>()>& send);
    void set(Phase phase);
    /// The selected pair; null if none is known.
    [[nodiscard]] const platform::CertificatePair* chosen() const;

    const UiContext& m_context;
    service::ExchangeService& m_exchanges;
    ClusterId m_cluster;
    std::vector<platform::CertificatePair> m_pairs;
    QString m_pair;
    QStringList m_allowed;
    bool m_isRollback = false;
    std::shared_ptr<certificate::Bundle> m_candidate;
    std::optional<service::ExchangePreview> m_preview;
    std::optional<service::ExchangeProgress> m_progress;
    std::optional<Error> m_error;
    Phase m_phase = Phase::Empty;
    int m_round = 0; ///< used to drop outdated responses
};

} // namespace quorate::ui
