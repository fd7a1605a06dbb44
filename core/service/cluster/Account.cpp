// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/Account.h"

#include "core/base/Json.h"
#include "core/base/PlainFile.h"
#include "core/service/cluster/KeptPassword.h"

#include <QCryptographicHash>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr qint64 kFileBytesMax = 64 * 1024; ///< our own bound; two short texts are expected
constexpr char kUnreadable[] = "credentials-unreadable";
constexpr char kForeign[] = "credentials-foreign";
constexpr qsizetype kIdDigits = 12; ///< hash digits; enough for all the clusters one person manages

constexpr auto kNotOwner = QFileDevice::ReadGroup | QFileDevice::WriteGroup | QFileDevice::ExeGroup
                           | QFileDevice::ReadOther | QFileDevice::WriteOther
                           | QFileDevice::ExeOther;

Account withoutPassword(const QString& user, std::optional<Error> reason)
{
    Account account;
    account.user = user;
    account.reason = std::move(reason);
    return account;
}

} // namespace

ClusterId clusterIdOf(const ClusterFile& file)
{
    std::vector<QByteArray> addresses;
    for (const ClusterFileNode& node : file.nodes) {
        addresses.push_back(node.address.host().toLower().toUtf8() + ':'
                            + QByteArray::number(node.address.port(443)));
    }
    std::ranges::sort(addresses);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(clusterKindOf(toString(file.system), file.settings).toUtf8());
    for (const QByteArray& address : addresses) {
        hash.addData('\n' + address);
    }
    return ClusterId{QString::fromLatin1(hash.result().toHex().left(kIdDigits))};
}

QString secretKeyOf(const ClusterId& id)
{
    return QStringLiteral("cluster/%1/password").arg(id.value);
}

QString etcdKeyOf(const ClusterId& id) { return QStringLiteral("cluster/%1/etcd").arg(id.value); }

Result<PracticeCredentials> readPracticeCredentials(const ClusterFile& file)
{
    const QString path = file.practice ? file.practice->credentialsFile : QString();
    QFile in(path);
    if (auto opened = openPlainFile(in, kUnreadable, QIODevice::Unbuffered); !opened) {
        return fail(std::move(opened).error());
    }
    // The open file is checked, so that it cannot be swapped in between.
    if (auto checked = requirePrivate(in, "credentials-exposed", kNotOwner); !checked) {
        return fail(std::move(checked).error());
    }
    QByteArray text = in.read(kFileBytesMax);
    const auto object = parseJsonObject(text);
    wipeBytes(text);
    if (!object) {
        return fail(object.error().withContext(path));
    }
    JsonReader fields(*object);
    PracticeCredentials out;
    out.account.user = fields.string("user");
    out.account.password = std::make_shared<const Secret>(fields.string("password").toUtf8());
    for (const char* author : {"authority", "publisher"}) {
        out.authors.push_back(QByteArray::fromHex(fields.stringOr(author, {}).toLatin1()));
    }
    const auto authorities = QSslCertificate::fromData(file.caPem, QSsl::Pem);
    if (authorities.size() != 1
        || net::certificateSha256(authorities.front()) != out.authors.front()) {
        return fail(ErrorKind::Precondition, QString::fromLatin1(kForeign),
                    Text::tr("%1 does not match the CA of this cluster").arg(path),
                    Text::tr("Enter the password, or recreate the practice cluster"));
    }
    if (fields.error()) {
        return fail(fields.error()->withContext(path));
    }
    return out;
}

Async<Account> findAccount(const Context& context, const ClusterId& id, const ClusterFile& file,
                           const net::TrustPolicy& trust, QString user)
{
    std::optional<Error> reason;
    if (file.practice && !file.practice->credentialsFile.isEmpty()) {
        auto own = readPracticeCredentials(file);
        if (own && (user.isEmpty() || user == own->account.user)) {
            return ready<Account>(std::move(own->account));
        }
        if (!own) {
            reason = own.error();
            if (reason->code != QLatin1String(kUnreadable)
                && reason->code != QLatin1String(kForeign)) {
                return ready<Account>(fail(*reason));
            }
        }
    }
    const QByteArray mark = trustMarkOf(trust, file);
    const QByteArray oldMark = oldPasswordMark(context.store, id);
    Resolver<Account> out;
    detail::onAnswer<secret::SecretPtr>(
        context.secrets.read(secretKeyOf(id)),
        [out, user, reason, mark, oldMark, id,
         &secrets = context.secrets](Result<secret::SecretPtr> found) {
            const KeptPassword kept = found && *found ? openPassword(*found) : KeptPassword{};
            if (kept.password && (kept.mark.isEmpty() ? oldMark : kept.mark) == mark) {
                if (kept.mark.isEmpty()) { // add the mark; retried next time if this fails
                    (void)secrets.write(secretKeyOf(id), sealPassword(mark, *kept.password));
                }
                out.resolve(Account{
                    .user = user, .password = kept.password, .trustMark = mark, .isKept = true});
                return;
            }
            const bool absent = found || found.error().code == QLatin1String("secret-absent");
            out.resolve(withoutPassword(user, absent ? reason : std::optional(found.error())));
        });
    return out.future();
}

} // namespace quorate::service
