// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/Host.h"

#include "app/sandbox/Files.h"
#include "core/base/Version.h"

#include <algorithm>

namespace quorate::sandbox {

namespace {

constexpr qint64 kGigabyte = 1'000'000'000;
// Simulated disks. Source: docs/domain.md (100 GB SSD for MSS nodes); CM appliances have more.
constexpr qint64 kDiskTotalMss = 100 * kGigabyte;
constexpr qint64 kDiskTotalCm = 480 * kGigabyte;
constexpr qint64 kDiskUsed = 38 * kGigabyte;
constexpr qint64 kDiskFull = 64 * 1024; ///< free space under the disk-full fault

} // namespace

Host::Host(Settings given, QString name, const Clock& time)
    : settings(std::move(given))
    , id(std::move(name))
    , clock(time)
    , faults(folder())
    , consensus(settings, id, clock.now())
    , bootId(randomHex(16))
    , startedAt(clock.now())
{}

void Host::save()
{
    if (const Result<void> written =
            writeDurably(folder() + QStringLiteral("/state.json"), record.toJson());
        !written) {
        // A node that cannot persist its state must stop responding.
        qFatal("quorate-sandbox: %s", qPrintable(written.error().message.english()));
    }
}

QString Host::state() const
{
    if (leaveAt) {
        return record.lastEnd == QLatin1String("reboot") ? QStringLiteral("restarting")
                                                         : QStringLiteral("stopped");
    }
    for (const Operation& operation : record.operations) {
        if (!operation.running()) {
            continue;
        }
        if (operation.kind == QLatin1String("upgrade")
            || operation.kind == QLatin1String("install-updates")) {
            return QStringLiteral("updating");
        }
        if (operation.kind == QLatin1String("drain")) {
            return QStringLiteral("draining");
        }
    }
    if (starting) {
        return QStringLiteral("starting");
    }
    if (record.verification == QLatin1String("failed")) {
        return QStringLiteral("not-ready");
    }
    return record.drained ? QStringLiteral("drained") : QStringLiteral("ready");
}

void Host::leave(int code)
{
    record.lastEnd = code == kExitReboot ? QStringLiteral("reboot") : QStringLiteral("shutdown");
    leaveAt = clock.now() + 2 * settings.heartbeat(); // long enough for the peers to hear of it
}

bool Host::isAlone() const
{
    return isMss() && Version::parse(record.version).value_or(Version()).major < 14;
}

qint64 Host::diskTotal() const { return isMss() ? kDiskTotalMss : kDiskTotalCm; }

qint64 Host::diskFree() const
{
    const std::lock_guard lock(mutex);
    if (faults.has(fault::kDiskFull)) {
        return kDiskFull;
    }
    qint64 free = diskTotal() - kDiskUsed;
    for (const auto& [name, package] : record.packages) {
        free -= package.value(QStringLiteral("sizeBytes")).toInteger();
    }
    return std::max<qint64>(0, free);
}

void failOperation(Operation& operation, const QString& code, const QString& detail, TimePoint now)
{
    operation.state = OperationState::Failed;
    operation.endedAt = now;
    operation.message = detail;
    operation.problem =
        problemJson(500, code, detail, QStringLiteral("/api/v1/operations/") + operation.id);
}

std::vector<QJsonObject> valuesOf(const std::map<QString, QJsonObject>& map)
{
    std::vector<QJsonObject> values;
    for (const auto& [id, object] : map) {
        values.push_back(object);
    }
    return values;
}

tl::unexpected<Error> refuse(int status, const char* code, const QString& detail)
{
    Error error = makeError(status >= 500 ? ErrorKind::Server : ErrorKind::Conflict,
                            QLatin1String(code), detail);
    error.httpStatus = status;
    return fail(std::move(error));
}

QJsonObject problemJson(int status, const QString& code, const QString& detail,
                        const QString& instance)
{
    QString title = code;
    title.replace(QLatin1Char('-'), QLatin1Char(' '));
    title[0] = title.at(0).toUpper();
    return {{QStringLiteral("type"), QStringLiteral("urn:quorate:problem:") + code},
            {QStringLiteral("title"), title},
            {QStringLiteral("status"), status},
            {QStringLiteral("detail"), detail},
            {QStringLiteral("code"), code},
            {QStringLiteral("instance"), instance}};
}

} // namespace quorate::sandbox
