// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/procedure/load/Released.h"
#include "core/system/read/Sections.h"

#include <QCryptographicHash>

namespace quorate::systems {
namespace {

namespace yaml = procedure::yaml;
using procedure::word;

Definition readSections(yaml::Report& report, const yaml::Node& root)
{
    yaml::MapReader in(
        report, root, {},
        detail::fields({"format", "id", "title", "ssh", "settings", "poll", "observe", "rules",
                        "package", "actions", "logs", "tls-endpoints", "tested", "https",
                        "licences", "sessions", "certificate", "console", "former-sha256"}));
    Definition out;
    in.integer(word("format"), 1, 1);
    out.id = in.idText(word("id"));
    if (systemKindFrom(out.id)) {
        in.reject(word("id"), Text::tr("\"%1\" is reserved or already in use").arg(out.id));
    }
    out.title = in.text(word("title"));
    out.formerSha256 = in.digests(word("former-sha256"));
    out.isTestedOnStandIns = !in.choiceOr(word("tested"), {word("stand-ins")}, {}).isEmpty();
    for (const auto read :
         {detail::readSsh, detail::readSettings, detail::readHttps, detail::readHealth,
          detail::readPackage, detail::readActions, detail::readPanes}) {
        read({report, out}, in);
    }
    return out;
}

/// The fields that only people read. Any other field is part of the digest.
bool isWording(const QString& path)
{
    static const QStringList paths =
        detail::fields({"/title", "/former-sha256", "/settings/title", "/ssh/hold/advice",
                        "/certificate/instructions"});
    return paths.contains(path);
}

/// The values of a file without its comments, layout and wording. Saved plans and accepted
/// definitions hold a hash of this, so its form cannot change.
QByteArray executedPart(const yaml::Node& node, const QString& path)
{
    const auto counted = [](const QString& text) -> QByteArray {
        const QByteArray bytes = text.toUtf8();
        return QByteArray::number(bytes.size()) + ':' + bytes;
    };
    QByteArray inner;
    for (const yaml::Entry& entry : node.entries) {
        if (const QString field = path + u'/' + entry.key; !isWording(field)) {
            inner += counted(entry.key) + executedPart(entry.value, field);
        }
    }
    for (const yaml::Node& item : node.items) {
        inner += executedPart(item, path);
    }
    switch (node.kind) {
    case yaml::Kind::Map: return '{' + inner + '}';
    case yaml::Kind::Sequence: return '[' + inner + ']';
    case yaml::Kind::Scalar: return counted(node.text);
    case yaml::Kind::Null: break;
    }
    return "~";
}

} // namespace

Result<Definition> parseDefinition(const QByteArray& yamlText, const QString& fileName,
                                   const QByteArray&, std::vector<Error>*)
{
    const QString code = word("bad-system");
    const auto root = yaml::parse(yamlText, fileName, code);
    if (!root) {
        return fail(root.error());
    }
    yaml::Report report{fileName, code, Text::tr("Correct the file and try again"), std::nullopt};
    Definition definition = readSections(report, *root);
    if (report.error) {
        return fail(*report.error);
    }
    definition.sha256 = QCryptographicHash::hash(yamlText, QCryptographicHash::Sha256);
    definition.digest =
        QCryptographicHash::hash(executedPart(*root, {}), QCryptographicHash::Sha256);
    definition.formerSha256 += procedure::releasedDefinitions(definition.digest);
    return definition;
}

} // namespace quorate::systems
