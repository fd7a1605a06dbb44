// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <map>
#include <optional>
#include <vector>

namespace quorate::product {

/// Identifies a service or workload on a platform.
struct ServiceId {
    QString kind{}; ///< "service", "deployment", "statefulset", "daemonset"
    QString nameSpace{};
    QString name{};
    bool operator==(const ServiceId&) const = default;
    [[nodiscard]] QString text() const;  ///< "deployment shop/web", "service mss-server"
    [[nodiscard]] QString label() const; ///< "deployment shop/web", "mss-server"
};

enum class PropertyType { Text, Number, Boolean, Url };
PropertyType propertyTypeFrom(const QString& text); ///< unknown words map to Text

struct Property {
    QString key{};
    QString value{};
    PropertyType type = PropertyType::Text;
    std::optional<QString> usual{}; ///< the default, used after removal; nullopt: none
    Text description{};
    bool operator==(const Property&) const = default;
};

/// Properties that are read and changed together.
struct PropertySet {
    QString id{};  ///< within its service: "properties", "configmap web-config"
    Text title{};  ///< "Properties", "ConfigMap shop/web-config"
    QString tag{}; ///< changes whenever anyone modifies the set
    /// A change replaces the instances automatically. If false, they keep the old values until the
    /// service is redeployed.
    bool redeploysItself = false;
    std::vector<Property> properties{}; ///< sorted by key
    bool operator==(const PropertySet&) const = default;
    [[nodiscard]] const Property* find(const QString& key) const;
};

/// What a person typed: the new value of a key, or nullopt to remove it.
using PropertyEdits = std::map<QString, std::optional<QString>>;

struct PropertyChange {
    QString key{};
    std::optional<QString> before{}; ///< nullopt: added
    std::optional<QString> after{};  ///< nullopt: removed
    bool operator==(const PropertyChange&) const = default;
};

/// Why the value is invalid; empty if no problem was found.
[[nodiscard]] Text problemOf(const Property& property, const QString& typed);
/// The edits that change something. Spaces around a number, a flag or a URL are dropped.
[[nodiscard]] std::vector<PropertyChange> changesOf(const PropertySet& set,
                                                    const PropertyEdits& edits);
/// The differences between two reads of one set, that is, what others changed in the meantime.
[[nodiscard]] std::vector<PropertyChange> changesBetween(const PropertySet& before,
                                                         const PropertySet& now);
/// The keys that others and these edits set to different values.
[[nodiscard]] QStringList clashes(const std::vector<PropertyChange>& theirs,
                                  const PropertyEdits& ours);
/// The edits that revert these changes once they have been applied.
[[nodiscard]] PropertyEdits undoOf(const std::vector<PropertyChange>& changes);
/// Whether the name or part of the value (a URL, a whole file) indicates a password, key or token.
/// Such values are never shown or recorded.
[[nodiscard]] bool isSecret(const QString& key, const QString& value);
/// "- session.timeout.minutes = 30" and "+ session.timeout.minutes = 45", a line each. Secrets are
/// left out.
[[nodiscard]] Text diffText(const std::vector<PropertyChange>& changes,
                            const char* separator = "\n");

struct LogLine {
    TimePoint at{};
    QString source{}; ///< the node or pod that wrote it
    QString text{};
    bool operator==(const LogLine&) const = default;
};

} // namespace quorate::product
