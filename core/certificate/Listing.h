// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Summary.h"
#include "core/certificate/Trust.h"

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
/// Whether the entry is a file that its service has not loaded, or what is served in its place.
[[nodiscard]] bool awaitsReload(const Entry& entry, const std::vector<BoardRow>& rows);
/// The hosts or endpoints that have it, each once.
[[nodiscard]] QStringList serversOf(const Entry& entry);
[[nodiscard]] Text servedByText(const Entry& entry); ///< counts them if they are many
[[nodiscard]] Text nameText(const Entry& entry);     ///< of the place, if it was not checked
[[nodiscard]] Text issuerText(const Entry& entry);
/// The root that would make the entry trusted; null if there is none or it is not at hand.
[[nodiscard]] const Certificate* untrustedRootOf(const Entry& entry);
/// From the root down to the first of `chain`, a line each, indented below its issuer.
[[nodiscard]] Text chainTree(const std::vector<Certificate>& chain,
                             const std::optional<Certificate>& root);

struct Finding {
    Standing standing = Standing::Unknown;
    Text text{};
};
/// Each problem once, with its remedy. One that only some places have names them.
[[nodiscard]] std::vector<Finding> findingsIn(const Entry& entry);
/// Whether the servers trust each other. Without cells, its text is empty.
[[nodiscard]] Finding trustFinding(const std::vector<TrustCell>& cells);

struct Headline {
    Standing standing = Standing::Unknown;
    Text verdict{}; ///< names the most urgent certificate; no full stop
    Text details{}; ///< whole sentences, which count everything
};
[[nodiscard]] Headline headlineOf(std::vector<BoardRow> rows, TimePoint now,
                                  const SummaryScope& scope = {});

} // namespace quorate::certificate
