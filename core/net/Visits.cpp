// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/CurlProxy.h"
#include "core/net/Handshake.h"
#include "core/net/TrustStore.h"

#include <QHostAddress>
#include <QHostInfo>
#include <QTimer>

#include <algorithm>

/// Parses and formats endpoints, and visits all addresses of one.
namespace quorate::net {
namespace {

struct Scheme {
    const char* name;
    Opening opening;
    int port;
};
/// The first entry with a given port sets that port's default protocol.
constexpr Scheme kSchemes[] = {{"https", Opening::None, 443},
                               {"tls", Opening::None, 443},
                               {"ldaps", Opening::None, 636},
                               {"postgresql", Opening::PostgreSql, 5432},
                               {"postgres", Opening::PostgreSql, 5432},
                               {"smtp", Opening::Smtp, 25},
                               {"smtp", Opening::Smtp, 587},
                               {"ldap", Opening::Ldap, 389}};

Opening openingAt(int port)
{
    const auto* found = std::ranges::find(kSchemes, port, &Scheme::port);
    return found == std::end(kSchemes) ? Opening::None : found->opening;
}

Async<QStringList> lookUpBySystem(const QString& host)
{
    const Resolver<QStringList> out;
    QHostInfo::lookupHost(host, [out, host](const QHostInfo& info) {
        QStringList addresses;
        for (const QHostAddress& address : info.addresses()) {
            addresses.append(address.toString());
        }
        addresses.removeDuplicates();
        if (addresses.isEmpty()) {
            out.resolve(fail(ErrorKind::Transport, QStringLiteral("unknown-host"),
                             QStringLiteral("No address is known for %1").arg(host),
                             QStringLiteral("Check the name, or give the address itself")));
        } else {
            out.resolve(std::move(addresses));
        }
    });
    return out.future();
}

bool isSixth(const QString& address) { return address.contains(QLatin1Char(':')); }

/// If only one address family (IPv4, IPv6) responded, drops the other.
std::vector<Visit> worthTelling(std::vector<Visit> visits)
{
    const auto answers = [&visits](bool sixth) {
        return std::ranges::any_of(visits, [sixth](const Visit& visit) {
            return visit.served && isSixth(visit.address) == sixth;
        });
    };
    const bool four = answers(false);
    const bool six = answers(true);
    if (four != six) {
        std::erase_if(visits, [six](const Visit& visit) { return isSixth(visit.address) != six; });
    }
    return visits;
}

} // namespace

QString TlsEndpoint::text() const
{
    const QString place = hostPortText(host, port);
    if (openingAt(port) == opening) {
        return place;
    }
    const auto* scheme = std::ranges::find_if(kSchemes, [this](const Scheme& one) {
        return one.opening == opening
               && (opening != Opening::None || one.name == QByteArray("tls"));
    });
    return QString::fromLatin1(scheme->name) + QStringLiteral("://") + place;
}

Result<TlsEndpoint> parseEndpoint(const QString& text)
{
    const auto refuse = [&text] {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-endpoint"),
            QStringLiteral("\"%1\" is not an endpoint").arg(text.left(200)),
            QStringLiteral("Write HOST:PORT, or postgresql://HOST, smtp://HOST, ldap://HOST"));
    };
    const bool hasScheme = text.contains(QLatin1String("://"));
    const QUrl url(hasScheme ? text : QStringLiteral("tls://") + text, QUrl::StrictMode);
    const auto* scheme = std::ranges::find_if(
        kSchemes, [&url](const Scheme& one) { return url.scheme() == QLatin1String(one.name); });
    const bool isBare = (url.path().isEmpty() || url.path() == QLatin1String("/"))
                        && url.userInfo().isEmpty() && !url.hasQuery() && !url.hasFragment();
    if (!url.isValid() || url.host().isEmpty() || !isBare || scheme == std::end(kSchemes)
        || (!hasScheme && url.port() <= 0) || url.port() == 0) {
        return refuse();
    }
    const int port = url.port(scheme->port);
    return TlsEndpoint{url.host(), port, hasScheme ? scheme->opening : openingAt(port)};
}

Async<std::vector<Visit>> visitAll(TlsEndpoint endpoint, std::stop_token stop, Millis limit,
                                   const LookUpHost& lookUp)
{
    QUrl url;
    url.setScheme(QStringLiteral("https"));
    url.setHost(endpoint.host);
    url.setPort(endpoint.port);
    const bool isAddress = !QHostAddress(endpoint.host).isNull();
    const QNetworkProxy proxy = ProxyChoice().proxyFor(url);
    const bool isDirect = proxy.type() == QNetworkProxy::NoProxy;
    const Resolver<QStringList> found;
    if (isAddress || !isDirect) {
        found.resolve(QStringList{isAddress && isDirect ? endpoint.host : QString()});
    } else {
        QTimer::singleShot(limit, [found, host = endpoint.host] {
            found.resolve(fail(ErrorKind::Timeout, QStringLiteral("connect-timeout"),
                               QStringLiteral("No address of %1 was found in time").arg(host),
                               QStringLiteral("Check the name server")));
        });
        quorate::detail::onAnswer<QStringList>(
            lookUp ? lookUp(endpoint.host) : lookUpBySystem(endpoint.host),
            [found](Result<QStringList> addresses) { found.resolve(std::move(addresses)); });
    }
    const Resolver<std::vector<Visit>> out;
    quorate::detail::onAnswer<QStringList>(
        found.future(), [=](const Result<QStringList>& addresses) {
            if (!addresses) {
                out.resolve(std::vector<Visit>{{{}, fail(addresses.error())}});
                return;
            }
            std::vector<Async<Served>> all;
            for (const QString& address : *addresses) {
                HandshakeOptions options{.limit = limit, .route = {}, .address = address};
                options.route.proxy = proxy;
                all.push_back(shakeHands(endpoint, std::move(options), stop));
            }
            quorate::all(std::move(all))
                .then([out, addresses = *addresses](std::vector<Result<Served>> served) {
                    std::vector<Visit> visits;
                    for (std::size_t at = 0; at < served.size(); ++at) {
                        visits.push_back({addresses.at(qsizetype(at)), std::move(served[at])});
                    }
                    out.resolve(worthTelling(std::move(visits)));
                });
        });
    return out.future();
}

} // namespace quorate::net
