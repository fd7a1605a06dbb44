// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/Stager.h"

#include "core/platform/nodeadmin/Upload.h"

#include <deque>

namespace quorate::platform::nodeadmin {
namespace {

constexpr RetryPolicy kLookPolicy{3, Millis(200), Millis(2000)};
constexpr Millis kProgressInterval{100};
constexpr Millis kRateWindow{2000};

QString itemPath(const char* collection, const QString& id)
{
    return QLatin1String(collection) + QString::fromLatin1(QUrl::toPercentEncoding(id));
}

/// Retries on retryable errors. This is safe because it only reads.
Async<QJsonObject> getPersistently(const NodeClientPtr& node, const QString& path,
                                   const std::stop_token& stop)
{
    return retry(
        kLookPolicy, [node, path, stop] { return node->getJson(path, stop); }, stop);
}

Error notVerified(const StagedPackage& package, const QString& code)
{
    return makeError(ErrorKind::Validation,
                     code.isEmpty() ? QStringLiteral("package-not-verified") : code.left(64),
                     Text::tr("The node rejected the package: %1")
                         .arg(package.problem.isEmpty() ? Text::tr("no reason given")
                                                        : package.problem.english().left(500)),
                     Text::tr("Download the package again from its publisher"));
}

} // namespace

Stager::Stager(std::shared_ptr<Nodes> nodes, Package package, StagingListener listener,
               std::stop_token stop)
    : m_nodes(std::move(nodes))
    , m_package(std::move(package))
    , m_listener(std::move(listener))
{
    m_onStop.emplace(std::move(stop), [source = m_stop]() mutable { source.request_stop(); });
}

Async<std::vector<StagedPackage>> Stager::run(const std::vector<NodeId>& ids)
{
    using Packages = std::vector<StagedPackage>;
    std::vector<NodeClientPtr> nodes;
    for (const NodeId& id : ids) {
        const auto node = m_nodes->find(id);
        if (!node) {
            return ready<Packages>(fail(node.error()));
        }
        nodes.push_back(*node);
    }
    std::vector<Async<StagedPackage>> ends;
    for (const NodeClientPtr& node : nodes) {
        say(node, {});
        ends.push_back(stage(node));
    }
    const Resolver<Packages> out;
    all<StagedPackage>(std::move(ends)).then([out](const std::vector<Result<StagedPackage>>& each) {
        Packages staged;
        for (const Result<StagedPackage>& end : each) {
            if (!end) {
                out.resolve(fail(end.error()));
                return;
            }
            staged.push_back(*end);
        }
        out.resolve(std::move(staged));
    });
    return out.future();
}

/// Uploads the package unless the node has it.
Async<StagedPackage> Stager::stage(const NodeClientPtr& node)
{
    const Resolver<StagedPackage> out;
    const auto self = shared_from_this();
    const auto end = [self, node, out](const Result<StagedPackage>& result) {
        self->sayEnd(node, result);
        out.resolve(result);
    };
    detail::onAnswer<StagedPackage>(
        ask(node, m_package.id()), [self, node, end](const Result<StagedPackage>& found) {
            const bool isMissing = found ? found->sha256 != self->m_package.sha256
                                         : found.error().kind == ErrorKind::NotFound
                                               || found.error().kind == ErrorKind::Validation;
            if (isMissing) {
                detail::onAnswer<StagedPackage>(self->upload(node), end);
            } else {
                end(found);
            }
        });
    return out.future();
}

Async<StagedPackage> Stager::upload(const NodeClientPtr& node)
{
    const auto self = shared_from_this();
    auto sent = andThen(findUpload(node), [self, node](const QUrl& earlier) {
        return uploadPackage(node, self->m_package,
                             {.resumeUrl = earlier, .onOffset = self->progressOf(node)},
                             self->m_stop.get_token());
    });
    auto listed = andThen(std::move(sent), [self, node](const PackageId& id) {
        StagingProgress progress;
        progress.phase = StagingProgress::Phase::Verifying;
        progress.bytesDone = self->m_package.sizeBytes;
        self->say(node, progress);
        return self->ask(node, id);
    });
    return andThen(std::move(listed), [self](const StagedPackage& found) -> Result<StagedPackage> {
        if (found.sha256 != self->m_package.sha256) {
            return fail(ErrorKind::Conflict, QStringLiteral("other-package"),
                        Text::tr("The node has a different file with this name"),
                        Text::tr("Remove that file from the node, then stage the package again"));
        }
        return found;
    });
}

/// A partial upload of the package; empty if the node has none.
Async<QUrl> Stager::findUpload(const NodeClientPtr& node)
{
    return andThen(
        getPersistently(node, QStringLiteral("/packages/uploads?limit=500"), m_stop.get_token()),
        [self = shared_from_this(), node](const QJsonObject& object) -> Result<QUrl> {
            const auto page = decodeUploads(object);
            if (!page) {
                return fail(page.error().withContext(node->label()));
            }
            QUrl latest;
            for (const UploadAnswer& upload : page->items) {
                if (upload.sha256 == self->m_package.sha256
                    && upload.length == self->m_package.sizeBytes) {
                    latest = node->url(itemPath("/packages/uploads/", upload.id));
                }
            }
            return latest;
        });
}

/// The package as the node lists it; an error when it is not verified.
Async<StagedPackage> Stager::ask(const NodeClientPtr& node, const PackageId& id)
{
    return andThen(getPersistently(node, itemPath("/packages/", id.value), m_stop.get_token()),
                   [node](const QJsonObject& object) -> Result<StagedPackage> {
                       auto package = decodePackage(object);
                       if (!package) {
                           return fail(package.error().withContext(node->label()));
                       }
                       if (!package->verified) {
                           const auto problem = object.value(QStringLiteral("problem")).toObject();
                           const QString code = problem.value(QStringLiteral("code")).toString();
                           return fail(notVerified(*package, code).withContext(node->label()));
                       }
                       return package;
                   });
}

std::function<void(qint64)> Stager::progressOf(const NodeClientPtr& node)
{
    std::deque<std::pair<TimePoint, qint64>> samples;
    return [self = shared_from_this(), node, samples](qint64 offset) mutable {
        const TimePoint now = self->m_nodes->clock().now();
        const bool isEarly = !samples.empty() && now - samples.back().first < kProgressInterval;
        if (isEarly || self->m_stop.stop_requested()) {
            return;
        }
        while (samples.size() > 1 && now - samples.front().first > kRateWindow) {
            samples.pop_front();
        }
        samples.emplace_back(now, offset);
        StagingProgress progress;
        progress.phase = StagingProgress::Phase::Sending;
        progress.bytesDone = offset;
        if (const auto [since, from] = samples.front(); offset > from) {
            progress.bytesPerSecond =
                double(offset - from) / std::chrono::duration<double>(now - since).count();
        }
        self->say(node, progress);
    };
}

void Stager::sayEnd(const NodeClientPtr& node, const Result<StagedPackage>& result) const
{
    StagingProgress progress;
    progress.phase = result ? StagingProgress::Phase::Done : StagingProgress::Phase::Failed;
    progress.bytesDone = result ? m_package.sizeBytes : 0;
    if (!result) {
        progress.error = result.error();
    }
    say(node, progress);
}

void Stager::say(const NodeClientPtr& node, StagingProgress progress) const
{
    if (m_listener) {
        progress.node = node->id();
        progress.bytesTotal = m_package.sizeBytes;
        m_listener(progress);
    }
}

} // namespace quorate::platform::nodeadmin
