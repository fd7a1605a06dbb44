// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/Test.h"

#include "core/platform/kubernetes/Kubernetes.h"
#include "tests/support/TempDir.h"
#include "tests/transport/ConnectProxy.h"
#include "tests/transport/FakeServer.h"

#include <QTcpSocket>

namespace quorate::platform::kubernetes {

inline const QString kNodes = QStringLiteral("/api/v1/nodes");
/// A look answers after 2.2 s at the latest; the rest is for slow machines.
constexpr Millis kLookMax{6000};
/// No test lasts this long, so what a poll does is independent of the machine's speed.
constexpr Millis kNever = Seconds(3600);
constexpr KubernetesPollTimes kUnhurried{kNever, kNever, kNever, kNever, kNever};

/// A scripted API server and a client of it.
class KubeFixture : public testing::Test {
protected:
    KubeFixture();

    static const test::TestAuthority& authority();
    /// The client, made at the first call from `options`, `user` and `exec`.
    KubeClient& client();
    std::shared_ptr<KubeClient> sharedClient();
    void restart() { m_client.reset(); } ///< with the options as they are now
    /// For a platform or a discovery at the server, with no credentials and no node yet.
    [[nodiscard]] KubernetesOptions platformOptions() const;
    /// A plug-in that gives "run-1", "run-2" …, run without asking.
    void installPlugin();
    Result<QJsonObject> get(const QString& path);

    /// Writes the head of an answer without a length, and a chunk of it.
    static void beginStream(QSslSocket* socket, int status = 200);
    static void sendChunk(QSslSocket* socket, const QByteArray& bytes);
    static void endStream(QSslSocket* socket);

    test::TempDir folder;
    test::FakeServer server;
    KubeUser user;
    KubeClient::Options options;
    KubernetesPollTimes pollTimes = kUnhurried; ///< tests of silence set the real ones

private:
    std::set<QByteArray> m_approved;
    std::shared_ptr<KubeClient> m_client;
};

} // namespace quorate::platform::kubernetes
