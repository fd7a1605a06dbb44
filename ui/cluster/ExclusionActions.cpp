// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/ExclusionActions.h"

#include "core/domain/Exclusions.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/PlainLabel.h"

#include <QMenu>

#include <algorithm>

namespace quorate::ui {
namespace {

/// Saves only the difference, because another process may have changed the list meanwhile.
void replaceExclusions(const UiContext& context, const ClusterId& id, const QStringList& before,
                       const QStringList& after)
{
    service::ClusterService* cluster = context.clusters.service(id);
    if (cluster == nullptr) {
        return;
    }
    const auto kept = cluster->changeExclusions([&](QStringList saved) {
        saved.removeIf(
            [&](const QString& one) { return before.contains(one) && !after.contains(one); });
        std::ranges::copy_if(after, std::back_inserter(saved),
                             [&before](const QString& one) { return !before.contains(one); });
        return saved;
    });
    if (!kept) {
        context.dialogs.showError(kept.error(), [] {});
    }
}

QString exclusionProblem(const QString& typed)
{
    const auto patterns = checkedExclusions({typed});
    return patterns ? QString()
                    : sentences({patterns.error().message.translated(),
                                 patterns.error().cure.translated()});
}

void editExclusions(const UiContext& context, const ClusterId& id)
{
    const service::ClusterService* cluster = context.clusters.service(id);
    if (cluster == nullptr) {
        return;
    }
    const QStringList before = cluster->clusterFile().excludedPackages;
    context.dialogs.askText(
        {.title = Text::tr("Excluded packages of %1")
                      .arg(clusterName(context.clusters, cluster->status()->identity))
                      .translated(),
         .label = Text::tr("No plan installs these (such as: curl linux-*)").translated(),
         .text = before.join(u' '),
         .action = Text::tr("Save").translated(),
         .problem = exclusionProblem},
        [&context, id, before](const QString& typed) {
            if (const auto after = checkedExclusions({typed}); after && !typed.isNull()) {
                replaceExclusions(context, id, before, *after);
            }
        });
}

} // namespace

BarAction exclusionsAction(const UiContext& context, const ClusterId& cluster)
{
    return {QStringLiteral("exclusionsItem"), Text::tr("Excluded packages…").translated(),
            [&context, cluster] { editExclusions(context, cluster); }};
}

void addExclusionItem(QMenu& menu, const UiContext& context, const ClusterId& cluster,
                      const QStringList& packages)
{
    const service::ClusterService* service = context.clusters.service(cluster);
    if (service == nullptr || packages.isEmpty()) {
        return;
    }
    const QStringList saved = service->clusterFile().excludedPackages;
    const QString name = clusterName(context.clusters, service->status()->identity);
    const auto add = [&](const Text& title, const std::function<void()>& run) {
        menu.addAction(captionOf(title.arg(name).translated()), &menu, run);
    };
    if (!std::ranges::all_of(packages, [&](const auto& one) { return isExcluded(one, saved); })) {
        add(Text::tr("Always exclude on %1"),
            [&context, cluster, packages] { replaceExclusions(context, cluster, {}, packages); });
    } else if (std::ranges::all_of(packages,
                                   [&](const auto& one) { return saved.contains(one); })) {
        add(Text::tr("No longer exclude on %1"),
            [&context, cluster, packages] { replaceExclusions(context, cluster, packages, {}); });
    } else { // the pattern may cover other packages too
        add(Text::tr("Edit the exclusions of %1…"),
            [&context, cluster] { editExclusions(context, cluster); });
    }
}

} // namespace quorate::ui
