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
        print(Text::tr("The request for %1 is in %2: send it to your authority")
                  .arg(names, order.requestFile));
    }
    say(record.keyFile.isEmpty()
            ? Text::tr("The keychain keeps the key until the answer comes")
            : Text::tr("The key is in %1, encrypted").arg(record.keyFile));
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
        session.endWith(usage(Text::tr("A key is never written to standard output"),
                              Text::tr("Name a file after --key-file")));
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
        session.endWith(makeError(ErrorKind::NotFound, QStringLiteral("no-request"),
                                  Text::tr("No pending request for %1").arg(which),
                                  Text::tr("See: cert requests")));
        return;
    }
    if (found.size() > 1) {
        QStringList keys;
        for (const RequestRecord& record : found) {
            keys.append(QStringLiteral("%1 (%2)").arg(keyText(record), timeText(record)));
        }
        session.endWith(
            makeError(ErrorKind::Conflict, QStringLiteral("several-requests"),
                      Text::tr("%1 requests for %2 pending").arg(found.size()).arg(which),
                      Text::tr("Say which by its key: --forget %1")
                          .arg(keys.join(QStringLiteral(" or ")))));
        return;
    }
    session.whenReady<bool>(session.services().requests().forget(found.front().keyPrint),
                            [&session, record = found.front()](bool) {
                                if (!session.arguments().json()) {
                                    print(Text::tr("Removed the request for %1 made on %2")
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
        session.endWith(usage(Text::tr("cert request needs names"),
                              Text::tr("Write them, or the cluster that needs them: "
                                             "--for CLUSTER")));
        return;
    }
    session.withCluster([&session](service::ClusterService& cluster) {
        session.whenReady<Pairs>(
            session.services().exchanges().pairs(cluster.status()->identity.id),
            [&session](const Pairs& pairs) {
                const QStringList names = namesOf(pairs, session.arguments().value("--pair"));
                if (names.isEmpty()) {
                    session.endWith(
                        usage(Text::tr("The names this certificate needs are unknown"),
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
    std::vector<QStringList> rows;
    for (const RequestRecord& record : waiting) {
        list.append(QJsonObject{
            {QStringLiteral("name"), record.name},
            {QStringLiteral("madeAt"), toIso(record.madeAt)},
            {QStringLiteral("keyFile"), record.keyFile},
            {QStringLiteral("keySha256"), QString::fromLatin1(record.keyPrint.toHex())}});
        rows.push_back({record.name, timeText(record), keyText(record),
                        record.keyFile.isEmpty() ? QStringLiteral("keychain") : record.keyFile});
    }
    if (session.arguments().json()) {
        printJson({{QStringLiteral("requests"), list}});
    } else {
        printTable({QStringLiteral("For"), QStringLiteral("Made"), QStringLiteral("SHA-256"),
                    Text::tr("Its key")},
                   std::move(rows));
    }
    session.end(kDone);
}

} // namespace

Commands requestCommands()
{
    return {
        {"cert request",
         "[NAME...]",
         Text::tr("Make a key and a signing request (NAME.csr) for these names, or for those that a cluster "
         "needs"),
         {kForOption,
          kPairOption,
          {"--key", "KIND", Text::tr("ec (default), ec-p384, rsa, rsa-3072 or rsa-4096")},
          {"--key-file", "FILE", Text::tr("write the key there, encrypted, not into the keychain")},
          kKeyPasswordOption,
          {"--organisation", "NAME", Text::tr("the requester, in the authority's format")},
          kOutputOption},
         inSession(requestCertificate)},
        {"cert requests",
         "",
         Text::tr("List the requests that were made here, or forget one with its key"),
         {{"--forget", "NAME|SHA256",
           Text::tr("the request with this name or key prefix, and its key in the keychain")}},
         inSession(listRequests)},
    };
}

} // namespace quorate::ctl
