// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/ExchangeController.h"

#include "core/base/Clock.h"
#include "core/certificate/Files.h"
#include "core/certificate/LastKnown.h"
#include "core/certificate/Summary.h"
#include "core/domain/PlatformFacts.h"
#include "core/net/TrustStore.h"
#include "core/service/certificate/ByHand.h"
#include "core/service/certificate/CertificateService.h"
#include "core/service/certificate/HostExchange.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "ui/certificates/Intake.h"
#include "ui/cluster/StateWords.h"

#include <algorithm>

namespace quorate::ui {
namespace {

using certificate::Bundle;

/// A new server certificate replaces the previous one and its key.
void makeRoom(Bundle& candidate, const Bundle& more)
{
    const auto hasKey = [](const Bundle& of, const certificate::Certificate& one) {
        return std::ranges::any_of(of.keys, [&](const auto& key) { return key.belongsTo(one); });
    };
    const auto isServer = [&](const certificate::Certificate& one) {
        return !one.isAuthority || !one.names.isEmpty() || hasKey(more, one)
               || hasKey(candidate, one);
    };
    const auto next = std::ranges::find_if(more.certificates, isServer);
    if (next != more.certificates.end() && std::erase_if(candidate.certificates, isServer) > 0) {
        std::erase_if(candidate.keys, [&](const auto& key) { return !key.belongsTo(*next); });
        candidate.problems.clear();
    }
}

} // namespace

ExchangeController::ExchangeController(const UiContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_exchanges(*context.exchanges)
{
    connect(&m_exchanges, &service::ExchangeService::progressed, this,
            [this](const service::ExchangeProgress& progress) {
                if (progress.cluster == m_cluster && m_phase == Phase::Applying) {
                    m_progress = progress;
                    Q_EMIT changed();
                }
            });
    connect(context.certificates, &service::CertificateService::changed, this,
            &ExchangeController::followBoard);
    connect(context.certificates, &service::CertificateService::authoritiesChanged, this, [this] {
        if (m_phase == Phase::Rehearsed || m_phase == Phase::Working) {
            rehearse();
        }
    });
}

void ExchangeController::followBoard()
{
    if (m_phase != Phase::Ended || !m_progress) {
        return;
    }
    const service::BoardPtr board = m_context.certificates->board();
    for (service::SiteProgress& site : m_progress->sites) {
        const auto row =
            std::ranges::find_if(board->rows, [&site](const certificate::BoardRow& other) {
                // The list may name the endpoint as an additional one, outside the cluster.
                return other.place.endpoint == site.row.place.endpoint
                       && other.address == site.row.address && !other.chain.empty()
                       && !site.row.chain.empty() && other.chain.front() == site.row.chain.front();
            });
        if (row != board->rows.end() && lastKnownOf(*row) == nullptr) {
            site.row.problems = row->problems;
        }
    }
    Q_EMIT changed();
}

void ExchangeController::set(Phase phase)
{
    m_phase = phase;
    Q_EMIT changed();
}

void ExchangeController::setCluster(const ClusterId& cluster)
{
    if (cluster == m_cluster && m_phase != Phase::Empty) {
        return; // keep the user's work in progress
    }
    m_cluster = cluster;
    m_pairs.clear();
    m_pair.clear();
    clear();
    if (cluster.isEmpty()) {
        return;
    }
    deliver(m_exchanges.pairs(cluster), this,
            [this, cluster](const Result<std::vector<platform::CertificatePair>>& pairs) {
                if (cluster != m_cluster) {
                    return;
                }
                if (!pairs) {
                    m_error = pairs.error();
                } else {
                    m_pairs = *pairs;
                    const auto usual =
                        std::ranges::find_if(m_pairs, &platform::CertificatePair::isDefault);
                    m_pair = usual == m_pairs.end() ? QString() : usual->id;
                }
                Q_EMIT changed();
            });
}

void ExchangeController::choosePair(const QString& id)
{
    if (id != m_pair && m_phase != Phase::Applying) {
        m_pair = id;
        rehearse();
    }
}

void ExchangeController::allow(const QString& choice, bool isAllowed)
{
    m_allowed.removeAll(choice);
    if (isAllowed) {
        m_allowed.append(choice);
    }
    rehearse();
}

service::ExchangeWish ExchangeController::wish() const
{
    return {m_cluster, m_pair, m_candidate, {}, m_isRollback, m_allowed};
}

void ExchangeController::clear()
{
    m_isRollback = false;
    m_allowed.clear();
    ++m_round;
    m_candidate.reset();
    m_preview.reset();
    m_progress.reset();
    m_error.reset();
    set(Phase::Empty);
}

void ExchangeController::addFiles(const QStringList& paths)
{
    readChosen(m_context, this, paths, [this](Result<Bundle> bundle) { take(std::move(bundle)); });
}

void ExchangeController::addText(const QByteArray& text)
{
    if (m_phase == Phase::Applying) {
        return;
    }
    const bool isAsked = isEndpoint(text);
    const int round = isAsked ? ++m_round : 0;
    if (isAsked) {
        set(Phase::Working);
    }
    readPasted(m_context, this, text, [this, isAsked, round](Result<Bundle> bundle) {
        if (!isAsked || round == m_round) {
            take(std::move(bundle));
        }
    });
}

void ExchangeController::take(Result<Bundle> bundle)
{
    if (m_phase == Phase::Applying) {
        return;
    }
    if (!bundle) {
        m_error = std::move(bundle).error();
        set(m_phase != Phase::Working ? m_phase : m_preview ? Phase::Rehearsed : Phase::Empty);
        return;
    }
    m_isRollback = false;
    m_allowed.clear(); // they were allowed for other files
    if (!m_candidate) {
        m_candidate = std::make_shared<Bundle>(*std::move(bundle));
    } else {
        makeRoom(*m_candidate, *bundle);
        certificate::merge(*m_candidate, *std::move(bundle));
    }
    rehearse();
}

void ExchangeController::rehearse()
{
    if (!m_candidate && !m_isRollback) {
        Q_EMIT changed();
        return;
    }
    m_progress.reset();
    m_error.reset();
    const int round = ++m_round;
    set(Phase::Working);
    deliver(m_exchanges.rehearse(wish()), this,
            [this, round](Result<service::ExchangePreview> preview) {
                if (round != m_round) {
                    return;
                }
                if (preview) {
                    m_preview = *std::move(preview);
                    set(Phase::Rehearsed);
                } else {
                    m_error = preview.error();
                    m_preview.reset(); // it was for another candidate or pair
                    set(Phase::Empty);
                }
            });
}

const platform::CertificatePair* ExchangeController::chosen() const
{
    const auto found = std::ranges::find(m_pairs, m_pair, &platform::CertificatePair::id);
    return found == m_pairs.end() ? nullptr : &*found;
}

bool ExchangeController::canGoBack() const
{
    const platform::CertificatePair* pair = chosen();
    if (m_isRollback || isByHand()
        || (pair != nullptr && pair->id == QLatin1String(service::kByHand))) {
        return false; // the user keeps the previous pair
    }
    if (m_progress && m_progress->isRestore && m_progress->isComplete()) {
        return false;
    }
    // If the pair is only read on request (empty chainPem), we saved the previous one.
    return m_phase == Phase::Ended
           || (pair != nullptr && (pair->keepsFormer || pair->chainPem.isEmpty()));
}

bool ExchangeController::canApply() const
{
    return m_phase == Phase::Rehearsed && m_preview && m_preview->rehearsal.isGood()
           && !m_preview->refusal;
}

void ExchangeController::apply()
{
    if (!canApply()) {
        return;
    }
    if (m_preview->onHosts) {
        startRun();
    } else {
        watch([this] { return m_exchanges.apply(wish()); });
    }
}

void ExchangeController::startRun()
{
    service::StartRequest start;
    start.startedBy = m_context.userName;
    start.consented = true; // the confirmation has shown the plan's impact and warnings
    std::ranges::transform(m_preview->onHosts->plan->warnings,
                           std::back_inserter(start.acceptedWarnings), &procedure::PlanWarning::id);
    m_error.reset();
    set(Phase::Applying);
    deliver(m_exchanges.startRun(wish(), m_preview->differences, start), this,
            [this](const Result<RunId>& run) {
                if (run) {
                    clear();
                    Q_EMIT runStarted(*run);
                } else {
                    rehearse();
                    m_error = run.error();
                    Q_EMIT changed();
                }
            });
}

void ExchangeController::previewRestore(
    const std::function<void(const service::RestorePreview&)>& use)
{
    if (m_phase == Phase::Applying) {
        return;
    }
    const service::ClusterService* cluster = m_context.clusters.service(m_cluster);
    if (cluster == nullptr
        || !quorate::factsOf(cluster->status()->identity.platform).findsCertificates) {
        previewSavedPair(use);
        return;
    }
    // `m_pairs` may not have arrived yet.
    deliver(m_exchanges.pairs(m_cluster), this,
            [this, use](const Result<std::vector<platform::CertificatePair>>& pairs) {
                if (pairs && platform::areOnHosts(*pairs)) {
                    clear();
                    m_isRollback = true;
                    rehearse();
                } else {
                    previewSavedPair(use);
                }
            });
}

void ExchangeController::previewSavedPair(
    const std::function<void(const service::RestorePreview&)>& use)
{
    deliver(m_exchanges.previewRestore(m_cluster, m_pair, {}), this,
            [this, use](const Result<service::RestorePreview>& target) {
                if (target) {
                    use(*target);
                } else {
                    // A keychain error is beside the point if nothing was saved there.
                    const bool isMoot = target.error().kind == ErrorKind::Storage
                                        && chosen() != nullptr && !canGoBack();
                    m_error = isMoot ? service::noFormer() : target.error();
                    Q_EMIT changed();
                }
            });
}

void ExchangeController::goBack(const service::RestorePreview& confirmed)
{
    clear();
    watch([&] { return m_exchanges.goBack(m_cluster, m_pair, {}, confirmed.sha256); });
}

void ExchangeController::watch(const std::function<Async<service::ExchangeProgress>()>& send)
{
    m_error.reset();
    m_progress.reset();
    set(Phase::Applying);
    deliver(send(), this, [this](const Result<service::ExchangeProgress>& end) {
        if (end) {
            m_progress = *end;
            for (platform::CertificatePair& pair : m_pairs) {
                pair.keepsFormer |= pair.id == m_pair;
            }
            static_cast<void>(m_context.certificates->look()); // the board is out of date
            set(Phase::Ended);
        } else {
            m_error = end.error();
            m_context.certificates->rescan(); // the cluster may have the certificate after all
            set(m_preview ? Phase::Rehearsed : Phase::Empty);
        }
    });
}

QString ExchangeController::report() const
{
    if (!m_preview) {
        return {};
    }
    const certificate::Rehearsal& rehearsal = m_preview->rehearsal;
    QStringList lines{tr("Certificate dry run, %1").arg(toIso(m_context.clock.now())),
                      summarize(rehearsal).text.translated(),
                      {}};
    for (const certificate::Certificate& certificate : rehearsal.chain) {
        lines.append(tr("%1, issued by %2, expires %3, SHA-256 %4")
                         .arg(certificate.name, certificate.issuerName, toIso(certificate.notAfter),
                              net::fingerprintText(certificate.sha256)));
    }
    lines.append(QString());
    for (const certificate::NameCheck& check : rehearsal.names) {
        lines.append(
            (check.isCovered ? tr("Covers %1") : tr("Does not cover %1")).arg(check.needed.name));
    }
    lines.append(QString());
    for (const certificate::Forecast& forecast : rehearsal.places) {
        lines.append(
            Text::layout("%1: %2").arg(placeText(forecast.now), forecast.text).translated());
    }
    lines.append(QString());
    lines += translated(rehearsal.blocking + rehearsal.warnings + m_preview->differences);
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace quorate::ui
