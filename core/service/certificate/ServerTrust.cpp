// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/ServerTrust.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/certificate/Request.h"
#include "core/service/certificate/BoardLook.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace quorate::service {
namespace {

/// Also handles "host:8443", which is not a valid file name on Windows.
QString certificateFileOf(QString server)
{
    static const QRegularExpression strange(QStringLiteral("[^A-Za-z0-9._-]+"));
    return server.replace(strange, QStringLiteral("-")) + QStringLiteral(".crt");
}

/// Parses "HOST" (HTTPS) or a full endpoint.
[[nodiscard]] Result<net::TlsEndpoint> endpointOf(const QString& server)
{
    return net::parseHostOrEndpoint(
        server.contains(QLatin1Char(':')) ? server : QStringLiteral("https://") + server);
}

QString nameOf(const net::TlsEndpoint& endpoint)
{
    return endpoint == net::TlsEndpoint{.host = endpoint.host} ? endpoint.host : endpoint.text();
}

} // namespace

QString serverName(const QString& written)
{
    const auto endpoint = endpointOf(written);
    return endpoint ? nameOf(*endpoint) : written;
}

Async<TrustMembers> lookAtServers(const QStringList& servers)
{
    TrustMembers members;
    std::vector<Async<std::vector<net::Visit>>> asked;
    for (const QString& server : servers) {
        const auto endpoint = endpointOf(server);
        if (!endpoint) {
            return ready<TrustMembers>(fail(endpoint.error()));
        }
        const QString name = nameOf(*endpoint);
        if (std::ranges::find(members, name, &certificate::TrustMember::name) == members.end()) {
            members.push_back({.name = name, .host = endpoint->host});
            asked.push_back(net::visitOne(*endpoint, {}, {}));
        }
    }
    const Resolver<TrustMembers> out;
    all<std::vector<net::Visit>>(std::move(asked))
        .then([out, members](const std::vector<Result<std::vector<net::Visit>>>& visits) mutable {
            for (std::size_t at = 0; at < visits.size(); ++at) {
                certificate::TrustMember& member = members[at];
                if (!visits[at]) {
                    member.error = visits[at].error();
                    continue;
                }
                for (certificate::Sighting& seen : sightingsOf({}, member.host, *visits[at])) {
                    (seen.isSecond ? member.second : member.shown) =
                        std::move(seen.shown.certificates);
                    member.revocations += seen.shown.revocations;
                    if (!seen.isSecond) {
                        member.error = seen.error;
                    }
                }
            }
            out.resolve(std::move(members));
        });
    return out.future();
}

Result<QStringList> saveCertificates(const QString& folder, const TrustMembers& members,
                                     bool mayReplace)
{
    const QDir dir(folder);
    std::vector<std::pair<QString, QByteArray>> files;
    for (const certificate::TrustMember& member : members) {
        if (!member.shown.empty()) {
            files.emplace_back(dir.filePath(certificateFileOf(member.name)),
                               certificate::chainPem({member.shown.front()}));
        }
    }
    for (const auto& [path, pem] : files) {
        if (auto isFree = mayReplace ? Result<void>() : mayTakeName(path, pem); !isFree) {
            return fail(std::move(isFree).error());
        }
    }
    dir.mkpath(QStringLiteral("."));
    QStringList paths;
    for (const auto& [path, pem] : files) {
        if (const auto saved = saveFile(path, pem); !saved) {
            return fail(saved.error());
        }
        paths.append(path);
    }
    return paths;
}

TextList trustSteps(const std::vector<certificate::TrustCell>& cells)
{
    using State = certificate::TrustCell::State;
    std::vector<std::pair<QString, QStringList>> lacking; // a server, and the files it needs
    TextList steps;
    for (const certificate::TrustCell& cell : cells) {
        if (cell.state == State::Misnamed) {
            const Text step =
                Text::tr("%1 serves a certificate for %2. Install a certificate that covers %1, or "
                         "enter the name that the other servers use to reach it")
                    .arg(cell.whom, cell.names.join(QStringLiteral(", ")));
            if (!steps.contains(step)) {
                steps.append(step);
            }
        }
        if (cell.state == State::Missing) {
            if (lacking.empty() || lacking.back().first != cell.who) {
                lacking.push_back({cell.who, {}});
            }
            lacking.back().second.append(certificateFileOf(cell.whom));
        }
    }
    for (const auto& [server, files] : lacking) {
        steps.append(
            Text::tr(
                "On %1, copy %2 to the folder MSSData/certificates. In Administrative WebStation, "
                "open Security Setup > Certificates and the list of trusted certificates. Click "
                "Import, enter the file name and a friendly name, and submit")
                .arg(server, files.join(QStringLiteral(", "))));
    }
    return steps;
}

} // namespace quorate::service
