// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/KeptPassword.h"

#include "core/service/cluster/StatusWords.h"

#include <QCryptographicHash>
#include <QTimer>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr char kFormat[] = "quorate-password/1 "; ///< then the mark, a newline and the password
constexpr Millis kPatience{2000};
const QString kMarked = QStringLiteral("old-passwords-marked");

QString oldMarkKey(const ClusterId& id) { return QStringLiteral("old-password/") + id.value; }

} // namespace

QByteArray trustMarkOf(const net::TrustPolicy& trust, const ClusterFile& file)
{
    std::vector<QByteArray> parts;
    for (const QSslCertificate& authority : trust.authorities) {
        parts.push_back("authority " + net::certificateSha256(authority));
    }
    for (const ClusterFileNode& node : file.nodes) {
        const auto pin =
            trust.pins.find(net::hostPortText(node.address.host(), node.address.port(443)));
        if (pin != trust.pins.end()) {
            parts.push_back("pin " + pin->second);
        }
    }
    std::ranges::sort(parts);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QByteArray& part : parts) {
        hash.addData(part);
    }
    return hash.result().toHex();
}

Secret sealPassword(const QByteArray& mark, const Secret& password)
{
    QByteArray out;
    out.reserve(qsizetype(sizeof kFormat) + mark.size() + 1 + password.reveal().size());
    out.append(kFormat).append(mark).append('\n').append(password.reveal());
    return Secret(std::move(out));
}

KeptPassword openPassword(const secret::SecretPtr& kept)
{
    const QByteArray& bytes = kept->reveal();
    const auto end = bytes.indexOf('\n');
    if (end < 0 || !bytes.startsWith(kFormat)) {
        return {.password = kept};
    }
    const auto begin = qsizetype(sizeof kFormat) - 1;
    return {.mark = bytes.mid(begin, end - begin),
            .password = std::make_shared<const Secret>(bytes.mid(end + 1))};
}

Async<bool> keptInTime(Async<bool> written, QObject* context)
{
    const Resolver<bool> out;
    detail::onAnswer<bool>(std::move(written),
                           [out](Result<bool> result) { out.resolve(std::move(result)); });
    QTimer::singleShot(kPatience, context, [out] {
        out.resolve(
            fail(ErrorKind::Storage, QStringLiteral("keychain-slow"),
                 Text::tr("The keychain has not responded yet"),
                 Text::tr("If it does not save the password, you will be asked for it again")));
    });
    return out.future();
}

Result<void> markOldPasswords(store::Store& store,
                              const std::vector<store::ClusterProfile>& profiles)
{
    const auto marked = store.setting(kMarked, {});
    if (!marked || !marked->isEmpty()) {
        return marked ? Result<void>() : fail(marked.error());
    }
    for (const store::ClusterProfile& profile : profiles) {
        const auto trust = trustPolicyOf(store, profile.file);
        if (!trust) {
            continue; // trust is unknown, so the user must enter the password again
        }
        const QByteArray mark = trustMarkOf(*trust, profile.file);
        if (auto kept = store.setSetting(oldMarkKey(profile.id), QString::fromLatin1(mark));
            !kept) {
            return kept;
        }
    }
    return store.setSetting(kMarked, QStringLiteral("yes"));
}

QByteArray oldPasswordMark(store::Store& store, const ClusterId& id)
{
    return store.setting(oldMarkKey(id), {}).value_or(QString()).toLatin1();
}

} // namespace quorate::service
