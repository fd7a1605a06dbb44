// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Files.h"

#include "core/base/PlainFile.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::certificate {
namespace {

[[nodiscard]] Result<Bundle> readOne(const QString& path, const Secret& password)
{
    QFile file(path);
    if (auto opened = openPlainFile(file, "unreadable-file", QIODevice::Unbuffered); !opened) {
        return fail(std::move(opened).error());
    }
    // Allocate no more than the file needs, because the whole buffer is wiped.
    QByteArray bytes = file.read(std::min<qint64>(file.size(), ReadLimits::kBytesMax + 1));
    Bundle bundle = readBundle(bytes, password);
    wipeBytes(bytes);
    return bundle;
}

void nameFile(Bundle& bundle, const QString& path)
{
    for (Problem& problem : bundle.problems) {
        problem.text = QStringLiteral("%1: %2").arg(QFileInfo(path).fileName(), problem.text);
    }
}

/// Ignores unrelated files such as a README. Encrypted keys and Java key stores are still reported.
void forgetStrangers(Bundle& bundle)
{
    if (bundle.certificates.empty() && bundle.keys.empty()) {
        std::erase_if(bundle.problems, [](const Problem& problem) {
            return problem.code != QLatin1String("password-needed")
                   && problem.code != QLatin1String("wrong-password")
                   && problem.code != QLatin1String("java-store");
        });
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
    bundle.isOrdered = false;
}

Result<Bundle> readFiles(const QStringList& paths, const Secret& password)
{
    if (paths.size() == 1 && !QFileInfo(paths.first()).isDir()) {
        return readOne(paths.first(), password);
    }
    Bundle all;
    for (const QString& path : paths) {
        if (!QFileInfo(path).isDir()) {
            auto bundle = readOne(path, password);
            if (!bundle) {
                return bundle;
            }
            nameFile(*bundle, path);
            merge(all, *std::move(bundle));
            continue;
        }
        const QDir folder(path);
        for (const QString& name : folder.entryList(QDir::Files, QDir::Name).mid(0, kFilesMax)) {
            if (auto bundle = readOne(folder.filePath(name), password)) {
                forgetStrangers(*bundle);
                nameFile(*bundle, name);
                merge(all, *std::move(bundle));
            }
        }
    }
    const bool isNothing = all.certificates.empty() && all.keys.empty();
    if (isNothing && all.problems.empty()) {
        all.problems.push_back({QStringLiteral("no-certificate"),
                                QStringLiteral("There is neither a certificate nor a key in it"),
                                QStringLiteral("Look for the right file"), true});
    }
    for (Problem& problem : all.problems) {
        problem.isError = isNothing;
    }
    return all;
}

Result<std::vector<Certificate>> readAuthorities(const QStringList& paths)
{
    std::vector<Certificate> all;
    for (const QString& path : paths) {
        auto bundle = readFiles({path});
        if (!bundle) {
            return fail(std::move(bundle).error());
        }
        if (bundle->certificates.empty()) {
            return fail(ErrorKind::Validation, QStringLiteral("no-authority"),
                        QStringLiteral("%1 holds no certificate to trust").arg(path),
                        QStringLiteral("Name the file with the authority's certificate"));
        }
        std::ranges::move(bundle->certificates, std::back_inserter(all));
    }
    return all;
}

} // namespace quorate::certificate
