// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/CertificateText.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/certificate/Files.h"
#include "core/service/certificate/ExchangeService.h"

#include <QTextStream>

/// `cert check`, `cert apply` and `cert restore`: replacing a cluster's certificates.
namespace quorate::ctl {
namespace {

using certificate::Bundle;
using certificate::Forecast;
using certificate::NameCheck;
using certificate::Outlook;
using certificate::Rehearsal;
using service::ExchangePreview;
using service::ExchangeProgress;
using service::ExchangeWish;
using service::SiteProgress;

QString word(Outlook outlook)
{
    switch (outlook) {
    case Outlook::Good: return QStringLiteral("good");
    case Outlook::Doubtful: return QStringLiteral("doubtful");
    case Outlook::Bad: return QStringLiteral("bad");
    }
    return {};
}

QString word(SiteProgress::State state)
{
    switch (state) {
    case SiteProgress::State::Former: return QStringLiteral("former");
    case SiteProgress::State::New: return QStringLiteral("new");
    case SiteProgress::State::Silent: return QStringLiteral("silent");
    }
    return {};
}

QJsonObject previewJson(const ExchangePreview& preview, TimePoint now)
{
    const Rehearsal& rehearsal = preview.rehearsal;
    QJsonArray names;
    for (const NameCheck& check : rehearsal.names) {
        names.append(QJsonObject{{QStringLiteral("name"), check.needed.name},
                                 {QStringLiteral("who"), check.needed.who},
                                 {QStringLiteral("required"), check.needed.isRequired},
                                 {QStringLiteral("covered"), check.isCovered},
                                 {QStringLiteral("commonName"), check.isCommonName}});
    }
    QJsonArray places;
    for (const Forecast& forecast : rehearsal.places) {
        places.append(
            QJsonObject{{QStringLiteral("endpoint"), placeText(forecast.now)},
                        {QStringLiteral("now"), certificatesJson(forecast.now.chain, now)},
                        {QStringLiteral("outlook"), word(forecast.outlook)},
                        {QStringLiteral("text"), forecast.text}});
    }
    return {{QStringLiteral("good"), rehearsal.isGood() && !preview.refusal},
            {QStringLiteral("verdict"), summaryJson(summarize(rehearsal))},
            {QStringLiteral("pair"), preview.pair.id},
            {QStringLiteral("usedBy"), QJsonArray::fromStringList(preview.pair.usedBy)},
            {QStringLiteral("chain"), certificatesJson(rehearsal.chain, now)},
            {QStringLiteral("problems"), problemsJson(rehearsal.problems)},
            {QStringLiteral("blocking"), QJsonArray::fromStringList(rehearsal.blocking)},
            {QStringLiteral("warnings"), QJsonArray::fromStringList(rehearsal.warnings)},
            {QStringLiteral("names"), names},
            {QStringLiteral("endpoints"), places},
            {QStringLiteral("differences"), QJsonArray::fromStringList(preview.differences)},
            {QStringLiteral("refusal"),
             preview.refusal ? QJsonValue(toJson(*preview.refusal)) : QJsonValue()}};
}

void printPreview(const ExchangePreview& preview, TimePoint now)
{
    const Rehearsal& rehearsal = preview.rehearsal;
    if (!rehearsal.chain.empty()) {
        printCertificate(rehearsal.chain.front(), now);
    }
    for (const NameCheck& check : rehearsal.names) {
        print(QStringLiteral("  %1  %2")
                  .arg(check.isCovered ? QStringLiteral("covers ") : QStringLiteral("MISSING"),
                       check.needed.name));
    }
    std::vector<QStringList> rows;
    for (const Forecast& forecast : rehearsal.places) {
        const auto& chain = forecast.now.chain;
        rows.push_back({placeText(forecast.now),
                        chain.empty() ? Text::tr("no answer") : chain.front().issuerName,
                        chain.empty() ? QString() : dayText(forecast.now.endsAt), forecast.text});
    }
    printTable({QStringLiteral("Endpoint"), Text::tr("Issued now by"), QStringLiteral("Ends"),
                Text::tr("With this certificate")},
               std::move(rows));
    for (const QString& user : preview.pair.usedBy) {
        print(Text::tr("used by %1").arg(user));
    }
    for (const QString& line : preview.differences) {
        print(line);
    }
    for (const QString& line : rehearsal.warnings) {
        print(Text::tr("warning  %1").arg(line));
    }
    for (const certificate::Problem& problem : rehearsal.problems) {
        if (!(rehearsal.warnings + rehearsal.blocking).contains(problem.text)) {
            print(Text::tr("note     %1").arg(problem.text));
        }
    }
    for (const QString& line : rehearsal.blocking) {
        print(Text::tr("error    %1").arg(line));
    }
    if (preview.refusal) {
        print(Text::tr("refused  %1").arg(describe(*preview.refusal)));
    }
    printHead(preview.refusal ? Text::tr("It cannot be applied.")
                              : summarize(rehearsal).text);
}

void sayProgress(Session& session, const ExchangeProgress& progress)
{
    QJsonArray sites;
    for (const SiteProgress& site : progress.sites) {
        sites.append(
            QJsonObject{{QStringLiteral("endpoint"), placeText(site.row)},
                        {QStringLiteral("state"), word(site.state)},
                        {QStringLiteral("since"),
                         site.newSince ? QJsonValue(toIso(*site.newSince)) : QJsonValue()}});
        if (!session.arguments().json() && site.state != SiteProgress::State::New) {
            print(QStringLiteral("  %1 %2").arg(
                placeText(site.row), site.state == SiteProgress::State::Silent
                                         ? Text::tr("does not answer")
                                         : Text::tr("still serves another certificate")));
        }
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("complete"), progress.isComplete()},
                   {QStringLiteral("pair"), progress.pair},
                   {QStringLiteral("name"), progress.name},
                   {QStringLiteral("sha256"), QString::fromLatin1(progress.sha256.toHex())},
                   {QStringLiteral("text"), progress.text()},
                   {QStringLiteral("endpoints"), sites}});
    } else {
        printHead(progress.text());
    }
    session.end(progress.isComplete() ? kDone : kRefused);
}

/// Prints the manual steps. In JSON they get their own line, because the remaining output comes
/// only after the user has done them.
void saySteps(const QStringList& steps, bool isJson)
{
    if (isJson) {
        printJson({{QStringLiteral("steps"), QJsonArray::fromStringList(steps)}});
        return;
    }
    printHead(Text::tr("This product takes a certificate only by hand"));
    for (const QString& step : steps) {
        print(QStringLiteral("  - ") + step);
    }
    print(Text::tr("Watching until every endpoint serves it"));
}

void follow(Session& session, Async<ExchangeProgress> progress)
{
    QObject::connect(
        &session.services().exchanges(), &service::ExchangeService::progressed, &session,
        [isJson = session.arguments().json(), last = -1](const ExchangeProgress& now) mutable {
            if (now.sites.empty() && !now.steps.isEmpty() && !now.isEnded) {
                saySteps(now.steps, isJson);
            } else if (std::exchange(last, now.done()) != now.done() && !now.isEnded && !isJson) {
                print(Text::tr("  %1 of %2 endpoints serve it")
                          .arg(now.done())
                          .arg(now.sites.size()));
            }
        });
    session.whenReady<ExchangeProgress>(std::move(progress),
                                        [&session](const auto& end) { sayProgress(session, end); });
}

/// Ends the session if it returns false.
[[nodiscard]] bool hasConsent(Session& session, const QString& question)
{
    if (session.arguments().has("--yes")) {
        return true;
    }
    if (!isTerminal()) {
        session.endWith(
            usage(Text::tr("Cannot prompt for input here"), Text::tr("Say --yes")));
        return false;
    }
    QTextStream in(stdin);
    print(question + Text::tr(" Type yes to continue:"));
    if (in.readLine().trimmed() == QLatin1String("yes")) {
        return true;
    }
    print(Text::tr("Nothing was sent."));
    session.end(kRefused);
    return false;
}

void apply(Session& session, const ExchangeWish& wish, const ExchangePreview& preview)
{
    const Arguments& arguments = session.arguments();
    if (preview.refusal || !preview.rehearsal.isGood()) {
        arguments.json() ? printJson(previewJson(preview, session.now()))
                         : printPreview(preview, session.now());
        session.end(kRefused);
        return;
    }
    if (!arguments.json()) {
        printPreview(preview, session.now());
    }
    const QString question =
        Text::tr("Apply it to %1 endpoints?").arg(preview.rehearsal.places.size());
    if (preview.isByHand || hasConsent(session, question)) {
        follow(session, session.services().exchanges().apply(wish));
    }
}

void rehearse(Session& session,
              std::function<void(const ExchangeWish&, const ExchangePreview&)> use)
{
    const auto password = keyPassword(session.arguments());
    auto bundle = password ? certificate::readFiles(session.arguments().positionals(), **password)
                           : Result<Bundle>(fail(password.error()));
    if (!bundle) {
        session.endWith(bundle.error());
        return;
    }
    const auto candidate = std::make_shared<const Bundle>(*std::move(bundle));
    session.withCluster([&session, use, candidate](service::ClusterService& cluster) {
        const ExchangeWish wish{cluster.status()->identity.id, session.arguments().value("--pair"),
                                candidate, session.arguments().value("--keep-pair")};
        session.whenReady<ExchangePreview>(
            session.services().exchanges().rehearse(wish),
            [use, wish](const ExchangePreview& preview) { use(wish, preview); });
    });
}

void checkCertificate(Session& session)
{
    rehearse(session, [&session](const ExchangeWish&, const ExchangePreview& preview) {
        session.arguments().json() ? printJson(previewJson(preview, session.now()))
                                   : printPreview(preview, session.now());
        if (!session.arguments().json()) {
            print(Text::tr("Nothing was changed."));
        }
        session.end(!preview.rehearsal.isGood() || preview.refusal ? kRefused
                    : summarize(preview.rehearsal).isComplete()    ? kDone
                                                                   : kCouldNotTell);
    });
}

void applyCertificate(Session& session)
{
    rehearse(session, [&session](const ExchangeWish& wish, const ExchangePreview& preview) {
        apply(session, wish, preview);
    });
}

void restoreCertificate(Session& session)
{
    session.withCluster([&session](service::ClusterService& cluster) {
        const ClusterId id = cluster.status()->identity.id;
        const QString pair = session.arguments().value("--pair");
        const QString folder = session.arguments().value("--keep-pair");
        session.whenReady<service::RestorePreview>(
            session.services().exchanges().previewRestore(id, pair, folder),
            [&session, id, pair, folder](const service::RestorePreview& target) {
                if (!session.arguments().json()) {
                    print(Text::tr("The rollback installs %1.").arg(target.identity));
                    for (const QString& line : target.warnings) {
                        print(Text::tr("warning  %1").arg(line));
                    }
                }
                if (hasConsent(session, Text::tr("Restore %1?").arg(target.identity))) {
                    follow(session,
                           session.services().exchanges().goBack(id, pair, folder, target.sha256));
                }
            });
    });
}

} // namespace

Commands exchangeCommands()
{
    const OptionSpec keepPairOption{
        "--keep-pair", "DIR", Text::tr("keep the current pair there for rollback, not in the keychain")};
    return {
        {"cert check",
         "FILE...",
         Text::tr("Rehearse a certificate for a cluster: names, endpoints, who would stop trusting it"),
         {kForOption, kPairOption, kKeyPasswordOption},
         inSession(checkCertificate)},
        {"cert apply",
         "FILE...",
         Text::tr("Give a cluster this certificate, and watch until every endpoint serves it"),
         {kForOption, kPairOption, kKeyPasswordOption, keepPairOption, kYesOption},
         inSession(applyCertificate)},
        {"cert restore",
         "",
         Text::tr("Go back to the certificate before the last one"),
         {kForOption, kPairOption, keepPairOption, kYesOption},
         inSession(restoreCertificate)},
    };
}

} // namespace quorate::ctl
