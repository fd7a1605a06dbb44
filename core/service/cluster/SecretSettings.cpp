// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/SecretSettings.h"

#include "core/service/Context.h"
#include "core/service/cluster/KnownClusters.h"

namespace quorate::service {
namespace {

QString settingKeyOf(const ClusterId& cluster, const QString& setting)
{
    return QStringLiteral("cluster/%1/setting/%2").arg(cluster.value, setting);
}

ClusterId storedIdOf(Context& context, const ClusterFile& file)
{
    const auto profiles =
        context.store.clusters().profiles().value_or(std::vector<store::ClusterProfile>());
    const store::ClusterProfile* known = meantBy(profiles, {.file = file});
    return known != nullptr ? known->id : freeId(profiles, {.file = file});
}

} // namespace

std::function<Async<secret::SecretPtr>(const QString& id)>
secretFinder(Context& context, const ClusterFile& file, const SecretSettings& typed,
             const std::optional<ClusterId>& known)
{
    return
        [&context, typed, cluster = known ? *known : storedIdOf(context, file)](const QString& id) {
            const QString key = settingKeyOf(cluster, id);
            const SecretSettings& given = typed.contains(id) ? typed : context.givenSecrets;
            const auto found = given.find(given.contains(id) ? id : key);
            if (found == given.end()) {
                return context.secrets.read(key);
            }
            return found->second ? ready<secret::SecretPtr>(found->second)
                                 : ready<secret::SecretPtr>(
                                     fail(ErrorKind::NotFound, QStringLiteral("secret-absent"),
                                          Text::tr("The secret \"%1\" is not set").arg(id)));
        };
}

Async<bool> saveSecrets(Context& context, const ClusterId& cluster, const SecretSettings& secrets,
                        QObject* owner)
{
    Async<bool> saved = ready<bool>(true);
    for (const auto& [id, value] : secrets) {
        const QString key = settingKeyOf(cluster, id);
        context.givenSecrets[key] = value;
        const Resolver<bool> out;
        deliver(value ? context.secrets.write(key, value->clone()) : context.secrets.remove(key),
                owner, [&context, key, out](const Result<bool>& written) {
                    if (written) {
                        context.givenSecrets.erase(key);
                    }
                    out.resolve(written);
                });
        saved = andThen(saved, [next = out.future()](bool) { return next; });
    }
    return saved;
}

} // namespace quorate::service
