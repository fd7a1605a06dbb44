// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/TextDecoder.h"
#include "core/net/CurlProxy.h"
#include "core/net/Handshake.h"
#include "core/net/TrustStore.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QHostInfo>
#include <QRegularExpression>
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
                               {"ldap", Opening::Ldap, 389},
                               {"ssl", Opening::None, 443},
                               {"wss", Opening::None, 443},
                               {"smtps", Opening::None, 465},
                               {"ftps", Opening::None, 990},
                               {"imaps", Opening::None, 993},
                               {"pop3s", Opening::None, 995},
                               {"amqps", Opening::None, 5671},
                               {"rediss", Opening::None, 6379},
                               {"mqtts", Opening::None, 8883}};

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
                             Text::tr("The host name %1 cannot be resolved").arg(host),
                             Text::tr("Check the name, or enter the IP address")));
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
    // Quotes and brackets from a mail or a table, the scheme, the user, and the rest up to the
    // path.
    static const QRegularExpression parts(
        QStringLiteral(R"(\A["'<]?(?:jdbc:)?(?:([\w+]+)://(?:[^/]*@)?)?([^/?#"'>,;]*))"
                       R"((?:[/?#][^\n]*|["'>,;]*)\z)"));
    const auto match = parts.match(text.trimmed());
    const bool hasScheme = match.capturedLength(1) > 0;
    const QString name = hasScheme ? match.captured(1).toLower() : QStringLiteral("tls");
    const QUrl url(QStringLiteral("tls://") + match.captured(2), QUrl::StrictMode);
    const auto* scheme = std::ranges::find_if(
        kSchemes, [&name](const Scheme& one) { return name == QLatin1String(one.name); });
    const bool hasPort = hasScheme || url.port() > 0 || match.captured(2).endsWith(u']');
    if (!url.isValid() || url.host().isEmpty() || !url.userInfo().isEmpty()
        || scheme == std::end(kSchemes) || !hasPort || url.port() == 0) {
        return fail(
            ErrorKind::Validation, QStringLiteral("bad-endpoint"),
            Text::tr("\"%1\" is not a valid endpoint").arg(text.section(u'@', -1).left(200)),
            Text::tr("Enter HOST:PORT, or a URL that starts with https://, postgresql://, smtp:// "
                     "or ldap://"));
    }
    const int port = url.port(scheme->port);
    return TlsEndpoint{url.host(QUrl::EncodeUnicode), port,
                       hasScheme ? scheme->opening : openingAt(port)};
}

Result<TlsEndpoint> parseHostOrEndpoint(const QString& text)
{
    const QString bare = text.trimmed();
    if (bare.contains(u':') && !QHostAddress(bare).isNull() && !bare.startsWith(u'[')) {
        return parseEndpoint(u'[' + bare + u']');
    }
    if (bare.contains(u'.') && !bare.contains(u':') && !bare.contains(u'@')) {
        if (auto endpoint = parseEndpoint(QStringLiteral("https://") + bare)) {
            return endpoint;
        }
    }
    return parseEndpoint(bare);
}

std::vector<ListedEndpoint> readEndpointList(const QByteArray& bytes)
{
    auto text = decodeText(bytes);
    if (!text) {
        return {{int(text.error().line),
                 fail(ErrorKind::Validation, QStringLiteral("wrong-encoding"),
                      text.error().what.capitalized(), Text::tr("Save the file as UTF-8"))}};
    }
    text->remove(QChar::ByteOrderMark); // lists that were joined have several
    std::vector<ListedEndpoint> listed;
    int number = 0;
    for (const QString& line : text->split(u'\n')) {
        ++number;
        if (const QString entry = line.section(u'#', 0, 0).trimmed(); !entry.isEmpty()) {
            listed.push_back({number, parseHostOrEndpoint(entry)});
        }
    }
    return listed;
}

Async<std::vector<Visit>> visitOne(const TlsEndpoint& endpoint, const HandshakeOptions& options,
                                   const std::stop_token& stop)
{
    const Resolver<std::vector<Visit>> out;
    quorate::detail::onAnswer<Served>(
        shakeHands(endpoint, options, stop), [=](const Result<Served>& first) {
            if (!first) {
                out.resolve(std::vector<Visit>{{options.address, first}});
                return;
            }
            HandshakeOptions other = options;
            other.key = first->isRsa ? ServerKey::Elliptic : ServerKey::Rsa;
            quorate::detail::onAnswer<Served>(
                shakeHands(endpoint, other, stop),
                [out, first, address = options.address](Result<Served> second) {
                    std::vector<Visit> visits{{address, first}};
                    if (second ? second->certificates.first() != first->certificates.first()
                               : second.error().kind != ErrorKind::Tls) {
                        visits.push_back({address, std::move(second), true});
                    }
                    out.resolve(std::move(visits));
                });
        });
    return out.future();
}

namespace {

Async<std::vector<Visit>> visitThrough(const QNetworkProxy& proxy, const TlsEndpoint& endpoint,
                                       const std::stop_token& stop, Millis limit,
                                       const LookUpHost& lookUp)
{
    const bool isAddress = !QHostAddress(endpoint.host).isNull();
    const bool isDirect = proxy.type() == QNetworkProxy::NoProxy;
    const Resolver<QStringList> found;
    if (isAddress || !isDirect) {
        found.resolve(QStringList{isAddress && isDirect ? endpoint.host : QString()});
    } else {
        QTimer::singleShot(limit, [found, host = endpoint.host] {
            found.resolve(fail(ErrorKind::Timeout, QStringLiteral("connect-timeout"),
                               Text::tr("The DNS lookup for %1 timed out").arg(host),
                               Text::tr("Check your DNS server")));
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
            std::vector<Async<std::vector<Visit>>> all;
            for (const QString& address : *addresses) {
                HandshakeOptions options{.limit = limit, .route = {}, .address = address};
                options.route.proxy = proxy;
                all.push_back(visitOne(endpoint, options, stop));
            }
            quorate::all(std::move(all))
                .then([out](const std::vector<Result<std::vector<Visit>>>& each) {
                    std::vector<Visit> visits;
                    for (const auto& one : each) {
                        std::ranges::copy(one ? *one : std::vector<Visit>{{{}, fail(one.error())}},
                                          std::back_inserter(visits));
                    }
                    out.resolve(worthTelling(std::move(visits)));
                });
        });
    return out.future();
}

} // namespace

Async<std::vector<Visit>> visitAll(TlsEndpoint endpoint, std::stop_token stop, Millis limit,
                                   const LookUpHost& lookUp)
{
    QUrl url;
    url.setScheme(QStringLiteral("https"));
    url.setHost(endpoint.host);
    url.setPort(endpoint.port);
    const Resolver<QNetworkProxy> found;
    ProxyChoice().choose(url, QCoreApplication::instance(),
                         [found](const QNetworkProxy& proxy) { found.resolve(proxy); });
    return andThen(found.future(), [=](const QNetworkProxy& proxy) {
        return visitThrough(proxy, endpoint, stop, limit, lookUp);
    });
}

} // namespace quorate::net
