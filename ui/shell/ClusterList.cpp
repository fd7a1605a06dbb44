// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/ClusterList.h"

#include "core/base/VisibleText.h"
#include "core/quorum/Service.h"
#include "core/service/team/OtherRuns.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/home/HomeFacts.h"

#include <QCollator>
#include <QKeyEvent>
#include <QLineEdit>

#include <algorithm>
#include <array>

namespace quorate::ui {
namespace {

constexpr std::size_t kClustersAtAGlance = 10; ///< a longer list has a filter
constexpr std::array kSideGroups{Environment::Production, Environment::Untagged,
                                 Environment::Staging, Environment::Test, Environment::Practice};

SideRow headingOf(Environment environment)
{
    return {.text = markOf(environment).word.toUpper(),
            .toolTip = environment == Environment::Untagged
                           ? ClusterList::tr("These clusters have no environment. Set it under "
                                             "Cluster > Environment.")
                           : QString()};
}

} // namespace

ClusterList::ClusterList(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_filter(new QLineEdit(this))
    , m_noMatch(
          new TextLabel(context.theme, TextStyle::Caption, tr("No matches"), this, Tone::Muted))
    , m_list(new SideList(context.theme, QStringLiteral("clusterList"), tr("Clusters"), this))
{
    const Theme& theme = context.theme;
    m_filter->setObjectName(QStringLiteral("clusterFilter"));
    m_filter->setPlaceholderText(tr("Filter clusters"));
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_filter->addAction(theme.icon(Glyph::Search, Tone::Muted), QLineEdit::LeadingPosition);
    m_filter->setClearButtonEnabled(true);
    m_filter->installEventFilter(this);
    m_filter->hide();
    m_noMatch->setContentsMargins(theme.px(8), theme.px(8), theme.px(8), 0);
    m_noMatch->hide();
    m_list->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* column = flushLayout<QVBoxLayout>(this, 0);
    column->addWidget(m_filter);
    column->addWidget(m_noMatch);
    column->addWidget(m_list, 1);
    connect(m_filter, &QLineEdit::textChanged, this, &ClusterList::showRows);
    connect(m_filter, &QLineEdit::returnPressed, this, [this] {
        if (const QString first = m_list->firstId(); !first.isEmpty()) {
            m_list->setFocus();
            Q_EMIT m_list->chosen(first);
        }
    });
}

void ClusterList::focusFilter()
{
    m_filter->show();
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

bool ClusterList::eventFilter(QObject* watched, QEvent* event)
{
    const auto* press =
        event->type() == QEvent::KeyPress ? dynamic_cast<QKeyEvent*>(event) : nullptr;
    if (press == nullptr || (press->key() != Qt::Key_Down && press->key() != Qt::Key_Escape)) {
        return QWidget::eventFilter(watched, event);
    }
    m_list->setFocus();
    if (press->key() == Qt::Key_Escape) {
        m_filter->clear();
        showRows();
    }
    return true;
}

ClusterList::Entry ClusterList::entryOf(service::ClusterService& cluster,
                                        const service::DistinctNames& names) const
{
    const auto status = cluster.status();
    const service::RunViewPtr active = service::activeRunOf(m_context.runs, *status);
    const bool isHealthy = overallState(status->assessment) == quorum::ClusterState::Quorate;
    const bool isInUse = isHealthy
                         && (service::voterTakenBy(active, *status)
                             || !service::otherWorkWarning(*status).isEmpty());
    const service::Headline headline = service::headlineOf(*status, active);
    const StateMark mark =
        markOf(service::Headline{headline.state, verdictWord(status->assessment)});
    const QString name = visibleText(names.of(status->identity));
    const QString environment = markOf(status->identity.environment).word;
    SideRow row{.id = status->identity.id.value,
                .text = name,
                .glyph = isInUse ? Glyph::Triangle : mark.glyph,
                .tone = isInUse ? Tone::Warn : mark.tone,
                .spoken = QStringList{name, environment, mark.word}.join(u", "),
                .toolTip = name + u'\n' + visibleText(headline.text().translated())};
    const auto needs = m_context.attention.needsOf(status->identity.id);
    const auto run = std::ranges::find(needs, service::Need::Kind::Run, &service::Need::kind);
    if (run != needs.end()) {
        row.caption = isIssue(*run) ? tr("needs attention") : tr("paused");
        row.captionTone = isIssue(*run) ? Tone::Warn : Tone::Muted;
    } else if (isInUse) {
        row.caption = tr("run active");
    } else if (isOutagePlanned(*status, m_context.runs)) {
        row.caption = tr("planned outage");
    } else if (row.tone != Tone::Ok) { // so that trouble stands out in a long list
        row.caption = captionOf(*status, m_context.clock.now());
    }
    const QString words = QStringList{row.spoken, row.caption, systemTitle(cluster)}.join(u' ');
    return {.row = row, .environment = status->identity.environment, .words = words};
}

void ClusterList::refresh(const ClusterIds& clusters)
{
    const service::DistinctNames names(m_context.clusters);
    bool hasChanged = false;
    const auto update = [&](const ClusterId& id) {
        auto* service = m_context.clusters.service(id);
        if (service == nullptr) {
            hasChanged |= m_entries.erase(id) > 0;
            return;
        }
        const Entry entry = entryOf(*service, names);
        hasChanged |= std::exchange(m_entries[id], entry) != entry;
    };
    std::ranges::for_each(clusters, update);
    if (hasChanged) {
        showRows();
    }
}

void ClusterList::showRows()
{
    const QStringList wanted = m_filter->text().split(u' ', Qt::SkipEmptyParts);
    std::vector<const Entry*> shown;
    for (const auto& [id, entry] : m_entries) {
        if (std::ranges::all_of(wanted, [&words = entry.words](const QString& word) {
                return words.contains(word, Qt::CaseInsensitive);
            })) {
            shown.push_back(&entry);
        }
    }
    QCollator collator;
    collator.setNumericMode(true);
    collator.setCaseSensitivity(Qt::CaseInsensitive);
    std::ranges::stable_sort(shown, [&collator](const Entry* one, const Entry* other) {
        return collator.compare(one->row.text, other->row.text) < 0;
    });
    std::vector<SideRow> rows;
    for (const Environment group : kSideGroups) {
        if (std::ranges::contains(shown, group, &Entry::environment)) {
            rows.push_back(headingOf(group));
        }
        for (const Entry* entry : shown) {
            if (entry->environment == group) {
                rows.push_back(entry->row);
            }
        }
    }
    m_list->setRows(std::move(rows));
    m_noMatch->setVisible(shown.empty() && !wanted.isEmpty());
    m_filter->setVisible(m_entries.size() > kClustersAtAGlance || m_filter->hasFocus()
                         || !m_filter->text().isEmpty());
}

} // namespace quorate::ui
