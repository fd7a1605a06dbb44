// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/secret/KeychainStore.h"

#include "core/os/Os.h"
#include "core/secret/SplitStore.h"

#include <QLibrary>
#include <QTimer>

#include <qt6keychain/keychain.h>

namespace quorate::secret {
namespace {

Error storageError(const char* code, const Text& message, const Text& cure)
{
    return makeError(ErrorKind::Storage, QString::fromLatin1(code), message, cure);
}

Error absentError(const Text& reason)
{
    return storageError("keychain-absent", Text::tr("No keychain is available: %1").arg(reason),
                        Text::tr("Quorate will prompt for passwords each time"));
}

Error toError(const QKeychain::Job& job)
{
    const QString reason = job.errorString().left(200);
    switch (job.error()) {
    case QKeychain::EntryNotFound:
        return makeError(ErrorKind::NotFound, QStringLiteral("secret-absent"),
                         Text::tr("The entry was not found in the keychain"));
    case QKeychain::NoBackendAvailable:
    case QKeychain::NotImplemented: return absentError(reason);
    case QKeychain::AccessDenied:
    case QKeychain::AccessDeniedByUser:
        return storageError("keychain-locked", Text::tr("The keychain is locked: %1").arg(reason),
                            Text::tr("Unlock the keychain, or enter the password"));
    case QKeychain::NoError:
    case QKeychain::CouldNotDeleteEntry:
    case QKeychain::OtherError: break;
    }
    // Without libsecret, QtKeychain reports only "Unknown error".
    if (os::family() == os::Family::Linux && !QLibrary(QStringLiteral("secret-1"), 0).load()) {
        return absentError(Text::tr("libsecret is not installed"));
    }
    return storageError(
        "keychain-failed", Text::tr("The keychain reported an error: %1").arg(reason),
        Text::tr("Until this is fixed, Quorate will prompt for passwords each time"));
}

Error timeoutError(Millis limit)
{
    return storageError(
        "keychain-timeout",
        Text::tr("The keychain did not respond within %1").arg(toDurationText(limit)),
        Text::tr("Unlock the keychain and try again. Quorate made no changes"));
}

} // namespace

KeychainStore::KeychainStore(QObject* parent, QString service, Millis limit,
                             std::function<void()> onWaiting)
    : m_jobs(new QObject(parent))
    , m_service(std::move(service))
    , m_limit(limit)
    , m_onWaiting(std::move(onWaiting))
{}

KeychainStore::~KeychainStore() { delete m_jobs.data(); }

/// QtKeychain owns the job until it emits `finished`. Deleting it earlier would leave a dangling OS
/// callback.
template <typename T, typename Take>
Async<T> KeychainStore::run(QKeychain::Job* job, const QString& key, Take take)
{
    Resolver<T> out;
    auto future = out.future();
    if (m_isSilent) { // the job would only queue behind the unanswered one
        delete job;
        out.resolve(fail(timeoutError(m_limit)));
        return future;
    }
    job->setAutoDelete(true);
    job->setInsecureFallback(false);
    job->setKey(key);
    auto* timer = new QTimer(m_jobs);
    timer->setSingleShot(true);
    QObject::connect(timer, &QTimer::timeout, timer, [this, out, timer] {
        timer->deleteLater();
        m_isSilent = true;
        out.resolve(fail(timeoutError(m_limit)));
    });
    QObject::connect(job, &QKeychain::Job::finished, m_jobs, [this] { m_isSilent = false; });
    if (std::is_same_v<T, SecretPtr> && m_onWaiting) { // only reads keep the user waiting
        QTimer::singleShot(kNamedAfter, timer, m_onWaiting);
    }
    QObject::connect(timer, &QObject::destroyed, job,
                     [out] { out.resolve(fail(cancelledError())); });
    QObject::connect(
        job, &QKeychain::Job::finished, timer, [out, timer, take](QKeychain::Job* done) {
            timer->stop();
            timer->deleteLater();
            out.resolve(done->error() == QKeychain::NoError ? Result<T>(take(done))
                                                            : Result<T>(fail(toError(*done))));
        });
    timer->start(m_limit);
    job->start();
    return future;
}

Async<SecretPtr> KeychainStore::read(QString key)
{
    return run<SecretPtr>(new QKeychain::ReadPasswordJob(m_service), key, [](QKeychain::Job* job) {
        QByteArray bytes = static_cast<QKeychain::ReadPasswordJob*>(job)->binaryData();
        auto secret = std::make_shared<const Secret>(bytes);
        wipeBytes(bytes);
        return secret;
    });
}

Async<bool> KeychainStore::write(QString key, Secret secret)
{
    auto* job = new QKeychain::WritePasswordJob(m_service);
    job->setBinaryData(secret.reveal());
    return run<bool>(job, key, [](QKeychain::Job*) { return true; });
}

Async<bool> KeychainStore::remove(QString key)
{
    return run<bool>(new QKeychain::DeletePasswordJob(m_service), key,
                     [](QKeychain::Job*) { return true; });
}

std::unique_ptr<SecretStore> makeKeychainStore(std::function<void()> onWaiting)
{
    auto keychain = std::make_unique<KeychainStore>(nullptr, QStringLiteral("Quorate"),
                                                    KeychainStore::kLimit, std::move(onWaiting));
    if (os::family() == os::Family::Windows) {
        return makeSplitStore(std::move(keychain), kCredentialBytesMax);
    }
    return keychain;
}

} // namespace quorate::secret
