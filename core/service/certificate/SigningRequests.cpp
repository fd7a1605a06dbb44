// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/SigningRequests.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/certificate/Judge.h"
#include "core/certificate/Read.h"
#include "core/service/certificate/ByHand.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPointer>

namespace quorate::service {
namespace {

using certificate::Bundle;
using certificate::SigningRequest;

const QString kRequestsKey = QStringLiteral("certificates/requests");

QByteArray printOf(const QByteArray& publicPart)
{
    return QCryptographicHash::hash(publicPart, QCryptographicHash::Sha256);
}

QString requestKeyOf(const QByteArray& keyPrint)
{
    return QStringLiteral("certificate/request/") + QString::fromLatin1(keyPrint.toHex());
}

Error keyFileTaken(const QString& path)
{
    return makeError(ErrorKind::Conflict, QStringLiteral("key-file-taken"),
                     Text::tr("%1 already exists and would be overwritten by the key").arg(path),
                     Text::tr("Choose a different file name"));
}

/// A request may overwrite only an older request, and only if the user named the file. Any other
/// file might be a key.
Result<void> mayHoldRequest(const QString& path, bool isNamed)
{
    constexpr qint64 kRequestMax = 65'536; // a request for a hundred names is 8 KB
    if (path.isEmpty() || !QFileInfo::exists(path)) {
        return {};
    }
    if (!isNamed) {
        return fail(
            ErrorKind::Conflict, QStringLiteral("request-file-taken"),
            Text::tr("%1 already exists").arg(path),
            Text::tr("Specify the output file explicitly to overwrite an older signing request"));
    }
    return mayWrite(path)
        .and_then([&] { return readPlainFile(path, kRequestMax); })
        .and_then([&](const QByteArray& held) -> Result<void> {
            if (held.isEmpty() || held.startsWith("-----BEGIN CERTIFICATE REQUEST")) {
                return {};
            }
            return fail(ErrorKind::Conflict, QStringLiteral("request-file-taken"),
                        Text::tr("%1 already exists and is not a signing request").arg(path),
                        Text::tr("Choose a different file name"));
        });
}

} // namespace

SigningRequests::SigningRequests(Context& context, Pool& pool, QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_pool(pool)
{}

Async<RequestRecord> SigningRequests::make(RequestOrder order)
{
    if (!order.keyFile.isEmpty() && (!order.passphrase || order.passphrase->isEmpty())) {
        return ready<RequestRecord>(
            fail(ErrorKind::Validation, QStringLiteral("no-passphrase"),
                 Text::tr("A key file must be encrypted"),
                 Text::tr("Enter a passphrase, or store the key in the keychain")));
    }
    if (!order.keyFile.isEmpty()) {
        order.keyFile = realPath(order.keyFile); // valid from any working directory
        if (QFileInfo::exists(order.keyFile)) {
            return ready<RequestRecord>(fail(keyFileTaken(order.keyFile)));
        }
        if (order.keyFile == realPath(order.requestFile)) {
            return ready<RequestRecord>(
                fail(ErrorKind::Validation, QStringLiteral("one-file"),
                     Text::tr("The signing request and its key cannot be saved to the same file"),
                     Text::tr("Choose a different file name")));
        }
    }
    if (auto allowed = mayHoldRequest(order.requestFile, order.isFileNamed);
        !allowed) { // checked before a key is generated
        return ready<RequestRecord>(fail(std::move(allowed).error()));
    }
    using Made = std::shared_ptr<SigningRequest>;
    // An RSA key of 4,096 bits can take seconds.
    auto made = m_pool.run<Made>(
        [wish = order.wish](const std::stop_token&) {
            return certificate::makeRequest(wish).map([](SigningRequest request) {
                return std::make_shared<SigningRequest>(std::move(request));
            });
        },
        {});
    const QPointer<SigningRequests> self(this);
    return andThen(std::move(made), [self, order](const Made& request) {
        if (!self) {
            return ready<RequestRecord>(fail(cancelledError()));
        }
        const RequestRecord record{order.wish.commonName, self->m_context.clock->now(),
                                   printOf(request->key.publicPart), order.keyFile};
        return andThen(self->keepKey(order, request->key, record.keyPrint),
                       [self, order, record, request](bool) -> Result<RequestRecord> {
                           if (!self) {
                               return fail(cancelledError());
                           }
                           std::vector<RequestRecord> all = self->waiting();
                           all.insert(all.begin(), record);
                           auto done = self->save(all);
                           if (done && !order.requestFile.isEmpty()) {
                               done = saveFile(order.requestFile, request->pem, Readers::Usual);
                           }
                           if (!done) {
                               return fail(std::move(done).error());
                           }
                           all.front().pem = request->pem;
                           return all.front();
                       });
    });
}

Async<bool> SigningRequests::keepKey(const RequestOrder& order, const certificate::PrivateKey& key,
                                     const QByteArray& keyPrint)
{
    if (order.keyFile.isEmpty()) {
        return m_context.secrets.write(requestKeyOf(keyPrint), certificate::openKeyPem(key));
    }
    return ready<bool>(
        certificate::lockedKeyPem(key, *order.passphrase).and_then([&order](const QByteArray& pem) {
            NewFile file(order.keyFile);
            const auto written =
                file.append(pem).and_then([&file] { return file.commitUnlessTaken(); });
            if (!written && QFileInfo::exists(order.keyFile)) {
                return Result<bool>(fail(keyFileTaken(order.keyFile)));
            }
            return written.map([] { return true; });
        }));
}

std::vector<RequestRecord> SigningRequests::waiting() const
{
    const QByteArray text = m_context.store.setting(kRequestsKey, {}).value_or(QString()).toUtf8();
    std::vector<RequestRecord> all;
    for (const QJsonValue each : QJsonDocument::fromJson(text).array()) {
        all.push_back({each[QLatin1String("name")].toString(),
                       fromIso(each[QLatin1String("madeAt")].toString()).value_or(TimePoint{}),
                       QByteArray::fromHex(each[QLatin1String("key")].toString().toLatin1()),
                       each[QLatin1String("keyFile")].toString()});
    }
    return all;
}

Result<void> SigningRequests::save(const std::vector<RequestRecord>& records)
{
    QJsonArray all;
    for (const RequestRecord& record : records) {
        all.append(
            QJsonObject{{QStringLiteral("name"), record.name},
                        {QStringLiteral("madeAt"), toIso(record.madeAt)},
                        {QStringLiteral("key"), QString::fromLatin1(record.keyPrint.toHex())},
                        {QStringLiteral("keyFile"), record.keyFile}});
    }
    return m_context.store.setSetting(
        kRequestsKey, QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Compact)));
}

Async<std::shared_ptr<const Bundle>> SigningRequests::complete(std::shared_ptr<const Bundle> bundle)
{
    using Shared = std::shared_ptr<const Bundle>;
    const std::vector<RequestRecord> all = waiting();
    const auto found = std::ranges::find_if(all, [&bundle](const RequestRecord& record) {
        const auto isIt = [&record](const auto& one) {
            return printOf(one.publicPart) == record.keyPrint;
        };
        return std::ranges::any_of(bundle->certificates, isIt)
               && std::ranges::none_of(bundle->keys, isIt);
    });
    if (found == all.end()) {
        return ready<Shared>(std::move(bundle));
    }
    const auto whole = std::make_shared<Bundle>(
        Bundle{.certificates = bundle->certificates, .problems = bundle->problems});
    whole->isOrdered = bundle->isOrdered;
    whole->revocations = bundle->revocations;
    for (const certificate::PrivateKey& key : bundle->keys) {
        whole->keys.push_back({key.pkcs8.clone(), key.kind, key.publicPart});
    }
    if (!found->keyFile.isEmpty()) {
        whole->problems.push_back(
            {QStringLiteral("key-in-file"),
             Text::tr("The signing request was created on this computer on %1. Its key is in %2")
                 .arg(toIso(found->madeAt).left(10), found->keyFile),
             Text::tr("Add that file and enter its passphrase"), false});
        return ready<Shared>(Shared(whole));
    }
    return andThen(
        m_context.secrets.read(requestKeyOf(found->keyPrint)),
        [self = QPointer(this), whole, print = found->keyPrint](const secret::SecretPtr& pem) {
            auto keys = certificate::readBundle(pem->reveal()).keys;
            const bool isFound = !keys.empty() && printOf(keys.front().publicPart) == print;
            std::ranges::move(keys, std::back_inserter(whole->keys));
            // Each node may have a request of its own.
            return self && isFound ? self->complete(whole) : ready<Shared>(Shared(whole));
        });
}

Async<bool> SigningRequests::forget(QByteArray keyPrint)
{
    std::vector<RequestRecord> all = waiting();
    const auto found = std::ranges::find(all, keyPrint, &RequestRecord::keyPrint);
    if (found == all.end()) {
        return ready<bool>(false);
    }
    const bool isKept = found->keyFile.isEmpty();
    all.erase(found);
    if (auto saved = save(all); !saved) {
        return ready<bool>(fail(std::move(saved).error()));
    }
    return isKept ? m_context.secrets.remove(requestKeyOf(keyPrint)) : ready<bool>(true);
}

} // namespace quorate::service
