// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/CertificateText.h"
#include "core/base/PlainFile.h"
#include "core/service/certificate/ByHand.h"

#include <algorithm>

/// `cert board`: when each known certificate expires.
namespace quorate::ctl {
namespace {

using certificate::BoardRow;
using service::Board;
using service::BoardPtr;
using service::BoardRequest;

constexpr qint64 kListBytesMax = 1024 * 1024; ///< 1,000 endpoints take 30 KB

QJsonObject rowJson(const BoardRow& row, TimePoint now)
{
    QJsonObject object{{QStringLiteral("cluster"), row.place.cluster},
                       {QStringLiteral("role"), row.place.role},
                       {QStringLiteral("endpoint"), row.place.endpoint},
                       {QStringLiteral("address"), row.address},
                       {QStringLiteral("protocol"), row.protocol},
                       {QStringLiteral("asksForCertificate"), row.asksForCertificate},
                       {QStringLiteral("problems"), problemsJson(row.problems)},
                       {QStringLiteral("chain"), certificatesJson(row.chain, now)}};
    if (row.error) {
        object.insert(QStringLiteral("error"), toJson(*row.error));
        return object;
    }
    object.insert(QStringLiteral("trusted"),
                  row.place.isPublic ? QJsonValue(row.isTrusted) : QJsonValue());
    object.insert(QStringLiteral("ends"), toIso(row.endsAt));
    object.insert(QStringLiteral("daysLeft"), certificate::daysUntil(row.endsAt, now));
    return object;
}

QStringList cellsOf(const BoardRow& row, TimePoint now)
{
    if (row.chain.empty()) {
        return {QStringLiteral("unknown"), {}, placeText(row), row.place.role,
                row.place.cluster,         {}};
    }
    return {QString::number(certificate::daysUntil(row.endsAt, now)),
            dayText(row.endsAt),
            placeText(row),
            row.place.role,
            row.place.cluster,
            row.chain.front().name};
}

void printBoard(const Board& board, TimePoint now)
{
    std::vector<QStringList> rows;
    for (const BoardRow& row : board.rows) {
        rows.push_back(cellsOf(row, now));
    }
    printTable({QStringLiteral("Days"), QStringLiteral("Ends"), QStringLiteral("Endpoint"),
                QStringLiteral("What"), QStringLiteral("Cluster"), QStringLiteral("Certificate")},
               std::move(rows));
    for (const BoardRow& row : board.rows) {
        if (row.error || !row.problems.empty()) {
            printHead(placeText(row));
        }
        if (row.error) {
            print(QStringLiteral("  ") + describe(*row.error));
        }
        printProblems(row.problems);
    }
}

/// Whether standard output is reserved for the calendar or the table.
bool isPiped(const Arguments& arguments)
{
    const QString piped = QStringLiteral("-");
    return arguments.value("--calendar") == piped || arguments.value("--table") == piped;
}

[[nodiscard]] Result<void> writeTo(const QString& path, const QByteArray& bytes)
{
    if (path == QLatin1String("-")) {
        printData(QString::fromUtf8(bytes).trimmed());
        return {};
    }
    return path.isEmpty() ? Result<void>() : service::writeFile(path, bytes);
}

[[nodiscard]] Result<void> writeFiles(const Arguments& arguments, const Board& board, TimePoint now)
{
    return writeTo(arguments.value("--calendar"), certificate::toCalendar(board.rows, now))
        .and_then([&] {
            return writeTo(arguments.value("--table"), certificate::toCsv(board.rows, now));
        });
}

/// Returns 1 if a certificate has expired or expires within `days`, or 3 if --days was given and an
/// endpoint did not respond.
int exitCodeOf(const Board& board, std::optional<int> days, TimePoint now)
{
    const TimePoint limit = now + std::chrono::days(days.value_or(0));
    const auto ends = [limit](const BoardRow& row) {
        return !row.chain.empty() && row.endsAt <= limit;
    };
    if (std::ranges::any_of(board.rows, ends)) {
        return kRefused;
    }
    const bool allKnown =
        std::ranges::none_of(board.rows, [](const BoardRow& row) { return row.error.has_value(); });
    return days && !allKnown ? kCouldNotTell : kDone;
}

void show(Session& session, std::optional<int> days, const Board& board)
{
    const Arguments& arguments = session.arguments();
    if (const auto written = writeFiles(arguments, board, session.now()); !written) {
        session.endWith(written.error());
        return;
    }
    if (arguments.json()) {
        QJsonArray rows;
        for (const BoardRow& row : board.rows) {
            rows.append(rowJson(row, session.now()));
        }
        printJson(
            {{QStringLiteral("takenAt"), toIso(session.now())}, {QStringLiteral("rows"), rows}});
    } else if (!isPiped(arguments)) {
        printBoard(board, session.now());
    }
    session.end(exitCodeOf(board, days, session.now()));
}

/// Reads one endpoint per line. '#' starts a comment.
[[nodiscard]] Result<QStringList> listedIn(const QString& path)
{
    return readPlainFile(path, kListBytesMax).map([](const QByteArray& text) {
        QStringList endpoints;
        for (const QString& line : QString::fromUtf8(text).split(QLatin1Char('\n'))) {
            const QString endpoint = line.section(QLatin1Char('#'), 0, 0).trimmed();
            if (!endpoint.isEmpty()) {
                endpoints.append(endpoint);
            }
        }
        return endpoints;
    });
}

[[nodiscard]] Result<std::vector<net::TlsEndpoint>> askedEndpoints(const Arguments& arguments)
{
    QStringList texts = arguments.values("--endpoint");
    for (const QString& path : arguments.values("--list")) {
        const auto listed = listedIn(path);
        if (!listed) {
            return fail(listed.error());
        }
        texts += *listed;
    }
    std::vector<net::TlsEndpoint> endpoints;
    for (const QString& text : texts) {
        const auto endpoint = net::parseEndpoint(text);
        if (!endpoint) {
            return fail(usage(endpoint.error().message, endpoint.error().cure));
        }
        endpoints.push_back(*endpoint);
    }
    return endpoints;
}

void showCertificateBoard(Session& session)
{
    const Arguments& arguments = session.arguments();
    const auto days = askedDays(arguments);
    auto endpoints = askedEndpoints(arguments);
    if (!days || !endpoints) {
        session.endWith(days ? endpoints.error() : days.error());
        return;
    }
    if (arguments.json() && isPiped(arguments)) {
        session.endWith(usage(QStringLiteral("Standard output is for --json already"),
                              QStringLiteral("Name a file instead of \"-\"")));
        return;
    }
    service::CertificateService& certificates = session.services().certificates();
    const auto use = [&session, days = *days](const BoardPtr& board) {
        show(session, days, *board);
    };
    if (arguments.has("--cluster") || arguments.access() != nullptr) {
        session.withCluster([&session, &certificates, use,
                             endpoints = *std::move(endpoints)](service::ClusterService& cluster) {
            session.whenReady<BoardPtr>(
                certificates.lookAt({{cluster.status()->identity.id}, endpoints}), use);
        });
    } else if (!endpoints->empty()) {
        session.whenReady<BoardPtr>(certificates.lookAt({{}, *std::move(endpoints)}), use);
    } else {
        session.whenReady<BoardPtr>(certificates.look(), use);
    }
}

} // namespace

Commands boardCommands()
{
    return {
        {"cert board",
         "",
         "Show what every endpoint serves, earliest expiry first",
         {{"--endpoint", "HOST:PORT", "look at this one (may be repeated); also postgresql://HOST"},
          {"--list", "FILE", "check the endpoints in it, one per line"},
          kDaysOption,
          {"--calendar", "FILE", "write expiry dates there as iCalendar; \"-\" is standard output",
           Value::OutputFile},
          {"--table", "FILE", "write the table there as CSV; \"-\" is standard output",
           Value::OutputFile}},
         inSession(showCertificateBoard)},
    };
}

} // namespace quorate::ctl
