// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ActivationTable.h"

#include "core/base/PlainFile.h"
#include "core/platform/feature/Products.h"
#include "core/service/change/ProductChanges.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Practice.h"
#include "ui/common/dialog/Dialogs.h"

#include <QFileInfo>

#include <algorithm>

namespace quorate::ui {
namespace {

Text expiryOf(const product::ActivationFile& file)
{
    return file.what.validUntil ? toIso(*file.what.validUntil).section(u'T', 0, 0)
           : file.opaque        ? Text::tr("Unknown")
                                : Text::tr("Never");
}

/// One row per file: what it is and what would happen to it.
service::ChangeTable tableOfChoice(const product::ActivationChoice& choice)
{
    service::ChangeTable table{
        .head = {Text::tr("Product"), Text::tr("Type"), Text::tr("Expires"), Text::tr("Result")}};
    for (const product::JudgedActivation& judged : choice.files) {
        const Text result = judged.goesTo.empty()
                                ? Text::sentences({Text::tr("Skipped"), judged.text})
                                : Text::tr("Will be installed on %n nodes.",
                                           "Will be installed on %n node.", judged.goesTo.size());
        const auto& file = judged.file;
        table.rows.push_back(file ? TextList{file->what.label(), displayName(file->what.kind),
                                             expiryOf(*file), result}
                                  : TextList{judged.name, {}, {}, result});
    }
    return table;
}

/// Fails if no node reports its products, so that the page keeps the last known ones.
Async<std::vector<product::NodeProducts>> readProducts(service::ClusterService& cluster)
{
    using List = std::vector<product::NodeProducts>;
    return andThen(service::lookAtProducts(cluster), [](const List& nodes) -> Result<List> {
        const auto hasFailed = [](const product::NodeProducts& node) {
            return node.error.has_value();
        };
        if (!nodes.empty() && std::ranges::all_of(nodes, hasFailed)) {
            return fail(*nodes.front().error);
        }
        return nodes;
    });
}

} // namespace

ActivationTable::ActivationTable(const UiContext& context, QWidget* page)
    : ItemTable(context, Text::tr("the products"), page)
    , m_nodes(*page, context.clock, readProducts, [this] { showProducts(); })
{
    follow(m_nodes);
    makeView("productTable", tr("Products"),
             {{.id = u"title"_s, .title = tr("Product"), .stretch = true},
              {.id = u"kind"_s, .title = tr("Type"), .spare = 1},
              {.id = u"version"_s, .title = tr("Version")},
              {.id = u"term"_s, .title = tr("Licence")}});
}

bool ActivationTable::isOffered() const
{
    return cluster()->platform().offered<platform::Products>().has_value();
}

bool ActivationTable::canInstall() const
{
    return cluster() != nullptr && isOffered() && whyNotChange().isEmpty();
}

void ActivationTable::showProducts()
{
    if (cluster() == nullptr) {
        return;
    }
    const SnapshotPtr snapshot = cluster()->status()->snapshot;
    const Nodes nodes = m_nodes.value().value_or(Nodes{});
    const TimePoint now = context().clock.now();
    m_products = product::installedProducts(*snapshot, nodes, now);
    m_matrix = product::productMatrix(*snapshot, nodes, now);
    m_parity = product::parityOf(*snapshot, nodes);
    std::vector<ItemRow> rows;
    rows.reserve(m_products.size());
    for (const product::InstalledProduct& each : m_products) {
        rows.push_back({each.row.id, {{each.row.title}, {each.row.kind}, each.version, each.term}});
    }
    setItems(std::move(rows), product::summaryOf(nodes, *snapshot, now));
}

BarAction ActivationTable::mendAction(const char* name, BarAction::Rank rank)
{
    const auto mend = [this] {
        const auto change = service::mendParity(m_parity, m_nodes.value().value_or(Nodes{}),
                                                service::activationFolder(context().home));
        ask(change, change.title.translated());
    };
    return action(name, m_parity.isOnlyObsolete ? tr("Remove obsolete files…") : tr("Sync nodes…"),
                  mend, rank, whyNotChange());
}

BarActions ActivationTable::pageActions(const product::Finding& headline)
{
    using Remedy = product::Finding::Remedy;
    const auto rankFor = [&headline](Remedy remedy, BarAction::Rank usual) {
        return headline.remedy == remedy ? BarAction::Rank::Primary : usual;
    };
    // Of the practice clusters, only MSS has activation files.
    const bool takesFiles = cluster()->status()->identity.system == SystemKind::Mss;
    const auto installRank = takesFiles ? BarAction::Rank::Beside : BarAction::Rank::More;
    BarActions actions{action(
        "installProductButton", tr("Install an activation file…"), [this] { askFiles(); },
        rankFor(Remedy::Renew, installRank), whyNotChange())};
    if (takesFiles && !practiceFolderOf(*cluster()).isEmpty()) {
        actions.push_back(action(
            "practiceActivationButton", tr("Install a practice file…"),
            [this] { installPracticeFile(); }, BarAction::Rank::More, whyNotChange()));
    }
    if (!m_nodes.value()) {
        return actions;
    }
    // The nodes differ until a change has reached them all.
    if (!cluster()->activeChange() && std::ranges::any_of(m_parity.mends, [](const auto& mend) {
            return mend.kind != product::Mend::Kind::ByHand;
        })) {
        actions.push_back(mendAction("mendButton", rankFor(Remedy::Sync, BarAction::Rank::More)));
    }
    actions.push_back(action(
        "compareNodesButton", tr("Compare the nodes"), [this] { compare(); },
        BarAction::Rank::More));
    return actions;
}

ItemDetails ActivationTable::details(const QString& id)
{
    const product::MatrixRow& row = m_products.at(std::size_t(model().rowOf(id))).row;
    ItemDetails shown{
        .title = row.title.translated(),
        .actions = {action(
            "removeProductButton", tr("Remove…"), [this, id] { askVersion(id.section(u' ', 1)); },
            BarAction::Rank::Beside, whyNotChange())}};
    for (std::size_t at = 0; at < row.cells.size(); ++at) {
        const product::Cell& cell = row.cells[at];
        const bool isAbsent = cell.text == Text(u"—"_s);
        shown.facts.push_back(
            factOf(m_matrix.names.at(qsizetype(at)),
                   {Text::join({isAbsent ? Text() : cell.text, cell.note}, " · "),
                    cell.differs || cell.warns ? product::Mark::Warning : product::Mark::Plain}));
    }
    return shown;
}

/// Also has what is no product: the system's version, staged packages and trusted certificates.
void ActivationTable::compare()
{
    TextList said = m_parity.differences;
    if (!m_parity.unseen.isEmpty()) {
        said.append(Text::tr("The products on %1 are unknown").arg(Text::list(m_parity.unseen)));
    }
    if (m_nodes.error()) {
        said.prepend(product::sentenceOf(summary()));
    }
    Message message{.title = tr("Compare the nodes"),
                    .text = said.isEmpty() ? tr("All nodes are in sync.")
                                           : Text::sentences(said).translated(),
                    .table = {.head = QStringList{tr("Name"), tr("Type")} + m_matrix.names}};
    for (const product::MatrixRow& row : m_matrix.rows) {
        TextList line{row.title, row.kind};
        for (const product::Cell& cell : row.cells) {
            line.append(cell.text);
        }
        message.table.rows.push_back(translated(line));
    }
    context().dialogs.showMessage(message, [] {});
}

void ActivationTable::installPracticeFile()
{
    deliver(makePracticeActivation(*cluster(), this), this, [this](const Result<QString>& path) {
        if (!path) {
            context().dialogs.showError(path.error(), [] {});
        } else if (!isPutAside(*this)) {
            install({*path});
        }
    });
}

void ActivationTable::askFiles()
{
    context().dialogs.askOpenFiles(
        {.title = tr("Install activation files"),
         .filters = {tr("Activation files (*.jaw)"), tr("All files (*)")}},
        [guard = QPointer(this)](const QStringList& paths) {
            if (guard && !paths.isEmpty()) {
                guard->install(paths);
            }
        });
}

void ActivationTable::install(const QStringList& paths)
{
    if (cluster() == nullptr || !m_nodes.value()) {
        return;
    }
    std::vector<product::ChosenFile> chosen;
    for (const QString& path : paths) {
        const QString name = QFileInfo(path).fileName();
        chosen.emplace_back(name, readPlainFile(path, product::kActivationBytesMax)
                                      .and_then([&name](const QByteArray& content) {
                                          return product::readActivation(name, content);
                                      }));
    }
    askInstall(product::judgeActivations(
        chosen, *m_nodes.value(), cluster()->status()->identity.system, context().clock.now()));
}

void ActivationTable::askInstall(const product::ActivationChoice& choice)
{
    const service::ChangeTable table = tableOfChoice(choice);
    if (!choice.refusal.isEmpty()) {
        Message message{.tone = Tone::Warn,
                        .title = tr("Nothing was installed"),
                        .text = Text::sentences({choice.refusal}).translated(),
                        .table = {.head = translated(table.head)}};
        for (const TextList& row : table.rows) {
            message.table.rows.push_back(translated(row));
        }
        context().dialogs.showMessage(message, [] {});
        return;
    }
    service::Change change = service::replaceActivations(
        choice, *m_nodes.value(), *cluster()->status(), service::activationFolder(context().home));
    change.table = table;
    ask(change, tr("Install"));
}

/// Asks for the version, if there are several, and then for the nodes.
void ActivationTable::askVersion(const QString& product)
{
    QStringList options;
    std::vector<product::Activation> files;
    for (const product::NodeProducts& node : m_nodes.value().value_or(Nodes{})) {
        for (const product::Activation& each : node.activations) {
            if (each.product == product
                && std::ranges::count(files, each.file, &product::Activation::file) == 0) {
                options.append(product::isObsolete(each, node)
                                   ? tr("%1 (obsolete)").arg(each.label())
                                   : each.label());
                files.push_back(each);
            }
        }
    }
    if (files.size() == 1) {
        askNodes(files.front());
        return;
    }
    context().dialogs.choose({.title = tr("Remove activation file"),
                              .text = tr("Select the version to remove."),
                              .options = options,
                              .action = tr("Next")},
                             [guard = QPointer(this), files](int option) {
                                 if (guard && option >= 0) {
                                     guard->askNodes(files[std::size_t(option)]);
                                 }
                             });
}

void ActivationTable::askNodes(const product::Activation& file)
{
    Nodes holders;
    QStringList names;
    for (const product::NodeProducts& node : m_nodes.value().value_or(Nodes{})) {
        if (std::ranges::count(node.activations, file.file, &product::Activation::file) > 0) {
            holders.push_back(node);
            names.append(node.name);
        }
    }
    context().dialogs.chooseSeveral(
        {.title = tr("Remove %1").arg(file.label()),
         .text = tr("Select the nodes to remove it from."),
         .options = names,
         .action = tr("Next")},
        [guard = QPointer(this), holders, file](const QList<int>& options) {
            Nodes chosen;
            for (const int option : options) {
                chosen.push_back(holders[std::size_t(option)]);
            }
            if (guard && !chosen.empty()) {
                const QString keepIn = service::activationFolder(guard->context().home);
                guard->ask(service::removeActivations(chosen, {file.file}, keepIn), tr("Remove"));
            }
        });
}

} // namespace quorate::ui
