// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/PracticeMenu.h"

#include "ui/cluster/StateWords.h"
#include "ui/common/widget/PlainLabel.h"
#include "ui/shell/PracticeStart.h"

#include <QFileInfo>

#include <algorithm>

namespace quorate::ui {
namespace {

/// The folder of a local practice cluster; empty for any other cluster.
QString folderOf(const service::ClusterService& cluster)
{
    const ClusterFile file = cluster.clusterFile();
    return file.practice && !file.practice->credentialsFile.isEmpty()
               ? QFileInfo(file.practice->credentialsFile).absolutePath()
               : QString();
}

} // namespace

PracticeMenu::PracticeMenu(const UiContext& context, QWidget* parent)
    : QMenu(tr("&Practice clusters"), parent)
    , m_context(context)
    , m_program(new PracticeStart(this))
{
    menuAction()->setObjectName(QStringLiteral("practiceMenu"));
    menuAction()->setVisible(PracticeStart::isThere(context.home));
    connect(this, &QMenu::aboutToShow, this, &PracticeMenu::fill);
    connect(m_program, &PracticeStart::ended, this, &PracticeMenu::onEnded);
    fill();
}

void PracticeMenu::fill()
{
    clear();
    QAction* anew = addAction(tr("Start a &new one"), this, &PracticeMenu::startNew);
    anew->setObjectName(QStringLiteral("newPracticeAction"));
    anew->setEnabled(!isBusy());
    for (const ClusterId& id : m_context.clusters.clusters()) {
        const auto& cluster = *m_context.clusters.service(id);
        const QString folder = folderOf(cluster);
        if (folder.isEmpty()) {
            continue;
        }
        const bool stops = cluster.status()->nodesReachable > 0;
        const QString name = clusterName(m_context.clusters, cluster.status()->identity);
        const QString text = stops ? tr("Stop %1") : tr("Start %1");
        QAction* action =
            addAction(text.arg(captionOf(name)), this, [this, id, folder, stops, name] {
                m_order = id;
                begin(folder, stops, (stops ? tr("Stopping %1.") : tr("Starting %1.")).arg(name));
            });
        action->setObjectName(QStringLiteral("practice-%1").arg(id.value));
        action->setEnabled(!isBusy());
    }
}

/// May return the folder of a forgotten cluster, which is then restarted.
QString PracticeMenu::newFolder() const
{
    QStringList taken;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        taken.append(folderOf(*m_context.clusters.service(id)));
    }
    const QString first =
        QFileInfo(m_context.home + QStringLiteral("/practice")).absoluteFilePath();
    QString folder = first;
    for (int number = 2; taken.contains(folder); ++number) {
        folder = QStringLiteral("%1-%2").arg(first).arg(number);
    }
    return folder;
}

void PracticeMenu::startNew()
{
    m_order = {};
    begin(newFolder(), false, tr("Starting three practice nodes. This takes some seconds."));
}

void PracticeMenu::begin(const QString& folder, bool stops, const QString& what)
{
    if (isBusy()) {
        return;
    }
    m_busyWith = what;
    Q_EMIT busyWith(what);
    stops ? m_program->stop(folder) : m_program->start(folder);
}

void PracticeMenu::onEnded(const Result<QString>& clusterFile)
{
    m_busyWith.clear();
    Q_EMIT busyWith({});
    if (!clusterFile) {
        m_context.dialogs.showError(clusterFile.error(), [] {});
    } else if (m_order.isEmpty()) {
        Q_EMIT started(*clusterFile);
    } else {
        Q_EMIT changed(m_order);
    }
}

} // namespace quorate::ui
