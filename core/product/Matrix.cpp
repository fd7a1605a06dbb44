// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Matrix.h"

#include <algorithm>
#include <map>

namespace quorate::product {
namespace {

const QString kNone = QStringLiteral("—");
const QString kNotKnown = QStringLiteral("?");

QString nodeName(const NodeRecord& node) { return node.name.isEmpty() ? node.id.value : node.name; }

Matrix emptyMatrix(const ClusterSnapshot& snapshot)
{
    Matrix matrix;
    for (const NodeRecord& node : snapshot.nodes) {
        if (!node.address.isEmpty() || node.last) {
            matrix.nodes.push_back(node.id);
            matrix.names.append(nodeName(node));
        }
    }
    return matrix;
}

/// The most common value counts as correct. On a tie the newer version wins. Unknown values are not
/// differences.
void markDifferences(MatrixRow& row)
{
    std::map<QString, int> counts;
    for (const Cell& cell : row.cells) {
        if (cell.text != kNotKnown) {
            ++counts[cell.text.english()];
        }
    }
    if (counts.size() < 2) {
        return;
    }
    const auto usual = std::ranges::max_element(counts, {}, [](const auto& entry) {
        const auto& [text, count] = entry;
        return std::tuple(count, text != kNone, Version::parse(text).value_or(Version{}), text);
    });
    for (Cell& cell : row.cells) {
        cell.differs = cell.text != kNotKnown && cell.text.english() != usual->first;
    }
    row.differs = true;
}

void finish(Matrix& matrix)
{
    for (MatrixRow& row : matrix.rows) {
        markDifferences(row);
    }
    const auto warns = [](const MatrixRow& row) {
        return std::ranges::any_of(row.cells, &Cell::warns);
    };
    std::ranges::stable_sort(matrix.rows, [&warns](const MatrixRow& a, const MatrixRow& b) {
        return std::tuple(!a.differs, !warns(a)) < std::tuple(!b.differs, !warns(b));
    });
}

MatrixRow versionRow(const ClusterSnapshot& snapshot, const Matrix& matrix)
{
    MatrixRow row{.id = QStringLiteral("version"),
                  .title = displayName(snapshot.identity.system),
                  .kind = Text::tr("System")};
    for (const NodeId& id : matrix.nodes) {
        const NodeRecord* node = snapshot.node(id);
        const bool known = node != nullptr && node->last && !node->last->self.version.isNull();
        row.cells.push_back({.text = known ? node->last->self.version.toString() : kNotKnown});
    }
    return row;
}

Cell activationCell(const NodeProducts& node, const QString& product, TimePoint now)
{
    const Activation* newest = node.newest(product);
    if (node.error) {
        return {.text = kNotKnown, .note = node.error->message};
    }
    if (newest == nullptr) {
        return {.text = kNone, .note = Text::tr("Not installed on %1").arg(node.name)};
    }
    Cell cell{.text = newest->version.toString()};
    if (!newest->answers) {
        cell.note = Text::tr("The product is starting and will respond in a few minutes");
    }
    if (newest->validUntil && *newest->validUntil <= now) {
        cell.warns = true;
        cell.note = Text::tr("Expired on %1").arg(toIso(*newest->validUntil).left(10));
    }
    for (const Activation& other : node.activations) {
        if (other.product == product && isObsolete(other, node)) {
            cell.warns = true;
            cell.text = Text::layout("%1 + %2").arg(cell.text, other.version.toString());
            cell.note = Text::tr("The activation file for %1 is obsolete. Remove it, or users may "
                                 "be disconnected")
                            .arg(other.version.toString());
        }
    }
    return cell;
}

void addProducts(Matrix& matrix, const std::vector<NodeProducts>& products, TimePoint now)
{
    std::map<QString, MatrixRow> rows; // by title
    std::map<QString, QString> titles; // by product
    for (const NodeProducts& node : products) {
        for (const Activation& each : node.activations) {
            // Versions of one product may spell its title differently.
            const QString& title = titles.try_emplace(each.product, each.title).first->second;
            MatrixRow& row = rows[title + QLatin1Char('\n') + each.product];
            row.id = QStringLiteral("product ") + each.product;
            row.title = title;
            row.kind = displayName(each.kind);
        }
    }
    for (auto& [key, row] : rows) {
        const QString product = row.id.section(QLatin1Char(' '), 1);
        for (const NodeId& id : matrix.nodes) {
            const auto found = std::ranges::find(products, id, &NodeProducts::node);
            row.cells.push_back(found == products.end() ? Cell{.text = kNotKnown}
                                                        : activationCell(*found, product, now));
        }
        matrix.rows.push_back(std::move(row));
    }
}

/// Adds a row for each certificate that any node trusts in addition to its system roots.
void addTrusted(Matrix& matrix, const std::vector<NodeProducts>& products)
{
    std::map<QString, MatrixRow> rows; // by name and fingerprint
    for (const NodeProducts& node : products) {
        for (const TrustedCertificate& each :
             node.trusted.value_or(std::vector<TrustedCertificate>())) {
            MatrixRow& row = rows[each.name + QLatin1Char('\n') + each.sha256];
            row.id = QStringLiteral("certificate ") + each.sha256;
            row.title = each.name;
            row.kind = Text::tr("Trusted certificate");
        }
    }
    for (auto& [key, row] : rows) {
        const QString sha256 = row.id.section(QLatin1Char(' '), 1);
        for (const NodeId& id : matrix.nodes) {
            const auto found = std::ranges::find(products, id, &NodeProducts::node);
            const bool isKnown = found != products.end() && found->trusted;
            row.cells.push_back({.text = !isKnown                ? kNotKnown
                                         : found->trusts(sha256) ? Text::tr("trusted")
                                                                 : kNone});
        }
        matrix.rows.push_back(std::move(row));
    }
}

void addPackages(Matrix& matrix, const ClusterSnapshot& snapshot)
{
    std::map<QString, std::map<NodeId, Text>> packages;
    for (const NodeRecord& node : snapshot.nodes) {
        for (const StagedPackage& staged :
             node.last ? node.last->self.stagedPackages : std::vector<StagedPackage>()) {
            packages[staged.id.value][node.id] =
                staged.verified ? Text::tr("staged") : Text::tr("not verified");
        }
    }
    for (const auto& [id, where] : packages) {
        MatrixRow row{
            .id = QStringLiteral("package ") + id, .title = id, .kind = Text::tr("Package")};
        for (const NodeId& node : matrix.nodes) {
            const auto found = where.find(node);
            const NodeRecord* record = snapshot.node(node);
            const bool known = record != nullptr && record->last;
            row.cells.push_back({.text = found != where.end() ? found->second
                                         : known              ? kNone
                                                              : kNotKnown});
        }
        matrix.rows.push_back(std::move(row));
    }
}

} // namespace

int Matrix::differences() const
{
    return static_cast<int>(std::ranges::count_if(rows, &MatrixRow::differs));
}

QStringList Matrix::oddNodes() const
{
    QStringList odd;
    for (std::size_t at = 0; at < nodes.size(); ++at) {
        if (std::ranges::any_of(rows,
                                [at](const MatrixRow& row) { return row.cells[at].differs; })) {
            odd.append(names[static_cast<qsizetype>(at)]);
        }
    }
    return odd;
}

Matrix productMatrix(const ClusterSnapshot& snapshot, const std::vector<NodeProducts>& products,
                     TimePoint now)
{
    Matrix matrix = emptyMatrix(snapshot);
    matrix.rows.push_back(versionRow(snapshot, matrix));
    addProducts(matrix, products, now);
    addPackages(matrix, snapshot);
    addTrusted(matrix, products);
    finish(matrix);
    return matrix;
}

} // namespace quorate::product
