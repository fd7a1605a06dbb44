// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Files.h"

#include "core/base/PlainFile.h"
#include "core/certificate/Reader.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::certificate {
namespace {

[[nodiscard]] Result<void> readOne(detail::Reader& reader, const QString& path, const QString& name,
                                   bool isChosen)
{
    QFile file(path);
    if (auto opened = openPlainFile(file, "unreadable-file", QIODevice::Unbuffered); !opened) {
        return opened;
    }
    // Allocate no more than the file needs, because the whole buffer is wiped.
    QByteArray bytes = file.read(std::min<qint64>(file.size(), ReadLimits::kBytesMax + 1));
    reader.resetLimits();
    detail::Unwrapper(reader).readEntry(name, bytes, isChosen);
    wipeBytes(bytes);
    return {};
}

/// Follows links, but visits each folder once.
void readFolder(detail::Reader& reader, const QString& path)
{
    const QDir top(path);
    QStringList folders{path};
    QSet<QString> seen{top.canonicalPath()};
    int left = ReadLimits::kFilesMax;
    while (!folders.isEmpty()) {
        const QDir folder(folders.takeFirst());
        const QFileInfoList entries = folder.entryInfoList(
            QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
        if (entries.isEmpty() && (folder == top || !folder.isReadable())) {
            reader.addGap("no-certificate",
                          Text::tr("The folder %1 is empty or cannot be read").arg(folder.path()),
                          Text::tr("Check the path and its permissions"));
        }
        for (const QFileInfo& entry : entries) {
            if (--left < 0) {
                reader.addGap("too-many",
                              Text::tr("Only the first %1 entries of %2 were read")
                                  .arg(ReadLimits::kFilesMax)
                                  .arg(path),
                              Text::tr("Select fewer files"));
                return;
            }
            if (!entry.isDir()) {
                const QString name = top.relativeFilePath(entry.absoluteFilePath());
                if (const auto read = readOne(reader, entry.filePath(), name, false); !read) {
                    reader.addGap("unreadable-file", read.error().message,
                                  Text::tr("Check the path and its permissions"));
                }
            } else if (!seen.contains(entry.canonicalFilePath())) {
                seen.insert(entry.canonicalFilePath());
                folders.append(entry.filePath());
            }
        }
    }
}

} // namespace

void merge(Bundle& bundle, Bundle more)
{
    const auto add = [](auto& list, auto& others, auto isSame) {
        for (auto& other : others) {
            if (std::ranges::none_of(list, [&](const auto& one) { return isSame(one, other); })) {
                list.push_back(std::move(other));
            }
        }
    };
    add(bundle.certificates, more.certificates,
        [](const Certificate& a, const Certificate& b) { return a.sha256 == b.sha256; });
    add(bundle.keys, more.keys,
        [](const PrivateKey& a, const PrivateKey& b) { return a.publicPart == b.publicPart; });
    add(bundle.problems, more.problems, std::equal_to{});
    bundle.revocations += more.revocations;
    bundle.ignored += more.ignored;
    bundle.isOrdered = false;
    bundle.isServed = false;
}

Result<Bundle> readFiles(const QStringList& paths, const Secret& password)
{
    const bool isSingle = paths.size() == 1 && !QFileInfo(paths.first()).isDir();
    detail::Reader reader(password);
    for (const QString& path : paths) {
        const QFileInfo info(path);
        if (info.isDir()) {
            readFolder(reader, path);
        } else if (auto read = readOne(reader, path, isSingle ? QString() : info.fileName(), true);
                   !read) {
            return fail(std::move(read).error());
        }
    }
    Bundle all = reader.take();
    all.isOrdered = all.isOrdered && isSingle;
    return all;
}

Result<Bundle> readAuthorities(const QStringList& paths, const Secret& password)
{
    Bundle all;
    for (const QString& path : paths) {
        auto bundle = readFiles({path}, password);
        if (!bundle) {
            return bundle;
        }
        const auto gap = std::ranges::find_if(bundle->problems, [](const Problem& problem) {
            return problem.isGap && problem.code != QLatin1String("no-certificate");
        });
        if (gap != bundle->problems.end()) {
            return fail(ErrorKind::Validation, QStringLiteral("no-authority"),
                        Text::layout("%1: %2").arg(path, gap->text), gap->cure);
        }
        if (bundle->certificates.empty() && bundle->revocations.isEmpty()) {
            return fail(ErrorKind::Validation, QStringLiteral("no-authority"),
                        Text::tr("%1 contains no CA certificate").arg(path),
                        Text::tr("Choose the file that contains the CA certificate"));
        }
        merge(all, *std::move(bundle));
    }
    return all;
}

} // namespace quorate::certificate
