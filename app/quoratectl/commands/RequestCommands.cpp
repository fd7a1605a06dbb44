// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/CertificateText.h"
#include "core/service/certificate/SigningRequests.h"

#include <algorithm>

/// `cert request` and `cert requests`: signing requests, and their keys until a certificate
/// arrives.
namespace quorate::ctl {
namespace {

using Pairs = std::vector<platform::CertificatePair>;
using service::RequestRecord;

/// If the request was not written to a file, it is the only thing on standard output.
void sayRequest(const Arguments& arguments, const service::RequestOrder& order,
                const RequestRecord& record)
{
    const QString names = order.wish.names.join(QStringLiteral(", "));
    const bool isPiped = order.requestFile.isEmpty();
    if (arguments.json()) {
        QJsonObject made{
            {QStringLiteral("request"), order.requestFile},
            {QStringLiteral("names"), QJsonArray::fromStringList(order.wish.names)},
            {QStringLiteral("keyFile"), record.keyFile},
            {QStringLiteral("keySha256"), QString::fromLatin1(record.keyPrint.toHex())}};
        if (isPiped) {
            made.insert(QStringLiteral("pem"), QString::fromLatin1(record.pem));
        }
        printJson(made);
        return;
    }
    const auto say = isPiped ? &printError : &print;
    if (isPiped) {
        printData(QString::fromLatin1(record.pem).trimmed());
    } else {
        print(Text::tr("The signing request for %1 was saved to %2. Send it to your CA")
                  .arg(names, order.requestFile));
    }
    say(record.keyFile.isEmpty()
            ? Text::tr("The private key is stored in the keychain")
            : Text::tr("The encrypted private key was saved to %1").arg(record.keyFile));
}

void makeRequest(Session& session, const QStringList& names)
{
    const Arguments& arguments = session.arguments();
    const auto kind = certificate::keyKindFrom(arguments.value("--key", QStringLiteral("ec")));
    const auto passphrase = keyPassword(arguments);
    if (!kind || !passphrase) {
        session.endWith(kind ? passphrase.error() : usage(kind.error().message, kind.error().cure));
        return;
    }
    if (arguments.value("--key-file") == QLatin1String("-")) {
        session.endWith(usage(Text::tr("A private key cannot be written to standard output"),
                              Text::tr("Specify a file name for --key-file")));
        return;
    }
    service::RequestOrder order;
    order.wish = {names.first(), names, arguments.value("--organisation"), *kind};
    order.isFileNamed = arguments.has("-o");
    order.requestFile =
        order.isFileNamed ? arguments.outputFile() : names.first() + QStringLiteral(".csr");
    order.keyFile = arguments.value("--key-file");
    order.passphrase = *passphrase;
    session.whenReady<RequestRecord>(session.services().requests().make(order),
                                     [&session, order](const RequestRecord& record) {
                                         sayRequest(session.arguments(), order, record);
                                         session.end(kDone);
                                     });
}

/// The names needed by the pair selected with --pair, or by the default pair.
QStringList namesOf(const Pairs& pairs, const QString& wanted)
{
    const auto found = std::ranges::find_if(pairs, [&wanted](const auto& pair) {
        return wanted.isEmpty() ? pair.isDefault : pair.id == wanted;
    });
    QStringList names;
    if (found != pairs.end()) {
        std::ranges::transform(found->names, std::back_inserter(names),
                               &certificate::NeededName::name);
    }
    return names;
}

QString timeText(const RequestRecord& record) { return toIso(record.madeAt).left(16); }

/// A prefix of the key's hash, long enough to tell this console's requests apart.
QString keyText(const RequestRecord& record)
{
    constexpr qsizetype kShort = 12;
    return QString::fromLatin1(record.keyPrint.toHex()).left(kShort);
}

/// `which` is the request's name or, if that is ambiguous, a prefix of its key's SHA-256.
void forgetRequest(Session& session, const std::vector<RequestRecord>& waiting,
                   const QString& which)
{
    constexpr qsizetype kShortest = 6;
    std::vector<RequestRecord> found;
    std::ranges::copy_if(waiting, std::back_inserter(found), [&which](const RequestRecord& record) {
        return record.name == which
               || (which.size() >= kShortest
                   && QString::fromLatin1(record.keyPrint.toHex()).startsWith(which.toLower()));
    });
    if (found.empty()) {
        session.endWith(
            makeError(ErrorKind::NotFound, QStringLiteral("no-request"),
                      Text::tr("There is no pending signing request for %1").arg(which),
                      Text::tr("List the pending requests with: quoratectl cert requests")));
        return;
    }
    if (found.size() > 1) {
        QStringList keys;
        for (const RequestRecord& record : found) {
            keys.append(QStringLiteral("%1 (%2)").arg(keyText(record), timeText(record)));
        }
        session.endWith(
            makeError(ErrorKind::Conflict, QStringLiteral("several-requests"),
                      Text::tr("There are %n pending signing requests for %1",
                               "There is %n pending signing request for %1", found.size())
                          .arg(which),
                      Text::tr("Pass one of these key fingerprints to --forget: %1")
                          .arg(keys.join(QStringLiteral(", ")))));
        return;
    }
    session.whenReady<bool>(session.services().requests().forget(found.front().keyPrint),
                            [&session, record = found.front()](bool) {
                                if (!session.arguments().json()) {
                                    print(Text::tr("Deleted the signing request for %1, created %2")
                                              .arg(record.name, timeText(record)));
                                }
                                session.end(kDone);
                            });
}

void requestCertificate(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (!arguments.positionals().isEmpty()) {
        makeRequest(session, arguments.positionals());
        return;
    }
    if (!arguments.has("--cluster") && arguments.access() == nullptr) {
        session.endWith(
            usage(Text::tr("cert request requires at least one name"),
                  Text::tr("List the names, or take them from a cluster with --for CLUSTER")));
        return;
    }
    session.withCluster([&session](service::ClusterService& cluster) {
        session.whenReady<Pairs>(
            session.services().exchanges().pairs(cluster.status()->identity.id),
            [&session](const Pairs& pairs) {
                const QStringList names = namesOf(pairs, session.arguments().value("--pair"));
                if (names.isEmpty()) {
                    session.endWith(
                        usage(Text::tr("The required names for this certificate are unknown"),
                              Text::tr("List them after the command")));
                } else {
                    makeRequest(session, names);
                }
            });
    });
}

void listRequests(Session& session)
{
    const std::vector<RequestRecord> waiting = session.services().requests().waiting();
    if (session.arguments().has("--forget")) {
        forgetRequest(session, waiting, session.arguments().value("--forget"));
        return;
    }
    QJsonArray list;
    std::vector<TextList> rows;
    for (const RequestRecord& record : waiting) {
        list.append(QJsonObject{
            {QStringLiteral("name"), record.name},
            {QStringLiteral("madeAt"), toIso(record.madeAt)},
            {QStringLiteral("keyFile"), record.keyFile},
            {QStringLiteral("keySha256"), QString::fromLatin1(record.keyPrint.toHex())}});
        rows.push_back({record.name, timeText(record), keyText(record),
                        record.keyFile.isEmpty() ? Text::tr("Keychain") : record.keyFile});
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("requests"), list}});
    } else {
        printTable({Text::tr("Name"), Text::tr("Created"), QStringLiteral("SHA-256"),
                    Text::tr("Key location")},
                   rows);
    }
    session.end(kDone);
}

} // namespace

Commands requestCommands()
{
    return {
        {"cert request",
         "[NAME...]",
         Text::tr("Create a private key and a signing request (NAME.csr) for the given names or "
                  "for a cluster"),
         {kForOption,
          kPairOption,
          {"--key", "KIND", Text::tr("ec (default), ec-p384, rsa, rsa-3072 or rsa-4096")},
          {"--key-file", "FILE",
           Text::tr("save the key to FILE, encrypted, instead of the keychain")},
          kKeyPasswordOption,
          {"--organisation", "NAME", Text::tr("the organisation name (O), as your CA expects it")},
          kOutputOption},
         inSession(requestCertificate)},
        {"cert requests",
         "",
         Text::tr("List or delete pending signing requests"),
         {{"--forget", "NAME|SHA256",
           Text::tr("delete the request with this name or key fingerprint prefix, and its key in "
                    "the keychain")}},
         inSession(listRequests)},
    };
}

} // namespace quorate::ctl
