// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/package/VendorFiles.h"

#include "core/base/PlainFile.h"
#include "core/package/Gpgv.h"
#include "core/package/Inspect.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QRegularExpression>
#include <QScopeGuard>

#include <openssl/crypto.h>

#include <algorithm>
#include <list>

namespace quorate::package {
namespace {

constexpr qint64 kKeyringBytesMax = qint64{64} * 1024 * 1024; ///< Debian's developer keys are 30 MB
constexpr int kQuotedCharsMax = 80;

struct VendorKeys {
    QByteArray pgp{};
    QByteArray certificates{};
};

Result<VendorKeys> readVendorKeys(const VendorTrust& trust)
{
    if (trust.keyring.isEmpty()) {
        return VendorKeys{.certificates = trust.publisher};
    }
    return readPlainFile(trust.keyring, kKeyringBytesMax, "keyring-unreadable")
        .and_then([&trust](const QByteArray& bytes) -> Result<VendorKeys> {
            const bool hasCertificates = bytes.contains("-----BEGIN CERTIFICATE-----");
            VendorKeys keys{detail::pgpKeysIn(bytes), hasCertificates ? bytes : trust.publisher};
            if (keys.pgp.isEmpty() && !hasCertificates) {
                return fail(ErrorKind::Validation, QStringLiteral("keyring-unreadable"),
                            Text::tr("%1 contains no PGP public keys or PEM certificates")
                                .arg(trust.keyring),
                            Text::tr("Use the key file that the vendor publishes, or the "
                                     "output of gpg --export"));
            }
            return keys;
        });
}

Result<QByteArrayList> parseSums(const QStringList& typed)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(?:sha-?256\s*[:=]\s*|SHA2?-?256 ?\(.*\) ?= )?([0-9a-f]{64})(?:\s|$))"),
        QRegularExpression::CaseInsensitiveOption);
    QByteArrayList sums;
    for (const QString& text : typed) {
        // Empty text is an error: it usually comes from a shell variable that was not set.
        for (const QString& line :
             text.trimmed().split(QRegularExpression(QStringLiteral(R"(\s*\n\s*)")))) {
            const QRegularExpressionMatch match = form.match(line);
            if (!match.hasMatch()) {
                return fail(
                    ErrorKind::Validation, QStringLiteral("bad-sha256"),
                    Text::tr("\"%1\" is not a SHA-256 checksum").arg(line.left(kQuotedCharsMax)),
                    Text::tr("Copy all 64 hexadecimal digits from the vendor's download page"));
            }
            sums.append(QByteArray::fromHex(match.captured(1).toLatin1()));
        }
    }
    return sums;
}

/// The names are used on the nodes, in commands and in `sha256sum` listings.
Result<void> judgeVendorNames(const std::vector<VendorFile>& files)
{
    static const QRegularExpression unsafe(
        QStringLiteral(R"(^[.-]|^$|[\\/\p{Cc}\p{Cf}\p{Zl}\p{Zp}])"));
    const QString code = QStringLiteral("package-file-name");
    if (files.empty()) {
        return fail(ErrorKind::Validation, code, Text::tr("No package file is selected"));
    }
    for (const VendorFile& file : files) {
        if (!file.name.isValidUtf16() || file.name.contains(unsafe)) {
            return fail(ErrorKind::Validation, code,
                        Text::tr("The file name \"%1\" cannot be used on the nodes")
                            .arg(file.name.simplified()),
                        Text::tr("Rename the file. Its name must not start with a dot or a "
                                 "dash, or contain a backslash or a control character"));
        }
        if (std::ranges::count(files, file.name, &VendorFile::name) > 1) {
            return fail(ErrorKind::Validation, code,
                        Text::tr("The package has more than one file named %1").arg(file.name),
                        Text::tr("List each file once"));
        }
    }
    return {};
}

/// Checks all that can be checked without the content.
Result<detail::Signature> openCms(const QString& path, const QByteArray& certificates,
                                  TimePoint now)
{
    auto signature = readPlainFile(path, detail::kSignatureBytesMax, "package-unreadable")
                         .and_then(detail::Signature::parse);
    if (!signature) {
        return signature;
    }
    auto trusted = signature->verifyAttributes().and_then(
        [&] { return signature->verifySigner({{certificates}}, now); });
    if (!trusted) {
        return fail(std::move(trusted).error());
    }
    return signature;
}

Error inSignatureFile(Error error, const QString& path)
{
    if (!error.message.english().contains(path)) {
        error.message = Text::layout("%1: %2").arg(path, error.message);
    }
    return error;
}

Result<CheckedFile> checkVendorFile(VendorFile file, const VendorKeys& keys, TimePoint now,
                                    const detail::Progress& progress, const std::stop_token& stop)
{
    std::list<detail::Gpgv> pgp;
    for (const QString& path :
         QStringList{file.path + QLatin1String(".asc"), file.path + QLatin1String(".sig")}) {
        if (!keys.pgp.isEmpty() && QFileInfo::exists(path)) {
            if (auto started = pgp.emplace_back().start(keys.pgp, path); !started) {
                return fail(std::move(started).error());
            }
        }
    }
    const QString cmsPath = file.path + QLatin1String(".p7s");
    std::optional<detail::Signature> cms;
    std::optional<detail::Digest> cmsDigest;
    if (!keys.certificates.isEmpty() && QFileInfo::exists(cmsPath)) {
        auto opened = openCms(cmsPath, keys.certificates, now);
        if (!opened) {
            return fail(inSignatureFile(opened.error(), cmsPath));
        }
        cmsDigest.emplace(opened->digest());
        cms = *std::move(opened);
    }
    file.sizeBytes = 0;
    const auto take = [&](const QByteArray& chunk) {
        file.sizeBytes += chunk.size();
        std::ranges::for_each(pgp, [&chunk](detail::Gpgv& each) { each.add(chunk); });
        if (cmsDigest) {
            cmsDigest->add(chunk);
        }
    };
    const auto sha256 = detail::hashFile(file.path, take, progress, stop);
    if (!sha256) {
        return fail(sha256.error());
    }
    if (file.sizeBytes == 0) {
        return fail(ErrorKind::Validation, QStringLiteral("package-empty"),
                    Text::tr("%1 is empty").arg(file.path), Text::tr("Download the file again"));
    }
    file.sha256 = *sha256;
    CheckedFile checked{std::move(file), {}};
    if (cms && cmsDigest) {
        if (const auto same = cms->verifyContent(cmsDigest->result()); !same) {
            return fail(inSignatureFile(same.error(), cmsPath));
        }
        checked.verifiedBy = Text::tr("CMS signature of %1").arg(cms->signer());
    }
    for (detail::Gpgv& each : pgp) {
        const auto signer = each.finish();
        if (!signer) {
            return fail(signer.error());
        }
        checked.verifiedBy = Text::tr("PGP signature of %1").arg(*signer);
    }
    return checked;
}

Result<void> applySums(const QByteArrayList& sums, std::vector<CheckedFile>& files)
{
    QByteArrayList unmatched = sums;
    QStringList actual;
    for (CheckedFile& each : files) {
        if (!sums.contains(each.file.sha256)) {
            actual.append(QStringLiteral("%1 (%2)").arg(
                QString::fromLatin1(each.file.sha256.toHex()), each.file.name));
        } else if (each.verifiedBy.isEmpty()) {
            each.verifiedBy = Text::tr("SHA-256 checksum");
        }
        unmatched.removeAll(each.file.sha256);
    }
    if (unmatched.isEmpty()) {
        return {};
    }
    const QString code = QStringLiteral("package-sha256-mismatch");
    const QString sum = QString::fromLatin1(unmatched.first().toHex());
    if (actual.isEmpty()) {
        return fail(ErrorKind::Validation, code,
                    Text::tr("The SHA-256 %1 does not match any of the files").arg(sum),
                    Text::tr("Add the missing file, or remove this checksum"));
    }
    return fail(
        ErrorKind::Validation, code,
        Text::tr("The SHA-256 does not match: expected %1, but found %2")
            .arg(sum, actual.join(QStringLiteral(", "))),
        Text::tr(
            "Check that the checksum belongs to this file. If it does, download the file again"));
}

} // namespace

std::vector<VendorFile> vendorFilesAt(const QStringList& paths)
{
    static const QRegularExpression signature(QStringLiteral(R"(^(.+)\.(?:asc|sig|p7s)$)"));
    std::vector<VendorFile> files;
    for (const QString& path : paths) {
        const QRegularExpressionMatch match = signature.match(path);
        if (!match.hasMatch() || !paths.contains(match.captured(1))) {
            const QFileInfo info(path);
            files.push_back({.name = info.fileName(), .path = info.absoluteFilePath()});
        }
    }
    return files;
}

Result<std::vector<CheckedFile>>
checkVendorFiles(const std::vector<VendorFile>& files, const VendorTrust& trust, TimePoint now,
                 const std::function<void(qint64, qint64)>& progress, const std::stop_token& stop)
{
    const auto openssl = qScopeGuard([] { OPENSSL_thread_stop(); }); // as in inspectPackage
    qint64 total = 0;
    for (const VendorFile& file : files) {
        QFile opened(file.path);
        if (auto readable = openPlainFile(opened, "package-unreadable"); !readable) {
            return fail(std::move(readable).error());
        }
        total += opened.size();
    }
    const auto sums =
        judgeVendorNames(files).and_then([&trust] { return parseSums(trust.sha256); });
    const auto keys =
        sums.and_then([&trust](const QByteArrayList&) { return readVendorKeys(trust); });
    if (!keys) {
        return fail(keys.error());
    }
    qint64 before = 0;
    const detail::Progress overall = [&](qint64 done, qint64) {
        if (progress) {
            progress(before + done, total);
        }
    };
    std::vector<CheckedFile> checked;
    for (const VendorFile& file : files) {
        auto one = checkVendorFile(file, *keys, now, overall, stop);
        if (!one) {
            return fail(std::move(one).error());
        }
        before += one->file.sizeBytes;
        checked.push_back(*std::move(one));
    }
    return applySums(*sums, checked).map([&checked] { return std::move(checked); });
}

QString versionInName(const QString& name, const QString& pattern)
{
    static const QStringList usual{
        QStringLiteral(R"(^[^_]+_(?<version>\d[^_]*)_[^_]+\.[ud]?deb$)"),
        QStringLiteral(
            R"(-(?<version>\d[^-]*-[^-]+)\.(?:noarch|x86_64|aarch64|i[36]86|ppc64le|s390x|riscv64|armv7hl)\.rpm$)"),
        QStringLiteral(
            R"((?i)(?:^|[-_ ])v?(?<version>\d+(?:\.\d+[a-z0-9]*)+(?:-(?:alpha|beta|rc)\.?\d+)?))"),
        QStringLiteral(R"((?i)(?<version>\d+(?:\.\d+[a-z0-9]*)+))")};
    for (const QString& each : pattern.isEmpty() ? usual : QStringList{pattern}) {
        QString version = QRegularExpression(each).match(name).captured(u"version");
        if (!version.isEmpty()) {
            return version.replace(QLatin1String("%3a"), QLatin1String(":"),
                                   Qt::CaseInsensitive); // apt's epoch
        }
    }
    return {};
}

QByteArray combinedSha256(const std::vector<VendorFile>& files)
{
    if (files.size() == 1) {
        return files.front().sha256;
    }
    QCryptographicHash listing(QCryptographicHash::Sha256);
    for (const VendorFile& file : files) {
        listing.addData(QByteArray(file.sha256.toHex() + "  " + file.name.toUtf8() + '\n'));
    }
    return listing.result();
}

} // namespace quorate::package
