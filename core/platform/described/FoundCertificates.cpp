// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/FoundCertificates.h"

#include "core/base/ShellQuote.h"
#include "core/base/VisibleText.h"
#include "core/certificate/Read.h"

namespace quorate::platform::described {
namespace {

using certificate::Certificate;
using systems::FoundCertificate;

/// A file with more CAs is a general trust store, of which only those in use are listed.
constexpr std::size_t kOwnAuthoritiesMax = 10;
constexpr int kHostHandshakeSeconds = 2; ///< polls wait meanwhile
constexpr qsizetype kHostErrorMax = 200;

/// The exit statuses of resources/node/certificates.sh.
enum ReadStatus { kUnreadableFile = 3, kNoPemBlock = 4, kNoOpenSsl = 5 };

/// One entry for each file or endpoint, with all of its uses.
std::vector<FoundCertificate> byLocation(const std::vector<FoundCertificate>& found)
{
    std::vector<FoundCertificate> merged;
    for (const FoundCertificate& one : found) {
        const auto same = std::ranges::find_if(merged, [&one](const FoundCertificate& other) {
            return other.file == one.file && other.endpoint == one.endpoint;
        });
        if (same == merged.end()) {
            merged.push_back(one);
        } else if (!same->use.split(QStringLiteral(", ")).contains(one.use)) {
            same->use += QLatin1String(", ") + one.use;
        }
    }
    return merged;
}

QByteArray startTlsName(net::Opening opening)
{
    switch (opening) {
    case net::Opening::PostgreSql: return "postgres";
    case net::Opening::Smtp: return "smtp";
    case net::Opening::Ldap: return "ldap";
    case net::Opening::None: break;
    }
    return {};
}

Result<QByteArray> readingCommand(const FoundCertificate& found)
{
    if (!found.file.isEmpty()) {
        return QByteArray("q_file_certificates " + shellQuote(found.file));
    }
    return net::parseEndpoint(found.endpoint).map([](const net::TlsEndpoint& at) {
        return QByteArrayList{"q_served_certificates", shellQuote(at.host),
                              QByteArray::number(at.port),
                              QByteArray::number(kHostHandshakeSeconds), startTlsName(at.opening)}
            .join(' ');
    });
}

Error whyUnread(const FoundCertificate& found, const Answer& answer)
{
    const auto error = [](const Text& why, const Text& cure) {
        return makeError(ErrorKind::Precondition, QStringLiteral("not-checked"), why, cure);
    };
    if (answer.status == kNoOpenSsl) {
        return error(Text::tr("openssl is not installed on the host"),
                     Text::tr("Install it, so that Quorate can check this endpoint"));
    }
    if (found.file.isEmpty()) {
        return error(Text::tr("The endpoint did not present a certificate"),
                     Text::tr("Check that the service is running"));
    }
    return error(
        answer.status == kUnreadableFile ? Text::tr("The file is missing or not readable")
        : answer.status == kNoPemBlock
            ? Text::tr("The file is damaged or contains no PEM certificate")
            : Text::tr("The file cannot be read: %1")
                  .arg(visibleText(answer.error.english().simplified().left(kHostErrorMax))),
        Text::tr("Check the file on the host"));
}

CertificateSite siteFor(const NodeId& node, const FoundCertificate& found,
                        const Result<Answer>& answer)
{
    // The text of an endpoint has no password.
    const QString where = net::parseEndpoint(found.endpoint)
                              .map([](const net::TlsEndpoint& at) { return at.text(); })
                              .value_or(found.file.isEmpty() ? found.use : found.file);
    CertificateSite site{.place = certificate::labelledPlace(
                             Text::tr("%1 on %2").arg(visibleText(where), node.value))};
    site.place.role = visibleText(found.use);
    site.place.isPublic = false;
    if (answer && answer->ok && !answer->text.isEmpty()) {
        site.known = answer->text;
    } else {
        site.failure = answer ? whyUnread(found, *answer) : answer.error();
    }
    return site;
}

/// A file of several CAs is not a chain, so each gets a site of its own.
std::vector<CertificateSite> withAuthoritiesApart(const std::vector<CertificateSite>& sites)
{
    std::vector<certificate::Bundle> bundles;
    QStringList issuers;
    for (const CertificateSite& site : sites) {
        bundles.push_back(certificate::readBundle(site.known));
        for (const Certificate& one : bundles.back().certificates) {
            if (!one.isSelfIssued) {
                issuers.append(one.issuer);
            }
        }
    }
    std::vector<CertificateSite> apart;
    for (std::size_t at = 0; at < sites.size(); ++at) {
        const std::vector<Certificate>& all = bundles[at].certificates;
        if (all.size() < 2
            || std::ranges::any_of(bundles[at].problems, &certificate::Problem::isGap)
            || !std::ranges::all_of(
                all, [](const Certificate& one) { return one.isAuthority || one.isSelfIssued; })) {
            apart.push_back(sites[at]);
            continue;
        }
        for (std::size_t number = 0; number < all.size(); ++number) {
            if (all.size() <= kOwnAuthoritiesMax || issuers.contains(all[number].subject)) {
                CertificateSite& site = apart.emplace_back(sites[at]);
                site.place.label = Text::tr("%1 (certificate %2)")
                                       .arg(site.place.label, QString::number(number + 1));
                site.place.endpoint = site.place.label.english();
                site.known = all[number].der;
            }
        }
    }
    return apart;
}

Async<std::vector<CertificateSite>> readOnHost(Hosts& hosts, const NodeId& node,
                                               const std::vector<FoundCertificate>& found,
                                               const std::stop_token& stop)
{
    const QByteArray marker = ssh::newMarker();
    QByteArray script = nodeScript("certificates.sh") + "\n:";
    QByteArrayList commands;
    for (const FoundCertificate& one : found) {
        commands.append(readingCommand(one).value_or("false"));
        script += " | q_answer " + marker + ' ' + QByteArray::number(commands.size()) + ' '
                  + shellQuote(commands.last());
    }
    return hosts.then<std::vector<CertificateSite>>(
        hosts.run(node, script, kRequestTimeout, stop, {QString::fromUtf8(commands.join("; "))}),
        [node, found, marker](const Result<ssh::Output>& output) {
            PollOutput read = output ? parsePoll(output->text, marker) : PollOutput{};
            std::vector<CertificateSite> sites;
            for (const FoundCertificate& one : found) {
                Result<Answer> answer = read.answers[QString::number(sites.size() + 1)];
                if (const auto command = readingCommand(one); !command || !output) {
                    answer = fail(command ? output.error() : command.error());
                }
                sites.push_back(siteFor(node, one, answer));
            }
            return withAuthoritiesApart(sites);
        });
}

} // namespace

Async<std::vector<CertificateSite>> foundSites(Hosts& hosts, const NodeId& node,
                                               const std::stop_token& stop)
{
    using Sites = std::vector<CertificateSite>;
    const auto whyUnknown =
        hosts.then<Text>(hosts.discovered(node), [](const Result<systems::Findings>& findings) {
            return findings ? Text::tr("The service has not been found on this host")
                            : findings.error().message;
        });
    return andThen(whyUnknown, [&hosts, node, stop](const Text& why) {
        const systems::Findings findings = hosts.findings(node);
        if (findings.isFound && findings.certificates.empty()) {
            return ready<Sites>(Sites());
        }
        if (findings.isFound && hosts.hasShell()) {
            return readOnHost(hosts, node, byLocation(findings.certificates), stop);
        }
        return ready<Sites>(
            Sites{{.place = certificate::labelledPlace(
                       Text::tr("certificates on %1").arg(node.value),
                       findings.isFound ? Text::tr("They cannot be read without a shell") : why)}});
    });
}

Async<std::vector<CertificateSite>> sitesOnDisk(Hosts& hosts, const NodeId& node,
                                                const std::stop_token& stop)
{
    const std::vector<FoundCertificate> all = byLocation(hosts.findings(node).certificates);
    std::vector<FoundCertificate> files = all;
    std::erase_if(files, [](const FoundCertificate& one) { return one.file.isEmpty(); });
    return readOnHost(hosts, node, files.empty() ? all : files, stop);
}

} // namespace quorate::platform::described
