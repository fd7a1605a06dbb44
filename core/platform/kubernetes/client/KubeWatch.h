// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Retry.h"
#include "core/platform/kubernetes/client/KubeClient.h"
#include "core/platform/kubernetes/client/WatchLines.h"

#include <QHash>
#include <QList>

namespace quorate::platform::kubernetes {

enum class KubeChange { Added, Modified, Deleted };

/// One change. A deletion that happened while we were not watching carries only the key.
struct KubeEvent {
    KubeChange change = KubeChange::Added;
    QString nameSpace;
    QString name;
    QString uid;
    QJsonObject object;
};

/// Tracks one kind of object on one API server: lists (in pages), then watches with bookmarks.
/// After a disconnect or an idle timeout it resumes where it left off. After a 410 it lists again
/// and reports only the differences. It retries forever; `staleSince` tells when contact was lost.
///
/// Events may be late: an API server that has lost etcd quorum keeps the watch open but sends
/// nothing. The server's health is checked elsewhere (readyz).
class KubeWatch final : public QObject {
    Q_OBJECT
public:
    struct Options {
        QString path; ///< of the collection: "/api/v1/nodes"
        KubeListOptions list;
        Millis silenceMax{90'000};   ///< the server sends a bookmark every minute
        Millis watchAfter{0};        ///< pause after a list; no change is lost, it only comes later
        Millis serverLimit{300'000}; ///< how long we ask the server to keep one watch open
        RetryPolicy retry{0, Millis(500), Millis(30'000)}; ///< backoff as in client-go's reflector
        Scheduler scheduler = timerScheduler();
    };
    KubeWatch(std::shared_ptr<KubeClient> client, Options options, QObject* parent = nullptr);
    ~KubeWatch() override;

    void start();
    /// Call when the server is unresponsive: marks the watch stale at once and reconnects.
    void suspect(const Error& why);

    [[nodiscard]] bool isSynced() const { return m_synced; }
    /// The time of the last contact; nullopt unless contact is lost.
    [[nodiscard]] std::optional<TimePoint> staleSince() const { return m_staleSince; }
    [[nodiscard]] const QString& resourceVersion() const { return m_version; }

Q_SIGNALS:
    /// Events in server order. During a list: new or changed objects, page by page.
    void changed(QList<quorate::platform::kubernetes::KubeEvent> events);
    /// The list is complete; objects missing from it have been reported as deleted.
    void synced();
    /// Contact was lost at `since`. Emitted again after each failed attempt.
    void stale(quorate::Error error, quorate::TimePoint since);
    /// Contact is restored.
    void fresh();

private:
    struct Known {
        QString uid;
        QString version;
        int round = 0;
    };
    using Key = std::pair<QString, QString>; ///< namespace, name

    void openList();
    void takePage(const QJsonObject& page);
    void listEnded(const Result<KubeListEnd>& result);
    void openWatch();
    [[nodiscard]] KubeRequest watchRequest() const;
    [[nodiscard]] Result<void> takePart(const QByteArray& part);
    void decodePending();
    void takeLines(int run, const Result<std::vector<WatchLine>>& lines);
    void watchEnded(const Result<KubeAnswer>& result);
    void lineRefused(const KubeStatus& status);
    void lost(const Error& error);
    void inTouch();
    void again(void (KubeWatch::*next)(), Millis atLeast = Millis(0));
    void after(Millis pause, void (KubeWatch::*next)());
    void breakOff();
    void note(KubeChange change, const QJsonObject& object, QList<KubeEvent>& events);
    void publish(QList<KubeEvent> events);

    std::shared_ptr<KubeClient> m_client;
    Options m_options;
    std::stop_source m_stop; ///< stops the current connection
    QHash<Key, Known> m_known;
    WatchLines m_lines; ///< lines not yet decoded
    bool m_decoding = false;
    std::optional<Result<KubeAnswer>> m_ended; ///< held back until all lines are processed
    QString m_version;
    TimePoint m_heardAt;
    std::optional<TimePoint> m_staleSince;
    int m_round = 0; ///< counts lists; objects last seen in an older round are gone
    int m_run = 0;   ///< counts connections; data from older ones is dropped
    int m_failures = 0;
    bool m_heardLine = false;
    bool m_synced = false;
};

} // namespace quorate::platform::kubernetes
