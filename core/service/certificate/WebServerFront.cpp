// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/WebServerFront.h"

#include "core/certificate/Judge.h"
#include "core/certificate/Read.h"
#include "core/platform/feature/Certificates.h"
#include "core/platform/feature/Properties.h"
#include "core/service/certificate/ServerTrust.h"
#include "core/service/change/ServiceChanges.h"

#include <QUrl>

#include <set>

namespace quorate::service {
namespace {

const QString kAddressKey = QStringLiteral("management.server.iis.url");

using Front = WebServerFront;

/// The vendor's rules for services behind a web server. Source: docs/domain.md.
product::PropertyEdits editsFor(const product::PropertySet& set, const QString& address)
{
    const std::pair<QString, QString> rules[] = {
        {kAddressKey, address},
        {QStringLiteral("websocket.compression.enable"), QStringLiteral("false")},
        {QStringLiteral("server.compression.enabled"), QStringLiteral("false")},
        {QStringLiteral("websocket.allowed.origins"), address}};
    product::PropertyEdits edits;
    for (const auto& [key, value] : rules) {
        if (const product::Property* known = set.find(key)) {
            edits[key] = address.isEmpty() ? known->usual : std::optional(value);
        }
    }
    return edits;
}

/// The services that support a web server, with their properties.
Async<std::vector<Front::Service>> readServices(ClusterService& cluster)
{
    using Sets = std::vector<product::PropertySet>;
    using List = std::vector<Front::Service>;
    std::set<QString> names;
    for (const NodeRecord& node : cluster.status()->snapshot->nodes) {
        if (node.last) {
            for (const ServiceState& each : node.last->self.services) {
                names.insert(each.id);
            }
        }
    }
    List services;
    std::vector<Async<Sets>> asked;
    for (const QString& name : names) {
        services.push_back({.id = {QStringLiteral("service"), {}, name}});
        asked.push_back(platform::askOffered<platform::Properties>(
            cluster.platform(),
            [&](platform::Properties& of) { return of.propertySets(services.back().id, {}); }));
    }
    const Resolver<List> out;
    all<Sets>(std::move(asked))
        .then([out, services = std::move(services)](const std::vector<Result<Sets>>& answers) {
            List found;
            for (std::size_t at = 0; at < answers.size(); ++at) {
                if (!answers[at]) {
                    out.resolve(fail(answers[at].error()));
                    return;
                }
                for (const product::PropertySet& set : *answers[at]) {
                    if (set.find(kAddressKey) != nullptr) {
                        found.push_back({.id = services[at].id, .set = set});
                    }
                }
            }
            if (found.empty()) {
                out.resolve(
                    fail(ErrorKind::Precondition, QStringLiteral("not-offered"),
                         Text::tr("No service on this cluster supports a front-end web server")));
            } else {
                out.resolve(std::move(found));
            }
        });
    return out.future();
}

Result<QString> originOf(const QString& typed)
{
    const QUrl url(typed.trimmed(), QUrl::StrictMode);
    const bool isOrigin = url.isValid() && !url.host().isEmpty() && url.userInfo().isEmpty()
                          && !url.hasQuery() && !url.hasFragment()
                          && (url.path().isEmpty() || url.path() == QLatin1String("/"));
    if (!isOrigin || url.scheme() != QLatin1String("https")) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-address"),
                    Text::tr("\"%1\" is not a valid web server address").arg(typed),
                    Text::tr("Enter an address such as https://web.example.com, without a path"));
    }
    return url.adjusted(QUrl::StripTrailingSlash).toString();
}

/// Checks that both sides serve the same certificate, and that the cluster uses the web server's
/// name.
void judgeCertificates(Front& front, const certificate::TrustMember& server,
                       const std::vector<certificate::Certificate>& own, const QString& clusterName)
{
    const QString host = QUrl(front.address).host();
    if (server.error) {
        front.warnings.append(Text::tr("%1 is not responding: %2. Set up the web server first, or "
                                       "users will not be able to connect.")
                                  .arg(host, server.error->message));
    } else if (!own.empty() && !server.shown.empty()) {
        if (own.front().sha256 == server.shown.front().sha256) {
            front.fine.append(Text::tr("%1 and the cluster serve the same certificate.").arg(host));
        } else {
            front.warnings.append(
                Text::tr(
                    "%1 serves the certificate %2, but the cluster serves %3. Both must serve the "
                    "same certificate. Replace the cluster's certificate with the web server's.")
                    .arg(host, server.shown.front().name, own.front().name));
        }
    }
    if (!clusterName.isEmpty() && clusterName != host) {
        front.warnings.append(Text::tr("The DNS name of the cluster is %1, but behind a web server "
                                       "it must be %2. Change it on the appliance.")
                                  .arg(clusterName, host));
    }
}

platform::CertificatePair defaultOf(const Result<std::vector<platform::CertificatePair>>& pairs)
{
    if (pairs) {
        for (const platform::CertificatePair& pair : *pairs) {
            if (pair.isDefault) {
                return pair;
            }
        }
    }
    return {};
}

procedure::CheckResult judgePublicAddress(const QUrl& url, const certificate::TrustMember& server,
                                          const TrustMembers& nodes)
{
    using Outcome = procedure::CheckOutcome;
    const auto result = [&url](Outcome outcome, const Text& text) {
        return procedure::CheckResult{
            QStringLiteral("address"), url.toString(), Severity::Warning, outcome, {}, text, {}};
    };
    const auto node =
        std::ranges::find_if(nodes, [](const auto& each) { return !each.shown.empty(); });
    if (node == nodes.end()) {
        return result(Outcome::NotVerified, Text::tr("The cluster's certificate cannot be read"));
    }
    Front front{.address = url.toString()};
    if (!certificate::covers(node->shown.front(), url.host())) {
        front.warnings.append(Text::tr("The cluster's certificate is not valid for %1. Replace it "
                                       "with one that has this name.")
                                  .arg(url.host()));
    }
    Text silence;
    if (server.error) {
        silence = Text::tr("%1 cannot be reached from this computer: %2")
                      .arg(url.host(), server.error->message);
    } else {
        judgeCertificates(front, server, node->shown, {});
    }
    return !front.warnings.isEmpty()
               ? result(Outcome::Failed, Text::sentences(front.warnings << silence))
           : front.fine.isEmpty() ? result(Outcome::Unknown, silence)
                                  : result(Outcome::Passed, Text::sentences(front.fine));
}

} // namespace

Async<QString> currentWebServer(ClusterService& cluster)
{
    return andThen(readServices(cluster),
                   [](const std::vector<Front::Service>& services) -> Result<QString> {
                       return services.front().set.find(kAddressKey)->value;
                   });
}

Async<WebServerFront> lookAtWebServer(ClusterService& cluster, const QString& address)
{
    Front front;
    if (!address.trimmed().isEmpty()) {
        const auto origin = originOf(address);
        if (!origin) {
            return ready<Front>(fail(origin.error()));
        }
        front.address = *origin;
    }
    // Send this now, while `cluster` is certain to exist.
    auto pairs = platform::askOffered<platform::Certificates>(
        cluster.platform(), [](platform::Certificates& of) { return of.certificatePairs({}); });
    auto judged =
        andThen(readServices(cluster),
                [front](const std::vector<Front::Service>& services) mutable -> Result<Front> {
                    for (Front::Service service : services) {
                        service.changes =
                            product::changesOf(service.set, editsFor(service.set, front.address));
                        if (!service.changes.empty()) {
                            front.services.push_back(std::move(service));
                        }
                    }
                    return front;
                });
    if (front.address.isEmpty()) {
        return judged;
    }
    return andThen(std::move(judged), [pairs = std::move(pairs)](const Front& known) mutable {
        return andThen(lookAtServers({known.address}), [known, pairs = std::move(pairs)](
                                                           const TrustMembers& servers) mutable {
            const Resolver<Front> out;
            quorate::detail::onAnswer<std::vector<platform::CertificatePair>>(
                std::move(pairs), [out, known, server = servers.front()](const auto& answer) {
                    Front front = known;
                    const platform::CertificatePair pair = defaultOf(answer);
                    judgeCertificates(front, server,
                                      certificate::readBundle(pair.chainPem).certificates,
                                      pair.names.empty() ? QString() : pair.names.front().name);
                    out.resolve(std::move(front));
                });
            return out.future();
        });
    });
}

Async<procedure::CheckResult> checkPublicAddress(ClusterService& cluster, const QString& address)
{
    using FrontSites = std::vector<platform::CertificateSite>;
    const bool isName = !address.contains(u'/');
    const auto origin = originOf(isName ? QString(QLatin1String("https://") + address) : address);
    if (!origin) {
        return ready<procedure::CheckResult>(fail(origin.error()));
    }
    const auto offered = cluster.platform().offered<platform::Certificates>();
    return andThen(
        offered ? (*offered)->certificateSites({}) : ready<FrontSites>(FrontSites()),
        [isName, url = QUrl(*origin)](FrontSites sites) mutable {
            std::erase_if(sites, [](const auto& site) { return site.endpoint.host.isEmpty(); });
            QStringList own;
            for (const platform::CertificateSite& site : sites) {
                if (site.endpoint.port == sites.front().endpoint.port) {
                    own.append(site.endpoint.text());
                    url.setPort(isName ? site.endpoint.port : url.port());
                }
            }
            return andThen(lookAtServers(own), [url, front = lookAtServers({url.toString()})](
                                                   const TrustMembers& nodes) {
                return andThen(
                    front,
                    [url, nodes](const TrustMembers& servers) -> Result<procedure::CheckResult> {
                        return judgePublicAddress(url, servers.front(), nodes);
                    });
            });
        });
}

Change changeWebServer(const WebServerFront& front, const ClusterStatus& status)
{
    Change change;
    for (const Front::Service& service : front.services) {
        Change one = changeProperties(service.id, service.set, service.changes, true, status);
        change.consequence = Text::join({change.consequence, one.consequence}, "\n");
        std::ranges::move(one.steps, std::back_inserter(change.steps));
    }
    change.title = front.address.isEmpty()
                       ? Text::tr("Remove the front-end web server")
                       : Text::tr("Set the front-end web server to %1").arg(front.address);
    return change;
}

} // namespace quorate::service
