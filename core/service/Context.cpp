// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/Context.h"

#include "core/base/Log.h"
#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/Account.h"
#include "core/service/cluster/Instances.h"
#include "core/service/cluster/Systems.h"

#include <algorithm>

namespace quorate::service {
namespace {

using platform::Registration;

Error nobodyToAsk(const Prompt& prompt)
{
    const QString question = prompt.text.english().simplified();
    // A prompt without a host is for a secret setting. A locked keychain may call that absent.
    const Text message =
        prompt.host.isEmpty()
            ? Text::tr("The keychain is locked or lacks a secret (\"%1\"), and Quorate cannot "
                       "prompt for it")
                  .arg(question)
            : Text::tr("Signing in to %1 requires input (\"%2\"), but Quorate cannot prompt for it")
                  .arg(prompt.host, question);
    return makeError(ErrorKind::Unauthorized, QStringLiteral("prompt-declined"), message);
}

/// Only a file from a newer version can name an unknown platform.
Error unknownPlatform(const QString& name)
{
    return makeError(
        ErrorKind::Validation, QStringLiteral("unknown-platform"),
        Text::tr("This version of Quorate does not support clusters of the type \"%1\"").arg(name),
        Text::tr("Use the version that the cluster was connected with"));
}

} // namespace

void usePlatforms(Context& context, QObject* root)
{
    const auto all = std::make_shared<const std::vector<Registration>>(platform::registrations(
        {.clock = context.clock,
         .root = root,
         .sayWaiting =
             [&context](const Text& what) {
                 if (context.sayWaiting) {
                     context.sayWaiting(what);
                 }
             },
         .prompter =
             [&context](const Prompt& prompt) {
                 return context.prompter ? context.prompter(prompt)
                                         : ready<secret::SecretPtr>(fail(nobodyToAsk(prompt)));
             }}));
    const auto find = [all](const QString& name) {
        const auto found = std::ranges::find(*all, name, &Registration::name);
        return found == all->end() ? nullptr : &*found;
    };
    context.makePlatform = [find, &context](PlatformRequest request) {
        if (factsOf(request.file.platform).hasDefinitions
            && request.definition == systems::DefinitionPtr()) {
            request.definition = Systems(context).findAccepted(request.file.system.id);
        }
        if (!request.findSecret) {
            request.findSecret = secretFinder(context, request.file);
        }
        request.findingsFresh = context.findingsFresh.value_or(request.findingsFresh);
        request.loadFindings = [&context, file = request.file](const ClusterFileNode& host) {
            return storedFindings(context.store, file, host);
        };
        request.storeFindings = [&context, file = request.file](const ClusterFileNode& host,
                                                                const QByteArray& findings) {
            if (const auto stored =
                    context.store.setSetting(findingsKey(file, host), QString::fromUtf8(findings));
                !stored) {
                log::failure(stored.error());
            }
        };
        const Registration* known = find(request.file.platform);
        return known ? known->make(request) : nullptr;
    };
    context.reach = [find](const ReachRequest& request) {
        const Registration* known = find(request.platform);
        return known ? known->reach(request) : ready<bool>(fail(unknownPlatform(request.platform)));
    };
    context.fetchCertificates = [find](const ReachRequest& request) {
        const Registration* known = find(request.platform);
        return known ? known->fetchCertificates(request)
                     : ready<QList<QSslCertificate>>(fail(unknownPlatform(request.platform)));
    };
    context.lookUp = [find](const PlatformRequest& request) {
        const Registration* known = find(request.file.platform);
        return known ? known->lookUp(request)
                     : ready<ClusterFile>(fail(unknownPlatform(request.file.platform)));
    };
}

} // namespace quorate::service
