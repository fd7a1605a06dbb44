// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/platform/feature/Members.h"
#include "core/service/change/MemberChanges.h"

#include <QJsonArray>

#include <algorithm>

namespace quorate::ctl {
namespace {

using Candidates = std::vector<quorum::Candidate>;
using UseCandidates =
    std::function<void(service::ClusterService&, const service::StatusPtr&, const Candidates&)>;

void withCandidates(Session& session, const UseCandidates& use)
{
    session.withFreshStatus(
        [&session, use](service::ClusterService& cluster, const service::StatusPtr& status) {
            session.whenReady<Candidates>(
                platform::askOffered<platform::Members>(
                    cluster.platform(), [](platform::Members& of) { return of.candidates({}); }),
                [&cluster, status, use](const Candidates& found) { use(cluster, status, found); });
        });
}

/// Instructions for providing a new node. Empty if new nodes appear automatically.
QString howToBringOne(service::ClusterService& cluster)
{
    const auto members = cluster.platform().offered<platform::Members>();
    return members ? (*members)->howToBringOne() : QString();
}

QJsonObject forecastJson(const quorum::MemberForecast& forecast)
{
    QJsonArray moments;
    QJsonArray checks;
    for (const quorum::MemberMoment& moment : forecast.moments) {
        moments.append(QJsonObject{{QStringLiteral("when"), moment.when},
                                   {QStringLiteral("voters"), moment.voters},
                                   {QStringLiteral("ready"), moment.ready},
                                   {QStringLiteral("majority"), moment.majority},
                                   {QStringLiteral("margin"), moment.margin()}});
    }
    for (const quorum::MemberCheck& check : forecast.checks) {
        checks.append(QJsonObject{{QStringLiteral("title"), check.title},
                                  {QStringLiteral("verdict"), quorum::toString(check.verdict)},
                                  {QStringLiteral("text"), check.text}});
    }
    return {{QStringLiteral("moments"), moments}, {QStringLiteral("checks"), checks}};
}

void sayChecks(const quorum::MemberForecast& forecast)
{
    for (const quorum::MemberCheck& check : forecast.checks) {
        const char* sign = check.verdict == quorum::Verdict::Yes  ? "✓"
                           : check.verdict == quorum::Verdict::No ? "✕"
                                                                  : "!";
        print(QStringLiteral("%1 %2: %3").arg(QString::fromUtf8(sign), check.title, check.text));
    }
}

/// Finds a member by name or id.
std::optional<NodeId> memberNamed(const service::ClusterStatus& status, const QString& text)
{
    const auto& nodes = status.snapshot->nodes;
    const auto found = std::ranges::find_if(nodes, [&text](const NodeRecord& node) {
        return node.name == text || node.id.value == text;
    });
    return found == nodes.end() ? std::nullopt : std::optional(found->id);
}

void change(Session& session, const QString& leaving, const QString& joining)
{
    withCandidates(session, [&session, leaving, joining](service::ClusterService& cluster,
                                                         const service::StatusPtr& status,
                                                         const Candidates& found) {
        service::MemberWish wish;
        if (!leaving.isEmpty()) {
            wish.leaving = memberNamed(*status, leaving);
        }
        const auto newcomer =
            std::ranges::find_if(found, [&joining](const quorum::Candidate& each) {
                return each.name == joining || each.id.value == joining || each.address == joining;
            });
        if (newcomer != found.end()) {
            wish.newcomer = *newcomer;
        }
        if ((!leaving.isEmpty() && !wish.leaving) || (!joining.isEmpty() && !wish.newcomer)) {
            const bool isNew = leaving.isEmpty() || wish.leaving;
            const QString how = isNew ? howToBringOne(cluster) : QString();
            session.endWith(makeError(
                ErrorKind::NotFound, QStringLiteral("node-unknown"),
                Text::tr("There is no such node: %1").arg(isNew ? joining : leaving),
                how.isEmpty() ? Text::tr("See: member list") : how));
            return;
        }
        const auto forecast = service::forecastOf(wish, *status);
        if (!session.arguments().json()) {
            sayChecks(forecast);
        } else if (session.arguments().has("--dry-run")) {
            printJson(forecastJson(forecast));
        }
        if (session.arguments().has("--dry-run")) {
            session.end(forecast.refusal().isEmpty() ? kDone : kRefused);
        } else {
            carryOut(session, cluster, service::changeMembers(wish, cluster));
        }
    });
}

void listMembers(Session& session)
{
    withCandidates(session, [&session](service::ClusterService& cluster,
                                       const service::StatusPtr& status, const Candidates& found) {
        QJsonArray members;
        QJsonArray candidates;
        std::vector<QStringList> rows;
        for (const quorum::VoterVerdict& voter : status->assessment.verdicts) {
            members.append(QJsonObject{{QStringLiteral("id"), voter.node.value},
                                       {QStringLiteral("name"), voter.name},
                                       {QStringLiteral("counts"), quorum::toString(voter.state)}});
            rows.push_back(
                {voter.name, QStringLiteral("voter"), quorum::toString(voter.state), {}});
        }
        for (const quorum::Candidate& each : found) {
            candidates.append(
                QJsonObject{{QStringLiteral("id"), each.id.value},
                            {QStringLiteral("address"), each.address},
                            {QStringLiteral("version"), each.version.toString()},
                            {QStringLiteral("ready"), each.ready},
                            {QStringLiteral("sameProducts"), each.sameProducts.value_or(false)}});
            rows.push_back({each.name, Text::tr("could join"),
                            each.ready ? QStringLiteral("ready") : Text::tr("not ready"),
                            each.learns ? Text::tr("learner, does not vote yet")
                            : each.sameProducts.value_or(false)
                                ? QString()
                                : Text::tr("other products")});
        }
        if (session.arguments().json()) {
            printJson(
                {{QStringLiteral("members"), members}, {QStringLiteral("candidates"), candidates}});
        } else {
            printTable({QStringLiteral("NODE"), QStringLiteral("ROLE"), QStringLiteral("STATE"),
                        QStringLiteral("NOTE")},
                       rows);
            if (const QString how = howToBringOne(cluster); found.empty() && !how.isEmpty()) {
                print(Text::tr("A new node: ") + how);
            }
        }
        session.end(kDone);
    });
}

void joinMember(Session& session) { change(session, {}, session.arguments().positional(0)); }

void removeMember(Session& session) { change(session, session.arguments().positional(0), {}); }

void replaceMember(Session& session)
{
    change(session, session.arguments().positional(0), session.arguments().positional(1));
}

} // namespace

Commands memberCommands()
{
    return {
        {"member list",
         "",
         Text::tr("List the members, and nodes that could join"),
         {},
         inSession(listMembers)},
        {"member join",
         "NODE",
         Text::tr("Let a node join; it loses its own data"),
         {kYesOption, kDryRunOption, kConfirmOption},
         inSession(joinMember)},
        {"member remove",
         "NODE",
         Text::tr("Remove a member, even one that is lost"),
         {kYesOption, kDryRunOption, kConfirmOption},
         inSession(removeMember)},
        {"member replace",
         "NODE NEW",
         Text::tr("Remove a member, then let another node join"),
         {kYesOption, kDryRunOption, kConfirmOption},
         inSession(replaceMember)},
    };
}

} // namespace quorate::ctl
