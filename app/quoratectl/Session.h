// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/Progress.h"
#include "core/service/Services.h"
#include "core/service/work/WorkOrder.h"

#include <QObject>

#include <functional>

namespace quorate::ctl {

/// With --password-stdin: the first line of standard input; otherwise null.
[[nodiscard]] Result<std::shared_ptr<Secret>> readPassword(const Arguments& arguments);

/// "--kubeconfig, --context": the options that identify a cluster by its access data.
QString accessOptions();

/// Queries every node, and waits for a list of nodes that takes longer than one poll.
[[nodiscard]] Async<service::StatusPtr> freshStatus(service::ClusterService& cluster);

/// A running command: its arguments, services and exit code. Lives as long as the process.
class Session final : public QObject {
    Q_OBJECT
public:
    Session(Arguments arguments, service::Services& services);

    [[nodiscard]] const Arguments& arguments() const { return m_arguments; }
    [[nodiscard]] service::Services& services() { return m_services; }
    [[nodiscard]] TimePoint now() const { return m_services.clock().now(); }

    /// Calls `use` with the cluster given by --cluster, connecting if necessary, or ends with an
    /// error. Defaults to the only known cluster. The first call may hand over to `routeToTask`.
    void withCluster(std::function<void(service::ClusterService&)> use);
    /// Like withCluster(), but queries every node first.
    void withFreshStatus(std::function<void(service::ClusterService&, service::StatusPtr)> use);
    /// Looks up a known cluster. Nullopt if none matches; a Validation error if several do.
    [[nodiscard]] Result<std::optional<store::ClusterProfile>> known(const QString& reference);
    /// The cluster named on the command line, or nullopt. Does not contact it.
    [[nodiscard]] Result<std::optional<ClusterId>> namedCluster();
    /// Connects to `reference`, a cluster file or an address. If it is empty, uses the access
    /// options on the command line.
    void connectReference(const QString& reference, std::function<void(const ClusterId&)> use);
    /// Sends a finished request, and prints what it needs or warns of.
    void connectWith(service::ConnectRequest request, std::function<void(const ClusterId&)> use);
    /// What connecting over SSH has just found.
    [[nodiscard]] const std::vector<service::HostReport>& hostReports() const
    {
        return m_hostReports;
    }
    /// Ends the session with what the outcome needs. Returns false if it needs nothing.
    bool endIfNeedsInput(const service::ConnectOutcome& outcome);
    [[nodiscard]] std::vector<QByteArray> acceptedFingerprints() const;

    [[nodiscard]] Progress& progress() { return m_progress; }
    /// The command leaves a question open, so its success becomes kCouldNotTell.
    void noteDoubt() { m_hasDoubt = true; }
    /// `end` calls it with the error of `endWith`, and exits once it has resolved.
    using LastStep = std::function<Async<bool>(int code, const std::optional<Error>& error)>;
    void setLastStep(LastStep step) { m_lastStep = std::move(step); }
    /// Whoever takes the report raises or resolves the alert of the command's work from then on.
    void setWorkReport(service::WorkReport report) { m_workReport = std::move(report); }
    [[nodiscard]] service::WorkReport takeWorkReport() { return std::exchange(m_workReport, {}); }
    void end(int code);
    /// Prints the error (as JSON with --json) and ends the session.
    void endWith(const Error& error);
    /// Calls `use` with the result, or ends the session with the error.
    template <typename T>
    void whenReady(Async<T> answer, std::function<void(T)> use)
    {
        deliver(std::move(answer), this, [this, use = std::move(use)](Result<T> result) {
            if (result) {
                use(*std::move(result));
            } else {
                endWith(result.error());
            }
        });
    }

private:
    [[nodiscard]] bool wantsConnect() const;
    void connectAccess(const platform::Registration& access,
                       std::function<void(const ClusterId&)> use);
    void reuse(const ClusterId& id, std::function<void(const ClusterId&)> use);
    [[nodiscard]] std::optional<Error> strayOption() const;
    void connectAddress(const QString& address, std::function<void(const ClusterId&)> use);
    void connectFile(const ClusterFile& file, std::function<void(const ClusterId&)> use,
                     std::optional<ClusterId> known = std::nullopt);
    void onOutcome(const service::ConnectOutcome& outcome,
                   const std::function<void(const ClusterId&)>& use);
    void sayCertificates(const service::ConnectOutcome& outcome);

    Arguments m_arguments;
    service::Services& m_services;
    std::optional<ClusterId> m_used; ///< set by `withCluster`
    std::vector<service::HostReport> m_hostReports;
    Progress m_progress{m_arguments.json()};
    LastStep m_lastStep;
    service::WorkReport m_workReport;
    std::optional<Error> m_error;
    bool m_hasDoubt = false;
    bool m_ended = false;
};

} // namespace quorate::ctl
