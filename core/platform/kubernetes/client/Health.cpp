// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/Health.h"

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

constexpr int kChecksMax = 500; ///< our own bound; a 1.33 server has about 60

} // namespace

std::optional<bool> HealthReport::etcd() const
{
    std::optional<bool> out;
    for (const HealthCheck& check : checks) {
        if (check.name == QLatin1String("etcd") || check.name == QLatin1String("etcd-readiness")) {
            out = out.value_or(true) && check.ok;
        }
    }
    return out;
}

QStringList HealthReport::failed() const
{
    QStringList names;
    for (const HealthCheck& check : checks) {
        if (!check.ok) {
            names.append(check.name);
        }
    }
    return names;
}

bool HealthReport::isStarting() const
{
    const QStringList names = failed();
    return !ok && !names.isEmpty() && std::ranges::all_of(names, [](const QString& name) {
        return name.startsWith(QLatin1String("poststarthook/"))
               || name == QLatin1String("informer-sync");
    });
}

bool HealthReport::isShuttingDown() const { return failed().contains(QLatin1String("shutdown")); }

HealthReport readHealth(int status, const QByteArray& body)
{
    HealthReport report;
    report.ok = status == 200;
    for (const QByteArray& raw : body.split('\n')) {
        const QByteArray line = raw.trimmed();
        if (report.checks.size() >= kChecksMax) {
            break;
        }
        if (!line.startsWith("[+]") && !line.startsWith("[-]")) {
            continue;
        }
        const QString text = QString::fromUtf8(line.mid(3).left(kTextMax));
        const auto space = text.indexOf(QLatin1Char(' '));
        HealthCheck check;
        check.name = text.left(space);
        check.ok = line.startsWith("[+]");
        check.text = space < 0 ? QString() : text.mid(space + 1);
        report.checks.push_back(std::move(check));
    }
    return report;
}

} // namespace quorate::platform::kubernetes
