// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Trust.h"

#include <algorithm>

namespace quorate::certificate {
namespace {

/// Java clients fall back to the CN if there are no alternative names.
bool isFor(const Certificate& leaf, const QString& host)
{
    return host.isEmpty() || covers(leaf, host)
           || (leaf.names.isEmpty() && leaf.name.compare(host, Qt::CaseInsensitive) == 0);
}

/// A trust list holds authorities as well as individually trusted server certificates.
TrustCell cellOf(const TrustMember& who, const TrustMember& whom, TimePoint now)
{
    TrustCell cell{.who = who.name, .whom = whom.name};
    if (whom.shown.empty()) {
        return cell;
    }
    const Certificate& leaf = whom.shown.front();
    if (!isFor(leaf, whom.host)) {
        cell.state = TrustCell::State::Misnamed;
        cell.names = leaf.names.isEmpty() ? QStringList(leaf.name) : leaf.names;
        return cell;
    }
    if (!who.trusted) {
        return cell;
    }
    cell.state = who.isPartial ? TrustCell::State::Unknown : TrustCell::State::Missing;
    if (std::ranges::find(*who.trusted, leaf) != who.trusted->end()) {
        cell.through = leaf.name;
        cell.until = leaf.notAfter;
        cell.state = leaf.notAfter > now ? TrustCell::State::Trusted : TrustCell::State::Missing;
        return cell;
    }
    const Verdict verdict =
        judge({.certificates = whom.shown, .isServed = true, .revocations = whom.revocations},
              {now, {}, *who.trusted, true});
    if (!verdict.isTrusted) {
        return cell;
    }
    cell.state = TrustCell::State::Trusted;
    cell.through = verdict.chain.back().issuerName;
    cell.until = std::ranges::min(verdict.chain, {}, &Certificate::notAfter).notAfter;
    if (verdict.root) {
        cell.until = std::min(*cell.until, verdict.root->notAfter);
    }
    return cell;
}

} // namespace

std::vector<TrustCell> trustAmong(const std::vector<TrustMember>& members, TimePoint now)
{
    std::vector<TrustCell> cells;
    for (const TrustMember& who : members) {
        for (const TrustMember& whom : members) {
            if (&who != &whom) {
                TrustCell& cell = cells.emplace_back(cellOf(who, whom, now));
                if (cell.until && !whom.second.empty()) {
                    cell.until = std::min(*cell.until, whom.second.front().notAfter);
                }
            }
        }
    }
    return cells;
}

} // namespace quorate::certificate
