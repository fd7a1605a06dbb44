// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Log.h"
#include "core/net/BulkUpload.h"
#include "core/net/CurlLoop.h"
#include "core/net/CurlTrust.h"
#include "core/net/FileWindow.h"
#include "core/net/Http.h"

#include <QElapsedTimer>
#include <QNetworkProxy>

#include <deque>

namespace quorate::net {

class UploadTransfer;

/// State shared by all transfers of one upload. Lives on the worker thread.
struct UploadPack {
    const UploadOptions& options;
    FileWindow& window;
    std::shared_ptr<const TlsPolicy> tls; ///< built from options.trust
    void* multi = nullptr;                ///< CURLM
    QElapsedTimer clock;                  ///< for rates and timeouts
    std::vector<std::unique_ptr<UploadTransfer>> transfers;

    [[nodiscard]] qint64 nowMs() const { return clock.elapsed(); }
    /// Whether `who` may evict the oldest buffer now. Leaves behind transfers that have been waited
    /// for too long.
    bool mayMove(const UploadTransfer& who);
    /// Whether `transfer` still needs the oldest buffer.
    [[nodiscard]] bool needsOldest(const UploadTransfer& transfer) const;
    /// Charges the time since the last round to the transfers that hold up others.
    void chargeWaiting(qint64 milliseconds);
};

/// The upload to one target: create it or query its offset, send, retry. A state machine driven by
/// libcurl's messages.
class UploadTransfer {
public:
    UploadTransfer(UploadPack& pack, const UploadTarget& target, QNetworkProxy proxy);
    ~UploadTransfer();
    UploadTransfer(const UploadTransfer&) = delete;
    UploadTransfer& operator=(const UploadTransfer&) = delete;

    void begin();
    void onDone(int curlCode);
    /// Handles timeouts, back-off and unpausing.
    void tick();
    void cancel();

    [[nodiscard]] void* handle() const { return m_handle; }
    [[nodiscard]] bool hasEnded() const
    {
        return m_state == State::Done || m_state == State::Failed;
    }
    [[nodiscard]] bool isSending() const { return m_state == State::Sending; }
    [[nodiscard]] bool isPaused() const { return m_paused; }
    /// Still preparing to send. The start offset is not known yet, but is usually 0.
    [[nodiscard]] bool isBeginning() const
    {
        return !m_hasSent && (m_state == State::Creating || m_state == State::Asking);
    }
    [[nodiscard]] qint64 position() const { return m_position; }
    [[nodiscard]] const UploadOutcome& outcome() const { return m_outcome; }
    [[nodiscard]] UploadProgress progress();

    bool leftBehind = false; ///< the others no longer wait for it
    qint64 waitedForMs = 0;  ///< how long the others have waited for it

private:
    enum class State { Creating, Asking, Sending, Resting, Done, Failed };
    struct Hooks;
    friend struct Hooks;

    void create();
    void ask();
    void sendRest();
    void prepare(const QUrl& url, std::vector<QByteArray> headers);
    void launch(State state);
    void onAnswer(int status);
    void onOffset();
    void onStatusError(int status);
    void tryAgain(Error error);
    void failWith(Error error);
    void finish();
    [[nodiscard]] log::Call call() const; ///< the current request
    [[nodiscard]] qint64 sentNow() const;
    [[nodiscard]] Error curlError(int code) const;
    [[nodiscard]] HttpResponse response(int status) const;

    UploadPack& m_pack;
    const UploadTarget& m_target;
    QNetworkProxy m_proxy;
    CurlTrust m_trust;
    void* m_handle = nullptr; ///< CURL
    CurlHeaders m_headerList;
    State m_state = State::Creating;
    UploadOutcome m_outcome;
    HttpHeaders m_headers;
    qint64 m_headerBytes = 0;
    QByteArray m_body;
    char m_errorText[256] = {}; // CURL_ERROR_SIZE
    qint64 m_start = 0;         ///< offset of the current PATCH
    qint64 m_position = 0;      ///< next byte of the file for libcurl
    qint64 m_offset = 0;        ///< the offset that the server last confirmed
    qint64 m_furthest = 0;      ///< the highest one; only passing it resets the retry count
    bool m_paused = false;
    bool m_fileFailed = false;
    bool m_created = false;
    bool m_hasSent = false;   ///< sending was attempted
    bool m_toldWhole = false; ///< the final empty PATCH was sent
    int m_attempt = 0;
    qint64 m_restUntilMs = 0;
    qint64 m_movedAtMs = 0;
    qint64 m_movedBytes = 0;
    std::deque<std::pair<qint64, qint64>> m_samples; ///< time, bytes: the last 2 s
};

} // namespace quorate::net
