// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/Session.h"
#include "app/quoratectl/commands/CertificateText.h"
#include "core/certificate/Files.h"
#include "core/net/Handshake.h"

#include <QCoreApplication>
#include <QFile>

#include <algorithm>

namespace quorate::ctl {
namespace {

using certificate::Bundle;
using certificate::Certificate;
using certificate::PrivateKey;
using certificate::Problem;
using certificate::Question;
using certificate::Verdict;

void giveUp(const Arguments& arguments, const Error& error)
{
    sayError(error, arguments.json());
    QCoreApplication::exit(ctl::exitCodeOf(error, arguments.command()));
}

/// The certificate in the bundle that matches the key, or null.
const Certificate* ownerOf(const PrivateKey& key, const Bundle& bundle)
{
    const auto found =
        std::ranges::find_if(bundle.certificates, [&key](const Certificate& certificate) {
            return key.belongsTo(certificate);
        });
    return found == bundle.certificates.end() ? nullptr : &*found;
}

/// Reads pasted or piped data from standard input ("-").
[[nodiscard]] Result<Bundle> readPasted(const Secret& password)
{
    QFile input;
    if (!input.open(stdin, QIODevice::ReadOnly)) {
        return fail(ErrorKind::Storage, QStringLiteral("unreadable-file"),
                    QStringLiteral("Standard input cannot be read"));
    }
    QByteArray bytes;
    while (!input.atEnd() && bytes.size() <= certificate::ReadLimits::kBytesMax) {
        bytes += input.readLine();
    }
    Bundle bundle = certificate::readBundle(bytes, password);
    wipeBytes(bytes);
    return bundle;
}

/// Reads the files, folders or "-" given as arguments, using the --password-stdin password if any.
[[nodiscard]] Result<Bundle> readNamed(const Arguments& arguments)
{
    const QStringList paths = arguments.positionals();
    const auto password = readPassword(arguments);
    if (!password) {
        return fail(password.error());
    }
    const Secret none;
    const Secret& word = *password ? **password : none;
    if (paths != QStringList{QStringLiteral("-")}) {
        return certificate::readFiles(paths, word);
    }
    return *password ? fail(usage(QStringLiteral("Standard input is in use for the password"),
                                  QStringLiteral("Write the certificates to a file first")))
                     : readPasted(word);
}

QJsonObject bundleJson(const Bundle& bundle, TimePoint now)
{
    QJsonArray keys;
    for (const PrivateKey& key : bundle.keys) {
        const Certificate* owner = ownerOf(key, bundle);
        keys.append(
            QJsonObject{{QStringLiteral("kind"), key.kind},
                        {QStringLiteral("certificate"),
                         owner != nullptr ? QJsonValue(QString::fromLatin1(owner->sha256.toHex()))
                                          : QJsonValue()}});
    }
    return {{QStringLiteral("certificates"), certificatesJson(bundle.certificates, now)},
            {QStringLiteral("keys"), keys},
            {QStringLiteral("problems"), problemsJson(bundle.problems)}};
}

[[nodiscard]] bool endsWithin(const Bundle& bundle, std::optional<int> days, TimePoint now)
{
    return days && std::ranges::any_of(bundle.certificates, [=](const Certificate& one) {
               return one.notAfter <= now + std::chrono::days(*days);
           });
}

void showBundle(const Arguments& arguments, const Bundle& bundle, std::optional<int> days,
                TimePoint now)
{
    if (arguments.json()) {
        printJson(bundleJson(bundle, now));
    } else {
        for (const Certificate& certificate : bundle.certificates) {
            printCertificate(certificate, now);
        }
        for (const PrivateKey& key : bundle.keys) {
            const Certificate* owner = ownerOf(key, bundle);
            print(QStringLiteral("Private key, %1, of %2")
                      .arg(key.kind,
                           owner != nullptr ? owner->name : QStringLiteral("another certificate")));
        }
        printProblems(bundle.problems);
    }
    const bool isNothing = bundle.certificates.empty() && bundle.keys.empty();
    QCoreApplication::exit(isNothing || endsWithin(bundle, days, now) ? kRefused : kDone);
}

/// What one address served.
struct Answer {
    QStringList addresses;
    net::Served served;
    Bundle bundle;
};

/// Groups the addresses that served the same response.
std::vector<Answer> answersOf(const std::vector<net::Visit>& visits)
{
    std::vector<Answer> answers;
    for (const net::Visit& visit : visits) {
        if (!visit.served) {
            continue;
        }
        const auto same = std::ranges::find(answers, *visit.served, &Answer::served);
        if (same != answers.end()) {
            same->addresses.append(visit.address);
            continue;
        }
        QByteArray all;
        for (const QByteArray& der : visit.served->certificates) {
            all += der;
        }
        answers.push_back({{visit.address}, *visit.served, certificate::readBundle(all)});
    }
    return answers;
}

QJsonObject servedJson(const std::vector<Answer>& answers, TimePoint now)
{
    QJsonObject object = bundleJson(answers.front().bundle, now);
    QJsonArray served;
    for (const Answer& answer : answers) {
        served.append(QJsonObject{
            {QStringLiteral("addresses"), QJsonArray::fromStringList(answer.addresses)},
            {QStringLiteral("protocol"), answer.served.protocol},
            {QStringLiteral("asksForCertificate"), answer.served.asksForCertificate},
            {QStringLiteral("certificates"), certificatesJson(answer.bundle.certificates, now)}});
    }
    object.insert(QStringLiteral("served"), served);
    return object;
}

void showServed(const Arguments& arguments, const std::vector<net::Visit>& visits,
                std::optional<int> days, TimePoint now)
{
    const std::vector<Answer> answers = answersOf(visits);
    if (answers.empty()) {
        giveUp(arguments, visits.front().served.error());
        return;
    }
    bool ends = false;
    for (const Answer& answer : answers) {
        ends |= endsWithin(answer.bundle, days, now);
        if (arguments.json()) {
            continue;
        }
        print(QStringLiteral("%1 serves by %2%3:")
                  .arg(answer.addresses.join(QStringLiteral(", ")), answer.served.protocol,
                       answer.served.asksForCertificate
                           ? QStringLiteral(", and asks for a client certificate")
                           : QString()));
        for (const Certificate& certificate : answer.bundle.certificates) {
            printCertificate(certificate, now);
        }
    }
    for (const net::Visit& visit : visits) {
        if (!visit.served && !arguments.json()) {
            print(QStringLiteral("%1 does not: %2")
                      .arg(visit.address, describe(visit.served.error())));
        }
    }
    if (arguments.json()) {
        printJson(servedJson(answers, now));
    }
    QCoreApplication::exit(ends ? kRefused : kDone);
}

void startShow(const Arguments& arguments, TimePoint now)
{
    const auto days = askedDays(arguments);
    if (!days) {
        giveUp(arguments, days.error());
        return;
    }
    const QStringList words = arguments.positionals();
    const auto endpoint = words.size() == 1 && !QFile::exists(words.first())
                              ? net::parseEndpoint(words.first())
                              : fail(usage({}));
    if (!endpoint) { // includes a missing file
        const auto bundle = readNamed(arguments);
        bundle ? showBundle(arguments, *bundle, *days, now) : giveUp(arguments, bundle.error());
        return;
    }
    deliver(net::visitAll(*endpoint, {}), QCoreApplication::instance(),
            [&arguments, days = *days, now](const Result<std::vector<net::Visit>>& visits) {
                visits ? showServed(arguments, *visits, days, now)
                       : giveUp(arguments, visits.error());
            });
}

[[nodiscard]] Result<Question> questionOf(const Arguments& arguments, TimePoint now)
{
    Question question{now, arguments.value("--host")};
    if (arguments.has("--host") && question.host.isEmpty()) {
        return fail(usage(QStringLiteral("--host is empty"),
                          QStringLiteral("Name the host, or leave --host out")));
    }
    if (arguments.has("--at")) {
        const auto at = certificate::timeFrom(arguments.value("--at"));
        if (!at) {
            return fail(usage(at.error().message, at.error().cure));
        }
        question.at = *at;
    }
    auto authorities = certificate::readAuthorities(arguments.values("--ca"));
    if (!authorities) {
        return fail(std::move(authorities).error());
    }
    question.authorities = *std::move(authorities);
    return question;
}

void sayVerdict(const Verdict& verdict, const Question& question)
{
    QString text = verdict.isTrusted ? QStringLiteral("Trusted as a TLS server")
                                     : QStringLiteral("Not trusted as a TLS server");
    if (!question.host.isEmpty()) {
        text += QStringLiteral(" for ") + question.host;
    }
    printHead(text);
    for (const Certificate& certificate : verdict.chain) {
        print(QStringLiteral("  %1, until %2, issued by %3")
                  .arg(certificate.name, dayText(certificate.notAfter), certificate.issuerName));
    }
    printProblems(verdict.problems);
}

void startJudge(const Arguments& arguments, TimePoint now)
{
    const auto question = questionOf(arguments, now);
    const auto bundle = question ? readNamed(arguments) : Result<Bundle>(fail(question.error()));
    if (!bundle) {
        giveUp(arguments, bundle.error());
        return;
    }
    const Verdict verdict = certificate::judge(*bundle, *question);
    if (arguments.json()) {
        printJson({{QStringLiteral("trusted"), verdict.isTrusted},
                   {QStringLiteral("problems"), problemsJson(verdict.problems)},
                   {QStringLiteral("chain"), certificatesJson(verdict.chain, now)}});
    } else {
        sayVerdict(verdict, *question);
    }
    QCoreApplication::exit(verdict.isTrusted ? kDone : kRefused);
}

} // namespace

Commands certificateCommands()
{
    return {
        {"cert show",
         "FILE...|HOST:PORT",
         "Show certificates and when they expire; \"-\" is standard input",
         {kDaysOption},
         inEventLoop(startShow),
         Home::Unused},
        {"cert judge",
         "FILE...",
         "Say whether clients trust a server with this certificate, and why not",
         {{"--host", "NAME", "the name or address that clients connect to"},
          {"--ca", "FILE", "trust its authorities too (may be repeated)"},
          {"--at", "TIME", "check as of this time (default: now)"}},
         inEventLoop(startJudge),
         Home::Unused},
    };
}

} // namespace quorate::ctl
