// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/PracticeMenu.h"

#include "ui/cluster/Practice.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/PlainLabel.h"

#include <QFileInfo>

namespace quorate::ui {
namespace {

/// Sixty times as fast, so that an upgrade takes minutes. An existing cluster keeps its settings.
QStringList startArguments()
{
    return {QStringLiteral("up"), QStringLiteral("--nodes=3"), QStringLiteral("--spare=1"),
            QStringLiteral("--speed=60")};
}

std::vector<std::pair<const char*, QString>> practiceFaults()
{
    return {{"returns-old", PracticeMenu::tr("Restarts on the old version")},
            {"never-returns", PracticeMenu::tr("Stays down after a restart")},
            {"verify-fails", PracticeMenu::tr("Fails verification after an upgrade")},
            {"disk-full", PracticeMenu::tr("Has a full disk")},
            {"cut-upload", PracticeMenu::tr("Interrupts uploads")},
            {"slow", PracticeMenu::tr("Responds slowly")},
            {"hang", PracticeMenu::tr("Does not respond")},
            {"garbage", PracticeMenu::tr("Sends invalid responses")},
            {"http-500", PracticeMenu::tr("Responds with server errors")},
            {"other-certificate", PracticeMenu::tr("Presents an untrusted certificate")}};
}

} // namespace

PracticeMenu::PracticeMenu(const UiContext& context, QWidget* parent)
    : QMenu(tr("&Practice clusters"), parent)
    , m_context(context)
{
    menuAction()->setObjectName(QStringLiteral("practiceMenu"));
    menuAction()->setVisible(isOffered(context));
    connect(this, &QMenu::aboutToShow, this, &PracticeMenu::fill);
    fill();
}

bool PracticeMenu::isOffered(const UiContext& context)
{
    return !context.home.isEmpty() && hasPracticeProgram();
}

void PracticeMenu::fill()
{
    qDeleteAll(findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    clear();
    addAction(tr("&New practice cluster"), this, &PracticeMenu::startNew)
        ->setObjectName(QStringLiteral("newPracticeAction"));
    addAction(tr("New practice cluster of &MSS appliances"), this, [this] {
        startSystem(QStringLiteral("mss"));
    })->setObjectName(QStringLiteral("newMssPracticeAction"));
    for (const ClusterId& id : m_context.clusters.clusters()) {
        const auto& cluster = *m_context.clusters.service(id);
        const QString folder = practiceFolderOf(cluster);
        if (folder.isEmpty()) {
            continue;
        }
        const bool stops = cluster.status()->nodesReachable > 0;
        const QString name = clusterName(m_context.clusters, cluster.status()->identity);
        const QString text = stops ? tr("Stop %1") : tr("Start %1");
        addSeparator();
        addAction(text.arg(captionOf(name)), this, [this, id, folder, stops, name] {
            run(id, folder, stops ? QStringList(QStringLiteral("down")) : startArguments(),
                (stops ? tr("Stopping %1…") : tr("Starting %1…")).arg(name));
        })->setObjectName(QStringLiteral("practice-%1").arg(id.value));
        if (stops) {
            addAction(tr("Show members and spare nodes"), this, [this, id] {
                Q_EMIT membersChosen(id);
            })->setObjectName(QStringLiteral("members-%1").arg(id.value));
        }
        for (const NodeRecord& node : cluster.status()->snapshot->nodes) {
            addNode(id, folder, node.id.value);
        }
    }
    for (QAction* action : actions()) {
        action->setEnabled(!isBusy());
    }
}

void PracticeMenu::addNode(const ClusterId& id, const QString& folder, const QString& node)
{
    QMenu* menu = addMenu(captionOf(node));
    const auto add = [&](const QString& title, const QStringList& arguments) {
        return menu->addAction(title, this, [this, id, folder, node, arguments] {
            run(id, folder, arguments + QStringList{QStringLiteral("--node"), node},
                tr("Applying the change to %1…").arg(node));
        });
    };
    add(tr("Power o&ff"), {QStringLiteral("power"), QStringLiteral("off")});
    add(tr("Power o&n"), {QStringLiteral("power"), QStringLiteral("on")});
    menu->addSeparator();
    for (const auto& [name, title] : practiceFaults()) {
        const QString fault = QLatin1String(name);
        // The practice cluster keeps each active fault as a file.
        const bool isOn = QFileInfo::exists(
            QStringList{folder, node, QStringLiteral("faults"), fault}.join(u'/'));
        QStringList arguments{QStringLiteral("fault"), fault};
        if (isOn) {
            arguments.append(QStringLiteral("--off"));
        }
        QAction* action = add(title, arguments);
        action->setCheckable(true);
        action->setChecked(isOn);
    }
}

/// May return the folder of a forgotten cluster, which is then restarted.
QString PracticeMenu::newFolder(const QString& system) const
{
    QStringList taken;
    for (const ClusterId& id : m_context.clusters.clusters()) {
        taken.append(practiceFolderOf(*m_context.clusters.service(id)));
    }
    const QString first =
        QFileInfo(m_context.home + QStringLiteral("/practice-") + system).absoluteFilePath();
    QString folder = first;
    for (int number = 2; taken.contains(folder); ++number) {
        folder = QStringLiteral("%1-%2").arg(first).arg(number);
    }
    return folder;
}

/// Unlike MSS, this system serves its users during an upgrade.
void PracticeMenu::startNew() { startSystem(QStringLiteral("cm")); }

void PracticeMenu::startSystem(const QString& system)
{
    run({}, newFolder(system), startArguments() << QLatin1String("--system=") + system,
        tr("Starting a practice cluster with three nodes and a spare. This takes a few seconds."));
}

void PracticeMenu::run(const ClusterId& id, const QString& folder, const QStringList& arguments,
                       const QString& what)
{
    if (isBusy()) {
        return;
    }
    m_busyWith = what;
    Q_EMIT busyWith(what);
    deliver(runPractice(folder, arguments, this), this,
            [this, id, folder](const Result<QString>& done) {
                m_busyWith.clear();
                Q_EMIT busyWith({});
                if (!done) {
                    m_context.dialogs.showError(done.error(), [] {});
                } else if (id.isEmpty()) {
                    Q_EMIT started(folder + QStringLiteral("/cluster.json"));
                } else {
                    Q_EMIT changed(id);
                }
            });
}

} // namespace quorate::ui
