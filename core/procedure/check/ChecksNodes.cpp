// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Text.h"
#include "core/domain/FindStaged.h"
#include "core/procedure/Paths.h"
#include "core/procedure/check/Catalogue.h"
#include "core/quorum/Overrides.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

/// Calls `judge` for every node that has ever answered; the rest are unknown. Skips workers.
template <typename Judge>
Findings eachNode(const CheckInput& in, const Text& good, Judge judge)
{
    Findings out;
    for (const NodeRecord& node : in.snapshot.nodes) {
        if (in.isWorker(node)) {
            continue;
        }
        if (!node.last) {
            out.push_back(unknown((node.isUnknown() ? Text::tr("%1 is in an unknown state")
                                                    : Text::tr("%1 has not responded yet"))
                                      .arg(in.nameOf(node.id)),
                                  node.id));
        } else if (std::optional<Finding> finding = judge(node, node.last->self)) {
            finding->node = node.id;
            out.push_back(std::move(*finding));
        }
    }
    if (in.snapshot.nodes.empty()) {
        out.push_back(unknown(Text::tr("No nodes are known")));
    }
    if (out.empty()) {
        out.push_back(passed(good));
    }
    return out;
}

const StagedPackage* stagedOf(const NodeSelf& self, const CheckContext& context)
{
    return findStaged(self.stagedPackages, *context.package,
                      context.packageSha256.value_or(QByteArray()));
}

/// What is wrong with the package on a node; nullopt if nothing.
std::optional<Finding> stagingProblem(const QString& name, const StagedPackage* staged,
                                      const CheckContext& context)
{
    if (staged == nullptr) {
        return failed(Text::tr("The package is not staged on %1").arg(name));
    }
    if (!staged->problem.isEmpty()) {
        return failed(Text::tr("%1 rejected the package: %2").arg(name, staged->problem));
    }
    if (!staged->verified) {
        return failed(Text::tr("%1 has not verified the package").arg(name));
    }
    if (context.packageSha256 && staged->sha256 != *context.packageSha256) {
        return failed(Text::tr("The package on %1 has a different SHA-256").arg(name));
    }
    return std::nullopt;
}

} // namespace

Findings checkConditions(const CheckInput& in)
{
    return eachNode(in, Text::tr("No node reports an error"),
                    [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
                        std::optional<Finding> overridden; // it must not hide a later error
                        for (const Condition& condition : self.conditions) {
                            if (condition.severity != Severity::Error) {
                                continue;
                            }
                            const Text text =
                                Text::tr("%1 reports: %2").arg(in.nameOf(node.id), condition.text);
                            if (!in.context.policy.repairs.contains(
                                    quorum::findingKey(in.spec.id, node.id, text))) {
                                return failed(text);
                            }
                            overridden = failed(text);
                        }
                        return overridden;
                    });
}

/// Obsolete activation files left next to newer ones can cut users off. Source: docs/domain.md.
Findings checkActivations(const CheckInput& in)
{
    if (in.isPolled()) {
        return {notVerified(Text::tr("The nodes do not report their activation files"))};
    }
    return eachNode(
        in, Text::tr("No node has an obsolete activation file"),
        [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
            for (const Condition& condition : self.conditions) {
                if (condition.id == QLatin1String("obsolete-activation")) {
                    return failed(
                        Text::tr("%1 reports: %2").arg(in.nameOf(node.id), condition.text));
                }
            }
            return std::nullopt;
        });
}

Findings checkVerification(const CheckInput& in)
{
    if (in.isPolled()) {
        return {
            notVerified(Text::tr("The nodes do not report whether an installation was verified"))};
    }
    return eachNode(
        in, Text::tr("No installation has a pending or failed verification"),
        [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
            const QString& state = self.verification;
            if (state == QLatin1String("failed")) {
                return failed(Text::tr("The last installation on %1 failed verification")
                                  .arg(in.nameOf(node.id)));
            }
            if (state == QLatin1String("running")) {
                return failed(Text::tr("The last installation on %1 is still being verified")
                                  .arg(in.nameOf(node.id)));
            }
            const bool isGood = state.isEmpty() || state == QLatin1String("passed")
                                || state == QLatin1String("none");
            if (!isGood) {
                return unknown(Text::tr("%1 reports an unknown verification state: \"%2\"")
                                   .arg(in.nameOf(node.id), state));
            }
            return std::nullopt;
        });
}

Findings checkVersions(const CheckInput& in)
{
    const auto paths = pathsFrom(in.spec.parameters.count(QStringLiteral("paths")) != 0
                                     ? in.spec.parameters.at(QStringLiteral("paths"))
                                     : QString());
    const Version target = in.context.targetVersion;
    if (target.isNull()) {
        return {unknown(Text::tr("The target version is unknown"))};
    }
    return eachNode(
        in, Text::tr("Every node has a supported path to %1").arg(target.toString()),
        [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
            const QString name = in.nameOf(node.id);
            const QString runs = self.version.toString();
            if (!in.isUpgraded(node.id)) {
                return std::nullopt;
            }
            if (self.version.isNull()) {
                return unknown(Text::tr("%1 does not report its version").arg(name));
            }
            if (self.version == target) {
                return std::nullopt;
            }
            if (in.isDone(node.id)) {
                return failed(Text::tr("%1 was upgraded, but runs %2 instead of %3")
                                  .arg(name, runs, target.toString()));
            }
            if (self.version > target && in.number("downgrade") == 0) {
                return failed(Text::tr("%1 runs %2, which is newer than %3")
                                  .arg(name, runs, target.toString()));
            }
            if (!supportsPath(paths, self.version, target)) {
                return failed(
                    Text::tr("%1 runs %2, and there is no tested path from that version to %3")
                        .arg(name, runs, target.toString()));
            }
            return std::nullopt;
        });
}

Findings checkStaged(const CheckInput& in)
{
    if (!in.context.package) {
        return {unknown(Text::tr("No package is selected"))};
    }
    const auto isNeeded = [&in](const NodeRecord& node) {
        return node.last && !in.isWorker(node) && !in.isDone(node.id) && in.isUpgraded(node.id)
               && (node.last->self.version != in.context.targetVersion
                   || std::ranges::count(in.context.behindInRevision, node.id) > 0);
    };
    const bool isAnyNeeded = std::ranges::any_of(in.snapshot.nodes, isNeeded);
    return eachNode(
        in,
        isAnyNeeded ? Text::tr("%1 is staged and verified on every node that needs it")
                          .arg(in.context.package->value)
                    : Text::tr("No node needs %1: all of them already run %2")
                          .arg(in.context.package->value, in.context.targetVersion.toString()),
        [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
            if (!isNeeded(node)) {
                return std::nullopt;
            }
            return stagingProblem(in.nameOf(node.id), stagedOf(self, in.context), in.context);
        });
}

Findings checkDisk(const CheckInput& in)
{
    const qint64 copies = in.number("package-copies");
    const qint64 base = in.number("bytes-min") + copies * in.context.packageBytes;
    return eachNode(
        in, Text::tr("Every node has at least %1 free").arg(toBytesText(base)),
        [&](const NodeRecord& node, const NodeSelf& self) -> std::optional<Finding> {
            if (in.isDone(node.id) || (in.context.package && !in.isUpgraded(node.id))) {
                return std::nullopt;
            }
            if (!self.diskFreeBytes) {
                return unknown(
                    Text::tr("%1 does not report its free disk space").arg(in.nameOf(node.id)));
            }
            // Free space already reflects a staged package; others still need room.
            const bool isStaged = in.context.package && stagedOf(self, in.context) != nullptr;
            const qint64 needed = base + (isStaged ? 0 : in.context.packageBytes);
            if (*self.diskFreeBytes < needed) {
                return failed(Text::tr("%1 has %2 free, but needs %3")
                                  .arg(in.nameOf(node.id), toBytesText(*self.diskFreeBytes),
                                       toBytesText(needed)));
            }
            return std::nullopt;
        });
}

} // namespace quorate::procedure::detail
