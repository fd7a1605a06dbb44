// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "core/base/PlainFile.h"
#include "core/platform/feature/Licences.h"
#include "core/product/InstalledProducts.h"
#include "core/service/change/ProductChanges.h"

#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

namespace quorate::ctl {
namespace {

using Nodes = std::vector<product::NodeProducts>;
using UseProducts =
    std::function<void(service::ClusterService&, const service::StatusPtr&, const Nodes&)>;

void withProducts(Session& session, const UseProducts& use)
{
    session.withFreshStatus(
        [&session, use](service::ClusterService& cluster, const service::StatusPtr& status) {
            session.whenReady<Nodes>(
                service::lookAtProducts(cluster),
                [&cluster, status, use](const Nodes& nodes) { use(cluster, status, nodes); });
        });
}

QJsonObject activationJson(const product::Activation& activation)
{
    return {{QStringLiteral("file"), activation.file},
            {QStringLiteral("product"), activation.product},
            {QStringLiteral("title"), activation.title},
            {QStringLiteral("version"), activation.version.toString()},
            {QStringLiteral("kind"), product::toString(activation.kind)},
            {QStringLiteral("validUntil"), timeOrNull(activation.validUntil)},
            {QStringLiteral("answers"), activation.answers}};
}

QJsonArray productsJson(const Nodes& nodes)
{
    QJsonArray list;
    for (const product::NodeProducts& node : nodes) {
        QJsonArray activations;
        for (const product::Activation& each : node.activations) {
            QJsonObject object = activationJson(each);
            object.insert(QStringLiteral("obsolete"), product::isObsolete(each, node));
            activations.append(object);
        }
        list.append(
            QJsonObject{{QStringLiteral("node"), node.node.value},
                        {QStringLiteral("activations"), activations},
                        {QStringLiteral("error"), node.error ? QJsonValue(toJson(*node.error))
                                                             : QJsonValue(QJsonValue::Null)}});
    }
    return list;
}

void sayMatrix(const product::Matrix& matrix)
{
    TextList head{QStringLiteral(" "), Text::tr("PRODUCT"), Text::tr("TYPE")};
    for (const QString& name : matrix.names) {
        head.append(name.toUpper());
    }
    std::vector<TextList> rows;
    for (const product::MatrixRow& row : matrix.rows) {
        const bool warns = std::ranges::any_of(row.cells, &product::Cell::warns);
        TextList line{row.differs ? QStringLiteral("≠")
                      : warns     ? QStringLiteral("!")
                                  : QStringLiteral(" "),
                      row.title, row.kind};
        for (const product::Cell& cell : row.cells) {
            line.append(cell.text);
        }
        rows.push_back(line);
    }
    printTable(head, rows);
    if (const QStringList odd = matrix.oddNodes(); !odd.isEmpty()) {
        print(Text::tr("Out of sync: %1. Run \"quoratectl product compare\" for details.")
                  .arg(Text::list(odd)));
    }
}

/// Reads and checks the activation files without sending anything.
product::ActivationChoice choose(const QStringList& paths, const Nodes& nodes,
                                 const service::StatusPtr& status, TimePoint now)
{
    std::vector<product::ChosenFile> chosen;
    for (const QString& path : paths) {
        const QString name = QFileInfo(path).fileName();
        chosen.emplace_back(name, readPlainFile(path, product::kActivationBytesMax)
                                      .and_then([&name](const QByteArray& content) {
                                          return product::readActivation(name, content);
                                      }));
    }
    return product::judgeActivations(chosen, nodes, status->identity.system, now);
}

QJsonObject choiceJson(const product::ActivationChoice& choice)
{
    QJsonArray files;
    for (const product::JudgedActivation& judged : choice.files) {
        QJsonArray nodes;
        for (const NodeId& node : judged.goesTo) {
            nodes.append(node.value);
        }
        files.append(QJsonObject{{QStringLiteral("name"), judged.name},
                                 {QStringLiteral("activation"),
                                  judged.file ? QJsonValue(activationJson(judged.file->what))
                                              : QJsonValue(QJsonValue::Null)},
                                 {QStringLiteral("nodes"), nodes},
                                 {QStringLiteral("severity"), toString(judged.severity)},
                                 {QStringLiteral("text"), judged.text.english()}});
    }
    return {{QStringLiteral("files"), files},
            {QStringLiteral("refusal"), choice.refusal.english()}};
}

void sayChoice(const product::ActivationChoice& choice)
{
    std::vector<TextList> rows;
    for (const product::JudgedActivation& judged : choice.files) {
        const auto& file = judged.file;
        const QString until = !file || !file->what.validUntil
                                  ? QStringLiteral("-")
                                  : toIso(*file->what.validUntil).left(10);
        rows.push_back({file ? file->what.title : judged.name,
                        file ? file->what.version.toString() : QStringLiteral("-"),
                        file ? displayName(file->what.kind) : QStringLiteral("-"), until,
                        QString::number(judged.goesTo.size()), judged.text});
    }
    printTable({Text::tr("PRODUCT"), Text::tr("VERSION"), Text::tr("TYPE"), Text::tr("EXPIRES"),
                Text::tr("NODES"), Text::tr("NOTE")},
               rows);
}

QJsonObject parityJson(const product::Parity& parity)
{
    QJsonArray mends;
    for (const product::Mend& mend : parity.mends) {
        const char* kind = mend.kind == product::Mend::Kind::Copy     ? "copy"
                           : mend.kind == product::Mend::Kind::Remove ? "remove"
                           : mend.kind == product::Mend::Kind::Trust  ? "trust"
                                                                      : "by-hand";
        mends.append(QJsonObject{{QStringLiteral("kind"), QLatin1String(kind)},
                                 {QStringLiteral("node"), mend.node.value},
                                 {QStringLiteral("from"), mend.from.value},
                                 {QStringLiteral("files"), QJsonArray::fromStringList(mend.files)},
                                 {QStringLiteral("text"), mend.text.english()}});
    }
    return {
        {QStringLiteral("alike"), parity.isAlike()},
        {QStringLiteral("differences"), QJsonArray::fromStringList(english(parity.differences))},
        {QStringLiteral("mends"), mends},
        {QStringLiteral("unseen"), QJsonArray::fromStringList(parity.unseen)}};
}

void sayParity(const product::Parity& parity)
{
    for (const Text& difference : parity.differences) {
        print(Text::layout("≠ %1").arg(difference));
    }
    for (const QString& node : parity.unseen) {
        print(Text::tr("? The products on %1 are unknown").arg(node));
    }
    for (const product::Mend& mend : parity.mends) {
        print(Text::layout("→ %1").arg(mend.text));
    }
    if (parity.isAlike()) {
        print(Text::tr("All nodes are in sync."));
    }
}

void listProducts(Session& session)
{
    withProducts(session, [&session](service::ClusterService&, const service::StatusPtr& status,
                                     const Nodes& nodes) {
        const QStringList unseen = product::parityOf(*status->snapshot, nodes).unseen;
        const auto matrix = product::productMatrix(*status->snapshot, nodes, session.now());
        const Text sentence =
            product::sentenceOf(product::summaryOf(nodes, *status->snapshot, session.now()));
        if (session.arguments().json()) {
            printJson(
                {{QStringLiteral("nodes"), productsJson(nodes)},
                 {QStringLiteral("sentence"), sentence.english()},
                 {QStringLiteral("differences"), matrix.differences()},
                 {QStringLiteral("oddNodes"), QJsonArray::fromStringList(matrix.oddNodes())}});
        } else {
            print(sentence);
            sayMatrix(matrix);
        }
        session.end(unseen.isEmpty() ? kDone : kRefused);
    });
}

void addProducts(Session& session)
{
    withProducts(session, [&session](service::ClusterService& cluster,
                                     const service::StatusPtr& status, const Nodes& nodes) {
        const auto choice = choose(session.arguments().positionals(), nodes, status, session.now());
        const bool isTrial = session.arguments().has("--dry-run");
        if (!session.arguments().json()) {
            sayChoice(choice);
        } else if (isTrial) {
            printJson(choiceJson(choice));
        }
        if (isTrial) {
            session.end(choice.refusal.isEmpty() ? kDone : kRefused);
        } else if (!choice.refusal.isEmpty()) {
            session.endWith(makeError(ErrorKind::Precondition, QStringLiteral("activation-refused"),
                                      choice.refusal, Text::tr("Nothing was sent")));
        } else if (session.arguments().has("--remove-obsolete")) {
            const QString keepIn = service::activationFolder(session.services().home());
            carryOut(session, cluster, service::replaceActivations(choice, nodes, *status, keepIn));
        } else {
            carryOut(session, cluster, service::installActivations(choice, *status));
        }
    });
}

void removeProduct(Session& session)
{
    withProducts(session, [&session](service::ClusterService& cluster, const service::StatusPtr&,
                                     const Nodes& nodes) {
        const QString file = session.arguments().positional(0);
        const QStringList wanted =
            session.arguments().value("--nodes").split(QLatin1Char(','), Qt::SkipEmptyParts);
        const QString keepIn = service::activationFolder(session.services().home());
        Nodes from;
        for (const product::NodeProducts& node : nodes) {
            const bool has =
                std::ranges::count(node.activations, file, &product::Activation::file) > 0;
            const bool isMeant =
                wanted.isEmpty() || wanted.contains(node.name) || wanted.contains(node.node.value);
            if (isMeant && node.error) {
                session.endWith(*node.error); // the node may have the file
                return;
            }
            if (isMeant && has) {
                from.push_back(node);
            }
        }
        const service::Change change = service::removeActivations(from, {file}, keepIn);
        if (change.steps.empty()) {
            session.endWith(makeError(
                ErrorKind::NotFound, QStringLiteral("activation-unknown"),
                Text::tr("%1 is not installed on any of the selected nodes").arg(file),
                Text::tr("Run \"quoratectl product list --json\" to see the file names")));
        } else {
            carryOut(session, cluster, change);
        }
    });
}

void compareProducts(Session& session)
{
    withProducts(session, [&session](service::ClusterService& cluster,
                                     const service::StatusPtr& status, const Nodes& nodes) {
        const auto parity = product::parityOf(*status->snapshot, nodes);
        const auto change = service::mendParity(
            parity, nodes, service::activationFolder(session.services().home()));
        const bool mends = session.arguments().has("--mend") && !change.steps.empty();
        if (!session.arguments().json()) {
            sayParity(parity);
        } else if (!mends) {
            printJson(parityJson(parity));
        }
        if (mends) {
            carryOut(session, cluster, change);
        } else {
            session.end(parity.isAlike() ? kDone : kRefused);
        }
    });
}

void showLicences(Session& session, const product::LicenceList& list)
{
    QJsonArray items;
    std::vector<TextList> rows;
    bool areAllValid = true;
    for (const product::Licence& licence : list.licences) {
        const product::LicenceState state = product::stateOf(licence, session.now());
        areAllValid = areAllValid && state != product::LicenceState::Expired
                      && state != product::LicenceState::Invalid;
        items.append(QJsonObject{
            {QStringLiteral("name"), licence.name},
            {QStringLiteral("state"), product::toString(state)},
            {QStringLiteral("expires"), timeOrNull(licence.expires)},
            {QStringLiteral("perpetual"), licence.isPerpetual},
            {QStringLiteral("count"), licence.count ? QJsonValue(*licence.count) : QJsonValue()},
            {QStringLiteral("note"), licence.note},
            {QStringLiteral("nodes"), QJsonArray::fromStringList(licence.nodes)}});
        rows.push_back({licence.name, displayName(state),
                        licence.expires       ? toIso(*licence.expires).section(u'T', 0, 0)
                        : licence.isPerpetual ? Text::tr("Never")
                                              : Text::tr("Unknown"),
                        licence.count ? QString::number(*licence.count) : QStringLiteral("-"),
                        licence.nodes.join(QStringLiteral(", ")), licence.note});
    }
    const Text sentence = product::sentenceOf(product::summaryOf(list, session.now()));
    if (session.arguments().json()) {
        printJson(
            {{QStringLiteral("licences"), items},
             {QStringLiteral("sentence"), sentence.english()},
             {QStringLiteral("problems"), QJsonArray::fromStringList(english(list.problems))}});
    } else if (rows.empty()) {
        print(sentence);
    } else {
        print(sentence);
        printTable({Text::tr("LICENCE"), Text::tr("STATE"), Text::tr("EXPIRES"), Text::tr("COUNT"),
                    Text::tr("NODES"), Text::tr("NOTE")},
                   rows);
    }
    for (const Text& problem : list.problems) {
        printError(problem);
    }
    session.end(!areAllValid ? kRefused : list.problems.isEmpty() ? kDone : kCouldNotTell);
}

void listLicences(Session& session)
{
    session.withFreshStatus(
        [&session](service::ClusterService& cluster, const service::StatusPtr&) {
            session.whenReady<product::LicenceList>(
                platform::askOffered<platform::Licences>(
                    cluster.platform(), [](platform::Licences& of) { return of.licences(); }),
                [&session](const product::LicenceList& list) { showLicences(session, list); });
        });
}

} // namespace

Commands productCommands()
{
    return {
        {"product list",
         "",
         Text::tr("List the products on each node, differences first"),
         {},
         inSession(listProducts)},
        {"product licences",
         "",
         Text::tr("List the licences that the nodes report, and when they expire"),
         {},
         inSession(listLicences)},
        {"product add",
         "FILE...",
         Text::tr("Install activation files on the nodes that do not have them"),
         {{"--remove-obsolete", "", Text::tr("then remove the files that they supersede")},
          kYesOption,
          kDryRunOption},
         inSession(addProducts)},
        {"product remove",
         "FILE",
         Text::tr("Remove an activation file from the nodes; a copy is saved"),
         {{"--nodes", "A,B", Text::tr("remove it only from these nodes")},
          kYesOption,
          kConfirmOption},
         inSession(removeProduct)},
        {"product compare",
         "",
         Text::tr("Show the differences between the nodes"),
         {{"--mend", "", Text::tr("sync the nodes")}, kYesOption},
         inSession(compareProducts)},
    };
}

} // namespace quorate::ctl
