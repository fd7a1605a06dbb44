// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/ImportFacts.h"

#include "core/certificate/Read.h"
#include "core/service/certificate/ImportVerdict.h"
#include "core/service/run/RunService.h"
#include "ui/certificates/BoardTable.h"
#include "ui/certificates/CertificateDetails.h"
#include "ui/common/ErrorText.h"
#include "ui/common/Format.h"

#include <algorithm>

namespace quorate::ui {
namespace {

using ImportPhase = ExchangeController::Phase;

/// Nullopt while there is nothing to judge.
std::optional<service::ImportVerdict> currentVerdict(const UiContext& context,
                                                     const ExchangeController& work)
{
    if (work.progress()) {
        return importVerdict(*work.progress());
    }
    if (const auto view = work.run().isEmpty() ? nullptr : context.runs.view(work.run())) {
        return service::importVerdict(*view, work.isRollback());
    }
    if (work.phase() != ImportPhase::Rehearsed) {
        return std::nullopt;
    }
    return work.restore() ? importVerdict(*work.restore())
                          : importVerdict(*work.preview(), work.inputs());
}

ProblemCard::Content waitingBanner(const ExchangeController& work)
{
    if (work.phase() == ImportPhase::Empty) {
        return {.glyph = Glyph::Info,
                .tone = Tone::Accent,
                .title = QObject::tr("Add the new certificate, its chain and its private key"),
                .text = QObject::tr("Quorate does a dry run first. Nothing changes until you "
                                    "confirm.")};
    }
    ProblemCard::Content banner{Glyph::Turning, Tone::Accent,
                                QObject::tr("Checking all endpoints…")};
    if (work.phase() != ImportPhase::Working) {
        banner.title = work.isByHand() ? QObject::tr("Saving the files…")
                                       : QObject::tr("Sending the certificate…");
    }
    return banner;
}

} // namespace

QString importTitle(const ExchangeController& work, const QString& clusterName)
{
    if (work.isRollback() || (work.progress() && work.progress()->isRestore)) {
        return QObject::tr("Roll back the certificate of %1").arg(clusterName);
    }
    QStringList names = work.preview() ? replacedNames(*work.preview()) : QStringList();
    if (names.isEmpty() && work.chosen() != nullptr) {
        const certificate::Bundle current = certificate::readBundle(work.chosen()->chainPem);
        if (!current.certificates.empty()) {
            names.append(current.certificates.front().name);
        }
    }
    return names.size() == 1 ? QObject::tr("Replace %1 on %2").arg(names.first(), clusterName)
                             : QObject::tr("Replace the certificate of %1").arg(clusterName);
}

ProblemCard::Content importBanner(const UiContext& context, const ExchangeController& work)
{
    const auto verdict = currentVerdict(context, work);
    ProblemCard::Content banner = waitingBanner(work);
    QStringList lines;
    if (verdict) {
        const BoardSummary look = summaryOf(verdict->standing, verdict->title);
        banner = work.phase() == ImportPhase::Applying
                     ? ProblemCard::Content{Glyph::Turning, Tone::Accent, look.text}
                     : ProblemCard::Content{look.glyph, look.tone, look.text};
        for (const Text& warning : verdict->warnings) {
            lines.append(QStringLiteral("• ") + Text::sentences({warning}).translated());
        }
        lines.append(verdict->text.translated());
    }
    if (work.progress() && work.phase() == ImportPhase::Applying) {
        int number = 0;
        for (const QString& step : translated(work.progress()->steps)) {
            lines.insert(number, QStringLiteral("%1. %2.").arg(number + 1).arg(step));
            ++number;
        }
    }
    if (work.error()) {
        const ErrorText words = errorText(*work.error());
        banner = {.title = words.title, .advice = words.sentences()};
    }
    if (!lines.isEmpty()) {
        banner.text = wrappable(localTimes(lines.join(u'\n'), context.clock.now()));
    }
    return banner;
}

std::vector<AttentionItem> importLines(const ExchangeController& work)
{
    std::vector<service::ImportCheck> checks;
    if (work.progress()) {
        checks = importChecks(*work.progress());
    } else if (work.preview() && work.phase() == ImportPhase::Rehearsed) {
        checks = service::importChecks(work.preview()->rehearsal);
    }
    std::vector<AttentionItem> items;
    for (const service::ImportCheck& check : checks) {
        const BoardSummary look = summaryOf(check.standing, check.text);
        items.push_back({.glyph = look.glyph, .tone = look.tone, .text = look.text});
    }
    return items;
}

std::vector<KeyValueItem> importDetails(const ExchangeController& work)
{
    if (const auto& target = work.restore()) {
        return target->certificate
                   ? certificateFacts({}, {*target->certificate}, {})
                   : std::vector<KeyValueItem>{
                       {QObject::tr("SHA-256"),
                        inTwoLines(certificate::fingerprintOf(target->sha256)), TextStyle::Fixed}};
    }
    if (!work.preview()) {
        return {};
    }
    const service::ExchangePreview& preview = *work.preview();
    std::vector<KeyValueItem> items;
    if (!preview.onHosts) { // there, the changes name each host's own certificate
        items = certificateFacts({}, preview.rehearsal.chain, rootAmong(work));
    }
    if (!preview.pair.usedBy.isEmpty()) {
        items.push_back({QObject::tr("Used by"), preview.pair.usedBy.join(QStringLiteral(", "))});
    }
    if (!preview.differences.isEmpty()) {
        items.push_back(
            {QObject::tr("Changes"), wrappable(translated(preview.differences).join(u'\n'))});
    }
    return items;
}

std::optional<certificate::Certificate> rootAmong(const ExchangeController& work)
{
    if (!work.preview() || work.preview()->rehearsal.chain.empty()) {
        return std::nullopt;
    }
    const certificate::Certificate& top = work.preview()->rehearsal.chain.back();
    for (const certificate::Input& input : work.inputs()) {
        for (const certificate::Certificate& one : input.contents.certificates) {
            if (one.isSelfIssued && one.subject == top.issuer && one != top) {
                return one;
            }
        }
    }
    return std::nullopt;
}

bool lacksRoot(const ExchangeController& work)
{
    const auto isAboutRoot = [](const certificate::Problem& problem) {
        return problem.code == u"unknown-authority";
    };
    if (work.progress()) {
        return std::ranges::any_of(work.progress()->sites, [&](const service::SiteProgress& site) {
            return site.state == service::SiteProgress::State::New
                   && std::ranges::any_of(site.row.problems, isAboutRoot);
        });
    }
    return work.canApply() && work.preview() && !work.isOnHosts()
           && std::ranges::any_of(work.preview()->rehearsal.problems, isAboutRoot);
}

} // namespace quorate::ui
