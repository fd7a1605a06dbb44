// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/read/Sections.h"

namespace quorate::systems::detail {
namespace {

Instruction requiredInstruction(const Reading& file, yaml::MapReader& in)
{
    Instruction read = instruction(file, in);
    if (read.isEmpty()) {
        in.reject(word("run"), Text::tr("missing; specify \"run\" or \"request\""));
    }
    return read;
}

/// A misspelt occasion would silently turn the check off.
QStringList occasionsIn(const Reading& file, yaml::MapReader& in, const char* key)
{
    const QStringList general =
        fields({"any", "restart", "reboot", "install", "patch-os", "hand-over", "roll-back"});
    QStringList read = oneOrMore(in, key);
    for (const QString& occasion : read) {
        if (!general.contains(occasion) && !file.out.actions.contains(occasion)) {
            in.reject(word(key), Text::tr("\"%1\" is neither an action nor one of these: %2")
                                     .arg(occasion.left(kRoleMax), general.join(word(", "))));
        }
    }
    return read;
}

HostCheck readHostCheck(const Reading& file, const yaml::Entry& entry)
{
    yaml::MapReader in(file.report, entry.value, word("preflight.") + entry.key,
                       fields({"title", "run", "request", "requests", "cure", "before", "after",
                               "severity", "guards", "lasting", "host"}));
    HostCheck check{entry.key,
                    in.prose(word("title")),
                    requiredInstruction(file, in),
                    in.proseOrEmpty(word("cure")),
                    occasionsIn(file, in, "before"),
                    occasionsIn(file, in, "after")};
    if (check.before.isEmpty() && check.after.isEmpty()) {
        check.before = fields({"restart"});
    }
    const QString severity =
        in.choiceOr(word("severity"), fields({"error", "warning", "info"}), {});
    if (severity == word("info")) {
        check.severity = Severity::Info;
    } else if (severity == word("warning")) {
        check.severity = Severity::Warning;
    }
    const QString usual = word(check.severity == Severity::Warning ? "loss" : "return");
    if (in.choiceOr(word("guards"), fields({"loss", "return"}), usual) == word("loss")) {
        check.doubt = HostCheck::Doubt::NeedsConsent;
    }
    check.isLasting = in.flagOr(word("lasting"), false);
    if (check.isLasting && check.doubt == HostCheck::Doubt::NeedsConsent) {
        in.reject(word("lasting"),
                  Text::tr("is not allowed for a check that guards against a loss"));
    }
    if (in.has(word("host"))) {
        check.hostKind = readHostKind(file, in);
    }
    return check;
}

} // namespace

void readSafeguards(const Reading& file, yaml::MapReader& parent)
{
    for (const yaml::Entry& entry : named(file, parent, "preflight", "[a-z][a-z0-9-]{0,63}")) {
        if (entry.value.kind != yaml::Kind::Null) { // which removes a standard check
            file.out.preflight.push_back(readHostCheck(file, entry));
        }
    }
    if (parent.has(word("probe"))) {
        yaml::MapReader in =
            section(file, parent, "probe", fields({"title", "run", "request", "requests"}));
        file.out.probe = {in.prose(word("title")), requiredInstruction(file, in)};
    }
    for (const yaml::Node& item : parent.sequenceOrEmpty(word("recovery")).items) {
        yaml::MapReader in(file.report, item,
                           QStringLiteral("recovery[%1]").arg(file.out.recovery.size()),
                           fields({"title", "text", "when", "procedure", "if", "urgent"}));
        file.out.recovery.push_back({in.prose(word("title")), in.proseOrEmpty(word("text")),
                                     oneOrMore(in, "when"), in.textOr(word("procedure"), {}),
                                     oneOrMore(in, "if"), in.flagOr(word("urgent"), false)});
    }
}

} // namespace quorate::systems::detail
