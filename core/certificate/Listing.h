// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Summary.h"

#include <vector>

/// The board with one entry for each certificate, and its headline. Pure.
namespace quorate::certificate {

/// A certificate wherever one cluster has it, or a place that could not be checked.
struct Entry {
    QString id{};
    std::vector<BoardRow> places{};          ///< never empty; the worst first
    RowStatus status = RowStatus::Unchecked; ///< of the worst place
    [[nodiscard]] const BoardRow& worst() const { return places.front(); }
    [[nodiscard]] const Certificate* leaf() const; ///< null if it could not be checked
    bool operator==(const Entry&) const = default;
};

/// The most urgent first. A cluster without TLS has no entry.
[[nodiscard]] std::vector<Entry> entriesOf(const std::vector<BoardRow>& rows, TimePoint now,
                                           std::optional<int> days = {});
[[nodiscard]] Standing standingOf(const Entry& entry);
/// "in 6 days", "Expired"
[[nodiscard]] Text expiryText(const Entry& entry, TimePoint now);
/// What is wrong apart from the expiry date, in a few words. Empty if nothing is.
[[nodiscard]] Text troubleText(const Entry& entry);
/// The hosts or endpoints that have it, each once.
[[nodiscard]] QStringList serversOf(const Entry& entry);

struct Headline {
    Standing standing = Standing::Unknown;
    Text verdict{}; ///< names the most urgent certificate; no full stop
    Text details{}; ///< whole sentences, which count everything
};
[[nodiscard]] Headline headlineOf(std::vector<BoardRow> rows, TimePoint now,
                                  const SummaryScope& scope = {});

} // namespace quorate::certificate
