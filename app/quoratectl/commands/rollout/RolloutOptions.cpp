// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/rollout/RolloutOptions.h"

#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/PackageOptions.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "app/quoratectl/commands/estate/AllClusters.h"
#include "core/procedure/Duration.h"

#include <QRegularExpression>

namespace quorate::ctl {
namespace {

using RolloutKind = rollout::Request::Kind;

Result<Millis> soakOf(const Arguments& arguments, const rollout::Request& request)
{
    if (!arguments.has("--soak")) {
        return request.defaultSoak();
    }
    static const QRegularExpression days(QStringLiteral(R"(\A(?:([0-9]{1,2}) ?d|0)\z)"));
    const QString text = arguments.value("--soak");
    if (const auto match = days.match(text); match.hasMatch()) {
        return std::chrono::days(match.captured(1).toInt());
    }
    if (const auto duration = procedure::durationFrom(text)) {
        return *duration;
    }
    return fail(usage(Text::tr("--soak needs a duration, not \"%1\"").arg(text),
                      Text::tr("For example, 2d, 4h or 30min; 0 for no soak time")));
}

Result<int> atOnceOf(const Arguments& arguments)
{
    const QString text = arguments.value("--at-once", QString::number(rollout::kAtOnceDefault));
    if (text.toInt() < 1) {
        return fail(usage(Text::tr("--at-once needs a number of clusters, not \"%1\"").arg(text)));
    }
    return text.toInt();
}

Result<std::vector<Environment>> environmentsOf(const Arguments& arguments, const char* option)
{
    std::vector<Environment> all;
    for (const QString& word : arguments.values(option)) {
        const auto environment = environmentNamed(word);
        if (!environment) {
            return fail(environment.error());
        }
        all.push_back(*environment);
    }
    return all;
}

/// For a chain of `and_then` that fills in one value after another.
template <typename T>
Result<void> readInto(T& field, Result<T> value)
{
    return std::move(value).map([&field](T&& read) { field = std::move(read); });
}

} // namespace

Result<std::vector<ClusterId>> clustersLeftOut(Session& session)
{
    std::vector<ClusterId> all;
    for (const QString& name : session.arguments().values("--leave-out")) {
        const auto profile = session.known(name);
        if (!profile) {
            return fail(profile.error());
        }
        if (!*profile) {
            return fail(ErrorKind::NotFound, u"cluster-unknown"_s,
                        Text::tr("No connected cluster is named \"%1\"").arg(name),
                        Text::tr("List the clusters with quoratectl clusters"));
        }
        all.push_back((*profile)->id);
    }
    return all;
}

std::vector<OptionSpec> rolloutOptions(RolloutKind kind)
{
    const std::vector<OptionSpec> upgrade{
        {"--system", "ID", Text::tr("the system whose clusters are upgraded")},
        {"--to", "VERSION", Text::tr("a version in the hosts' repositories, or latest")},
        {"--component", "NAME",
         Text::tr("the component that --to is for (see: quoratectl updates)")}};
    const std::vector<OptionSpec> patch{
        {"--security-only", "", Text::tr("only security updates")},
        {"--exclude", "PATTERN",
         Text::tr("hold back the packages with such names (may be repeated)")}};
    return joinedOptions(
        {kind == RolloutKind::Patch ? patch : upgrade,
         {kTicketOption,
          {"--soak", "DURATION",
           Text::tr("how long a wave must run well before the next starts (default 1d)")},
          {"--pause-before", "ENVIRONMENT",
           Text::tr("wait for approval before this wave (may be repeated)")},
          {"--environment", "ENVIRONMENT",
           Text::tr("only the clusters of this environment (may be repeated)")},
          {"--leave-out", "CLUSTER", Text::tr("do not touch this cluster (may be repeated)")},
          {"--at-once", "N", Text::tr("how many clusters are worked on at once (default 4)")},
          kParameterOption,
          kAcceptOption,
          kYesOption,
          kDetachOption}});
}

Result<rollout::Request> rolloutRequestOf(Session& session, RolloutKind kind)
{
    const Arguments& arguments = session.arguments();
    if (kind == RolloutKind::Upgrade
        && (arguments.value("--system").isEmpty() || arguments.value("--to").trimmed().isEmpty())) {
        return fail(usage(Text::tr("rollout upgrade needs --system ID and --to VERSION")));
    }
    const auto single = upgradeRequestOf(arguments);
    if (!single) {
        return fail(single.error());
    }
    rollout::Request request{.kind = kind,
                             .ticket = single->ticket,
                             .system = arguments.value("--system"),
                             .component = single->component,
                             .to = single->to,
                             .securityOnly = single->securityOnly,
                             .excluded = single->excluded,
                             .parameters = single->parameters};
    return readInto(request.environments, environmentsOf(arguments, "--environment"))
        .and_then([&] { return readInto(request.soak, soakOf(arguments, request)); })
        .and_then([&] { return readInto(request.atOnce, atOnceOf(arguments)); })
        .and_then([&] {
            return readInto(request.pauseBefore, environmentsOf(arguments, "--pause-before"));
        })
        .and_then([&] { return readInto(request.leftOut, clustersLeftOut(session)); })
        .map([&request] { return request; });
}

Result<void> checkOptionsFitRollout(const Arguments& arguments)
{
    static const QByteArrayList fitting{"--home", "--json", "--no-color", "--verbose",
                                        "--password-stdin"};
    for (const OptionSpec& option : commonOptions()) {
        if (arguments.has(option.name) && !fitting.contains(option.name)) {
            return fail(
                usage(Text::tr("%1 applies to one cluster only").arg(QLatin1String(option.name)),
                      Text::tr("A new rollout takes all connected clusters, unless you use "
                               "--environment or --leave-out")));
        }
    }
    return {};
}

Error withRolloutOptions(Error refusal)
{
    if (refusal.code == u"findings-not-accepted") {
        refusal.cure = Text::tr("Look into each finding, then accept it with --accept ID:CLUSTER");
    } else if (refusal.code == u"approval-needed") {
        refusal.cure = Text::tr("To approve it, add --approve");
    }
    return refusal;
}

} // namespace quorate::ctl
