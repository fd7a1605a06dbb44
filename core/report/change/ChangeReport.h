// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/report/Evidence.h"
#include "core/rollout/Rollout.h"

#include <QJsonObject>

#include <map>
#include <vector>

namespace quorate::report::change {

inline constexpr auto kReportFormat = "quorate-change-report/1";

using Rollouts = std::vector<rollout::Rollout>;

enum class Source : std::uint8_t {
    Journal, ///< the archive has its evidence
    Hosts,   ///< a colleague's run, as the hosts have recorded it
    Damaged
};
/// What one computer ran of a run. If the plan has no steps, what it changed is unknown.
[[nodiscard]] QJsonObject partOf(Source source, const Replayed& run, const procedure::Plan& plan,
                                 TimePoint now);

/// A cluster when the report is made.
struct ClusterState {
    ClusterId id{};
    QString name{};
    Environment environment = Environment::Untagged;
    std::map<NodeId, QString> hosts{}; ///< the nodes of one host have the same key in all clusters
    QStringList excluded{};
    UpdateSurvey updates{};
    Text whyUnknown{};        ///< there are no `updates`
    bool isSimulated = false; ///< its nodes have no operating system to patch
    TextList cleanup{};
    TextList unfinished{}; ///< runs that the report does not cover
};

struct Input {
    QString title{};
    std::vector<QJsonObject> parts{};
    std::map<RunId, QByteArray> archives{}; ///< of each part with Source::Journal
    std::vector<ClusterState> clusters{};   ///< must include those of the parts
    Rollouts rollouts{};                    ///< newest first
    EvidenceInput maker{};                  ///< only its time, names and signer count
};

/// The report for scripts (docs/reference/json.md).
[[nodiscard]] QJsonObject reportOf(const Input& input);
[[nodiscard]] doc::Document documentOf(const QJsonObject& report, const Rollouts& rollouts);

/// Saves report.html, report.pdf, report.json and evidence.zip, reads them back, verifies the
/// archive, and returns the paths. Uses a new subfolder if one of the names is taken. After a
/// failure, none of the files remains. Storage error "report-not-written".
[[nodiscard]] Result<QStringList> save(const Input& input, const QString& folder);

} // namespace quorate::report::change
