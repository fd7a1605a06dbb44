// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/product/Properties.h"

#include <QJsonObject>

/// A workload's settings: its containers' environment and the ConfigMaps that it reads. Pure.
namespace quorate::platform::kubernetes {

/// One set per container, holding its literal values; references are skipped.
[[nodiscard]] std::vector<product::PropertySet> environmentSets(const QJsonObject& workload);
/// The ConfigMaps that the workload's pods read, without duplicates.
[[nodiscard]] QStringList configMapsOf(const QJsonObject& workload);
[[nodiscard]] product::PropertySet configMapSet(const QJsonObject& configMap);

/// The strategic merge patch that changes a set. It includes the version that was read, so the API
/// server rejects it after a concurrent change.
[[nodiscard]] QJsonObject patchOf(const product::PropertySet& set,
                                  const std::vector<product::PropertyChange>& changes);

/// Parses "2026-03-02T22:37:40.123456789Z text", the API server's format with timestamps=true.
[[nodiscard]] std::vector<product::LogLine> logLinesOf(const QByteArray& text,
                                                       const QString& source);

/// Prefixes of set ids, as in "environment web" and "configmap web-config".
inline constexpr char kEnvironmentPrefix[] = "environment ";
inline constexpr char kConfigMapPrefix[] = "configmap ";

} // namespace quorate::platform::kubernetes
