// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Retry.h"
#include "core/base/Secret.h"
#include "core/net/TrustStore.h"

#include <QObject>
#include <QUrl>

#include <thread>

namespace quorate::net {

/// A server to upload the file to (tus 1.0).
struct UploadTarget {
    QString id;     ///< the caller's name for it
    QUrl createUrl; ///< a POST here creates an upload
    QUrl resumeUrl; ///< if set, an earlier upload to resume
    std::shared_ptr<const Secret> bearer;
    QString idempotencyKey; ///< for the creation request
};

struct UploadProgress {
    QString id;
    qint64 bytesDone = 0; ///< received by the server, or in flight
    qint64 bytesTotal = 0;
    double bytesPerSecond = 0; ///< over the last 2 s
    enum class Phase { Waiting, Sending, Verifying } phase = Phase::Waiting;
};

struct UploadOutcome {
    QString id;
    std::optional<Error> error;
    QUrl url;             ///< for resuming; empty if no upload was created
    QByteArray packageId; ///< "Quorate-Package" header of the last response
    qint64 bytesSent = 0; ///< by this upload, including resent bytes
};

struct UploadReport {
    std::vector<UploadOutcome> outcomes; ///< in the order of the targets
    qint64 bytesRead = 0;                ///< from the file, by all readers together
};

struct UploadOptions {
    QString path;
    qint64 sizeBytes = 0; ///< a different size on disk fails with "package-changed"
    QByteArray metadata;  ///< the Upload-Metadata header, in tus format
    std::vector<UploadTarget> targets;
    TrustPolicy trust;
    TimePoint now;             ///< for validating certificates
    RetryPolicy retry;         ///< counts consecutive attempts without progress
    Millis connectLimit{5000}; ///< docs/limits.md
    Millis stallLimit{30'000}; ///< maximum time without progress
    Millis verifyLimit{
        600'000};         ///< the server's final check; a System Upgrade Controller step's limit
    Millis patience{500}; ///< wait for a slow sender, plus 5 % of elapsed time; see below
    int slots = 24;       ///< buffers in the shared window: 24 MiB, below the 64 MB budget
    qint64 slotBytes = 1024 * 1024;
    std::function<void(const UploadProgress&)> listener; ///< on the thread that called start
};

/// Sends one file to many servers in parallel, reading it once. Runs libcurl on its own thread.
///
/// The file passes through a window: a ring of `slots` buffers shared by all senders. A sender that
/// needs the next buffer waits while another still needs the oldest one or has not started. The
/// total wait for each slow sender is limited to `patience` plus 5 % of the elapsed time. After
/// that it is left behind and reads the file itself, most likely from the page cache. So a slow
/// server never holds up fast ones, and equally fast ones share a single read.
///
/// After a broken connection, the upload resumes at whatever byte offset the server reports.
class BulkUpload final : public QObject {
    Q_OBJECT
public:
    explicit BulkUpload(QObject* parent = nullptr);
    /// Cancels the upload and joins the thread (about 100 ms at most).
    ~BulkUpload() override;

    /// Call once. Returns an outcome per target. Fails as a whole only if the file is unusable or
    /// the upload is cancelled.
    [[nodiscard]] Async<UploadReport> start(UploadOptions options, std::stop_token stop);

private:
    Resolver<UploadReport> m_out;
    std::jthread m_thread;
    std::stop_source m_stop;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace quorate::net
