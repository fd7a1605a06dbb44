// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/ActivationFile.h"
#include "app/sandbox/Files.h"
#include "app/sandbox/cli/Commands.h"
#include "app/sandbox/node/Node.h"
#include "core/base/Json.h"
#include "core/base/Version.h"

#include <QDir>

namespace quorate::sandbox {

Result<ActivationManifest> readActivationText(const QString& name, const QByteArray& content)
{
    const auto damaged = [&name](const QString& why) {
        return refuse(422, "activation-damaged", QStringLiteral("%1: %2").arg(name, why));
    };
    const qsizetype end = content.indexOf('\n');
    const QByteArray line = content.left(end);
    if (end < 0 || content.mid(end + 1).trimmed() != "sha256:" + sha256Hex(line).toLatin1()) {
        return damaged(QStringLiteral("the checksum is missing or wrong"));
    }
    const Result<QJsonObject> object = parseJsonObject(line);
    if (!object) {
        return damaged(object.error().message.english());
    }
    JsonReader in(*object);
    ActivationManifest manifest;
    manifest.product = in.string("product");
    manifest.title = in.string("title");
    manifest.version = in.string("version");
    manifest.kind = in.string("kind");
    manifest.system = in.string("system");
    manifest.validUntil = in.stringOr("validUntil", {});
    if (in.error()) {
        return damaged(in.error()->message.english());
    }
    if (manifest.fileName() != name || !Version::parse(manifest.version)) {
        return damaged(QStringLiteral("it holds %1").arg(manifest.fileName()));
    }
    return manifest;
}

namespace {

/// "host_access_for_the_cloud" becomes "Host Access for the Cloud".
QString titleOfProduct(const QString& product)
{
    static const QStringList minor{QStringLiteral("and"), QStringLiteral("for"),
                                   QStringLiteral("the")};
    QStringList words = product.split(u'_', Qt::SkipEmptyParts);
    for (QString& word : words) {
        if (!minor.contains(word)) {
            word[0] = word.at(0).toUpper();
        }
    }
    return words.join(u' ');
}

Result<void> activation(const Options& options)
{
    const Result<QString> product = options.required("--product");
    const Result<QString> version = options.required("--version");
    const Result<QString> folder = options.required("-o");
    for (const Result<QString>* needed : {&product, &version, &folder}) {
        if (!*needed) {
            return fail(needed->error());
        }
    }
    ActivationManifest manifest;
    manifest.product = *product;
    manifest.title = options.value("--title", titleOfProduct(*product)).replace(u'_', u' ');
    manifest.version = *version;
    manifest.kind = options.has("--add-on") ? QStringLiteral("add-on") : QStringLiteral("base");
    manifest.system = options.value("--system", QStringLiteral("mss"));
    if (!Version::parse(*version)) {
        return usage(QStringLiteral("\"%1\" is not a version such as 14.2.0").arg(*version));
    }
    if (const QString until = options.value("--until"); !until.isEmpty()) {
        manifest.validUntil = until + QStringLiteral("T00:00:00.000Z");
        if (!fromIso(manifest.validUntil)) {
            return usage(QStringLiteral("\"%1\" is not a day such as 2027-03-31").arg(until));
        }
    }
    QByteArray content = activationText(manifest);
    if (options.has("--damaged")) {
        content.replace("\"title\"", "\"tilte\"");
    }
    const QString path = *folder + QLatin1Char('/') + manifest.fileName();
    QDir().mkpath(*folder); // if that fails, writing reports it
    const Result<void> written = writeDurably(path, content);
    if (written) {
        std::printf("%s\n", qPrintable(path));
    }
    return written;
}

} // namespace

Commands activationCommands()
{
    return {
        {"activation",
         "  quorate-sandbox activation --product NAME --version 14.2.0 -o DIR [--title TEXT] "
         "[--add-on] [--until DAY]\n"
         "                          [--system mss|cm] [--damaged]\n"
         "      writes a practice activation file into DIR and prints its path\n",
         {"--dir", "--product", "--version", "--title", "--until", "--system", "-o"},
         {"--add-on", "--damaged"},
         0,
         exitingZero(activation)},
    };
}

} // namespace quorate::sandbox
