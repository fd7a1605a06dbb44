// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/RunService.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Compares the node too: an `on-one` obligation names it in neither its id nor its title.
bool isSame(const run::ObligationView& left, const run::ObligationView& right)
{
    return left.id == right.id && left.title == right.title && left.node == right.node;
}

} // namespace

QString shortTitle(const QString& title) { return title.section(QStringLiteral(" · "), 0, 0); }

std::optional<NodeId> backByCancel(const RunViewPtr& view)
{
    if (view == nullptr) {
        return std::nullopt;
    }
    const auto cancel =
        std::ranges::find(view->offers, run::RunCommand::Cancel, &run::CommandOffer::command);
    return cancel == view->offers.end() ? std::nullopt : cancel->bringsBack;
}

QStringList openTitles(const run::RunSummary& view)
{
    QStringList titles;
    for (const run::ObligationView& obligation : view.obligations) {
        if (obligation.isOpen()) {
            titles.append(obligation.text());
        }
    }
    return titles;
}

QStringList openObligations(const std::vector<RunSummaryPtr>& newestFirst, const ClusterId& cluster)
{
    QStringList titles;
    std::vector<const run::ObligationView*> closedSince; // closed by newer runs
    for (const auto& view : newestFirst) {
        if (view->cluster.id != cluster) {
            continue;
        }
        for (const auto& obligation : view->obligations) {
            const auto settles = [&obligation](const run::ObligationView* closed) {
                return isSame(*closed, obligation);
            };
            if (obligation.isOpen() && std::ranges::none_of(closedSince, settles)) {
                titles.append(obligation.text());
            }
        }
        for (const auto& obligation : view->obligations) {
            if (obligation.openedAt && obligation.closedAt) {
                closedSince.push_back(&obligation);
            }
        }
    }
    titles.removeDuplicates();
    return titles;
}

} // namespace quorate::service
