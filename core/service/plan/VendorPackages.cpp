// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/VendorPackages.h"

#include "core/domain/BackupPackage.h"
#include "core/package/VendorFiles.h"
#include "core/procedure/Paths.h"
#include "core/service/cluster/Systems.h"

#include <algorithm>

namespace quorate::service {
namespace {

using CheckedFiles = std::vector<package::CheckedFile>;

QString checkOnNodes()
{
    return Text::tr("the vendor's check on each node").english(); // part of plan hashes
}

/// Turns checked files into a package, with the help of what this home remembers about them.
class VendorPackageMaker {
public:
    VendorPackageMaker(Context& context, systems::DefinitionPtr definition, QString givenVersion)
        : m_context(context)
        , m_definition(std::move(definition))
        , m_givenVersion(std::move(givenVersion))
    {}

    [[nodiscard]] Result<Package> make(CheckedFiles files) const
    {
        putMainFileFirst(files);
        const auto version = checkComponent(files.front().file).and_then([&] {
            return versionOf(files.front().file);
        });
        if (!version) {
            return fail(version.error());
        }
        Package made{.path = files.front().file.path,
                     .manifest = {.name = m_definition->id,
                                  .system = SystemKind{m_definition->id},
                                  .version = *version}};
        QStringList methods;
        for (const package::CheckedFile& each : files) {
            const auto method = methodOf(each);
            if (!method) {
                return fail(method.error());
            }
            methods.append(*method);
            made.files.push_back(each.file);
            made.sizeBytes += each.file.sizeBytes;
        }
        methods.removeDuplicates();
        made.signedBy = methods.join(QStringLiteral("; "));
        made.sha256 = package::combinedSha256(made.files);
        return remember(files).map([&made] { return made; });
    }

    /// Whether the plan's word on its files is all there is, as on a colleague's computer. Its
    /// checksums are part of the hash that was approved.
    [[nodiscard]] bool reliesOn(const procedure::PlanPackage& planned) const
    {
        const auto isNew = [this](const VendorFile& file) {
            return recall(file, "verified").isEmpty() && recall(file, "version").isEmpty();
        };
        return std::ranges::any_of(planned.files, isNew)
               && (!planned.signedBy.contains(checkOnNodes())
                   || !m_definition->package.verify.isEmpty());
    }

private:
    [[nodiscard]] QString keyOf(const VendorFile& file, const char* what) const
    {
        return QStringLiteral("system/%1/file/%2/%3")
            .arg(m_definition->id, QString::fromLatin1(file.sha256.toHex()), QLatin1String(what));
    }

    [[nodiscard]] QString recall(const VendorFile& file, const char* what) const
    {
        return m_context.store.setting(keyOf(file, what), {}).value_or(QString());
    }

    [[nodiscard]] Result<void> remember(const CheckedFiles& files) const
    {
        Result<void> saved;
        const auto save = [&](const VendorFile& file, const char* what, const QString& value) {
            if (saved && !value.isEmpty() && value != recall(file, what)) {
                saved = m_context.store.setSetting(keyOf(file, what), value);
            }
        };
        save(files.front().file, "version", m_givenVersion);
        for (const package::CheckedFile& each : files) {
            save(each.file, "verified", each.verifiedBy.english());
        }
        return saved;
    }

    /// The others follow by name, so that the package's hash does not depend on the order typed.
    void putMainFileFirst(CheckedFiles& files) const
    {
        const auto main = std::ranges::find_if(files, [this](const package::CheckedFile& each) {
            return !package::versionInName(each.file.name, m_definition->package.fileName)
                        .isEmpty();
        });
        if (main != files.end()) {
            std::iter_swap(files.begin(), main);
        }
        std::ranges::sort(files.begin() + 1, files.end(), {},
                          [](const package::CheckedFile& each) { return each.file.name; });
    }

    /// The version of another component must not be compared with that of the main one.
    [[nodiscard]] Result<void> checkComponent(const VendorFile& file) const
    {
        const Components& all = m_definition->components;
        const auto found = std::ranges::find_if(
            all, [&file](const Component& one) { return file.name.startsWith(one.id); });
        if (found == all.end() || found == all.begin() || !m_givenVersion.isEmpty()
            || !recall(file, "version").isEmpty()) {
            return {};
        }
        return fail(ErrorKind::Precondition, QStringLiteral("other-component"),
                    Text::tr("%1 belongs to the component %2, which Quorate upgrades only from the "
                             "hosts' repositories")
                        .arg(file.name, found->id),
                    found->otherSeries);
    }

    [[nodiscard]] Result<Version> versionOf(const VendorFile& file) const
    {
        const QString& pattern = m_definition->package.fileName;
        QString text = m_givenVersion.isEmpty() ? recall(file, "version") : m_givenVersion;
        if (text.isEmpty()) {
            text = package::versionInName(file.name, pattern);
        }
        if (text.isEmpty()) {
            return fail(
                ErrorKind::Validation, QStringLiteral("package-version"),
                pattern.isEmpty()
                    ? Text::tr("The file name %1 does not contain a version").arg(file.name)
                    : Text::tr("The file name %1 does not match the package names of %2")
                          .arg(file.name, m_definition->title),
                Text::tr(
                    "Check that this is the right file. If it is, specify the package version"));
        }
        return Version::parseVendor(text).and_then([&](const Version&) {
            return procedure::runningVersionOf(text, m_definition->runningVersion);
        });
    }

    [[nodiscard]] Result<QString> methodOf(const package::CheckedFile& checked) const
    {
        QString method = checked.verifiedBy.isEmpty() ? recall(checked.file, "verified")
                                                      : checked.verifiedBy.english();
        if (!method.isEmpty()) {
            return method;
        }
        if (!m_definition->package.verify.isEmpty()) {
            return checkOnNodes();
        }
        return fail(
            ErrorKind::Validation, QStringLiteral("package-unverified"),
            Text::tr("%1 has not been verified").arg(checked.file.name),
            Text::tr("Specify the SHA-256 that the vendor publishes, or put the signature "
                     "(.asc, .sig or .p7s) next to the file and specify the vendor's keyring"));
    }

    Context& m_context;
    systems::DefinitionPtr m_definition;
    QString m_givenVersion;
};

Result<void> judgeAsPlanned(const CheckedFiles& files, const std::vector<VendorFile>& planned)
{
    const auto changed = std::ranges::mismatch(files, planned, {}, &package::CheckedFile::file).in1;
    if (changed == files.end()) {
        return {};
    }
    return fail(ErrorKind::Precondition, QStringLiteral("package-changed"),
                Text::tr("%1 has changed since the plan was created").arg(changed->file.path),
                Text::tr("Restore the original file, or create a new plan"));
}

} // namespace

Async<Package> inspectVendorFiles(Pool& pool, Context& context, const ClusterFile& cluster,
                                  const PackageRequest& request,
                                  const std::optional<procedure::PlanPackage>& planned,
                                  std::function<void(qint64, qint64)> progress,
                                  std::stop_token stop)
{
    const auto definition = Systems(context).findAccepted(cluster.system.id);
    if (!definition) {
        return ready<Package>(fail(definition.error()));
    }
    auto work = [files = planned ? planned->files : package::vendorFilesAt(request.paths),
                 trust = package::VendorTrust{request.sha256, request.keyring,
                                              cluster.publisherCertificate},
                 now = context.clock->now(),
                 progress = std::move(progress)](const std::stop_token& token) {
        return package::checkVendorFiles(files, trust, now, progress, token);
    };
    const auto finish = [maker =
                             VendorPackageMaker(context, *definition, request.version.trimmed()),
                         system = cluster.system, planned](const CheckedFiles& files) {
        if (!planned) {
            return maker.make(files);
        }
        if (isBackupPackage(planned->name) || maker.reliesOn(*planned)) {
            return judgeAsPlanned(files, planned->files).map([&] {
                return Package{.path = planned->path,
                               .manifest = {planned->name, system, planned->version},
                               .sizeBytes = planned->sizeBytes,
                               .sha256 = package::combinedSha256(planned->files),
                               .signedBy = planned->signedBy,
                               .files = planned->files};
            });
        }
        return judgeAsPlanned(files, planned->files)
            .and_then([&] { return maker.make(files); })
            .map([&planned](Package made) {
                made.signedBy =
                    planned->signedBy; // the files may have been verified in another way since
                return made;
            });
    };
    const Resolver<Package> out;
    deliver(
        pool.run<CheckedFiles>(std::move(work), std::move(stop)), &pool,
        [out, finish](const Result<CheckedFiles>& files) { out.resolve(files.and_then(finish)); });
    return out.future();
}

} // namespace quorate::service
