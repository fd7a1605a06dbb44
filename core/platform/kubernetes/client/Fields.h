// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <QJsonArray>
#include <QJsonObject>

#include <map>
#include <optional>
#include <set>

/// Lenient readers for Kubernetes objects: a field that is absent, null or of the wrong type counts
/// as unset. API servers omit empty fields and add unknown ones, so callers check the few fields
/// they require. Strings are truncated so that a crafted object cannot exhaust memory.
namespace quorate::platform::kubernetes {

inline constexpr int kTextMax =
    4096; ///< per field; names are at most 253 characters (DNS), messages 32 KB
inline constexpr int kListMax = 10'000; ///< elements of one list inside one object

[[nodiscard]] QString textOf(const QJsonObject& object, const char* key);
[[nodiscard]] std::optional<qint64> integerOf(const QJsonObject& object, const char* key);
[[nodiscard]] bool truthOf(const QJsonObject& object, const char* key);
[[nodiscard]] std::optional<TimePoint> timeOf(const QJsonObject& object, const char* key);
[[nodiscard]] QJsonObject objectOf(const QJsonObject& object, const char* key);
/// At most kListMax elements.
[[nodiscard]] QJsonArray listOf(const QJsonObject& object, const char* key);

/// Interns strings that many objects repeat: reasons, messages, versions. Bounded in size.
class TextPool {
public:
    [[nodiscard]] QString shared(const QString& text);

private:
    std::set<QString> m_texts;
};

/// metadata.{name,namespace,uid,resourceVersion,…} of any object.
struct Meta {
    QString name;
    QString nameSpace;
    QString uid;
    QString resourceVersion;
    qint64 generation = 0;
    std::optional<TimePoint> createdAt;
    std::optional<TimePoint> deletedAt;
    bool operator==(const Meta&) const = default;
};
[[nodiscard]] Meta metaOf(const QJsonObject& object);
/// "True" and "False"; anything else is nullopt, which is what "Unknown" means.
[[nodiscard]] std::optional<bool> statusOf(const QString& text);

} // namespace quorate::platform::kubernetes
