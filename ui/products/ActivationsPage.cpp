// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ActivationsPage.h"

#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/change/ProductChanges.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/Practice.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/MatrixView.h"
#include "ui/products/Outcome.h"

#include <QDragEnterEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kDifferencesShown = 5; ///< the others are in the table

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

QStringList pathsIn(const QMimeData& data)
{
    QStringList paths;
    for (const QUrl& url : data.urls()) {
        if (url.isLocalFile() && url.path().endsWith(QLatin1String(".jaw"))) {
            paths.append(url.toLocalFile());
        }
    }
    return paths;
}

} // namespace

ActivationsPage::ActivationsPage(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
    , m_nodes(*this, context.clock, readProducts, [this] { showProducts(); })
{
    const Theme& theme = context.theme;
    setAcceptDrops(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    m_filter = new FilterBar(theme, this);
    m_filter->setPlaceholder(tr("Filter products"));
    m_age = new TextLabel(theme, TextStyle::Caption, {}, this, Tone::Muted);
    m_remove = new QPushButton(tr("Remove…"), this);
    m_remove->setObjectName(QStringLiteral("removeProductButton"));
    m_install = new QPushButton(tr("Install…"), this);
    m_install->setObjectName(QStringLiteral("installProductButton"));
    m_practice = new QPushButton(tr("Install a practice file…"), this);
    m_practice->setObjectName(QStringLiteral("practiceActivationButton"));
    m_practice->hide();
    m_filter->addWidget(m_age);
    m_filter->addWidget(m_practice);
    m_filter->addWidget(m_remove);
    m_filter->addWidget(m_install);
    column->addWidget(m_filter);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("productsNotice"));
    column->addWidget(m_notice);
    column->addWidget(makeDifferences());
    auto* card = new Card(theme, tr("Products on each node"), this, Card::Padding::Flush);
    m_matrix = new MatrixView(theme, QStringLiteral("productTable"), card);
    m_matrix->setEmptyText(tr("The products have not been loaded yet."), {});
    card->add(m_matrix, 1);
    column->addWidget(card, 1);

    connect(m_filter, &FilterBar::textChanged, m_matrix, &MatrixView::setFilterText);
    connect(m_install, &QPushButton::clicked, this, &ActivationsPage::askFiles);
    connect(m_practice, &QPushButton::clicked, this, &ActivationsPage::installPracticeFile);
    connect(m_remove, &QPushButton::clicked, this, &ActivationsPage::removeChosen);
    connect(m_mend, &QPushButton::clicked, this, &ActivationsPage::mend);
    connect(m_matrix, &MatrixView::choiceChanged, this, &ActivationsPage::refreshActions);
}

QWidget* ActivationsPage::makeDifferences()
{
    m_differencesCard = new Card(m_context.theme, tr("Nodes are out of sync"), this);
    m_differences = new AttentionList(m_context.theme, m_differencesCard);
    m_differencesCard->add(m_differences);
    m_mend = new QPushButton(tr("Sync nodes…"), m_differencesCard);
    m_mend->setObjectName(QStringLiteral("mendButton"));
    m_mend->setProperty("kind", QStringLiteral("primary"));
    m_differencesCard->content()->addWidget(m_mend, 0, Qt::AlignLeft);
    m_differencesCard->hide();
    return m_differencesCard;
}

void ActivationsPage::focusFilter() { m_filter->focusField(); }

void ActivationsPage::onOtherCluster()
{
    if (cluster() != nullptr) {
        connect(cluster(), &service::ClusterService::changeProgressed, this,
                [this](const service::ChangeProgress& progress) {
                    m_differencesCard->hide();
                    if (progress.ended) {
                        m_nodes.askSoon();
                    }
                });
    }
    m_nodes.forget();
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    showProducts();
}

void ActivationsPage::refresh()
{
    m_nodes.keepUp(cluster());
    refreshActions();
}

void ActivationsPage::showGaps()
{
    const std::optional<Error>& error = m_nodes.error();
    const QStringList& unseen = m_parity.unseen;
    const bool hadGap = std::exchange(m_hadGap, error || !unseen.isEmpty());
    if (error && !service::isNoAnswer(*error)) {
        m_notice->setError(*error);
    } else if (error) {
        m_notice->setNotice(Glyph::Triangle, Tone::Warn,
                            m_nodes.value()
                                ? tr("No node responded. These are the last known products.")
                                : tr("No node responded, so the products are unknown."));
    } else if (!unseen.isEmpty()) {
        m_notice->setNotice(
            Glyph::Triangle, Tone::Warn,
            tr("The products on %1 could not be read, so this list may be incomplete.")
                .arg(Text::list(unseen).translated()));
    } else if (hadGap) {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    }
}

void ActivationsPage::showProducts()
{
    product::Matrix matrix;
    m_parity = {};
    if (cluster() != nullptr && m_nodes.value()) {
        const auto& snapshot = *cluster()->status()->snapshot;
        matrix = product::productMatrix(snapshot, *m_nodes.value(), m_context.clock.now());
        m_parity = product::parityOf(snapshot, *m_nodes.value());
    }
    m_matrix->setMatrix(matrix);
    showGaps();
    std::vector<AttentionItem> items;
    for (const Text& difference : m_parity.differences.mid(0, kDifferencesShown)) {
        items.push_back({.id = difference.english(), .text = difference.translated()});
    }
    if (const auto more = m_parity.differences.size() - kDifferencesShown; more > 0) {
        items.push_back(
            {.id = QStringLiteral("more"),
             .text = Text::tr("%n more differences", "%n more difference", more).translated()});
    }
    m_differencesCard->setTitle(m_parity.isOnlyObsolete ? tr("Obsolete activation files")
                                                        : tr("Nodes are out of sync"));
    m_mend->setText(m_parity.isOnlyObsolete ? tr("Remove obsolete files…") : tr("Sync nodes…"));
    m_differences->setItems(items);
    // The nodes differ until a change has reached them all.
    const bool isChanging = cluster() != nullptr && cluster()->activeChange();
    m_differencesCard->setVisible(!items.empty() && !isChanging && !m_nodes.error());
    refreshActions();
}

QString ActivationsPage::whyNotChange() const
{
    if (cluster() == nullptr || !m_nodes.value()) {
        return tr("The products have not been loaded yet");
    }
    if (m_nodes.error()) {
        return tr("The products could not be refreshed");
    }
    return cluster()->status()->readOnly
               ? tr("This cluster is read-only. Turn off Read-only in the Cluster menu")
               : QString();
}

void ActivationsPage::refreshActions()
{
    const QString reason = visibleText(whyNotChange());
    const QStringList chosen = m_matrix->chosenIds();
    const bool isProduct =
        chosen.size() == 1 && chosen.front().startsWith(QLatin1String("product "));
    const bool canMend = std::ranges::any_of(m_parity.mends, [](const product::Mend& mend) {
        return mend.kind != product::Mend::Kind::ByHand;
    });
    m_install->setEnabled(reason.isEmpty());
    m_install->setToolTip(reason);
    m_practice->setVisible(reason.isEmpty() && !practiceFolderOf(*cluster()).isEmpty());
    m_remove->setEnabled(reason.isEmpty() && isProduct);
    m_remove->setToolTip(!reason.isEmpty() ? reason
                         : isProduct       ? QString()
                                           : tr("Select a product first"));
    m_mend->setEnabled(reason.isEmpty() && canMend);
    m_mend->setToolTip(!reason.isEmpty() ? reason
                       : canMend         ? QString()
                                         : tr("Upgrade or stage packages to fix this"));
    showAge(*m_age, m_nodes.readAt(), m_context.clock.now());
}

void ActivationsPage::dragEnterEvent(QDragEnterEvent* event)
{
    if (whyNotChange().isEmpty() && !pathsIn(*event->mimeData()).isEmpty()) {
        event->acceptProposedAction();
    }
}

void ActivationsPage::dropEvent(QDropEvent* event) { install(pathsIn(*event->mimeData())); }

void ActivationsPage::installPracticeFile()
{
    deliver(makePracticeActivation(*cluster(), this), this,
            [this, asked = cluster()](const Result<QString>& path) {
                if (!path) {
                    m_context.dialogs.showError(path.error(), [] {});
                } else if (asked == cluster()) {
                    install({*path});
                }
            });
}

void ActivationsPage::askFiles()
{
    m_context.dialogs.askOpenFiles(
        {.title = tr("Install activation files"),
         .filters = {tr("Activation files (*.jaw)"), tr("All files (*)")}},
        [guard = QPointer(this)](const QStringList& paths) {
            if (guard && !paths.isEmpty()) {
                guard->install(paths);
            }
        });
}

void ActivationsPage::install(const QStringList& paths)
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
        chosen, *m_nodes.value(), cluster()->status()->identity.system, m_context.clock.now()));
}

void ActivationsPage::askInstall(const product::ActivationChoice& choice)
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
        m_context.dialogs.showMessage(message, [] {});
        return;
    }
    service::Change change = service::installActivations(choice, *cluster()->status());
    change.table = table;
    const Text title = change.title;
    askChange(m_context, this, {cluster()->status()->identity.id, change, tr("Install")},
              [this, title](const Result<int>& done) { onChanged(title, done); });
}

/// Asks for the version, if there are several, and then for the nodes.
void ActivationsPage::removeChosen()
{
    const QString product = m_matrix->chosenIds().value(0).section(QLatin1Char(' '), 1);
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
    m_context.dialogs.choose({.title = tr("Remove activation file"),
                              .text = tr("Select the version to remove."),
                              .options = options,
                              .action = tr("Next")},
                             [guard = QPointer(this), asked = cluster(), files](int option) {
                                 if (guard && option >= 0 && asked == guard->cluster()) {
                                     guard->askNodes(files[std::size_t(option)]);
                                 }
                             });
}

void ActivationsPage::askNodes(const product::Activation& file)
{
    Nodes holders;
    QStringList names;
    for (const product::NodeProducts& node : m_nodes.value().value_or(Nodes{})) {
        if (std::ranges::count(node.activations, file.file, &product::Activation::file) > 0) {
            holders.push_back(node);
            names.append(node.name);
        }
    }
    m_context.dialogs.chooseSeveral(
        {.title = tr("Remove %1").arg(file.label()),
         .text = tr("Select the nodes to remove it from."),
         .options = names,
         .action = tr("Next")},
        [guard = QPointer(this), asked = cluster(), holders, file](const QList<int>& options) {
            Nodes chosen;
            for (const int option : options) {
                chosen.push_back(holders[std::size_t(option)]);
            }
            if (guard && !chosen.empty() && asked == guard->cluster()) {
                guard->removeFrom(chosen, file.file);
            }
        });
}

void ActivationsPage::removeFrom(const Nodes& nodes, const QString& file)
{
    if (cluster() == nullptr) {
        return;
    }
    const auto change =
        service::removeActivations(nodes, {file}, service::activationFolder(m_context.home));
    askChange(m_context, this, {cluster()->status()->identity.id, change, tr("Remove")},
              [this, title = change.title](const Result<int>& done) { onChanged(title, done); });
}

void ActivationsPage::mend()
{
    if (cluster() == nullptr || !m_nodes.value()) {
        return;
    }
    const auto change =
        service::mendParity(m_parity, *m_nodes.value(), service::activationFolder(m_context.home));
    askChange(m_context, this,
              {cluster()->status()->identity.id, change, change.title.translated()},
              [this, title = change.title](const Result<int>& done) { onChanged(title, done); });
}

void ActivationsPage::onChanged(const Text& what, const Result<int>& done)
{
    showOutcome(*m_notice, what, done);
    m_hadGap = false;
    m_nodes.askSoon();
    refresh();
}

} // namespace quorate::ui
