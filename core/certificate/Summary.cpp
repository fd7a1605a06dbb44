// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Summary.h"

#include <QSet>

#include <algorithm>
#include <map>

namespace quorate::certificate {
namespace {

constexpr qsizetype kGapsNamed = 5; ///< in the sentence; `unchecked` has them all

bool isExpiring(const BoardRow& row, TimePoint now, std::optional<int> days)
{
    return days ? row.endsAt <= now + std::chrono::days(*days) : reminderOf(row, now).has_value();
}

void addGaps(const std::vector<Problem>& problems, Summary& out)
{
    for (const Problem& problem : problems) {
        if (problem.isGap && !out.unchecked.contains(problem.text)) {
            out.unchecked.append(problem.text);
        }
    }
}

/// Every summary ends here, so none can leave out what was not checked.
Summary concluded(Summary summary, QStringList sentences, int waiting = 0)
{
    const qsizetype count = summary.unchecked.size() + waiting;
    if (waiting > 0) {
        summary.unchecked.append(Text::tr("still waiting for %1").arg(waiting));
    }
    if (!summary.unchecked.isEmpty()) {
        QStringList named = summary.unchecked.mid(0, kGapsNamed);
        if (summary.unchecked.size() > kGapsNamed) {
            named.append(Text::tr("%1 more").arg(summary.unchecked.size() - kGapsNamed));
        }
        sentences.append(Text::tr("Not checked: %1 (%2).")
                             .arg(QString::number(count), named.join(QStringLiteral("; "))));
    }
    summary.text = sentences.join(QLatin1Char(' '));
    return summary;
}

} // namespace

Standing Summary::standing() const
{
    return invalid + untrusted > 0 ? Standing::Bad
           : expiring > 0          ? Standing::Warning
           : isComplete()          ? Standing::Clear
                                   : Standing::Unknown;
}

RowStatus statusOf(const BoardRow& row, TimePoint now, std::optional<int> days)
{
    if (row.chain.empty()) {
        return RowStatus::Unchecked;
    }
    if (row.endsAt <= now) {
        return RowStatus::Expired;
    }
    if (std::ranges::count(row.problems, QStringLiteral("revoked"), &Problem::code) > 0) {
        return RowStatus::Revoked;
    }
    if (std::ranges::any_of(pathOf(row), [now](const auto* one) { return one->notBefore > now; })) {
        return RowStatus::NotYetValid;
    }
    return refusalOf(row) != nullptr                            ? RowStatus::Untrusted
           : isExpiring(row, now, days)                         ? RowStatus::Expiring
           : std::ranges::any_of(row.problems, &Problem::isGap) ? RowStatus::Unchecked
                                                                : RowStatus::Valid;
}

QString toWord(RowStatus status)
{
    switch (status) {
    case RowStatus::Valid: return QStringLiteral("valid");
    case RowStatus::Unchecked: return QStringLiteral("not-checked");
    case RowStatus::Expiring: return QStringLiteral("expiring");
    case RowStatus::Untrusted: return QStringLiteral("not-trusted");
    case RowStatus::NotYetValid: return QStringLiteral("not-yet-valid");
    case RowStatus::Revoked: return QStringLiteral("revoked");
    case RowStatus::Expired: return QStringLiteral("expired");
    }
    return {};
}

QString toWord(Standing standing)
{
    switch (standing) {
    case Standing::Clear: return QStringLiteral("clear");
    case Standing::Unknown: return QStringLiteral("unknown");
    case Standing::Warning: return QStringLiteral("warning");
    case Standing::Bad: return QStringLiteral("bad");
    }
    return {};
}

Summary summarize(const std::vector<BoardRow>& rows, TimePoint now, const SummaryScope& scope)
{
    Summary out;
    QSet<QByteArray> all;
    QSet<QByteArray> rootless;
    std::map<RowStatus, QSet<QByteArray>> groups;
    for (const BoardRow& row : rows) {
        addGaps(row.problems, out);
        if (row.chain.empty()) {
            out.unchecked.append(placeText(row));
            continue;
        }
        const QByteArray& id = row.chain.front().sha256;
        const RowStatus status = statusOf(row, now, scope.days);
        all.insert(id);
        if (!row.protocol.isEmpty() && !row.isTrusted && !row.root && !row.chain.back().isSelfIssued
            && status == RowStatus::Valid) {
            rootless.insert(id);
        }
        groups[status].insert(id);
        if (status == RowStatus::Untrusted && isExpiring(row, now, scope.days)) {
            groups[RowStatus::Expiring].insert(id);
        }
    }
    out.checked = int(all.size());
    QStringList sentences{all.isEmpty()
                              ? Text::tr("No certificate was checked.")
                              : Text::tr("Certificates checked: %1.").arg(all.size())};
    const auto count = [&](RowStatus status, const QString& sentence) {
        const int size = int(groups[status].size());
        if (size > 0) {
            sentences.append(sentence.arg(size));
        }
        return size;
    };
    out.invalid += count(RowStatus::Expired, Text::tr("Expired: %1."));
    out.invalid += count(RowStatus::Revoked, Text::tr("Revoked: %1."));
    out.invalid += count(RowStatus::NotYetValid, Text::tr("Not yet valid: %1."));
    out.untrusted = count(RowStatus::Untrusted, Text::tr("Not trusted: %1."));
    out.expiring = count(RowStatus::Expiring, Text::tr("Expiring soon: %1."));
    if (out.standing() == Standing::Clear && scope.waiting == 0) {
        sentences.append(scope.days ? Text::tr("None expires before %1.")
                                          .arg(toIso(now + std::chrono::days(*scope.days)).left(10))
                                    : Text::tr("None expires soon."));
    }
    if (!rootless.isEmpty()) {
        sentences.append(Text::tr("Root not available, so its expiry is unknown: %1.")
                             .arg(rootless.size()));
    }
    return concluded(std::move(out), std::move(sentences), scope.waiting);
}

Summary summarize(const Verdict& verdict, const QString& host)
{
    Summary out{.checked = verdict.chain.empty() ? 0 : 1, .untrusted = verdict.isTrusted ? 0 : 1};
    addGaps(verdict.problems, out);
    const QString text =
        verdict.isTrusted
            ? (host.isEmpty() ? Text::tr("Trusted as a TLS server")
                              : Text::tr("Trusted as a TLS server for %1").arg(host))
            : (host.isEmpty() ? Text::tr("Not trusted as a TLS server")
                              : Text::tr("Not trusted as a TLS server for %1").arg(host));
    const QString sentence = out.unchecked.isEmpty() ? text : text + QLatin1Char('.');
    return concluded(std::move(out), {sentence});
}

Summary summarize(const Rehearsal& rehearsal)
{
    Summary out{.checked = rehearsal.chain.empty() ? 0 : 1,
                .invalid = int(rehearsal.blocking.size()),
                .expiring = int(rehearsal.warnings.size())};
    addGaps(rehearsal.problems, out);
    for (const Forecast& forecast : rehearsal.places) {
        out.untrusted += forecast.outlook == Outlook::Bad ? 1 : 0;
        if (forecast.now.chain.empty()) {
            out.unchecked.append(placeText(forecast.now));
        }
    }
    const QString sentence =
        !rehearsal.isGood() ? Text::tr("It cannot be applied.")
        : out.untrusted > 0
            ? Text::tr("It can be applied, but clients of %1 of %2 endpoints will reject it.")
                  .arg(out.untrusted)
                  .arg(rehearsal.places.size())
        : out.expiring > 0 ? Text::tr("It can be applied, but read the warnings first.")
                           : Text::tr("It can be applied.");
    return concluded(std::move(out), {sentence});
}

} // namespace quorate::certificate
