// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/InstalledProducts.h"

#include "core/product/Parity.h"

#include <algorithm>

namespace quorate::product {
namespace {

/// Which nodes depart from the newest version of a product, and how.
struct Spread {
    Version newest{};
    std::optional<TimePoint> expires{};
    QStringList missing{};
    QStringList older{};
    QStringList obsolete{};
    QStringList unknown{};
};

Spread spreadOf(const QString& product, const std::vector<NodeProducts>& nodes)
{
    Spread spread;
    for (const NodeProducts& node : nodes) {
        if (const Activation* own = node.newest(product)) {
            spread.newest = std::max(spread.newest, own->version);
            if (own->validUntil) {
                spread.expires =
                    std::min(*own->validUntil, spread.expires.value_or(TimePoint::max()));
            }
        }
    }
    for (const NodeProducts& node : nodes) {
        const Activation* own = node.newest(product);
        if (node.error) {
            spread.unknown.append(node.name);
        } else if (own == nullptr) {
            spread.missing.append(node.name);
        } else if (own->version < spread.newest) {
            spread.older.append(node.name);
        } else if (std::ranges::count(node.activations, product, &Activation::product) > 1) {
            spread.obsolete.append(node.name);
        }
    }
    return spread;
}

InstalledProduct judgeProduct(const MatrixRow& row, const std::vector<NodeProducts>& nodes,
                              TimePoint now)
{
    const Spread spread = spreadOf(row.id.section(u' ', 1), nodes);
    const QString version = spread.newest.toString();
    const Licence licence{.name = row.title.english(), .isValid = true, .expires = spread.expires};
    InstalledProduct product{.row = row, .version = {version}, .term = termOf(licence, now)};
    const auto add = [&](const QStringList& names, const Text& sentence, const Text& cell) {
        if (names.isEmpty()) {
            return;
        }
        if (product.findings.empty()) {
            product.version = {cell, Mark::Warning};
        }
        product.findings.push_back({Mark::Warning, sentence.arg(row.title, Text::list(names)),
                                    row.id, Finding::Remedy::Sync});
    };
    if (!spread.unknown.isEmpty()) {
        product.version = {Text::tr("%1, unknown on %2").arg(version, Text::list(spread.unknown)),
                           Mark::Unknown};
    }
    add(spread.missing, Text::tr("%1 is missing on %2"),
        Text::tr("Missing on %1").arg(Text::list(spread.missing)));
    add(spread.older, Text::tr("%1 has an older version on %2"),
        Text::tr("Older on %1").arg(Text::list(spread.older)));
    add(spread.obsolete, Text::tr("An obsolete file of %1 may disconnect users on %2"),
        Text::tr("%1, obsolete file").arg(version));
    if (const Text problem = problemOf(licence, now); !problem.isEmpty()) {
        product.findings.push_back({product.term.mark, problem, row.id, Finding::Remedy::Renew});
    }
    return product;
}

} // namespace

std::vector<InstalledProduct> installedProducts(const ClusterSnapshot& snapshot,
                                                const std::vector<NodeProducts>& nodes,
                                                TimePoint now)
{
    std::vector<InstalledProduct> products;
    for (const MatrixRow& row : productMatrix(snapshot, nodes, now).rows) {
        if (row.id.startsWith(QLatin1String("product "))) {
            products.push_back(judgeProduct(row, nodes, now));
        }
    }
    return products;
}

Summary summaryOf(const std::vector<NodeProducts>& nodes, const ClusterSnapshot& snapshot,
                  TimePoint now)
{
    const std::vector<InstalledProduct> products = installedProducts(snapshot, nodes, now);
    Summary summary{.whenFine =
                        products.empty()
                            ? Text::tr("No node has an activation file")
                            : Text::tr("%n products are the same on every node",
                                       "%n product is the same on every node", products.size())};
    std::vector<Finding>& findings = summary.findings;
    for (const InstalledProduct& product : products) {
        findings.insert(findings.end(), product.findings.begin(), product.findings.end());
    }
    const Parity parity = parityOf(snapshot, nodes);
    if (std::ranges::count(parity.mends, Mend::Kind::Trust, &Mend::kind) > 0) {
        findings.push_back({.mark = Mark::Warning,
                            .text = Text::tr("The nodes trust different certificates"),
                            .remedy = Finding::Remedy::Sync});
    }
    const auto isMixedVersion = [](const MatrixRow& row) {
        return row.differs && row.id == QLatin1String("version");
    };
    if (std::ranges::any_of(productMatrix(snapshot, {}, now).rows, isMixedVersion)) {
        findings.push_back({.mark = Mark::Warning,
                            .text = Text::tr("The nodes run different versions"),
                            .detail = Text::tr("Upgrade all nodes to the same version")});
    }
    if (!parity.unseen.isEmpty()) {
        findings.push_back(
            {.text = Text::tr("The products on %1 are unknown").arg(Text::list(parity.unseen))});
    }
    return summary;
}

} // namespace quorate::product
