// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/DescribedPlatform.h"

#include "core/net/Certificates.h"

namespace quorate::platform::described {

/// SSH has its own trust and accounts. Only the HTTPS port of a definition is reached beforehand.
// NOLINTNEXTLINE(misc-use-internal-linkage): core/platform/Registration.cpp declares it
Registration registration(const Surroundings& around)
{
    Registration out;
    out.make = [around, connections = std::make_shared<QPointer<Connections>>()](
                   const PlatformRequest& request) {
        if (connections->isNull()) {
            *connections = new Connections(around);
        }
        return makeDescribedPlatform(request, **connections);
    };
    out.reach = [around](const ReachRequest& request) {
        auto* client = new net::HttpClient(request.trust, around.clock, around.root);
        net::HttpRequest anything;
        anything.url = request.address;
        anything.anyStatus = true;
        anything.plainHttp = true; // if the definition asks for it; nothing secret is sent
        const Resolver<bool> reached;
        deliver(client->send(anything, {}), client,
                [client, reached](const Result<net::HttpResponse>& response) {
                    client->deleteLater();
                    reached.resolve(response.map([](const net::HttpResponse&) { return true; }));
                });
        return reached.future();
    };
    out.fetchCertificates = [](const ReachRequest& request) {
        return net::fetchCertificates(request.address.host(), request.address.port(), {});
    };
    return out;
}

} // namespace quorate::platform::described
