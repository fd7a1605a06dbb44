// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Parity.h"

#include <algorithm>
#include <map>
#include <set>

namespace quorate::product {
namespace {

/// The newest activation of each product that any node has, by product.
std::map<QString, Activation> newestOfAll(const std::vector<NodeProducts>& products)
{
    std::map<QString, Activation> newest;
    for (const NodeProducts& node : products) {
        for (const Activation& each : node.activations) {
            const auto [known, isNew] = newest.emplace(each.product, each);
            if (!isNew && known->second.version < each.version) {
                known->second = each;
            }
        }
    }
    return newest;
}

bool has(const NodeProducts& node, const Activation& wanted)
{
    return std::ranges::any_of(node.activations, [&wanted](const Activation& each) {
        return each.product == wanted.product && each.version == wanted.version;
    });
}

/// One request copies all files from one source, so always pick the node that has the most missing
/// files.
void addCopies(Parity& parity, const NodeProducts& target,
               const std::vector<NodeProducts>& products, std::vector<Activation> missing)
{
    while (!missing.empty()) {
        const NodeProducts* best = nullptr;
        std::ptrdiff_t most = 0;
        for (const NodeProducts& source : products) {
            const auto count = std::ranges::count_if(
                missing, [&source](const Activation& each) { return has(source, each); });
            if (count > most) {
                most = count;
                best = &source;
            }
        }
        if (best == nullptr) {
            return;
        }
        Mend mend{.kind = Mend::Kind::Copy,
                  .node = target.node,
                  .nodeName = target.name,
                  .from = best->node};
        std::erase_if(missing, [&](const Activation& each) {
            if (has(*best, each)) {
                mend.files.append(each.file);
                return true;
            }
            return false;
        });
        mend.text =
            Text::tr("Copy %1 from %2 to %3").arg(Text::list(mend.files), best->name, target.name);
        parity.mends.push_back(std::move(mend));
    }
}

void compareProducts(Parity& parity, const std::vector<NodeProducts>& products)
{
    const auto newest = newestOfAll(products);
    std::vector<Mend> removals;
    for (const NodeProducts& node : products) {
        if (node.error) {
            parity.unseen.append(node.name);
            continue;
        }
        std::vector<Activation> missing;
        QStringList obsolete;
        QStringList labels;
        for (const auto& [product, wanted] : newest) {
            if (!has(node, wanted)) {
                missing.push_back(wanted);
                parity.isOnlyObsolete = false;
                const Activation* own = node.newest(product);
                parity.differences.append(
                    own == nullptr ? Text::tr("%1 is missing %2").arg(node.name, wanted.label())
                                   : Text::tr("%1 has %2 instead of %3")
                                         .arg(node.name, own->label(), wanted.version.toString()));
            }
        }
        for (const Activation& each : node.activations) {
            if (each.version < newest.at(each.product).version) {
                obsolete.append(each.file);
                labels.append(each.label());
            }
        }
        addCopies(parity, node, products, std::move(missing));
        if (!obsolete.isEmpty()) {
            parity.differences.append(Text::tr("%1 has obsolete activation files: %2",
                                               "%1 has an obsolete activation file: %2",
                                               labels.size())
                                          .arg(node.name, Text::list(labels)));
            removals.push_back(
                {.kind = Mend::Kind::Remove,
                 .node = node.node,
                 .nodeName = node.name,
                 .files = obsolete,
                 .text = Text::tr("Remove %1 from %2").arg(Text::list(obsolete), node.name)});
        }
    }
    parity.mends.insert(parity.mends.end(), removals.begin(), removals.end());
}

/// All unexpired certificates that any node trusts, by fingerprint.
std::map<QString, TrustedCertificate> trustedByAny(const std::vector<NodeProducts>& products,
                                                   TimePoint now)
{
    std::map<QString, TrustedCertificate> all;
    for (const NodeProducts& node : products) {
        for (const TrustedCertificate& each :
             node.trusted.value_or(std::vector<TrustedCertificate>())) {
            if (each.until > now) {
                all.emplace(each.sha256, each);
            }
        }
    }
    return all;
}

/// One request per node adds all its missing certificates. Trust is the operator's decision, so
/// each certificate is listed with its fingerprint.
void compareTrust(Parity& parity, const std::vector<NodeProducts>& products, TimePoint now)
{
    const auto all = trustedByAny(products, now);
    for (const NodeProducts& node : products) {
        Mend mend{.kind = Mend::Kind::Trust, .node = node.node, .nodeName = node.name};
        QStringList names;
        for (const auto& [sha256, certificate] : all) {
            if (node.trusted && !node.trusts(sha256)) {
                mend.certificates.push_back(certificate);
                names.append(QStringLiteral("%1 (SHA-256 %2)").arg(certificate.name, sha256));
                parity.differences.append(Text::tr("%1 does not trust %2, but other nodes do")
                                              .arg(node.name, certificate.name));
            }
        }
        if (!names.isEmpty()) {
            mend.text = Text::tr("Add %2 to the trusted certificates of %1")
                            .arg(node.name, Text::list(names));
            parity.mends.push_back(std::move(mend));
        }
    }
}

/// Versions and staged packages are only reported. A run or staging fixes them.
void compareRest(Parity& parity, const ClusterSnapshot& snapshot)
{
    const Matrix matrix = productMatrix(snapshot, {}, snapshot.takenAt);
    for (const MatrixRow& row : matrix.rows) {
        for (std::size_t at = 0; at < row.cells.size(); ++at) {
            if (!row.cells[at].differs) {
                continue;
            }
            const QString name = matrix.names[static_cast<qsizetype>(at)];
            const bool isVersion = row.id == QLatin1String("version");
            const Text& found = row.cells[at].text;
            parity.differences.append(
                isVersion ? Text::tr("%1 runs %2, unlike most other nodes").arg(name, found)
                : found == QStringLiteral("—")
                    ? Text::tr("%1 is missing the package %2").arg(name, row.title)
                    : Text::tr("%1 has the package %2, unlike most other nodes")
                          .arg(name, row.title));
            parity.mends.push_back(
                {.kind = Mend::Kind::ByHand,
                 .node = matrix.nodes[at],
                 .nodeName = name,
                 .text = isVersion ? Text::tr("Upgrade all nodes to the same version")
                                   : Text::tr("Stage %1 on every node").arg(row.title)});
        }
    }
    // Merge identical manual instructions for several nodes.
    std::set<QString> said;
    std::erase_if(parity.mends, [&said](const Mend& mend) {
        return mend.kind == Mend::Kind::ByHand && !said.insert(mend.text.english()).second;
    });
}

} // namespace

Parity parityOf(const ClusterSnapshot& snapshot, const std::vector<NodeProducts>& products)
{
    Parity parity{.isOnlyObsolete = true};
    compareProducts(parity, products);
    const qsizetype ofProducts = parity.differences.size();
    compareTrust(parity, products, snapshot.takenAt);
    compareRest(parity, snapshot);
    parity.isOnlyObsolete =
        parity.isOnlyObsolete && ofProducts > 0 && ofProducts == parity.differences.size();
    return parity;
}

} // namespace quorate::product
