// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <map>
#include <optional>
#include <vector>

namespace quorate::product {

/// What a platform calls one thing that it keeps running.
struct ServiceId {
    QString kind{}; ///< "service", "deployment", "statefulset", "daemonset"
    QString nameSpace{};
    QString name{};
    bool operator==(const ServiceId&) const = default;
    [[nodiscard]] QString text() const; ///< "deployment shop/web", "service mss-server"
};

enum class PropertyType { Text, Number, Boolean, Url };
PropertyType propertyTypeFrom(const QString& text); ///< Text when it is another word

struct Property {
    QString key{};
    QString value{};
    PropertyType type = PropertyType::Text;
    std::optional<QString> usual{}; ///< what holds when it is removed; nullopt: nothing then
    QString description{};
    bool operator==(const Property&) const = default;
};

/// Properties that are read and changed together.
struct PropertySet {
    QString id{};    ///< within its service: "properties", "configmap web-config"
    QString title{}; ///< "Properties", "ConfigMap shop/web-config"
    QString tag{};   ///< another one after every change by anybody
    /// A change replaces the instances by itself; otherwise they go on with the old values until
    /// the service is redeployed.
    bool redeploysItself = false;
    std::vector<Property> properties{}; ///< by key
    bool operator==(const PropertySet&) const = default;
    [[nodiscard]] const Property* find(const QString& key) const;
};

/// What a person typed: the new value of a key, or nullopt to remove it.
using PropertyEdits = std::map<QString, std::optional<QString>>;

struct PropertyChange {
    QString key{};
    std::optional<QString> before{}; ///< nullopt: it was not there
    std::optional<QString> after{};  ///< nullopt: it goes
    bool operator==(const PropertyChange&) const = default;
};

/// Why the value cannot be right; empty: nothing to say against it.
[[nodiscard]] QString problemOf(const Property& property, const QString& value);
/// The edits that change something.
[[nodiscard]] std::vector<PropertyChange> changesOf(const PropertySet& set,
                                                    const PropertyEdits& edits);
/// What has become different between two readings of one set: what others did meanwhile.
[[nodiscard]] std::vector<PropertyChange> changesBetween(const PropertySet& before,
                                                         const PropertySet& now);
/// The keys that others and these edits set to different values.
[[nodiscard]] QStringList clashes(const std::vector<PropertyChange>& theirs,
                                  const PropertyEdits& ours);
/// What takes the changes back, on a set that has them.
[[nodiscard]] PropertyEdits undoOf(const std::vector<PropertyChange>& changes);
/// It holds a password, key or token, by its name or within its value (a URL, a whole file): such
/// values are not shown or written down.
[[nodiscard]] bool isSecret(const QString& key, const QString& value);
/// "- session.timeout.minutes = 30" and "+ session.timeout.minutes = 45", a line each. Secrets are
/// left out.
[[nodiscard]] QString diffText(const std::vector<PropertyChange>& changes);

struct LogLine {
    TimePoint at{};
    QString source{}; ///< the node or pod that wrote it
    QString text{};
    bool operator==(const LogLine&) const = default;
};

} // namespace quorate::product
