// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Package.h"

#include <QRegularExpression>

namespace quorate {

PackageId packageId(const QString& name, const Version& version)
{
    return PackageId{QStringLiteral("%1-%2").arg(name, version.toString())};
}

QString stagingFolder(const QByteArray& packageSha256)
{
    constexpr int kDigits = 16;
    return QLatin1String("packages/") + QString::fromLatin1(packageSha256.toHex().left(kDigits));
}

PackageId Package::id() const { return packageId(manifest.name, manifest.version); }

Result<VersionRange> VersionRange::parse(const QString& text)
{
    static const QRegularExpression form(QStringLiteral("^>=\\s*(\\S+)\\s+<\\s*(\\S+)$"));
    const auto match = form.match(text.trimmed());
    if (!match.hasMatch()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-version-range"),
                    Text::tr("\"%1\" is not a version range").arg(text.left(60)),
                    Text::tr("Use the form \">=14.0.0 <14.2.0\""));
    }
    // Our own form comes first: plans contain ranges as "2.10.0", even if they were written "2.10".
    const auto bound = [](const QString& part) {
        const Result<Version> plain = Version::parse(part);
        return plain ? plain : Version::parseVendor(part);
    };
    auto from = bound(match.captured(1));
    auto below = bound(match.captured(2));
    if (!from) {
        return fail(from.error());
    }
    if (!below) {
        return fail(below.error());
    }
    if (*from >= *below) {
        return fail(ErrorKind::Validation, QStringLiteral("empty-version-range"),
                    Text::tr("No version falls within \"%1\"").arg(text.left(60)),
                    Text::tr("Put the lower version first"));
    }
    return VersionRange{*from, *below};
}

QString VersionRange::toString() const
{
    return QStringLiteral(">=%1 <%2").arg(from.toString(), below.toString());
}

} // namespace quorate
