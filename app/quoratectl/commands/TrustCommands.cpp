// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/Session.h"
#include "app/quoratectl/commands/CertificateText.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/certificate/Files.h"
#include "core/net/TrustStore.h"
#include "core/service/certificate/ServerTrust.h"

#include <QCoreApplication>

#include <algorithm>

/// `cert trust`: which replicating servers trust each other.
namespace quorate::ctl {
namespace {

using certificate::TrustCell;
using certificate::TrustMember;
using service::TrustMembers;
using State = TrustCell::State;

Text word(const TrustCell& cell)
{
    switch (cell.state) {
    case State::Trusted: return Text::tr("yes, until %1").arg(dayText(*cell.until));
    case State::Missing: return Text::tr("NO");
    case State::Misnamed: return Text::tr("NO, name mismatch");
    case State::Unknown: return Text::tr("unknown");
    }
    return {};
}

/// Loads a server's trust list for each --trusted HOST=PATH.
[[nodiscard]] Result<void> addTrusted(const Arguments& arguments, TrustMembers& members)
{
    const auto password = readPassword(arguments);
    if (!password) {
        return fail(password.error());
    }
    const Secret none;
    for (const QString& text : arguments.values("--trusted")) {
        const QString host = service::serverName(text.section(QLatin1Char('='), 0, 0));
        const auto found = std::ranges::find(members, host, &TrustMember::name);
        if (found == members.end() || !text.contains(QLatin1Char('='))) {
            return fail(usage(
                Text::tr("--trusted requires HOST=PATH, where HOST is one of the listed servers")));
        }
        auto list = certificate::readFiles({text.section(QLatin1Char('='), 1)},
                                           *password ? **password : none);
        if (!list) {
            return fail(std::move(list).error());
        }
        for (const certificate::Problem& problem : list->problems) {
            if (problem.isGap) {
                found->isPartial = true;
                printError(Text::layout("%1: %2. %3").arg(host, problem.text, problem.cure));
            }
        }
        found->trusted = std::move(list->certificates);
    }
    return {};
}

QJsonArray cellsJson(const std::vector<TrustCell>& cells)
{
    QJsonArray list;
    for (const TrustCell& cell : cells) {
        const QJsonValue trusts =
            cell.state == State::Unknown ? QJsonValue() : QJsonValue(cell.state == State::Trusted);
        QJsonObject pair{
            {QStringLiteral("who"), cell.who},
            {QStringLiteral("whom"), cell.whom},
            {QStringLiteral("trusts"), trusts},
            {QStringLiteral("through"), cell.through},
            {QStringLiteral("until"), cell.until ? QJsonValue(toIso(*cell.until)) : QJsonValue()}};
        if (cell.state == State::Misnamed) {
            pair.insert(QStringLiteral("namedInstead"), QJsonArray::fromStringList(cell.names));
        }
        list.append(pair);
    }
    return list;
}

void printMatrix(const TrustMembers& members, const std::vector<TrustCell>& cells)
{
    TextList head{Text::tr("Trusts")};
    std::vector<TextList> rows;
    auto cell = cells.begin();
    for (const TrustMember& who : members) {
        head.append(who.name);
        TextList row{who.name};
        for (const TrustMember& whom : members) {
            row.append(&who == &whom ? QStringLiteral("-") : word(*cell++));
        }
        rows.push_back(row);
    }
    printTable(head, rows);
    for (const TrustMember& member : members) {
        if (!member.shown.empty()) {
            const certificate::Certificate& own = member.shown.front();
            print(Text::tr("%1 serves %2, issued by %3, expires %4, SHA-256 %5")
                      .arg(member.name, own.name, own.issuerName, dayText(own.notAfter),
                           net::fingerprintText(own.sha256)));
        }
    }
    if (cells.empty()) {
        print(Text::tr("Nothing was checked. Specify at least two servers"));
    }
    for (const Text& step : service::trustSteps(cells)) {
        print(step);
    }
}

/// Returns 1 if a pair is missing, misnamed or expires within --days, or 3 if any is unknown
/// or there is none.
int trustExitCode(const std::vector<TrustCell>& cells, std::optional<int> days, TimePoint now)
{
    const TimePoint limit = now + std::chrono::days(days.value_or(0));
    const auto isBad = [limit](const TrustCell& cell) {
        return cell.state == State::Missing || cell.state == State::Misnamed
               || (cell.until && *cell.until <= limit);
    };
    return std::ranges::any_of(cells, isBad) ? kRefused
           : cells.empty()
                   || std::ranges::any_of(
                       cells, [](const auto& cell) { return cell.state == State::Unknown; })
               ? kCouldNotTell
               : kDone;
}

void show(const Arguments& arguments, TrustMembers members, TimePoint now)
{
    const auto days = askedDays(arguments);
    auto done = days ? addTrusted(arguments, members) : Result<void>(fail(days.error()));
    if (done && arguments.has("--save")) {
        done = service::saveCertificates(arguments.value("--save"), members, arguments.has("--yes"))
                   .map([](const QStringList&) {});
        if (!done && done.error().kind == ErrorKind::Conflict) {
            done.error().cure =
                Text::tr("Choose a different folder, or add --yes to overwrite the file");
        }
    }
    if (!done) {
        sayError(done.error(), arguments.json());
        QCoreApplication::exit(ctl::exitCodeOf(done.error(), arguments.command()));
        return;
    }
    const auto cells = certificate::trustAmong(members, now);
    if (arguments.json()) {
        QJsonArray servers;
        for (const TrustMember& member : members) {
            servers.append(
                QJsonObject{{QStringLiteral("name"), member.name},
                            {QStringLiteral("chain"), certificatesJson(member.shown, now)}});
        }
        printJson(
            {{QStringLiteral("servers"), servers}, {QStringLiteral("pairs"), cellsJson(cells)}});
    } else {
        printMatrix(members, cells);
    }
    QCoreApplication::exit(trustExitCode(cells, *days, now));
}

void startTrustCommand(const Arguments& arguments, TimePoint now)
{
    deliver(service::lookAtServers(arguments.positionals()), QCoreApplication::instance(),
            [&arguments, now](const Result<TrustMembers>& members) {
                if (!members) {
                    sayError(usage(members.error().message, members.error().cure),
                             arguments.json());
                    QCoreApplication::exit(kUsage);
                    return;
                }
                for (const TrustMember& member : *members) {
                    if (member.error) {
                        reportError(*member.error);
                    }
                }
                show(arguments, *members, now);
            });
}

} // namespace

Commands trustCommands()
{
    return {
        {"cert trust",
         "HOST...",
         Text::tr("Check which servers trust each other's certificates"),
         {{"--trusted", "HOST=PATH",
           Text::tr("file or folder with the certificates that HOST trusts (repeatable)")},
          {"--save", "DIR",
           Text::tr("save each server's certificate to DIR as HOST.crt; overwriting a different "
                    "file requires --yes")},
          kDaysOption,
          kYesOption},
         inEventLoop(startTrustCommand),
         Home::Unused},
    };
}

} // namespace quorate::ctl
