// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/AnyService.h"

#include "core/base/VisibleText.h"
#include "core/system/Library.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr QLatin1String kServicesAnswer("services");
constexpr std::size_t kOfferedServicesMax = 200;
constexpr qsizetype kShownAnswerMax = 200; ///< characters
constexpr qsizetype kShownFailuresMax = 3;

/// The last line that a command printed, from an answer as in platform::Trial.
QString lastLineOf(const QJsonValue& answer)
{
    const QString said = answer[u"text"].toString() + u'\n' + answer[u"error"].toString();
    return visibleText(said.trimmed().section(u'\n', -1).left(kShownAnswerMax));
}

TextList healthAnswers(const std::vector<HostReport>& reports)
{
    TextList lines;
    for (const HostReport& report : reports) {
        if (report.result && !report.isReady() && lines.size() < kShownFailuresMax) {
            lines.append(Text::layout("%1: %2").arg(report.host.value, hostSummary({}, report)));
        }
    }
    const auto healthy = std::ranges::find_if(reports, &HostReport::isReady);
    if (healthy != reports.end()) {
        if (const QString said = lastLineOf(healthy->answers.value(kHealthSetting));
            !said.isEmpty()) {
            lines.append(Text::tr("%1 answers: %2").arg(healthy->host.value, said));
        }
    }
    return lines;
}

} // namespace

Text RunningService::packageText() const
{
    return package.isEmpty() ? Text::tr("No package") : Text::join({package, version}, " ");
}

Text RunningService::portsText() const
{
    if (!ports) {
        return Text::tr("Unknown");
    }
    TextList numbers;
    for (const int port : *ports) {
        numbers.append(QString::number(port));
    }
    return numbers.isEmpty() ? Text::tr("No port") : Text::join(numbers, ", ");
}

systems::DefinitionPtr serviceLister(systems::Definition anyService)
{
    for (systems::Setting& setting : anyService.settings) {
        setting.isRequired = false;
        setting.isOptional = true;
    }
    const QString script = systems::Library::standard().linked(QStringLiteral("host_services"));
    anyService.discover.answers = {{kServicesAnswer, Instruction{script}}};
    anyService.discover.jq = QStringLiteral("{found:false}");
    return std::make_shared<const systems::Definition>(std::move(anyService));
}

Result<RunningServices> runningServicesIn(const QJsonObject& answers)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(\w[\w@.:\\-]{0,255})\|([!-{]{0,99}) ?([!-{~]{0,99})\|(\? ?|[\d ]*)$)"));
    const QJsonValue answer = answers.value(kServicesAnswer);
    if (!answer[u"ok"].toBool()) {
        return fail(ErrorKind::Server, QStringLiteral("services-unknown"), lastLineOf(answer));
    }
    RunningServices services;
    for (const QString& line : answer[u"text"].toString().split(u'\n')) {
        const QRegularExpressionMatch match = form.match(line);
        if (!match.hasMatch() || services.size() == kOfferedServicesMax) {
            continue;
        }
        RunningService one{match.captured(1), match.captured(2), match.captured(3)};
        if (const QString ports = match.captured(4); !ports.startsWith(u'?')) {
            one.ports = QList<int>();
            for (const QString& port : ports.split(u' ', Qt::SkipEmptyParts)) {
                one.ports->append(port.toInt());
            }
        }
        services.push_back(std::move(one));
    }
    std::ranges::stable_sort(services, std::greater(), [](const RunningService& each) {
        return each.ports ? each.ports->size() : 0;
    });
    return services;
}

Text noKnownSystem(const QString& host)
{
    return Text::tr("%1 runs no system that Quorate knows").arg(host);
}

Text serviceOffer()
{
    return Text::tr("Choose one of its services. Quorate can then monitor, restart, patch and "
                    "upgrade it, one host at a time.");
}

Text outOfHosts(int minUp, int hosts)
{
    if (minUp < hosts) {
        return Text::tr("of %n hosts", "of %n host", hosts);
    }
    return Text::tr("of %n hosts, so none can be restarted",
                    "of %n host, so it cannot be restarted", hosts);
}

HealthTrial healthTrialOf(const std::vector<HostReport>& reports)
{
    using State = HealthTrial::State;
    if (reports.empty()) {
        return {State::Untried,
                Text::tr("Not tried yet"),
                {Text::tr("It runs as root on each host, and must succeed only while that host "
                          "is a working member of its cluster.")}};
    }
    const TextList answers = healthAnswers(reports);
    const auto hosts = std::ssize(reports);
    const auto healthy = std::ranges::count_if(reports, &HostReport::isReady);
    if (std::ranges::any_of(reports, [](const HostReport& report) { return !report.result; })) {
        return {State::Running, Text::tr("Trying it on %n hosts…", "Trying it on %n host…", hosts),
                answers};
    }
    if (healthy == hosts) {
        return {State::Succeeds, Text::tr("Succeeds on %n hosts", "Succeeds on %n host", hosts),
                answers};
    }
    if (healthy == 0) {
        return {State::Fails, Text::tr("Succeeds on no host"), answers};
    }
    return {State::Partly, Text::tr("Succeeds on only %1 of %2 hosts").arg(healthy, hosts),
            answers};
}

} // namespace quorate::service
