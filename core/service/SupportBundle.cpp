// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/SupportBundle.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/log/LogFile.h"
#include "core/log/Redact.h"
#include "core/os/Os.h"
#include "core/quorum/Quorum.h"
#include "core/report/Zip.h"
#include "core/ssh/Program.h"
#include "core/store/Store.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QSettings>
#include <QSysInfo>

#include <curl/curl.h>
#include <openssl/crypto.h>

namespace quorate::service {
namespace {

constexpr qint64 kBundledLogBytesMax = 100LL * 1024 * 1024; ///< the bundle is packed in memory
constexpr int kSshVersionMs = 3000;

constexpr auto kBundleReadme = R"(Quorate support bundle

versions.txt    The versions of Quorate, its libraries, ssh and the operating system.
settings.json   The window's settings, the alert settings and the connected clusters.
*.log           Requests, SSH commands, quorum checks, runs and errors. Times are in UTC.
*-polls.log     Routine read-only requests and commands.

Passwords, tokens, keys, job output, the webhook's path and the alert command's arguments are
left out.
Host names, addresses, user names and error messages from your nodes are included, so read
the files before you share them.
)";

QString sshVersion()
{
    QProcess ssh;
    ssh.setProcessChannelMode(QProcess::MergedChannels);
    ssh.start(ssh::program(), {QStringLiteral("-V")});
    return ssh.waitForFinished(kSshVersionMs) ? QString::fromUtf8(ssh.readLine()).trimmed()
                                              : ssh.errorString();
}

QByteArray bundledVersions(TimePoint now)
{
    return QStringLiteral("Created: %1\nQuorate: %2\nQt: %3\nOpenSSL: %4\nlibcurl: %5\nssh: %6\n"
                          "System: %7, %8 %9, %10\n")
        .arg(toIso(now), QCoreApplication::applicationVersion(), QLatin1String(qVersion()),
             QLatin1String(OpenSSL_version(OPENSSL_VERSION)), QLatin1String(curl_version()),
             sshVersion(), QSysInfo::prettyProductName(), QSysInfo::kernelType(),
             QSysInfo::kernelVersion(), QSysInfo::currentCpuArchitecture())
        .toUtf8();
}

/// Only the scheme, host and port, because any other part may be a secret.
QString addressWithoutPath(const QString& address)
{
    return QUrl(address).toString(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery
                                  | QUrl::RemoveFragment);
}

/// Values are included only if they are known to be harmless.
QJsonObject bundledWindowSettings(const QString& path)
{
    static const QStringList harmless{QStringLiteral("language"), QStringLiteral("theme"),
                                      QStringLiteral("usageNameless")};
    QJsonObject all;
    if (!QFileInfo(path).isFile()) {
        return all;
    }
    const QSettings settings(path, QSettings::IniFormat);
    for (const QString& key : settings.childKeys()) {
        const QString value = settings.value(key).toString();
        all[key] = harmless.contains(key)                  ? value
                   : key == QLatin1String("usageDatabase") ? addressWithoutPath(value)
                                                           : QStringLiteral("[redacted]");
    }
    return all;
}

QJsonObject bundledAlertSettings(store::Store& store)
{
    const auto read = [&store](const char* name) {
        return store.setting(QLatin1String("alerts/") + QLatin1String(name), {})
            .value_or(QString());
    };
    return {{QStringLiteral("notification"), read("notification") != QLatin1String("no")},
            {QStringLiteral("sound"), read("sound") == QLatin1String("yes")},
            {QStringLiteral("program"),
             log::redacted(QProcess::splitCommand(read("command")).value(0))},
            {QStringLiteral("webhook"), addressWithoutPath(read("webhook"))}};
}

/// Any argument of a command may be a password, and only a command has several words.
QString bundledSetting(const QString& name, const QString& value)
{
    const QStringList words = value.simplified().split(u' ');
    const QString shown = words.first().contains(u'=') ? u"…"_s : words.first() + u" …"_s;
    return log::redacted(name + u'=' + (words.size() > 1 ? shown : value));
}

QJsonObject bundledCluster(const store::ClusterProfile& profile)
{
    const ClusterFile& file = profile.file;
    QJsonObject nodes;
    QJsonArray settings;
    for (const ClusterFileNode& node : file.nodes) {
        nodes[node.id.value] = addressWithoutPath(node.address.toString());
        for (const auto& [name, value] : node.settings) {
            settings.append(QString(node.id.value + u':' + bundledSetting(name, value)));
        }
    }
    for (const auto& [name, value] : file.settings) {
        settings.append(bundledSetting(name, value));
    }
    return {{QStringLiteral("id"), profile.id.value},
            {QStringLiteral("name"), file.name},
            {QStringLiteral("system"), toString(file.system)},
            {QStringLiteral("platform"), file.platform},
            {QStringLiteral("environment"), toString(file.environment)},
            {QStringLiteral("practice"), file.practice.has_value()},
            {QStringLiteral("ownAuthority"), !file.caPem.isEmpty()},
            {QStringLiteral("server"), addressWithoutPath(profile.server)},
            {QStringLiteral("user"), profile.user},
            {QStringLiteral("readOnly"), profile.readOnly},
            {QStringLiteral("reserve"), quorum::Policy{}.reserve}, // only a plan has another
            {QStringLiteral("leaseNamespace"), profile.leaseNamespace},
            {QStringLiteral("nodes"), nodes},
            {QStringLiteral("settings"), settings}};
}

Result<void> addStoredSettings(QJsonObject& all, const QString& path, const Clock& clock)
{
    if (!QFileInfo(path).isFile()) { // opening it would create it
        return fail(ErrorKind::NotFound, QStringLiteral("store-unavailable"),
                    QStringLiteral("The store %1 does not exist").arg(path));
    }
    const auto opened = store::Store::open(path, clock);
    if (!opened) {
        return fail(opened.error());
    }
    all[QStringLiteral("alerts")] = bundledAlertSettings(**opened);
    return (*opened)->clusters().profiles().map([&all](const auto& profiles) {
        QJsonArray clusters;
        for (const store::ClusterProfile& profile : profiles) {
            clusters.append(bundledCluster(profile));
        }
        all[QStringLiteral("clusters")] = clusters;
    });
}

/// The logs of earlier releases quote the output of failed jobs.
QByteArray withoutJobOutput(const QByteArray& lines)
{
    static const QRegularExpression quoted(QStringLiteral(R"((Last\soutput:\s)(?!\[redacted]).*)"));
    return QString::fromUtf8(lines).replace(quoted, QStringLiteral("\\1[redacted]")).toUtf8();
}

/// Adds the newest logs that fit, and returns why the others are missing.
QStringList addLogs(std::vector<report::detail::ZipEntry>& entries, const QString& home)
{
    QStringList problems;
    qint64 room = kBundledLogBytesMax;
    const QFileInfoList files = QDir(log::folderOf(home))
                                    .entryInfoList({QStringLiteral("quorate*.log")},
                                                   QDir::Files | QDir::NoSymLinks, QDir::Time);
    for (const QFileInfo& file : files) {
        if (const auto content = readPlainFile(file.filePath(), room)) {
            room -= content->size();
            entries.push_back({file.fileName(), withoutJobOutput(*content)});
        } else {
            problems.append(content.error().message.english());
        }
    }
    return problems;
}

} // namespace

QString supportBundleName(TimePoint now)
{
    return QStringLiteral("quorate-support-%1.zip")
        .arg(QDateTime::fromMSecsSinceEpoch(now.time_since_epoch().count())
                 .toUTC()
                 .toString(QStringLiteral("yyyyMMdd-HHmmss")));
}

Result<QStringList> writeSupportBundle(const QString& home, const QString& path, const Clock& clock)
{
    const QDir folder(home);
    std::vector<report::detail::ZipEntry> entries;
    QStringList problems = addLogs(entries, home);
    QJsonObject settings{{QStringLiteral("window"),
                          bundledWindowSettings(folder.filePath(QStringLiteral("window.ini")))}};
    if (const auto added =
            addStoredSettings(settings, folder.filePath(QLatin1String(store::kStoreName)), clock);
        !added) {
        problems.append(describe(added.error()).english());
    }
    QByteArray readme = kBundleReadme;
    for (const QString& problem : std::as_const(problems)) {
        readme += "\nNot included: " + log::redacted(problem).toUtf8() + '\n';
    }
    entries.insert(entries.begin(),
                   {{QStringLiteral("readme.txt"), readme},
                    {QStringLiteral("versions.txt"), bundledVersions(clock.now())},
                    {QStringLiteral("settings.json"), QJsonDocument(settings).toJson()}});
    const auto saved =
        report::detail::packZip(entries, clock.now()).and_then([&path](const QByteArray& bytes) {
            return saveFile(path, bytes);
        });
    if (!saved) {
        return fail(saved.error());
    }
    (void)os::makePrivate(path); // not every file system can do that
    QStringList names;
    for (const report::detail::ZipEntry& entry : entries) {
        names.append(entry.name);
    }
    return names;
}

} // namespace quorate::service
