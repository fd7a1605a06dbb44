// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/ExchangeService.h"
#include "ui/common/UiContext.h"

#include <QObject>

namespace quorate::ui {

/// Another certificate for one cluster, from its files to the last endpoint that serves it. Knows
/// no widgets.
class ExchangeController final : public QObject {
    Q_OBJECT

public:
    enum class Phase {
        Empty,     ///< nothing was chosen yet
        Working,   ///< reads or rehearses
        Rehearsed, ///< `preview` says what would happen
        Applying,  ///< `progress` says who serves it already
        Ended,
    };
    explicit ExchangeController(const UiContext& context, QObject* parent = nullptr);

    /// Begins anew; also asks which certificates the cluster has.
    void setCluster(const ClusterId& cluster);
    void choosePair(const QString& id);
    /// Files and folders, together with what was added before: a key may lie beside its
    /// certificate. Another server certificate replaces the one before it.
    void addFiles(const QStringList& paths);
    /// Pasted; wiped. A HOST:PORT is asked for the certificates that it serves.
    void addText(const QByteArray& text);
    void clear(); ///< forgets the candidate
    void apply();
    void goBack();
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
    /// There may be a former pair: the cluster keeps it, or the keychain does.
    [[nodiscard]] bool canGoBack() const;
    /// A person installs it; Quorate writes the files and watches.
    [[nodiscard]] bool isByHand() const { return m_preview && m_preview->isByHand; }
    /// The rehearsal as a text to keep.
    [[nodiscard]] QString report() const;

Q_SIGNALS:
    void changed();

private:
    void take(Result<certificate::Bundle> bundle);
    void rehearse();
    void watch(const std::function<Async<service::ExchangeProgress>()>& send);
    void set(Phase phase);
    /// The pair that is chosen; null: none is known.
    [[nodiscard]] const platform::CertificatePair* chosen() const;

    const UiContext& m_context;
    service::ExchangeService& m_exchanges;
    ClusterId m_cluster;
    std::vector<platform::CertificatePair> m_pairs;
    QString m_pair;
    std::shared_ptr<certificate::Bundle> m_candidate;
    std::optional<service::ExchangePreview> m_preview;
    std::optional<service::ExchangeProgress> m_progress;
    std::optional<Error> m_error;
    Phase m_phase = Phase::Empty;
    int m_round = 0; ///< answers of older rounds are dropped
};

} // namespace quorate::ui
