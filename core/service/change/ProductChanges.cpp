// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ProductChanges.h"

#include "core/base/PlainFile.h"
#include "core/platform/feature/Products.h"
#include "core/platform/feature/Properties.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::service {
namespace {

using product::Activation;
using product::NodeProducts;

constexpr Millis kRedeployExpected = std::chrono::minutes(1); ///< our own choice; an upper bound

OperationStatus done()
{
    OperationStatus status;
    status.state = OperationStatus::State::Succeeded;
    status.progress = 1;
    return status;
}

/// The name comes from a node, so it must not be able to escape the folder.
Result<bool> keepActivation(const QString& folder, const QString& name, const QByteArray& content)
{
    const QString path = QDir(folder).filePath(QFileInfo(name).fileName());
    QDir().mkpath(folder); // a failure shows up on the next line
    return savePlainFile(path, content, "activation-not-kept").map([] { return true; });
}

quorum::GateRequest withoutProduct(const NodeId& node, const QString& verb, Millis expected)
{
    quorum::GateRequest request;
    request.leaving = node;
    request.verb = verb;
    request.expected = expected;
    request.permanent = expected.count() == 0;
    request.drainOnly = true; // the node keeps its vote
    return request;
}

ChangeStep activateStep(const NodeId& node, const QString& name, const QStringList& files)
{
    ChangeStep step;
    step.title = Text::tr("Install %1 on %2").arg(files.join(QStringLiteral(", ")), name);
    step.request =
        QStringLiteral("POST /products (%1) → %2").arg(files.join(QStringLiteral(", ")), name);
    step.target.node = node;
    return step;
}

ChangeStep installStep(const NodeId& node, const QString& name,
                       const std::vector<product::ActivationFile>& files)
{
    QStringList names;
    for (const product::ActivationFile& file : files) {
        names.append(file.what.file);
    }
    ChangeStep step = activateStep(node, name, names);
    step.send = [node, files](platform::Platform& platform, const platform::IdempotencyKey& key,
                              const std::stop_token& stop) {
        return platform::askOffered<platform::Products>(
            platform, [&](platform::Products& of) { return of.activate(node, files, key, stop); });
    };
    return step;
}

/// Fetches the files one after the other from another node, and sends them together.
Async<OperationStatus> copyFiles(platform::Platform& platform, const product::Mend& mend,
                                 std::vector<product::ActivationFile> fetched,
                                 const platform::IdempotencyKey& key, const std::stop_token& stop)
{
    const auto found = platform.offered<platform::Products>();
    if (!found) {
        return ready<OperationStatus>(fail(found.error()));
    }
    const auto at = static_cast<qsizetype>(fetched.size());
    if (at == mend.files.size()) {
        return (*found)->activate(mend.node, std::move(fetched), key, stop);
    }
    const QString name = mend.files.at(at);
    return andThen((*found)->activationContent(mend.from, name, stop),
                   [&platform, mend, fetched, key, stop, name](const QByteArray& content) mutable {
                       auto file = product::readActivation(name, content);
                       if (!file) {
                           return ready<OperationStatus>(fail(file.error()));
                       }
                       fetched.push_back(*std::move(file));
                       return copyFiles(platform, mend, std::move(fetched), key, stop);
                   });
}

ChangeStep copyStep(const product::Mend& mend)
{
    ChangeStep step = activateStep(mend.node, mend.nodeName, mend.files);
    step.title = mend.text;
    step.send = [mend](platform::Platform& platform, const platform::IdempotencyKey& key,
                       const std::stop_token& stop) {
        return copyFiles(platform, mend, {}, key, stop);
    };
    return step;
}

ChangeStep trustStep(const product::Mend& mend)
{
    ChangeStep step;
    step.title = mend.text;
    step.request = QStringLiteral("POST /certificates/trusted → %1").arg(mend.nodeName);
    step.target.node = mend.node;
    step.send = [mend](platform::Platform& platform, const platform::IdempotencyKey& key,
                       const std::stop_token& stop) {
        auto trusted =
            platform::askOffered<platform::Products>(platform, [&](platform::Products& of) {
                return of.trust(mend.node, mend.certificates, key, stop);
            });
        return andThen(std::move(trusted), [](bool) -> Result<OperationStatus> { return done(); });
    };
    return step;
}

ChangeStep removeStep(const NodeProducts& node, const QString& file, const QString& keepIn)
{
    ChangeStep step;
    step.title = Text::tr("Remove %1 from %2").arg(file, node.name);
    step.request = QStringLiteral("DELETE /products/%1 → %2").arg(file, node.name);
    step.target.node = node.node;
    const auto found = std::ranges::find(node.activations, file, &Activation::file);
    if (found != node.activations.end() && !product::isObsolete(*found, node)) {
        step.leaving =
            withoutProduct(node.node, Text::tr("has no %1").arg(found->title), Millis(0));
    }
    step.send = [id = node.node, file, keepIn](platform::Platform& platform,
                                               const platform::IdempotencyKey& key,
                                               const std::stop_token& stop) {
        const auto of = platform.offered<platform::Products>();
        if (!of) {
            return ready<OperationStatus>(fail(of.error()));
        }
        auto kept = andThen((*of)->activationContent(id, file, stop),
                            [keepIn, file](const QByteArray& content) {
                                return keepActivation(keepIn, file, content);
                            });
        return andThen(std::move(kept), [&platform, id, file, key, stop](bool) {
            return platform::askOffered<platform::Products>(
                platform, [&](platform::Products& products) {
                    return products.deactivate(id, file, key, stop);
                });
        });
    };
    return step;
}

ChangeStep redeployStep(const product::ServiceId& service, const std::optional<NodeId>& node,
                        const QString& name)
{
    ChangeStep step;
    step.title = node ? Text::tr("Redeploy %1 on %2").arg(service.name, name)
                      : Text::tr("Redeploy %1").arg(service.text());
    step.request = node ? QStringLiteral("POST /services/%1/redeploy → %2").arg(service.name, name)
                        : Text::tr("redeploy → %1").arg(service.text());
    step.target.node = node;
    if (node) {
        step.leaving = withoutProduct(*node, Text::tr("starts %1 anew").arg(service.name),
                                      kRedeployExpected);
    }
    step.send = [service, node](platform::Platform& platform, const platform::IdempotencyKey& key,
                                const std::stop_token& stop) {
        return platform::askOffered<platform::Properties>(platform, [&](platform::Properties& of) {
            return of.redeploy(service, node, key, stop);
        });
    };
    return step;
}

ChangeStep rolloutStep(const product::ServiceId& service)
{
    ChangeStep step;
    step.title = Text::tr("New instances of %1").arg(service.text());
    step.request = Text::tr("then its new instances are watched until all are available");
    step.send = [service](platform::Platform& platform, const platform::IdempotencyKey&,
                          const std::stop_token& stop) {
        return platform::askOffered<platform::Properties>(
            platform, [&](platform::Properties& of) { return of.rollout(service, stop); });
    };
    return step;
}

bool runsOn(const NodeRecord& node, const QString& service)
{
    return node.last
           && std::ranges::any_of(node.last->self.services, [&](const ServiceState& each) {
                  return each.id == service && each.running;
              });
}

void addRedeploys(Change& change, const product::ServiceId& service, const ClusterStatus& status)
{
    if (service.kind != QLatin1String("service")) {
        change.steps.push_back(redeployStep(service, std::nullopt, {}));
        return;
    }
    for (const NodeId& id : quorum::leaveOrder(*status.snapshot, status.assessment)) {
        const NodeRecord* node = status.snapshot->node(id);
        if (node != nullptr && runsOn(*node, service.name)) {
            change.steps.push_back(
                redeployStep(service, id, node->name.isEmpty() ? id.value : node->name));
        }
    }
}

QString redeployConsequence(const product::ServiceId& service)
{
    return service.kind == QLatin1String("service")
               ? Text::tr("%1 is restarted one node at a time. Anyone using it on that node "
                                "is cut off and has to reconnect.")
                     .arg(service.name)
               : Text::tr("Every instance of %1 is restarted, a few at a time, as the "
                                "workload specifies. Its users may have to reconnect.")
                     .arg(service.text());
}

/// Sends both requests at once, since `of` may be destroyed before they complete.
Async<NodeProducts> lookAtNode(platform::Products& of, NodeProducts node)
{
    auto trusted = of.trusted(node.node, {});
    return andThen(of.activations(node.node, {}), [node, trusted](const auto& activations) {
        NodeProducts known = node;
        known.activations = activations;
        return andThen(trusted, [known](const auto& certificates) -> Result<NodeProducts> {
            NodeProducts whole = known;
            whole.trusted = certificates;
            return whole;
        });
    });
}

} // namespace

Async<std::vector<NodeProducts>> lookAtProducts(ClusterService& cluster)
{
    using List = std::vector<NodeProducts>;
    const auto offered = cluster.platform().offered<platform::Products>();
    if (!offered) {
        return ready<List>(fail(offered.error()));
    }
    List known;
    std::vector<Async<NodeProducts>> asked;
    for (const NodeRecord& record : cluster.status()->snapshot->nodes) {
        if (!record.address.isEmpty()) {
            known.push_back(
                {.node = record.id, .name = record.name.isEmpty() ? record.id.value : record.name});
            asked.push_back(lookAtNode(**offered, known.back()));
        }
    }
    Resolver<List> out;
    all<NodeProducts>(std::move(asked))
        .then([out, known](const std::vector<Result<NodeProducts>>& answers) mutable {
            for (std::size_t at = 0; at < answers.size(); ++at) {
                if (answers[at]) {
                    known[at] = *answers[at];
                } else {
                    known[at].error = answers[at].error();
                }
            }
            out.resolve(std::move(known));
        });
    return out.future();
}

Change installActivations(const product::ActivationChoice& choice, const ClusterStatus& status)
{
    Change change;
    int files = 0;
    for (const product::JudgedActivation& judged : choice.files) {
        files += judged.goesTo.empty() ? 0 : 1;
    }
    change.title = files == 1 ? Text::tr("Install an activation file")
                              : Text::tr("Install %1 activation files").arg(files);
    change.consequence =
        Text::tr("Nobody is cut off. The products take a few minutes to respond after "
                       "installation; browsers must reload the console.");
    for (const NodeRecord& node : status.snapshot->nodes) {
        std::vector<product::ActivationFile> wanted;
        for (const product::JudgedActivation& judged : choice.files) {
            if (std::ranges::count(judged.goesTo, node.id) > 0) {
                wanted.push_back(*judged.file);
            }
        }
        if (!wanted.empty()) {
            change.steps.push_back(
                installStep(node.id, node.name.isEmpty() ? node.id.value : node.name, wanted));
        }
    }
    return change;
}

Change removeActivations(const std::vector<NodeProducts>& nodes, const QStringList& files,
                         const QString& keepIn)
{
    Change change;
    QStringList names;
    QStringList stopped;
    QStringList stoppedOn;
    for (const NodeProducts& node : nodes) {
        names.append(node.name);
        for (const QString& file : files) {
            const auto found = std::ranges::find(node.activations, file, &Activation::file);
            if (found != node.activations.end() && !product::isObsolete(*found, node)) {
                stopped.append(found->title);
                stoppedOn.append(node.name);
            }
            change.steps.push_back(removeStep(node, file, keepIn));
        }
    }
    const auto listed = [](QStringList all) {
        all.removeDuplicates();
        return all.join(QStringLiteral(", "));
    };
    change.title = Text::tr("Remove %1 from %2").arg(listed(files), listed(names));
    change.consequence = stopped.isEmpty()
                             ? Text::tr("The newer version stays, so nobody is cut off.")
                             : Text::tr("%1 stops on %2. Its users there are cut off, and "
                                              "its settings there are deleted.")
                                   .arg(listed(stopped), listed(stoppedOn));
    change.consequence += Text::tr(" A copy of the file is kept in %1.").arg(keepIn);
    change.destructive = !stopped.isEmpty();
    return change;
}

Change mendParity(const product::Parity& parity, const std::vector<NodeProducts>& nodes,
                  const QString& keepIn)
{
    Change change;
    change.title = Text::tr("Make the nodes alike");
    change.consequence = Text::tr(
        "Missing activation files are copied from other nodes, and obsolete ones are removed. "
        "Nobody is cut off; new products take a few minutes to respond. All nodes will trust what "
        "any one trusts: compare the fingerprints first.");
    for (const product::Mend& mend : parity.mends) {
        if (mend.kind == product::Mend::Kind::Copy) {
            change.steps.push_back(copyStep(mend));
        }
        if (mend.kind == product::Mend::Kind::Trust) {
            change.steps.push_back(trustStep(mend));
        }
        const auto node = std::ranges::find(nodes, mend.node, &NodeProducts::node);
        if (mend.kind == product::Mend::Kind::Remove && node != nodes.end()) {
            for (const QString& file : mend.files) {
                ChangeStep step = removeStep(*node, file, keepIn);
                step.leaving.reset(); // the newer file is installed by then
                change.steps.push_back(std::move(step));
            }
        }
    }
    return change;
}

Change redeployService(const product::ServiceId& service, const ClusterStatus& status)
{
    Change change;
    change.title = Text::tr("Redeploy %1").arg(service.text());
    change.consequence = redeployConsequence(service);
    addRedeploys(change, service, status);
    return change;
}

Change changeProperties(const product::ServiceId& service, const product::PropertySet& set,
                        const std::vector<product::PropertyChange>& changes, bool redeploy,
                        const ClusterStatus& status)
{
    Change change;
    change.title = Text::tr("Change %1 of %2").arg(set.title, service.text());
    change.consequence =
        redeploy || set.redeploysItself
            ? redeployConsequence(service)
            : Text::tr("The service keeps the old values until it is redeployed.");
    ChangeStep step;
    step.title = QStringLiteral("%1: %2").arg(
        change.title, product::diffText(changes).replace(QLatin1Char('\n'), QLatin1String("; ")));
    step.request = QStringLiteral("PATCH %1, %2\n%3")
                       .arg(service.text(), set.title, product::diffText(changes));
    step.send = [service, set, changes](platform::Platform& platform,
                                        const platform::IdempotencyKey& key,
                                        const std::stop_token& stop) {
        return andThen(
            platform::askOffered<platform::Properties>(
                platform,
                [&](platform::Properties& of) {
                    return of.changeProperties(service, set, changes, false, key, stop);
                }),
            [](const product::PropertySet&) -> Result<OperationStatus> { return done(); });
    };
    change.steps.push_back(std::move(step));
    if (set.redeploysItself) {
        change.steps.push_back(rolloutStep(service));
    } else if (redeploy) {
        addRedeploys(change, service, status);
    }
    return change;
}

QString activationFolder(const QString& home)
{
    return QDir(home).filePath(QStringLiteral("activations"));
}

} // namespace quorate::service
