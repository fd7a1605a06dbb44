// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/AccessBook.h"

#include <QPointer>

namespace quorate::platform::kubernetes {
namespace {

constexpr int kClusterIdMax = 64; ///< a UID has 36 characters

} // namespace

AccessBook::AccessBook(Servers& servers, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
{}

Capabilities AccessBook::capabilities() const
{
    Capabilities out;
    out.clusterId = m_clusterId;
    out.stoppable.insert(actName(act::Drain{}));
    for (const Ability& ability : abilities(m_servers.options().leaseNamespace)) {
        TextList missing;
        for (const Right& right : ability.rights) {
            const auto answer = m_answers.find(right.text().english());
            if (answer == m_answers.end()) {
                missing.append(
                    Text::tr("The permission \"%1\" has not been checked yet").arg(right.text()));
            } else if (!answer->second.allowed) {
                const QString reason = answer->second.reason.left(200);
                missing.append((reason.isEmpty()
                                    ? Text::tr("This user lacks the permission \"%1\"")
                                    : Text::tr("This user lacks the permission \"%1\" (%2)"))
                                   .arg(right.text(), reason));
            }
        }
        if (ability.byHand) { // even without the rights to watch it
            out.byHand.insert(ability.name);
        }
        if (!missing.isEmpty()) {
            out.forbidden[ability.name] = Text::join(missing, ". ");
        } else if (ability.name == QLatin1String("lease")) {
            out.lease = true;
        } else if (!ability.byHand) {
            out.acts.insert(ability.name);
        }
    }
    return out;
}

Async<bool> AccessBook::ask(std::stop_token stop)
{
    auto clusterId = askClusterId(stop); // runs in parallel
    return andThen(askRights(stop), [clusterId](bool) { return clusterId; });
}

/// Failing to read the id, even for lack of rights, is not an error. A cached value will do: the id
/// never changes, and we also need it when quorum is lost.
Async<bool> AccessBook::askClusterId(const std::stop_token& stop)
{
    const Resolver<bool> out;
    detail::onAnswer<QJsonObject>(
        m_servers.getJson(QStringLiteral("/api/v1/namespaces/kube-system"), anyVersion(), stop),
        [self = QPointer(this), out](const Result<QJsonObject>& found) {
            if (self && found) {
                self->m_clusterId =
                    textOf(found->value(QLatin1String("metadata")).toObject(), "uid")
                        .left(kClusterIdMax);
            }
            out.resolve(true);
        });
    return out.future();
}

Async<bool> AccessBook::askRights(const std::stop_token& stop)
{
    std::map<QString, Right> rights;
    for (const Ability& ability : abilities(m_servers.options().leaseNamespace)) {
        for (const Right& right : ability.rights) {
            rights.emplace(right.text().english(), right);
        }
    }
    const QString path = QStringLiteral("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews");
    std::vector<Async<KubeAnswer>> asked;
    std::vector<QString> names;
    for (const auto& [name, right] : rights) {
        // A review changes nothing, so any server may be asked although it is a POST.
        asked.push_back(
            m_servers.askAny([request = jsonRequest("POST", path, accessReview(right)),
                              stop](KubeClient& client) { return client.send(request, stop); },
                             stop));
        names.push_back(name);
    }
    const Resolver<bool> out;
    const QPointer<AccessBook> self(this);
    all<KubeAnswer>(std::move(asked))
        .then([self, out, names](const std::vector<Result<KubeAnswer>>& answers) {
            if (!self) { // the answers can no longer be stored
                out.resolve(fail(cancelledError()));
                return;
            }
            std::optional<Error> error;
            for (std::size_t at = 0; at < answers.size(); ++at) {
                const auto& answer = answers[at];
                if (!answer || !answer->isOk()) {
                    error =
                        answer ? kubeError(statusFrom(*answer), answer->endpoint) : answer.error();
                    continue;
                }
                if (auto access = parseJsonObject(answer->body).and_then(decodeAccess)) {
                    self->m_answers[names[at]] = *std::move(access);
                }
            }
            out.resolve(error ? Result<bool>(fail(*std::move(error))) : Result<bool>(true));
        });
    return out.future();
}

} // namespace quorate::platform::kubernetes
