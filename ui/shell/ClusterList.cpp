// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/ClusterList.h"

#include "core/base/VisibleText.h"
#include "core/quorum/Service.h"
#include "core/service/alert/Attention.h"
#include "core/service/team/OtherRuns.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/Labels.h"
#include "ui/home/HomeFacts.h"
#include "ui/shell/CleanupPage.h"
#include "ui/shell/ClusterHeader.h"
#include "ui/shell/SideDelegate.h"

#include <QEvent>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace quorate::ui {
namespace {
enum SideRow { SideCertificates, SideMetering, SideRuns, SideCleanup, SideActivity, SideRowCount };
} // namespace

ClusterList::ClusterList(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("clusterSide"));
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(10), theme.px(12), theme.px(10), theme.px(12));
    column->setSpacing(theme.px(2));
    const auto heading = [&](const QString& text) {
        auto* label = new TextLabel(theme, TextStyle::CaptionStrong, text, this, Tone::Muted);
        label->setContentsMargins(theme.px(8), theme.px(10), theme.px(8), theme.px(4));
        column->addWidget(label);
    };
    m_home = new QPushButton(this);
    m_home->setObjectName(QStringLiteral("homeButton"));
    m_home->setProperty("kind", QStringLiteral("side"));
    m_home->setCheckable(true);
    column->addWidget(m_home);
    heading(tr("CLUSTERS"));
    m_clusters = makeList(QStringLiteral("clusterList"), tr("Clusters"));
    column->addWidget(m_clusters, 1);
    heading(tr("ALL CLUSTERS"));
    m_work = makeList(QStringLiteral("workList"), tr("Pages for all clusters"));
    m_work->setSelectionMode(QAbstractItemView::NoSelection); // its rows are links
    for (int row = 0; row < SideRowCount; ++row) {
        m_work->addItem(new QListWidgetItem);
    }
    connect(&theme, &Theme::changed, this, &ClusterList::fitWork);
    column->addWidget(m_work);
    column->addStretch(0);
    m_connect = new QPushButton(theme.icon(Glyph::Plus), tr("Connect…"), this);
    m_connect->setObjectName(QStringLiteral("connectButton"));
    m_connect->setFlat(true);
    column->addWidget(m_connect);

    connect(m_home, &QPushButton::clicked, this, [this] {
        m_home->setChecked(!current());
        Q_EMIT homeChosen();
    });
    connect(&context.attention, &service::Attention::changed, this, &ClusterList::refresh);
    connect(m_connect, &QPushButton::clicked, this, &ClusterList::connectRequested);
    connect(m_clusters, &QListWidget::currentItemChanged, this, [this](QListWidgetItem* item) {
        if (item != nullptr && !m_filling) {
            Q_EMIT clusterChosen(ClusterId{item->data(kSideIdRole).toString()});
        }
    });
    const auto choose = [this](QListWidgetItem* item) {
        Q_EMIT clusterChosen(ClusterId{item->data(kSideIdRole).toString()});
    };
    connect(m_clusters, &QListWidget::itemActivated, this, choose);
    connect(m_clusters, &QListWidget::itemClicked, this, choose);
    m_clusters->installEventFilter(this);
    // An arrow key after a click is meant for the nodes, not for the next cluster.
    connect(m_clusters, &QListWidget::itemClicked, this, &ClusterList::clusterClicked);
    connect(m_work, &QListWidget::itemClicked, this, [this](QListWidgetItem* item) {
        Q_EMIT workChosen(item->data(kSideIdRole).toString());
    });
    connect(m_work, &QListWidget::itemActivated, this, [this](QListWidgetItem* item) {
        Q_EMIT workChosen(item->data(kSideIdRole).toString());
    });
    connect(&context.clusters, &service::ClusterRegistry::clustersChanged, this,
            &ClusterList::rebuildClusters);
    connect(&context.clusters, &service::ClusterRegistry::statusChanged, this,
            &ClusterList::refreshCluster);
    connect(&context.runs, &service::RunService::runsChanged, this, &ClusterList::refreshWork);
    connect(&context.runs, &service::RunService::runChanged, this, &ClusterList::refreshWork);
    rebuildClusters();
}

/// When a list without a current row gets the focus, Qt makes the first row current. Tabbing
/// through from the home page must not select that cluster.
bool ClusterList::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_clusters && event->type() == QEvent::FocusIn
        && (m_home->isChecked() || !current())) {
        m_filling = true;
        QTimer::singleShot(0, this, [this] { m_filling = false; });
    }
    return QWidget::eventFilter(watched, event);
}

QListWidget* ClusterList::makeList(const QString& name, const QString& spoken)
{
    auto* list = new QListWidget(this);
    list->setObjectName(name);
    list->setAccessibleName(spoken);
    list->setFrameShape(QFrame::NoFrame);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setItemDelegate(new SideDelegate(m_context.theme, list));
    list->viewport()->setAutoFillBackground(false);
    list->setMouseTracking(true);
    list->setResizeMode(QListView::Adjust); // rows are taller when the list is narrow
    return list;
}

void ClusterList::rebuildClusters()
{
    const auto before = m_home->isChecked() ? std::nullopt : current();
    m_filling = true;
    m_clusters->clear();
    for (const ClusterId& id : m_context.clusters.clusters()) {
        auto* item = new QListWidgetItem(m_clusters);
        item->setData(kSideIdRole, id.value);
    }
    m_filling = false;
    refresh();
    setCurrent(before.value_or(ClusterId{}));
}

void ClusterList::mark(const QString& target)
{
    m_home->setChecked(false);
    for (int row = 0; row < m_work->count(); ++row) {
        const QModelIndex index = m_work->model()->index(row, 0);
        if (index.data(kSideIdRole) == target) {
            m_work->selectionModel()->select(index, QItemSelectionModel::ClearAndSelect);
        }
    }
    refreshWork();
}
void ClusterList::setCurrent(const ClusterId& id)
{
    m_work->clearSelection();
    m_home->setChecked(id.isEmpty());
    if (id.isEmpty()) {
        m_clusters->setCurrentItem(nullptr);
        m_clusters->clearSelection();
        return;
    }
    if (current() == id) {
        return;
    }
    for (int row = 0; row < m_clusters->count(); ++row) {
        if (m_clusters->item(row)->data(kSideIdRole).toString() == id.value) {
            m_clusters->setCurrentRow(row);
        }
    }
}

std::optional<ClusterId> ClusterList::current() const
{
    const auto* item = m_clusters->currentItem();
    return item != nullptr ? std::optional(ClusterId{item->data(kSideIdRole).toString()})
                           : std::nullopt;
}

void ClusterList::refreshHome()
{
    const auto needs = std::ranges::count_if(m_context.attention.needs(), isIssue);
    m_home->setText(
        needs == 0
            ? tr("All clusters")
            : Text::tr("All clusters · %n issues", "All clusters · %n issue", needs).translated());
    m_home->setIcon(needs == 0 ? QIcon() : m_context.theme.icon(Glyph::Triangle, Tone::Warn));
}

void ClusterList::refresh()
{
    refreshHome();
    for (int row = 0; row < m_clusters->count(); ++row) {
        refreshItem(*m_clusters->item(row));
    }
    refreshWork();
}

void ClusterList::refreshCluster(const ClusterId& id)
{
    for (int row = 0; row < m_clusters->count(); ++row) {
        if (m_clusters->item(row)->data(kSideIdRole).toString() == id.value) {
            refreshItem(*m_clusters->item(row));
        }
    }
}

void ClusterList::refreshItem(QListWidgetItem& item)
{
    auto* service = m_context.clusters.service(ClusterId{item.data(kSideIdRole).toString()});
    if (service == nullptr) {
        return;
    }
    const auto status = service->status();
    const bool isInUse =
        overallState(status->assessment) == quorum::ClusterState::Quorate
        && (service::voterTakenBy(service::activeRunOf(m_context.runs, *status), *status)
            || !service::otherWorkWarning(*status).isEmpty());
    const service::Headline headline =
        service::headlineOf(*status, service::activeRunOf(m_context.runs, *status));
    const StateMark own =
        markOf(service::Headline{headline.state, verdictWord(status->assessment)});
    const StateMark mark = isInUse ? StateMark{Glyph::Triangle, Tone::Warn, own.word} : own;
    const auto needs = m_context.attention.needsOf(status->identity.id);
    const auto run = std::ranges::find(needs, service::Need::Kind::Run, &service::Need::kind);
    const bool waits = run != needs.end() && isIssue(*run);
    QString caption = captionOf(*status, m_context.clock.now());
    if (run != needs.end()) {
        caption = waits ? tr("needs attention") : tr("paused");
    } else if (isInUse) {
        caption = tr("run active");
    } else if (isOutagePlanned(*status, m_context.runs)) {
        caption = tr("planned outage");
    }
    item.setText(visibleText(clusterName(m_context.clusters, status->identity)));
    item.setData(kSideGlyphRole, static_cast<int>(mark.glyph));
    item.setData(kSideToneRole, static_cast<int>(mark.tone));
    item.setData(kSideCaptionRole, caption);
    item.setData(kSideCaptionToneRole, static_cast<int>(waits ? Tone::Warn : Tone::Muted));
    item.setData(Qt::AccessibleTextRole,
                 QStringLiteral("%1, %2, %3").arg(item.text(), mark.word, caption));
    item.setToolTip(
        QStringLiteral("%1\n%2").arg(item.text(), visibleText(headline.text().translated())));
}

int ClusterList::activeRuns() const
{
    int count = 0;
    for (const auto& view : m_context.runs.runs()) {
        count += run::isEnded(view->phase) ? 0 : 1;
    }
    return count;
}

/// Fits the work list's height to its rows.
void ClusterList::fitWork()
{
    if (!testAttribute(Qt::WA_WState_Polished)) {
        return; // it is resized before it is shown
    }
    int height = m_context.theme.px(4);
    for (int row = 0; row < m_work->count(); ++row) {
        height += m_work->isRowHidden(row) ? 0 : m_work->sizeHintForRow(row);
    }
    if (height != m_work->minimumHeight() || height != m_work->maximumHeight()) {
        m_work->setFixedHeight(height);
    }
}

void ClusterList::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fitWork();
}

void ClusterList::refreshWork()
{
    const int runs = activeRuns();
    const auto debts = cleanupTasks(m_context).size();
    const auto set = [this](int row, const QString& id, const QString& text,
                            const QString& caption) {
        QListWidgetItem* item = m_work->item(row);
        item->setData(kSideIdRole, id);
        item->setText(text);
        item->setData(kSideGlyphRole, static_cast<int>(Glyph::None));
        item->setData(kSideCaptionRole, caption);
        item->setData(kSideCaptionToneRole, static_cast<int>(Tone::Muted));
        item->setData(Qt::AccessibleTextRole,
                      caption.isEmpty() ? text : text + QStringLiteral(", ") + caption);
    };
    set(SideCertificates, QStringLiteral("page:allCertificatesPane"), tr("Certificates"), {});
    set(SideMetering, QStringLiteral("page:meteringPane"), tr("Metering"), {});
    set(SideRuns, QStringLiteral("runs"), tr("Runs"),
        runs == 0 ? QString() : tr("%1 active").arg(runs));
    set(SideCleanup, QStringLiteral("cleanup"), tr("Pending cleanup"),
        debts == 0 ? QString() : tr("%1 open").arg(debts));
    set(SideActivity, QStringLiteral("activity"), tr("Activity"), {});
    m_work->setRowHidden(SideCertificates, m_context.certificates == nullptr);
    m_work->setRowHidden(SideCleanup, debts == 0 && !m_work->item(SideCleanup)->isSelected());
    for (const int row : {SideRuns, SideActivity}) {
        m_work->setRowHidden(row, m_clusters->count() == 0);
    }
    fitWork();
}

} // namespace quorate::ui
