// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Rehearsal.h"

#include "core/certificate/Read.h"
#include "core/certificate/X509.h"

#include <QCryptographicHash>

#include <openssl/x509v3.h>

#include <algorithm>

namespace quorate::certificate {
namespace {

QString day(TimePoint time) { return toIso(time).left(10); }

bool isTrusted(const Bundle& candidate, const QString& host, std::vector<Certificate> authorities,
               TimePoint now)
{
    return judge(candidate, {now, host, std::move(authorities)}).isTrusted;
}

/// The authority at the top of a chain.
QString authorityOf(const std::vector<Certificate>& chain)
{
    return chain.empty() ? QString() : chain.back().issuerName;
}

Forecast forecastOf(const BoardRow& place, const Bundle& candidate,
                    const std::vector<Certificate>& chain, const RehearsalInput& input,
                    TimePoint now)
{
    Forecast out{.now = place};
    const QString& host = place.place.host;
    if (!host.isEmpty() && !covers(chain.front(), host)) {
        out.outlook = Outlook::Bad;
        out.text = QStringLiteral("name not covered");
        return out;
    }
    if (isTrusted(candidate, host, {}, now)) {
        out.text = QStringLiteral("trusted by system roots");
        return out;
    }
    const QString authority = authorityOf(chain);
    if (isTrusted(candidate, host, input.authorities, now)) {
        out.text = QStringLiteral("trusted by whoever trusts %1").arg(authority);
        return out;
    }
    out.outlook = Outlook::Doubtful;
    if (authorityOf(place.chain) == authority && !place.chain.empty()) {
        out.outlook = Outlook::Good;
        out.text = QStringLiteral("trusted as it is now: by clients that trust %1").arg(authority);
    } else if (place.isTrusted) {
        out.outlook = Outlook::Bad;
        out.text =
            QStringLiteral("clients will stop trusting it unless they trust %1").arg(authority);
    } else {
        out.text = QStringLiteral("requires trust in %1").arg(authority);
    }
    return out;
}

void checkNames(const RehearsalInput& input, Rehearsal& out)
{
    const Certificate& leaf = out.chain.front();
    for (const NeededName& needed : input.names) {
        const NameCheck check{needed, covers(leaf, needed.name),
                              leaf.name.compare(needed.name, Qt::CaseInsensitive) == 0};
        out.names.push_back(check);
        if (check.isGood()) {
            continue;
        }
        const QString what =
            check.isCovered
                ? QStringLiteral("%1 is not its CN, which this product asks for").arg(needed.name)
                : QStringLiteral("%1 is missing: %2 will see a name error")
                      .arg(needed.name, needed.who);
        (needed.isRequired && !check.isCovered ? out.blocking : out.warnings).append(what);
    }
}

/// Checks for names that only the current certificate covers. Clients may still use them.
void checkFormerNames(const RehearsalInput& input, Rehearsal& out)
{
    QStringList lost;
    for (const BoardRow& place : input.places) {
        for (const QString& name :
             place.chain.empty() ? QStringList() : place.chain.front().names) {
            const bool isNeeded = std::ranges::any_of(
                input.names, [&name](const NeededName& needed) { return needed.name == name; });
            if (!isNeeded && !lost.contains(name) && !covers(out.chain.front(), name)) {
                lost.append(name);
            }
        }
    }
    if (!lost.isEmpty()) {
        out.warnings.append(
            QStringLiteral("The present certificate is also for %1, this one is not")
                .arg(lost.join(QStringLiteral(", "))));
    }
}

void checkLife(const Certificate& leaf, const RehearsalInput& input, Rehearsal& out)
{
    const auto longer = std::ranges::find_if(input.places, [&leaf](const BoardRow& place) {
        return !place.chain.empty() && place.chain.front().notAfter > leaf.notAfter;
    });
    if (longer != input.places.end()) {
        out.warnings.append(QStringLiteral("It expires on %1, earlier than what %2 serves now (%3)")
                                .arg(day(leaf.notAfter), longer->place.endpoint,
                                     day(longer->chain.front().notAfter)));
    }
}

void checkSharing(const RehearsalInput& input, Rehearsal& out)
{
    for (const BoardRow& other : input.others) {
        const bool isOwn = std::ranges::any_of(input.places, [&other](const BoardRow& place) {
            return place.place.endpoint == other.place.endpoint;
        });
        const bool isShared =
            !other.chain.empty()
            && std::ranges::any_of(input.places, [&other](const BoardRow& place) {
                   return !place.chain.empty() && place.chain.front() == other.chain.front();
               });
        if (isShared && !isOwn) {
            const bool isCovered =
                other.place.host.isEmpty() || covers(out.chain.front(), other.place.host);
            out.places.push_back(
                {other, isCovered ? Outlook::Doubtful : Outlook::Bad,
                 isCovered ? QStringLiteral("shares the present certificate: import it there too")
                           : QStringLiteral("shares the present certificate, and its name is not "
                                            "covered")});
            out.warnings.append(
                QStringLiteral("%1 shares the present certificate and needs the new "
                               "one too")
                    .arg(other.place.endpoint));
        }
    }
}

/// Problems that no client tolerates. An unknown root is not one of them: each place's forecast
/// says who trusts it.
bool forbids(const Problem& problem)
{
    return problem.isError && problem.code != QLatin1String("unknown-authority")
           && problem.code != QLatin1String("self-signed");
}

constexpr qsizetype kShortPrint = 23; ///< eight bytes tell two keys apart

QString fingerprint(const QByteArray& sha256)
{
    return QString::fromLatin1(sha256.toHex(':').toUpper());
}

QString chainText(const Bundle& bundle)
{
    const Certificate* leaf = findLeaf(bundle);
    return leaf == nullptr ? QStringLiteral("none")
                           : QStringLiteral("%1 by %2 until %3, chain of %4, SHA-256 %5")
                                 .arg(leaf->name, leaf->issuerName, day(leaf->notAfter))
                                 .arg(bundle.certificates.size())
                                 .arg(fingerprint(leaf->sha256));
}

QString keyText(const Bundle& bundle)
{
    const Certificate* leaf = findLeaf(bundle);
    return leaf == nullptr
               ? QStringLiteral("none")
               : QStringLiteral("%1, public half %2…")
                     .arg(leaf->key, fingerprint(QCryptographicHash::hash(
                                                     leaf->publicPart, QCryptographicHash::Sha256))
                                         .left(kShortPrint));
}

} // namespace

QStringList differences(const QByteArray& beforePem, const QByteArray& afterPem)
{
    const Bundle before = readBundle(beforePem);
    const Bundle after = readBundle(afterPem);
    const auto line = [](const QString& what, const QString& then, const QString& now) {
        return then == now ? QStringLiteral("%1: stays %2").arg(what, then)
                           : QStringLiteral("%1: %2 → %3").arg(what, then, now);
    };
    return {line(QStringLiteral("certificate"), chainText(before), chainText(after)),
            line(QStringLiteral("key"), keyText(before), keyText(after))};
}

bool covers(const Certificate& certificate, const QString& name)
{
    const QByteArray utf8 = name.toUtf8();
    X509* x509 = certificate.parsed.get();
    // Clients have not looked at the CN for years.
    return detail::isAddress(name)
               ? X509_check_ip_asc(x509, utf8.constData(), 0) == 1
               : X509_check_host(x509, utf8.constData(), static_cast<std::size_t>(utf8.size()),
                                 X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr)
                     == 1;
}

Rehearsal rehearse(const Bundle& candidate, const RehearsalInput& input, TimePoint now)
{
    Rehearsal out;
    Verdict verdict = judge(candidate, {now, {}, input.authorities});
    out.problems = std::move(verdict.problems);
    out.chain = std::move(verdict.chain);
    if (out.chain.empty()) {
        out.blocking.append(QStringLiteral("There is no certificate for a server in it"));
        return out;
    }
    const Certificate& leaf = out.chain.front();
    const auto key = std::ranges::find_if(
        candidate.keys, [&leaf](const PrivateKey& one) { return one.belongsTo(leaf); });
    if (key != candidate.keys.end()) {
        out.key = key->kind;
    } else {
        out.blocking.append(
            QStringLiteral("The private key of %1 is missing; add its file").arg(leaf.name));
    }
    for (const Problem& problem : out.problems) {
        if (forbids(problem)) {
            out.blocking.append(QStringLiteral("%1. %2").arg(problem.text, problem.cure));
        } else if (!problem.isError) {
            out.warnings.append(problem.text);
        }
    }
    checkNames(input, out);
    checkFormerNames(input, out);
    checkLife(leaf, input, out);
    for (const BoardRow& place : input.places) {
        out.places.push_back(forecastOf(place, candidate, out.chain, input, now));
    }
    checkSharing(input, out);
    return out;
}

} // namespace quorate::certificate
