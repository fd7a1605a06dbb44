// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Licence.h"
#include "core/product/Replication.h"

#include <cstdint>

/// What a cluster's services, products, licences and replication amount to, in one sentence.
namespace quorate::product {

/// From the least urgent to the most urgent.
enum class Mark : std::uint8_t { Plain, Good, Unknown, Warning, Bad };

struct MarkedText {
    Text text{};
    Mark mark = Mark::Plain;
    bool operator==(const MarkedText&) const = default;
};

struct Finding {
    enum class Remedy : std::uint8_t { None, Redeploy, Sync, Renew };
    Mark mark = Mark::Unknown;
    Text text{};
    QString item{}; ///< the ID of the row that it is about, if any
    Remedy remedy = Remedy::None;
    Text detail{}; ///< shown if this finding is the most urgent, or Unknown
    bool operator==(const Finding&) const = default;
};

/// The judgement of one list.
struct Summary {
    std::vector<Finding> findings{};
    Text whenFine{}; ///< holds only if there is no finding
};

/// The most urgent finding, with the others in its `detail`. It is Good only if no list has one.
[[nodiscard]] Finding headlineOf(const std::vector<Summary>& summaries);
/// The verdict and its details, as the command line prints them.
[[nodiscard]] Text sentenceOf(const Summary& summary);

/// For a list that is not current. `subject` is "the services", `failure` is empty while the answer
/// is awaited, and `age` is that of the rows that are still shown.
[[nodiscard]] Summary unreadSummary(const Text& subject, const Text& failure,
                                    std::optional<Millis> age);

[[nodiscard]] Mark markOf(LicenceState state);
/// "Until 2027-06-30", "Expired on 2027-01-31", "Perpetual".
[[nodiscard]] MarkedText termOf(const Licence& licence, TimePoint now);
/// The items are "licence 0", "licence 1" and so on, because names need not be unique.
[[nodiscard]] QString licenceItem(std::size_t index);
[[nodiscard]] Summary summaryOf(const LicenceList& list, TimePoint now);
[[nodiscard]] Summary summaryOf(const std::vector<ReplicationState>& servers);

} // namespace quorate::product
