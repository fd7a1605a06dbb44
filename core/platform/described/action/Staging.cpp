// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/action/Staging.h"

#include "core/base/HostOutput.h"
#include "core/base/Retry.h"
#include "core/base/ShellQuote.h"
#include "core/domain/BackupPackage.h"
#include "core/platform/described/host/Substitution.h"
#include "core/ssh/Diagnosis.h"

namespace quorate::platform::described {
namespace {

using Phase = StagingProgress::Phase;
using Staged = std::vector<StagedPackage>;

constexpr RetryPolicy kUploadRetry{
    .attemptsMax = 4, .delayFirst = Seconds(1), .delayMax = Seconds(8)};
constexpr Millis kReportInterval{250};
constexpr int kKeptDays = 30; ///< then a node's old packages and jobs are deleted

Variables packageVariables(const Hosts& hosts, const NodeId& node, const Package& package)
{
    const QString folder = stagingFolder(package.sha256);
    Variables variables = hosts.variables(node);
    variables.try_emplace(QStringLiteral("package_name"), package.files.front().name);
    variables[QStringLiteral("package_dir")] = folder;
    variables[QStringLiteral("package")] = folder + u'/' + package.files.front().name;
    variables.try_emplace(QStringLiteral("target_version"), package.manifest.version.toString());
    return variables;
}

/// A backup is no package of the system's. The action "check-backup" checks it instead.
systems::PackageRules rulesFor(const Hosts& hosts, const Package& package)
{
    const systems::Definition& definition = *hosts.definition();
    if (!isBackupPackage(package.manifest.name)) {
        return definition.package;
    }
    const auto found = definition.actions.find(QStringLiteral("check-backup"));
    return {.check = found == definition.actions.end() ? QString() : found->second.check.text};
}

/// The upload to one node, one file after another.
class NodeUpload final : public QObject {
public:
    NodeUpload(Hosts& hosts, Package package, const NodeId& node, StagingListener listener,
               std::stop_token stop)
        : QObject(&hosts)
        , m_hosts(hosts)
        , m_package(std::move(package))
        , m_listener(std::move(listener))
        , m_stop(std::move(stop))
        , m_progress{.node = node, .bytesTotal = m_package.sizeBytes, .error = {}}
    {}

    [[nodiscard]] Async<StagedPackage> start()
    {
        report(Phase::Waiting);
        sendFile();
        return m_out.future();
    }

private:
    [[nodiscard]] bool isBackup() const { return isBackupPackage(m_package.manifest.name); }

    [[nodiscard]] StagedPackage staged() const
    {
        return {m_package.id(),      m_package.manifest.name, m_package.manifest.version,
                m_package.sizeBytes, m_package.sha256,        true};
    }

    [[nodiscard]] QByteArray script() const
    {
        const QString folder = stagingFolder(m_package.sha256);
        const VendorFile& file = m_package.files[m_index];
        QByteArray code = nodeScript()
                          + assignments(packageVariables(m_hosts, m_progress.node, m_package))
                          + (isBackup() ? "mkdir -p \"$QUORATE_DIR/packages\"\numask 077\n" : "")
                          + "q_receive " + shellQuote(folder) + ' ' + shellQuote(file.name) + ' '
                          + QByteArray::number(file.sizeBytes) + ' ' + file.sha256.toHex();
        if (m_index + 1 < m_package.files.size()) {
            return code;
        }
        QByteArray listing;
        for (const VendorFile& each : m_package.files) {
            listing += each.sha256.toHex() + "  " + each.name.toUtf8() + '\n';
        }
        const systems::PackageRules rules = rulesFor(m_hosts, m_package);
        return code + " && q_seal " + shellQuote(listing.chopped(1)) + ' '
               + shellQuote(stagedRecord(staged(), m_hosts.definition()->id)) + ' '
               + shellQuote(rules.check) + ' ' + shellQuote(rules.verify) + ' '
               + QByteArray::number(kKeptDays) + ' '
               + QByteArray::number(
                   qint64{std::chrono::floor<Seconds>(m_hosts.now()).time_since_epoch().count()});
    }

    void sendFile()
    {
        const auto attempt = [self = QPointer(this)] {
            const auto route = self ? self->m_hosts.transfer(self->m_progress.node, self->m_stop)
                                    : fail(cancelledError());
            if (!route) {
                return ready<ssh::Output>(fail(route.error()));
            }
            const QString& path = self->m_package.files[self->m_index].path;
            return self->m_hosts.withLog(
                self->m_progress.node, {.as = QLatin1String("upload ") + path, .readsOnly = false},
                ssh::upload(*route, self->script(), path,
                            [self](qint64 position) { self->advance(position); }));
        };
        deliver(retry(kUploadRetry, attempt, m_stop), this,
                [this](const Result<ssh::Output>& output) { onSent(output); });
    }

    void onSent(const Result<ssh::Output>& output)
    {
        if (!output) {
            finish(fail(output.error()));
        } else if (output->status != 0 && isBackup()) {
            finish(fail(ErrorKind::Precondition, QStringLiteral("backup-refused"),
                        Text::tr("%1 cannot use this backup: %2")
                            .arg(m_progress.node.value, hostOutput(ssh::failureExcerpt(
                                                            QString::fromUtf8(output->text), 1))),
                        Text::tr("Correct this, or choose another backup")));
        } else if (output->status != 0) {
            const QString said = ssh::failureExcerpt(QString::fromUtf8(output->text), 3);
            finish(fail(
                ErrorKind::Conflict, QStringLiteral("package-refused"),
                Text::tr("The package was not staged on %1: %2")
                    .arg(m_progress.node.value,
                         said.isEmpty()
                             ? Text::tr("it failed the package check in the system definition")
                             : hostOutput(said)),
                Text::tr(
                    "If a dependency is missing, add its file to the package. Otherwise, check the "
                    "file and the free disk space on the node. Then stage the package again")));
        } else if (m_index + 1 < m_package.files.size()) {
            m_bytesBefore += m_package.files[m_index++].sizeBytes;
            sendFile();
        } else {
            m_progress.bytesDone = m_progress.bytesTotal;
            finish(staged());
        }
    }

    void advance(qint64 position)
    {
        const qint64 done = m_bytesBefore + position;
        const Millis since = m_hosts.now() - m_reportedAt;
        if (since < kReportInterval && done < m_progress.bytesTotal) {
            return;
        }
        if (m_progress.phase == Phase::Sending && since > Millis(0)) {
            m_progress.bytesPerSecond = double(std::max<qint64>(done - m_progress.bytesDone, 0))
                                        / std::chrono::duration<double>(since).count();
        }
        m_progress.bytesDone = done;
        report(done < m_progress.bytesTotal ? Phase::Sending : Phase::Verifying);
    }

    void report(Phase phase)
    {
        m_progress.phase = phase;
        m_reportedAt = m_hosts.now();
        if (m_listener) {
            m_listener(m_progress);
        }
    }

    void finish(const Result<StagedPackage>& result)
    {
        m_progress.error = result ? std::nullopt : std::optional(result.error());
        report(result ? Phase::Done : Phase::Failed);
        deleteLater();
        m_out.resolve(result);
    }

    Hosts& m_hosts;
    Package m_package;
    StagingListener m_listener;
    std::stop_token m_stop;
    StagingProgress m_progress;
    TimePoint m_reportedAt;
    std::size_t m_index = 0;
    qint64 m_bytesBefore = 0; ///< of the files that are complete
    Resolver<StagedPackage> m_out;
};

/// Runs `package.accept`. A node that cannot be reached is left to the upload, which retries.
Async<bool> acceptedByAll(Hosts& hosts, const Package& package, const std::vector<NodeId>& nodes,
                          const std::stop_token& stop)
{
    const QString script = rulesFor(hosts, package).accept;
    if (script.isEmpty()) {
        return ready<bool>(true);
    }
    std::vector<Async<ssh::Output>> answers;
    answers.reserve(nodes.size());
    for (const NodeId& node : nodes) {
        answers.push_back(andThen(hosts.discovered(node), [=, &hosts](const systems::Findings&) {
            return hosts.runWith(node, QLatin1String("set -e\n") + script,
                                 packageVariables(hosts, node, package), kRequestTimeout, stop,
                                 {QStringLiteral("package.accept")});
        }));
    }
    return hosts.thenAll<bool>(
        std::move(answers),
        [nodes](const std::vector<Result<ssh::Output>>& results) -> Result<bool> {
            for (std::size_t at = 0; at < results.size(); ++at) {
                if (results[at] && results[at]->status != 0) {
                    return fail(
                        ErrorKind::Validation, QStringLiteral("package-refused"),
                        Text::tr("Nothing was uploaded, because %1 cannot use this package: %2")
                            .arg(nodes[at].value, hostOutput(ssh::failureExcerpt(
                                                      QString::fromUtf8(results[at]->text), 3))),
                        Text::tr("Choose another package"));
                }
            }
            return true;
        });
}

Async<Staged> uploadToAll(Hosts& hosts, const Package& package, const std::vector<NodeId>& nodes,
                          const StagingListener& listener, const std::stop_token& stop)
{
    std::vector<Async<StagedPackage>> uploads;
    uploads.reserve(nodes.size());
    for (const NodeId& node : nodes) {
        uploads.push_back((new NodeUpload(hosts, package, node, listener, stop))->start());
    }
    return hosts.thenAll<Staged>(
        std::move(uploads),
        [](const std::vector<Result<StagedPackage>>& results) -> Result<Staged> {
            Staged staged;
            for (const Result<StagedPackage>& result : results) {
                if (!result) {
                    return fail(result.error());
                }
                staged.push_back(*result);
            }
            return staged;
        });
}

} // namespace

Async<std::vector<StagedPackage>> stageFiles(Hosts& hosts, const Package& package,
                                             const std::vector<NodeId>& nodes,
                                             const StagingListener& listener,
                                             const std::stop_token& stop)
{
    if (!hosts.keepsShell() || package.files.empty()) {
        return ready<Staged>(
            fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                 Text::tr("Packages cannot be uploaded to the nodes of this system"),
                 Text::tr("Copy the file to the nodes with the vendor's tools")));
    }
    return andThen(acceptedByAll(hosts, package, nodes, stop), [=, &hosts](bool) {
        return uploadToAll(hosts, package, nodes, listener, stop);
    });
}

} // namespace quorate::platform::described
