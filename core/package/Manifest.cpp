// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/package/Manifest.h"

#include "core/base/Json.h"

#include <QRegularExpression>
#include <QtEndian>

namespace quorate::package {
namespace {

constexpr int kDepthMax = 8;
constexpr int kRangesMax = 100;                   ///< our own limit
constexpr qint64 kPayloadMax = 1'000'000'000'000; ///< 1 TB; our own limit

Error manifestError(const Error& cause)
{
    return makeError(
        ErrorKind::Validation, QStringLiteral("package-manifest"),
        Text::tr("The package manifest is invalid: %1").arg(cause.message),
        Text::tr("Download the package again. If the problem persists, contact its publisher"));
}

struct ReadManifest {
    PackageManifest manifest;
    qint64 payloadBytes = 0;
};

void readRanges(JsonReader& in, PackageManifest& manifest)
{
    const QStringList texts = in.strings("from");
    for (const QString& text : texts) {
        const auto range = VersionRange::parse(text);
        if (!range || !(range->from < range->below)) {
            in.reject("from", Text::tr("version ranges such as \">=14.0.0 <14.2.0\""));
            return;
        }
        manifest.from.push_back(*range);
    }
    if (texts.isEmpty() || texts.size() > kRangesMax) {
        in.reject("from", Text::tr("1 to %1 version ranges").arg(kRangesMax));
    }
}

Result<ReadManifest> readManifest(const QByteArray& json)
{
    const auto object =
        parseJsonObject(json, JsonLimits{detail::kManifestBytesMax, kDepthMax, 1000});
    if (!object) {
        return fail(manifestError(object.error()));
    }
    static const QRegularExpression nameForm(
        QRegularExpression::anchoredPattern(QStringLiteral("[a-z0-9][a-z0-9-]{0,63}")));
    JsonReader in(*object);
    ReadManifest out;
    out.manifest.name = in.string("name");
    if (!nameForm.match(out.manifest.name).hasMatch()) {
        in.reject("name", Text::tr("lowercase letters, digits and hyphens"));
    }
    const auto system = systemKindFrom(in.string("system"));
    if (!system) {
        in.reject("system", Text::tr("mss, cm or generic"));
    }
    out.manifest.system = system.value_or(SystemKind::Generic);
    const auto version = Version::parse(in.string("version"));
    if (!version || version->isNull()) {
        in.reject("version", Text::tr("a version such as 14.2.0"));
    }
    out.manifest.version = version.value_or(Version{});
    readRanges(in, out.manifest);
    out.manifest.notes = in.stringOr("notes", {});
    out.payloadBytes = in.integer("payloadSizeBytes");
    if (out.payloadBytes < 0 || out.payloadBytes > kPayloadMax) {
        in.reject("payloadSizeBytes", Text::tr("a number of bytes"));
    }
    if (in.error()) {
        return fail(manifestError(*in.error()));
    }
    return out;
}

Error truncated()
{
    return makeError(ErrorKind::Validation, QStringLiteral("package-truncated"),
                     Text::tr("The package file is incomplete: it ends inside its manifest"),
                     Text::tr("Download the file again"));
}

Error notAPackage(const Text& message)
{
    return makeError(ErrorKind::Validation, QStringLiteral("package-not-a-package"), message,
                     Text::tr("Choose the package file itself, not an archive or a signature"));
}

} // namespace

namespace detail {

Result<Head> parseHead(const QByteArray& bytes)
{
    const QByteArray magic(kMagic, kMagicBytes);
    if (!bytes.startsWith(magic)) {
        if (!bytes.isEmpty() && magic.startsWith(bytes)) {
            return fail(truncated());
        }
        return fail(notAPackage(Text::tr("The file is not a package")));
    }
    if (bytes.size() < kMagicBytes + kLengthBytes) {
        return fail(truncated());
    }
    const quint32 length = qFromBigEndian<quint32>(bytes.constData() + kMagicBytes);
    if (length == 0 || length > quint32(kManifestBytesMax)) {
        return fail(notAPackage(
            Text::tr("The package manifest has an invalid length of %1 bytes (maximum %2)")
                .arg(length)
                .arg(kManifestBytesMax)));
    }
    const qsizetype headBytes = kMagicBytes + kLengthBytes + qsizetype(length);
    if (bytes.size() < headBytes) {
        return fail(truncated());
    }
    const auto read = readManifest(bytes.mid(kMagicBytes + kLengthBytes, qsizetype(length)));
    if (!read) {
        return Head{fail(read.error()), std::nullopt};
    }
    return Head{read->manifest, headBytes + read->payloadBytes};
}

} // namespace detail
} // namespace quorate::package
