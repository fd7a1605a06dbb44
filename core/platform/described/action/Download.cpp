// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/action/Download.h"

#include "core/base/ShellQuote.h"
#include "core/platform/described/host/PartFile.h"
#include "core/ssh/Diagnosis.h"

#include <QDir>

namespace quorate::platform::described {
namespace {

constexpr qint64 kHeldPartBytes = 1024LL * 1024;
constexpr Millis kHashTimeout = std::chrono::minutes(10);

struct HeldDownload {
    Hosts* hosts = nullptr;
    NodeId node{};
    QByteArray source{}; ///< quoted for the shell
    std::stop_token stop{};
    std::shared_ptr<PartFile> file{};
    Resolver<QString> out{};
    qint64 sizeBytes = 0;
    QString sha256{};
};

void receivePart(const HeldDownload& work)
{
    const QByteArray script = "dd if=\"$QUORATE_DIR\"/" + work.source
                              + " bs=" + QByteArray::number(kHeldPartBytes)
                              + " skip=" + QByteArray::number(work.file->size() / kHeldPartBytes)
                              + " count=1 2>/dev/null";
    deliver(
        work.hosts->run(work.node, script, kRequestTimeout, work.stop), work.hosts,
        [work](const Result<ssh::Output>& part) {
            const auto written = part.and_then(
                [&work](const ssh::Output& of) { return work.file->append(of.text); });
            if (!written) {
                work.out.resolve(fail(written.error()));
            } else if (part->text.size() == kHeldPartBytes && work.file->size() < work.sizeBytes) {
                receivePart(work);
            } else if (work.file->sha256() == work.sha256) {
                work.out.resolve(work.file->commit().map([&work] { return work.sha256; }));
            } else {
                work.out.resolve(
                    fail(ErrorKind::Protocol, QStringLiteral("download-failed"),
                         Text::tr("The SHA-256 checksum of the downloaded file %1 does not match")
                             .arg(work.file->path())));
            }
        });
}

Async<QString> downloadHeld(HeldDownload work)
{
    auto head = work.hosts->run(work.node, "q_send " + work.source + " | head -n 1", kHashTimeout,
                                work.stop);
    return andThen(head, [work = std::move(work)](const ssh::Output& output) mutable {
        const QString said = QString::fromUtf8(output.text);
        const QStringList words = said.section(u'\n', 0, 0).split(u' ');
        if (words.first() != QLatin1String("file")) {
            return ready<QString>(
                fail(ErrorKind::Server, QStringLiteral("download-failed"), ssh::lastLines(said)));
        }
        work.sizeBytes = words.value(1).toLongLong();
        work.sha256 = words.value(2);
        receivePart(work);
        return work.out.future();
    });
}

} // namespace

Async<QString> downloadBackup(Hosts& hosts, const NodeId& node, const QString& name,
                              const QString& path, const std::stop_token& stop)
{
    const auto route = hosts.transfer(node, stop);
    if (!route) {
        return ready<QString>(fail(route.error()));
    }
    QDir().mkpath(QFileInfo(path).path()); // if this fails, so does the download
    const QByteArray source = shellQuote(QLatin1String("backups/") + name);
    return hosts.withLog(
        node, {.as = QLatin1String("download ") + name, .readsOnly = false},
        route->login.isHeld
            ? downloadHeld({&hosts, node, source, stop, std::make_shared<PartFile>(path)})
            : ssh::download(*route, nodeScript() + "q_send " + source, path));
}

} // namespace quorate::platform::described
