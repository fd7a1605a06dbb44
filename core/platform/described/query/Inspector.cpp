// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/query/Inspector.h"

#include "core/base/HostOutput.h"
#include "core/base/VisibleText.h"
#include "core/platform/described/certificate/CertificateCheck.h"
#include "core/platform/described/certificate/FoundCertificates.h"
#include "core/platform/described/host/Discoverer.h"
#include "core/platform/described/host/RunOnce.h"
#include "core/platform/described/host/Secrets.h"
#include "core/platform/described/query/CheckRound.h"
#include "core/procedure/Batches.h"
#include "core/ssh/Diagnosis.h"
#include "core/system/HostChecks.h"
#include "core/system/Library.h"

namespace quorate::platform::described {
namespace {

using procedure::CheckOutcome;
using procedure::CheckResult;
using procedure::Inspection;
using systems::HostCheck;

constexpr Seconds kHostCheckTimeout{60};
constexpr Seconds kUpdatesTimeout{300};
constexpr qsizetype kHostCheckLines = 3; ///< of a check's output
constexpr qsizetype kTaskCheckLines = 60;
constexpr int kTimedOutStatus = 124;                        ///< of timeout(1)
constexpr QLatin1String kNotVerifiedMark("Not verified: "); ///< in an error of a request's `expect`

Inspection uninspected(const NodeId& node, CheckOutcome outcome, const Text& why,
                       const Text& cure = {})
{
    return {.checks = {{QStringLiteral("host"), Text::tr("The host can be checked"),
                        Severity::Error, outcome, node, why, cure}}};
}

CheckResult unverifiedResult(const NodeId& node, const HostCheck& check, const Text& why)
{
    CheckResult result{check.id, check.title, check.severity, CheckOutcome::NotVerified, node,
                       why,      {}};
    if (check.doubt == HostCheck::Doubt::Expected) {
        result.code = procedure::kNeverVerifiable;
    } else if (check.doubt == HostCheck::Doubt::NeedsConsent) {
        result.severity = Severity::Warning;
        result.code = procedure::kNeedsAcceptance;
        result.text = Text::tr("The check \"%1\" cannot be made: %2").arg(check.title, why);
        result.cure = Text::tr("Verify this yourself before you continue");
    }
    return result;
}

void addHostAnswer(Hosts& hosts, const NodeId& node, const HostCheck& check, const Answer& answer,
                   Inspection& out, bool isReport = false)
{
    const auto exited = [&](int status) { return !check.run.isRequest && answer.status == status; };
    if (exited(systems::kNotApplicableStatus)) {
        return;
    }
    const bool isInventory = check.id == systems::kInventoryCheck;
    if (isInventory && answer.ok) {
        out.inventory =
            visibleLines(QString::fromUtf8(answer.text)).split(u'\n', Qt::SkipEmptyParts);
        return;
    }
    const QString said =
        hosts.secrets().hidden(check.run.isRequest ? answer.printed.value_or(QString()).toUtf8()
                                                   : answer.text + answer.error.english().toUtf8());
    CheckResult result{check.id,
                       check.title,
                       check.severity,
                       CheckOutcome::Failed,
                       node,
                       answer.failure.isEmpty() ? hostOutput(
                           isReport ? visibleLines(said.trimmed().section(u'\n', -kTaskCheckLines))
                                    : ssh::lastLines(said, answer.ok ? 1 : kHostCheckLines))
                                                : answer.failure,
                       check.cure};
    if (check.severity == Severity::Warning) {
        result.code = procedure::kNeedsAcceptance;
    }
    if (answer.ok) {
        result.outcome = CheckOutcome::Passed;
        result.cure = {};
    } else if (exited(systems::kNotVerifiedStatus)) {
        result = unverifiedResult(node, check, result.text);
    } else if (exited(systems::kUnknownStatus)) {
        result.outcome = CheckOutcome::Unknown;
        result.text = hostOutput(ssh::lastLines(said));
        result.cure = Text::tr("The check cannot tell without this. Correct it, then try again");
    } else if (const QString why = answer.failure.english(); why.contains(kNotVerifiedMark)) {
        result = unverifiedResult(node, check, why.section(kNotVerifiedMark, 1));
    } else if (exited(kTimedOutStatus) || (!answer.status && !check.run.isRequest)) {
        result.outcome = CheckOutcome::Unknown;
        result.text = Text::join(
            {Text::tr("The check \"%1\" did not finish").arg(check.title), result.text}, ": ");
        result.cure =
            Text::tr("Look for a hung program or file system on the host, then try again");
    } else if (result.text.isEmpty()) {
        result.text = Text::tr("The check \"%1\" failed with status %2")
                          .arg(check.title, answer.status.value_or(0));
    }
    out.checks.push_back(std::move(result));
}

QStringList scriptsOf(const std::vector<HostCheck>& checks)
{
    QStringList scripts;
    for (const HostCheck& check : checks) {
        scripts.append(check.run.text);
    }
    return scripts;
}

HostUpdates updatesIn(Hosts& hosts, const NodeId& node, const Answer& answer)
{
    HostUpdates host =
        parseHostUpdates(node, QString::fromUtf8(hosts.secrets().redacted(answer.text)), answer.ok);
    if (answer.status.value_or(kTimedOutStatus) == kTimedOutStatus) {
        host.problem = Text::tr("The package manager did not finish within %1")
                           .arg(toDurationText(kUpdatesTimeout));
    }
    return host;
}

/// `host` runs the checks of `node`.
Async<Inspection> inspectInShell(Hosts& hosts, const NodeId& host, const NodeId& node,
                                 const std::vector<HostCheck>& checks, const Variables& variables,
                                 const std::stop_token& stop)
{
    return andThen(
        askInRound(hosts, host, {scriptsOf(checks), kHostCheckTimeout}, variables, stop),
        [&hosts, node, checks](PollOutput read) -> Result<Inspection> {
            if (read.answers.empty()) {
                return uninspected(
                    node, CheckOutcome::Unknown, Text::tr("The checks did not finish"),
                    Text::tr("Look for a hung program or file system on the host, then try again"));
            }
            Inspection found;
            for (std::size_t at = 0; at < checks.size(); ++at) {
                addHostAnswer(hosts, node, checks[at], read.answers[QString::number(at)], found);
            }
            return found;
        });
}

/// Turns an error into a result. `outcome` says whether that blocks. If it does not, those of the
/// `checks` that guard against a loss get results of their own.
Async<Inspection> orUninspected(Hosts& hosts, const NodeId& node, const Async<Inspection>& asked,
                                CheckOutcome outcome, const std::vector<HostCheck>& checks = {})
{
    return hosts.then<Inspection>(
        asked, [node, outcome, checks](const Result<Inspection>& found) -> Result<Inspection> {
            if (found || found.error().kind == ErrorKind::Cancelled) {
                return found;
            }
            Inspection none = uninspected(node, outcome, found.error().message, found.error().cure);
            for (const HostCheck& check : checks) {
                if (outcome == CheckOutcome::NotVerified
                    && check.doubt == HostCheck::Doubt::NeedsConsent) {
                    none.checks.push_back(unverifiedResult(node, check, found.error().message));
                }
            }
            return none;
        });
}

Result<Inspection> joinedInspections(const std::vector<Result<Inspection>>& parts)
{
    Inspection whole;
    for (const Result<Inspection>& part : parts) {
        if (!part) {
            return part;
        }
        for (const CheckResult& result : part->checks) {
            if (std::ranges::count(whole.checks, result) == 0) {
                whole.checks.push_back(result);
            }
        }
        whole.inventory = whole.inventory ? whole.inventory : part->inventory;
    }
    return whole;
}

} // namespace

Async<Inspection> Inspector::inspect(procedure::InspectionRequest request, std::stop_token stop)
{
    return m_throttle.run<Inspection>([this, request = std::move(request), stop = std::move(stop)] {
        return inspectNow(request, stop);
    });
}

Async<Inspection> Inspector::inspectNow(const procedure::InspectionRequest& request,
                                        const std::stop_token& stop)
{
    if (request.moment != procedure::InspectionRequest::Moment::Before || !request.only.isEmpty()
        || request.isRepeat) {
        return runDueChecks(request, stop);
    }
    // The configuration on disk may name other certificates than at the last discovery.
    return andThen(m_hosts.discoverer().refresh(request.node),
                   [this, request, stop](bool) { return runDueChecks(request, stop); });
}

Async<std::vector<HostUpdates>> Inspector::updates(const NodeId& node, const QStringList& actions,
                                                   const Variables& variables)
{
    const auto& own = m_hosts.definition()->updates;
    CheckRound round{.timeout = kUpdatesTimeout, .isInOrder = true};
    for (const QString& action : actions) {
        round.scripts.append(own.contains(action) ? own.at(action).text
                                                  : systems::Library::standard().linked(
                                                      QStringLiteral("list_updates ${packages-}")));
    }
    return m_hosts.then<std::vector<HostUpdates>>(
        m_throttle.run<PollOutput>([this, node, round, variables] {
            return askInRound(m_hosts, node, round, variables, {});
        }),
        [this, node, count = actions.size()](Result<PollOutput> read) {
            std::vector<HostUpdates> each;
            each.reserve(static_cast<std::size_t>(count));
            for (qsizetype at = 0; at < count; ++at) {
                each.push_back(read ? updatesIn(m_hosts, node, read->answers[QString::number(at)])
                                    : HostUpdates{.node = node, .problem = read.error().message});
            }
            return Result<std::vector<HostUpdates>>(each);
        });
}

Async<CheckResult> Inspector::runCheck(const NodeId& node, const act::Command& command)
{
    const procedure::yaml::Node* title = m_hosts.definition()->source.findPath(
        QStringLiteral("actions/%1/title").arg(command.action));
    const HostCheck check{command.action,
                          title != nullptr ? Text::fromData(title->text) : Text(command.action),
                          command.check};
    const auto asked =
        andThen(runOnce(m_hosts, node, check.run, command.variables, Seconds(command.checkSeconds)),
                [this, node, check](const Answer& answer) -> Result<Inspection> {
                    Inspection found;
                    addHostAnswer(m_hosts, node, check, answer, found, /*isReport=*/true);
                    return found;
                });
    return andThen(orUninspected(m_hosts, node, asked, CheckOutcome::Unknown),
                   [node, check](const Inspection& found) -> Result<CheckResult> {
                       return found.checks.empty()
                                  ? CheckResult{check.id,
                                                check.title,
                                                check.severity,
                                                CheckOutcome::NotVerified,
                                                node,
                                                Text::tr("The check does not apply to this host"),
                                                {}}
                                  : found.checks.front();
                   });
}

Async<Inspection> Inspector::runDueChecks(const procedure::InspectionRequest& request,
                                          const std::stop_token& stop)
{
    const systems::Definition& definition = *m_hosts.definition();
    const NodeId& node = request.node;
    Variables settings = m_hosts.variables(node);
    if (!request.batch.empty()) {
        settings[procedure::kBatchNodes] = procedure::batchNames(
            request.batch, [this](const NodeId& each) { return m_hosts.variables(each); });
    }
    const systems::DueChecks due =
        systems::dueChecks(definition, request, settings, m_hosts.findings(node));
    const CheckOutcome withoutSsh =
        definition.isSshOnDemand || (definition.isSshOptional && !due.needsShell)
            ? CheckOutcome::NotVerified
            : CheckOutcome::Unknown;
    std::vector<Async<Inspection>> parts;
    std::map<NodeId, std::vector<HostCheck>> scripts;
    for (const HostCheck& check : due.checks) {
        const Result<NodeId> host =
            check.hostKind.isEmpty() ? node : m_hosts.anyOfKind(check.hostKind, node);
        if (!host) {
            parts.push_back(ready<Inspection>(
                uninspected(node, CheckOutcome::Unknown, host.error().message, host.error().cure)));
            continue;
        }
        if (!check.run.isRequest && m_hosts.hasShell()) {
            scripts[*host].push_back(check);
            continue;
        }
        const auto asked =
            andThen(m_hosts.execute(*host, check.run, due.variables, kHostCheckTimeout, stop),
                    [this, node, check](const Answer& answer) -> Result<Inspection> {
                        Inspection found;
                        addHostAnswer(m_hosts, node, check, answer, found);
                        return found;
                    });
        parts.push_back(orUninspected(m_hosts, node, asked,
                                      check.severity == Severity::Error ? CheckOutcome::Unknown
                                                                        : CheckOutcome::NotVerified,
                                      {check}));
    }
    for (const auto& [host, checks] : scripts) {
        const auto ask = [this, on = host, node, own = checks, variables = due.variables, stop] {
            return inspectInShell(m_hosts, on, node, own, variables, stop);
        };
        Throttle& guests = m_guests.try_emplace(host, kGuestsAtOnceMax).first->second;
        parts.push_back(orUninspected(
            m_hosts, node, host == node ? ask() : guests.run<Inspection>(ask), withoutSsh, checks));
    }
    if (due.readsCertificates) {
        parts.push_back(andThen(sitesOnDisk(m_hosts, node, stop),
                                [this, node](const std::vector<CertificateSite>& sites) {
                                    return Result<Inspection>(Inspection{
                                        .checks = {checkCertificates(node, sites, m_hosts.now())}});
                                }));
    }
    if (!m_hosts.keepsShell() && request.moment == procedure::InspectionRequest::Moment::Before) {
        Inspection shellless =
            uninspected(node, CheckOutcome::NotVerified,
                        Text::tr("Services, packages and disks cannot be checked without a shell"));
        shellless.checks.front().code = procedure::kNeverVerifiable;
        parts.push_back(ready<Inspection>(shellless));
    }
    return m_hosts.thenAll<Inspection>(std::move(parts), joinedInspections);
}

} // namespace quorate::platform::described
