// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/api/Api.h"

namespace quorate::sandbox {

/// The Node Admin API of one node. The contract is resources/api/node-admin-v1.yaml. `api` must
/// outlive the server.
void installRoutes(Api& api, Http& server);

// The route groups of that API.
void installCertificates(Api& api, Http& server);
void installMembers(Api& api, Http& server);
void installMetering(Api& api, Http& server);
void installNode(Api& api, Http& server);
void installCluster(Api& api, Http& server);
void installPackages(Api& api, Http& server);
void installUploads(Api& api, Http& server);
void installProducts(Api& api, Http& server);
void installReplication(Api& api, Http& server);
void installLease(Api& api, Http& server);

// Helpers shared by the routes. Only the leader changes cluster-wide state.
[[nodiscard]] Result<Answer> changeCertificate(Api& api, const QJsonObject& change);
[[nodiscard]] Result<Answer> changeMembers(Api& api, const QString& id, bool joins);
[[nodiscard]] WithBody operation(Api& api, const char* kind, bool withSubject = false);
[[nodiscard]] Result<Answer> throughLeader(Api& api, const QString& topic,
                                           const QJsonObject& request);
[[nodiscard]] Result<Answer> changeLease(Api& api, const QString& verb, const QJsonObject& body);

} // namespace quorate::sandbox
