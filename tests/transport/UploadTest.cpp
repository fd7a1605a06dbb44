// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/base/Clock.h"
#include "core/platform/nodeadmin/Upload.h"
#include "tests/support/TempDir.h"
#include "tests/transport/FakeServer.h"
#include "tests/unit/nodeadmin/SampleAnswers.h"

namespace quorate::platform::nodeadmin {
namespace {

using test::FakeRequest;
using test::FakeServer;

/// A node that keeps what arrives, and a file of 97 bytes for it.
class Upload : public testing::Test {
protected:
    Upload()
    {
        for (int at = 0; at < 97; ++at) {
            bytes.append(static_cast<char>(at * 31));
        }
        package.path = folder.write(QStringLiteral("file"), bytes);
        package.sizeBytes = bytes.size();
        server.onRequest([this](const FakeRequest& request, QSslSocket* socket) {
            if (!interfere || !interfere(request, socket)) {
                serve(request, socket);
            }
        });
        net::TrustPolicy trust;
        trust.authorities = {authority.certificate()};
        const auto credentials = std::make_shared<const Credentials>(
            Credentials{QStringLiteral("u"), std::make_shared<const Secret>("pw")});
        ClusterFileNode entry;
        entry.address = server.url({});
        node = std::make_shared<NodeClient>(
            entry, std::make_shared<net::HttpClient>(trust, std::make_shared<SystemClock>()),
            [credentials] { return credentials; }, net::HttpLimits());
    }

    void serve(const FakeRequest& request, QSslSocket* socket)
    {
        if (request.path.endsWith("/session")) {
            FakeServer::answer(socket, 200, sample::kSession);
        } else if (request.method == "POST") {
            FakeServer::answer(socket, 201, {}, "Location: " + location + "\r\n");
        } else if (request.path != "/files/1") {
            FakeServer::answer(socket, 404, {});
        } else if (request.method == "HEAD") {
            tellOffset(socket);
        } else if (request.headers.value("upload-offset").toLongLong() != stored.size()) {
            FakeServer::answer(socket, 409, R"({"code":"offset-mismatch"})");
        } else {
            append(request, socket);
        }
    }
    void append(const FakeRequest& request, QSslSocket* socket)
    {
        EXPECT_EQ(request.headers.value("content-type"), "application/offset+octet-stream");
        EXPECT_LE(request.body.size(), options.pieceBytes);
        stored += request.body;
        if (!cuts.isEmpty() && stored.size() >= cuts.first()) {
            stored.truncate(cuts.takeFirst());
            socket->abort();
            return;
        }
        isVerified = stored.size() == bytes.size();
        tellOffset(socket);
    }
    void tellOffset(QSslSocket* socket) const
    {
        FakeServer::answer(socket, 200, {},
                           "Upload-Offset: " + QByteArray::number(stored.size()) + "\r\n"
                               + (isVerified ? "Quorate-Package: p-1\r\n" : ""));
    }
    Result<PackageId> run(const std::stop_token& stop = {})
    {
        return test::waitFor(uploadPackage(node, package, options, stop), Seconds(20));
    }
    QString refusal()
    {
        const auto result = run();
        return result ? QString() : result.error().code;
    }
    [[nodiscard]] qint64 count(const QByteArray& method) const
    {
        return std::ranges::count(server.requests(), method, &FakeRequest::method);
    }

    test::TempDir folder;
    QByteArray bytes;
    Package package;
    UploadOptions options{.retry = {3, Millis(1), Millis(5)}, .pieceBytes = 40};
    QByteArray stored;
    bool isVerified = false;
    QByteArray location = "/files/1";
    QList<qsizetype> cuts; ///< hangs up when so many bytes are stored
    std::function<bool(const FakeRequest&, QSslSocket*)> interfere; ///< true: not served
    test::TestAuthority authority{QStringLiteral("Our CA")};
    FakeServer server{authority.issue()};
    NodeClientPtr node;
};

TEST_F(Upload, ResumesAfterACutAtAnyByte)
{
    for (qsizetype cut = 0; cut <= bytes.size(); ++cut) { // the last: all is there, but unverified
        stored.clear();
        isVerified = false;
        cuts = {cut};
        ASSERT_EQ(run().value_or(PackageId()).value, QStringLiteral("p-1")) << cut;
        ASSERT_EQ(stored, bytes) << cut;
        ASSERT_TRUE(cuts.isEmpty());
    }
}

TEST_F(Upload, AttemptsWithProgressAreNotCounted)
{
    cuts = {5, 10, 15, 20, 25, 30, 35, 40, 45, 50};
    EXPECT_EQ(refusal(), QString());
    EXPECT_EQ(stored, bytes);
}

TEST_F(Upload, SendsOnlyWhatAnEarlierUploadLacks)
{
    stored = bytes.left(50);
    options.resumeUrl = server.url(QStringLiteral("/files/1"));
    QList<qint64> offsets;
    options.onOffset = [&offsets](qint64 offset) { offsets.append(offset); };
    EXPECT_EQ(refusal(), QString());
    EXPECT_EQ(stored, bytes);
    EXPECT_EQ(offsets, QList<qint64>({50, 90, 97}));
}

TEST_F(Upload, StartsAgainOnceIfTheEarlierUploadIsGone)
{
    options.resumeUrl = server.url(QStringLiteral("/files/0"));
    EXPECT_EQ(refusal(), QString());
    EXPECT_EQ(stored, bytes);
    location = "/files/2";
    EXPECT_EQ(refusal(), QStringLiteral("http-404"));
}

TEST_F(Upload, RenewsAnExpiredToken)
{
    bool hasExpired = false;
    interfere = [&](const FakeRequest&, QSslSocket* socket) {
        if (stored.isEmpty() || std::exchange(hasExpired, true)) {
            return false;
        }
        FakeServer::answer(socket, 401, {});
        return true;
    };
    EXPECT_EQ(refusal(), QString());
    EXPECT_EQ(stored, bytes);
    EXPECT_EQ(count("POST"), 3); // two logins and the creation
}

TEST_F(Upload, GivesUpOnANodeThatStalls)
{
    options.pieceLimit = Millis(50);
    interfere = [](const FakeRequest& request, QSslSocket*) { return request.method == "PATCH"; };
    EXPECT_EQ(refusal(), QStringLiteral("answer-timeout"));
    EXPECT_EQ(count("HEAD"), options.retry.attemptsMax);
}

TEST_F(Upload, GivesUpOnANodeThatLosesWhatItGot)
{
    interfere = [this](const FakeRequest& request, QSslSocket* socket) {
        if (request.method != "PATCH" || stored.size() < 80) {
            return false;
        }
        stored.clear();
        tellOffset(socket);
        return true;
    };
    EXPECT_EQ(refusal(), QStringLiteral("connection-cut"));
}

TEST_F(Upload, AnOffsetBeyondTheFileIsRefused)
{
    stored = bytes + '!';
    EXPECT_EQ(refusal(), QStringLiteral("bad-offset"));
}

TEST_F(Upload, AFileThatShrinksIsNotSentFurther)
{
    options.onOffset = [this](qint64) { QFile::resize(package.path, 10); };
    EXPECT_EQ(refusal(), QStringLiteral("package-not-readable"));
    EXPECT_EQ(count("PATCH"), 0);
}

TEST_F(Upload, StopEndsItAtOnce)
{
    std::stop_source stop;
    interfere = [&stop](const FakeRequest& request, QSslSocket*) {
        return request.method == "PATCH" && stop.request_stop();
    };
    const auto result = run(stop.get_token());
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().kind, ErrorKind::Cancelled);
}

TEST_F(Upload, LocationOnAnotherServerIsRefused)
{
    const FakeServer other(authority.issue());
    location = other.url(QStringLiteral("/files/1")).toEncoded();
    EXPECT_EQ(refusal(), QStringLiteral("foreign-location"));
    EXPECT_EQ(other.connections(), 0);
}

} // namespace
} // namespace quorate::platform::nodeadmin
