// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ActivationsPage.h"

#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"
#include "core/service/change/ProductChanges.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/Practice.h"
#include "ui/common/table/FilterBar.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/products/MatrixView.h"

#include <QDragEnterEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kDifferencesShown = 5; ///< the others are in the table

/// One line per file: what it is and what would happen to it.
QString lineOf(const product::JudgedActivation& judged)
{
    if (!judged.file) {
        return ActivationsPage::tr("✕ %1").arg(judged.text);
    }
    const product::Activation& what = judged.file->what;
    const QString until =
        what.validUntil ? ActivationsPage::tr("until %1").arg(toIso(*what.validUntil).left(10))
        : judged.file->opaque ? ActivationsPage::tr("expiry date unknown here")
                              : ActivationsPage::tr("without an end");
    const QString head =
        ActivationsPage::tr("%1 %2 (%3, %4)")
            .arg(what.title, what.version.toString(), product::toString(what.kind), until);
    return judged.goesTo.empty()
               ? ActivationsPage::tr("✕ %1: not sent. %2").arg(head, judged.text)
               : ActivationsPage::tr("✓ %1: to %n node(s). %2", nullptr, int(judged.goesTo.size()))
                     .arg(head, judged.text);
}

QString textOfChoice(const product::ActivationChoice& choice)
{
    QStringList lines;
    for (const product::JudgedActivation& judged : choice.files) {
        lines.append(lineOf(judged));
    }
    return lines.join(QLatin1Char('\n'));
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
    , m_nodes(*this, context.clock, service::lookAtProducts, [this] { showProducts(); })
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
    m_matrix->setEmptyText(tr("No product is known."),
                           tr("Drop activation files (.jaw) here to install them."));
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
    m_differencesCard = new Card(m_context.theme, tr("Not alike"), this);
    m_differences = new AttentionList(m_context.theme, m_differencesCard);
    m_differencesCard->add(m_differences);
    m_mend = new QPushButton(tr("Make the nodes alike…"), m_differencesCard);
    m_mend->setObjectName(QStringLiteral("mendButton"));
    m_differencesCard->content()->addWidget(m_mend, 0, Qt::AlignLeft);
    m_differencesCard->hide();
    return m_differencesCard;
}

void ActivationsPage::focusFilter() { m_filter->focusField(); }

void ActivationsPage::onOtherCluster()
{
    m_nodes.forget();
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    showProducts();
}

void ActivationsPage::refresh()
{
    m_nodes.keepUp(cluster());
    refreshActions();
}

void ActivationsPage::showProducts()
{
    product::Matrix matrix;
    m_parity = {};
    if (m_nodes.error()) {
        m_notice->setError(*m_nodes.error());
    }
    if (cluster() != nullptr && m_nodes.value()) {
        const auto& snapshot = *cluster()->status()->snapshot;
        matrix = product::productMatrix(snapshot, *m_nodes.value(), m_context.clock.now());
        m_parity = product::parityOf(snapshot, *m_nodes.value());
    }
    m_matrix->setMatrix(matrix);
    std::vector<AttentionItem> items;
    for (const QString& difference : m_parity.differences.mid(0, kDifferencesShown)) {
        items.push_back({.id = difference, .text = difference});
    }
    if (const auto more = m_parity.differences.size() - kDifferencesShown; more > 0) {
        items.push_back({.id = QStringLiteral("more"), .text = tr("%n more", nullptr, int(more))});
    }
    m_differences->setItems(items);
    m_differencesCard->setVisible(!items.empty());
    refreshActions();
}

QString ActivationsPage::whyNotChange() const
{
    if (cluster() == nullptr || !m_nodes.value()) {
        return tr("What the nodes have is not known yet");
    }
    return cluster()->status()->readOnly
               ? tr("This cluster is read-only; switch that off in the Cluster menu")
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
                                           : tr("Choose a product first"));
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
    const QString lines = textOfChoice(choice);
    if (!choice.refusal.isEmpty()) {
        m_context.dialogs.showMessage({.tone = Tone::Warn,
                                       .title = tr("Nothing was sent"),
                                       .text = choice.refusal + QStringLiteral("\n\n") + lines},
                                      [] {});
        return;
    }
    service::Change change = service::installActivations(choice, *cluster()->status());
    change.consequence = lines + QStringLiteral("\n\n") + change.consequence;
    const QString title = change.title;
    askChange(m_context, this, {cluster()->status()->identity.id, change, tr("Install")},
              [this, title](const Result<int>& done) { onChanged(title, done); });
}

void ActivationsPage::removeChosen()
{
    const QString product = m_matrix->chosenIds().value(0).section(QLatin1Char(' '), 1);
    QStringList options;
    std::vector<std::pair<product::NodeProducts, QStringList>> choices;
    for (const product::NodeProducts& node : m_nodes.value().value_or(Nodes{})) {
        for (const product::Activation& each : node.activations) {
            if (each.product == product) {
                options.append(tr("%1 from %2").arg(each.version.toString(), node.name));
                choices.emplace_back(node, QStringList(each.file));
            }
        }
    }
    m_context.dialogs.choose({.title = tr("Remove an activation file"),
                              .text = tr("Which one, and from which node?"),
                              .options = options},
                             [guard = QPointer(this), choices](int option) {
                                 if (guard && option >= 0) {
                                     const auto& [node, files] = choices[std::size_t(option)];
                                     guard->removeFrom(node, files);
                                 }
                             });
}

void ActivationsPage::removeFrom(const product::NodeProducts& node, const QStringList& files)
{
    if (cluster() == nullptr) {
        return;
    }
    const auto change =
        service::removeActivations({node}, files, service::activationFolder(m_context.home));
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
    askChange(m_context, this, {cluster()->status()->identity.id, change, tr("Make alike")},
              [this, title = change.title](const Result<int>& done) { onChanged(title, done); });
}

void ActivationsPage::onChanged(const QString& what, const Result<int>& done)
{
    m_notice->setNotice(done ? Glyph::Check : Glyph::Cross, done ? Tone::Ok : Tone::Bad,
                        done ? tr("%1: done").arg(what) : tr("%1: failed").arg(what));
    m_nodes.askSoon();
    refresh();
}

} // namespace quorate::ui
