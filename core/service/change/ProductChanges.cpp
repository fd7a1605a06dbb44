// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ProductChanges.h"

#include "core/base/NewFile.h"
#include "core/platform/feature/Licences.h"
#include "core/platform/feature/Products.h"
#include "core/platform/feature/Workloads.h"
#include "core/service/change/ActWords.h"
#include "core/service/change/ChangeErrors.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::service {
namespace {

using product::Activation;
using product::NodeProducts;

/// The name comes from a node, so it must not be able to escape the folder.
Result<bool> keepActivation(const QString& folder, const QString& name, const QByteArray& content)
{
    const QString path = QDir(folder).filePath(QFileInfo(name).fileName());
    QDir().mkpath(folder); // a failure shows up on the next line
    return saveFile(path, content, Readers::Owner, "activation-not-kept").map([] { return true; });
}

ChangeStep activateStep(const NodeId& node, const QString& name, const QStringList& files)
{
    ChangeStep step;
    step.title = Text::tr("Install on %1 (%2)").arg(name, files.join(QStringLiteral(", ")));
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
    step.remedy = Text::tr("If the nodes now differ, use \"Sync nodes\" on the Products tab");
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
        return andThen(std::move(trusted),
                       [](bool) -> Result<OperationStatus> { return succeeded({}, {}); });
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
        step.leaving = withoutProduct(node.node, Millis(0));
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

Text copyNote(const QString& keepIn)
{
    return Text::tr("A copy of each removed file is saved in %1").arg(keepIn);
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

Async<Inventory> lookAtServices(ClusterService& cluster)
{
    return platform::askOffered<platform::Workloads>(
        cluster.platform(), [](platform::Workloads& of) { return of.inventory({}); });
}

Async<product::LicenceList> lookAtLicences(ClusterService& cluster)
{
    return platform::askOffered<platform::Licences>(
        cluster.platform(), [](platform::Licences& of) { return of.licences(); });
}

Change installActivations(const product::ActivationChoice& choice, const ClusterStatus& status)
{
    Change change;
    int files = 0;
    for (const product::JudgedActivation& judged : choice.files) {
        files += judged.goesTo.empty() ? 0 : 1;
        if (judged.replaces && !judged.goesTo.empty()) {
            change.risks.append(Text::tr("Remove %1 %2 afterwards, or users may be disconnected.")
                                    .arg(judged.file->what.title, judged.replaces->toString()));
        }
    }
    change.title = Text::tr("Install %n activation files", "Install %n activation file", files);
    change.consequence = Text::tr("Products take a few minutes to respond after installation. "
                                  "Reload the web console afterwards.");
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

Change replaceActivations(const product::ActivationChoice& choice,
                          const std::vector<NodeProducts>& nodes, const ClusterStatus& status,
                          const QString& keepIn)
{
    const auto isSuperseded = [&choice](const Activation& old) {
        return std::ranges::any_of(choice.files, [&old](const product::JudgedActivation& judged) {
            return !judged.goesTo.empty() && judged.file->what.product == old.product
                   && old.version < judged.file->what.version;
        });
    };
    Change change = installActivations(choice, status);
    change.risks.clear(); // They ask for the removal that follows here.
    QStringList removed;
    for (const NodeProducts& node : nodes) {
        for (const Activation& old : node.activations) {
            if (!isSuperseded(old)) {
                continue;
            }
            ChangeStep step = removeStep(node, old.file, keepIn);
            step.leaving.reset(); // The newer file is installed by then.
            step.remedy = Text::tr("The new files are installed. Use \"Remove obsolete files\" on "
                                   "the Products tab");
            change.steps.push_back(std::move(step));
            removed.append(old.label());
        }
    }
    removed.removeDuplicates();
    if (!removed.isEmpty()) {
        change.consequence =
            Text::sentences({Text::tr("Once every node has the new version, Quorate removes %1")
                                 .arg(Text::list(removed)),
                             copyNote(keepIn), change.consequence});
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
        return Text::list(all);
    };
    change.title = Text::tr("Remove %1 from %2").arg(listed(files), listed(names));
    change.destructive = !stopped.isEmpty();
    if (change.destructive) {
        change.risks.append(Text::tr("%1 will stop on %2. Its users there will be disconnected, "
                                     "and its settings there will be deleted.")
                                .arg(listed(stopped), listed(stoppedOn)));
    }
    change.consequence = Text::sentences(
        {change.destructive
             ? Text()
             : Text::tr("The newer version stays installed, so no users are disconnected"),
         copyNote(keepIn)});
    return change;
}

/// A node rejects a file that is older than one it has, and keeps its last base product. So newer
/// files are removed first, missing ones are copied oldest first, and the rest are removed last.
Change matchActivations(const NodeProducts& newcomer, const NodeProducts& member,
                        const QString& keepIn)
{
    const auto lacks = [](const NodeProducts& node, const Activation& each) {
        return std::ranges::count(node.activations, each.file, &Activation::file) == 0;
    };
    Change change{.title = Text::tr("Sync products to %1").arg(newcomer.name),
                  .table = {.head = {Text::tr("Product"), Text::tr("Action")}}};
    product::Mend copy{.node = newcomer.node, .nodeName = newcomer.name, .from = member.node};
    std::vector<Activation> wanted = member.activations;
    std::ranges::stable_sort(
        wanted, [](const Activation& a, const Activation& b) { return a.version < b.version; });
    for (const Activation& each : wanted) {
        if (lacks(newcomer, each)) {
            copy.files.append(each.file);
            change.table.rows.push_back({each.label(), Text::tr("Copy from %1").arg(member.name)});
        }
    }
    if (!copy.files.isEmpty()) {
        copy.text = Text::tr("Copy %1 from %2 to %3")
                        .arg(Text::list(copy.files), member.name, newcomer.name);
        change.steps.push_back(copyStep(copy));
    }
    for (const Activation& each : newcomer.activations) {
        if (lacks(member, each)) {
            ChangeStep step = removeStep(newcomer, each.file, keepIn);
            step.leaving.reset(); // it is not a member
            const Activation* theirs = member.newest(each.product);
            const bool isNewer = theirs != nullptr && theirs->version < each.version;
            change.steps.insert(isNewer ? change.steps.begin() : change.steps.end(),
                                std::move(step));
            change.table.rows.push_back(
                {each.label(), Text::tr("Remove from %1").arg(newcomer.name)});
            change.destructive = true;
        }
    }
    if (change.destructive) {
        change.risks.append(Text::sentences(
            {Text::tr(
                 "Products that are removed from %1 stop there, and their settings are deleted")
                 .arg(newcomer.name),
             copyNote(keepIn)}));
    }
    change.consequence =
        Text::tr("Syncing changes only %1 and does not add it to the cluster.").arg(newcomer.name);
    return change;
}

Change mendParity(const product::Parity& parity, const std::vector<NodeProducts>& nodes,
                  const QString& keepIn)
{
    Change change;
    change.title =
        parity.isOnlyObsolete ? Text::tr("Remove obsolete files") : Text::tr("Sync nodes");
    change.consequence =
        parity.isOnlyObsolete
            ? Text::sentences(
                {Text::tr("The newer version stays installed, so no users are disconnected"),
                 copyNote(keepIn)})
            : Text::tr(
                "Missing activation files are copied from other nodes, and obsolete files are "
                "removed. No users are disconnected. New products take a few minutes to respond.");
    if (std::ranges::count(parity.mends, product::Mend::Kind::Trust, &product::Mend::kind) > 0) {
        change.risks.append(Text::tr("Every node will trust each certificate that any one node "
                                     "trusts. Verify the fingerprints first."));
    }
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
    change.table.head = {Text::tr("Steps")};
    for (const ChangeStep& step : change.steps) {
        change.table.rows.push_back({step.title});
    }
    return change;
}

QString activationFolder(const QString& home)
{
    return QDir(home).filePath(QStringLiteral("activations"));
}

} // namespace quorate::service
