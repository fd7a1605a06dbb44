// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Request.h"
#include "core/system/read/Sections.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::systems::detail {
namespace {

QString pattern(yaml::MapReader& in, const char* key, const QString& group)
{
    const QRegularExpression form(in.textOr(word(key), {}));
    if (!form.isValid()) {
        in.reject(word(key),
                  Text::tr("is not a valid regular expression: %1").arg(form.errorString()));
    } else if (in.has(word(key)) && form.captureCount() < 1) {
        in.reject(word(key), Text::tr("must have a group in parentheses"));
    } else if (in.has(word(key)) && !form.namedCaptureGroups().contains(group)) {
        in.reject(word(key), Text::tr("must have a group named %1").arg(group));
    }
    return form.pattern();
}

void readCheck(const Reading& file, yaml::MapReader& in, act::Command& out)
{
    const yaml::Node* check = in.node().find(word("check"));
    if (check != nullptr && check->kind == yaml::Kind::Map) {
        yaml::MapReader inner = section(file, in, "check", fields({"request", "requests"}));
        out.check = requests(file, inner);
    } else {
        out.check = {script(file, in, "check")};
    }
    const Millis limit = in.durationOr(word("check-timeout"), Seconds(out.checkSeconds));
    if (limit < Seconds(1) || limit > std::chrono::hours(24)) {
        in.reject(word("check-timeout"), Text::tr("must be between 1 s and 24 h"));
    }
    out.checkSeconds = int(limit / Seconds(1));
}

void readHost(const Reading& file, yaml::MapReader& in, act::Command& out)
{
    out.host = in.textOr(word("host"), {});
    if (out.host.isEmpty()) {
        return;
    }
    if (!kindInHost(out.host).isEmpty() && !readHostKind(file, in).isEmpty() && !out.repeatable) {
        in.reject(word("repeatable"),
                  Text::tr("must be true, because another node may have to run the action again"));
    } else if (out.host.contains(u'$')
               && !file.out.settingIds.contains(out.host.mid(1).replace(u'_', u'-'))) {
        in.reject(word("host"), Text::tr("must be an SSH host, or the variable of a setting"));
    } else if (!out.isJob || out.installs || !out.backup.isEmpty()
               || out.restarts != act::Command::Restarts::Nothing) {
        in.reject(word("host"),
                  Text::tr("is only for a shell script that does not install, restart or back up"));
    }
}

void readParallel(yaml::MapReader& in, act::Command& out)
{
    out.isParallel = in.flagOr(word("parallel"), false);
    if (out.isParallel
        && (!out.isJob || !out.repeatable || out.installs || out.handsOver
            || !(out.host + out.backup).isEmpty())) {
        in.reject(word("parallel"), Text::tr("is only for a repeatable shell script that neither "
                                             "installs, hands over nor backs up"));
    }
}

/// The fields that are not part of the command, and so not of a plan.
void readSideFields(const Reading& file, yaml::MapReader& in, const QString& name)
{
    in.proseOrEmpty(word("title")); // StandardProcedures.h uses it
    if (in.has(word("repairs"))) {
        file.out.repairs[name] = in.texts(word("repairs"));
    }
    if (in.has(word("destroys"))) {
        file.out.destroys[name] = in.proseOrEmpty(word("destroys"));
    }
    if (in.has(word("updates"))) {
        file.out.updates[name] = {script(file, in, "updates")};
    }
    if (in.flagOr(word("drains"), false)) {
        file.out.draining.append(name);
        if (!matches("reboot|shutdown", name)) {
            in.reject(word("drains"), Text::tr("is only for the actions reboot and shutdown"));
        }
    }
}

act::Command action(const Reading& file, const yaml::Entry& entry)
{
    yaml::MapReader in(
        file.report, entry.value, word("actions.") + entry.key,
        file.known({"run", "request", "requests", "check", "check-timeout", "takes-node-away",
                    "repeatable", "restarts", "installs", "hands-over", "backup"},
                   {"title", "destroys", "host", "updates", "repairs", "parallel", "drains"}));
    // The slots of the standard procedures imply their flags.
    const auto isSlot = [&](const char* names) {
        return file.isFormat2() && matches(names, entry.key);
    };
    act::Command out{.action = entry.key, .run = instruction(file, in, /*maySave=*/true)};
    readCheck(file, in, out);
    const bool isGate = out.run.isEmpty();
    out.isJob = file.out.shell == Shell::Posix && !out.run.isRequest && !out.check.isRequest
                && entry.key != kVerifyFallbackPort;
    out.takesNodeAway =
        in.flagOr(word("takes-node-away"),
                  !isGate && !isSlot("take-backup|prepare|hand-over|rejoin|resume|finish")
                      && !(file.isFormat2() && in.has(word("backup"))));
    out.repeatable = in.flagOr(word("repeatable"), isGate);
    out.installs = in.flagOr(word("installs"), isSlot("install"));
    out.handsOver = in.flagOr(word("hands-over"), isSlot("hand-over"));
    const QStringList restarts = fields({"nothing", "service", "host"});
    out.restarts = act::Command::Restarts(std::max<qsizetype>(
        restarts.indexOf(in.choiceOr(word("restarts"), restarts, restarts.first())), 0));
    out.backup = in.textOr(word("backup"), {});
    if (isGate && out.check.isEmpty()) {
        in.reject(word("run"), Text::tr("missing; specify \"run\", \"request\" or \"check\""));
    } else if (entry.key == kVerifyFallbackPort
               && (!isGate || out.check.isRequest || !file.out.hold)) {
        in.reject(word("check"),
                  Text::tr("must be a command, in a check-only action of a system with ssh.hold"));
    } else if (file.out.shell == Shell::Posix && !isGate && !out.run.isRequest && !out.isJob) {
        in.reject(word("check"), Text::tr("must be a command, because the action runs a command"));
    } else if (out.restarts != act::Command::Restarts::Nothing && !out.takesNodeAway) {
        in.reject(word("takes-node-away"),
                  Text::tr("must be true for an action that restarts something"));
    } else if (out.restarts == act::Command::Restarts::Service && file.out.jq.isEmpty()) {
        in.reject(
            word("restarts"),
            Text::tr("cannot be \"service\" with \"observe\", which does not report restarts"));
    } else if (in.has(word("backup"))
               && (!out.isJob || !matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}", out.backup))) {
        in.reject(word("backup"),
                  Text::tr("must be a plain file name, in an action that runs in a shell"));
    }
    for (const Request& request : requestsOf(out.run).value_or(Requests{})) {
        out.backup = out.backup.isEmpty() ? request.save : out.backup;
    }
    readSideFields(file, in, entry.key);
    readHost(file, in, out);
    readParallel(in, out);
    return out;
}

} // namespace

void readPackage(const Reading& file, yaml::MapReader& parent)
{
    yaml::MapReader in = section(
        file, parent, "package",
        file.known({"file-name", "running-version", "check", "verify"}, {"kind", "accept"}));
    const QStringList kinds = oneOrMore(in, "kind");
    const QStringList allowed = fields({"deb", "rpm", "tarball", "pip"});
    if (!std::ranges::all_of(kinds, [&](const QString& kind) { return allowed.contains(kind); })) {
        in.reject(word("kind"), Text::tr("expected %1").arg(yaml::oneOf(allowed)));
    } else if (!kinds.isEmpty() && !parent.has(word("service"))) {
        in.reject(word("kind"), Text::tr("requires the top-level field \"service\""));
    }
    file.library.define(word("package_kinds"), kinds.join(u' '));
    file.out.package = {pattern(in, "file-name", word("version")), script(file, in, "check"),
                        script(file, in, "verify"), script(file, in, "accept")};
    file.out.runningVersion = pattern(in, "running-version", {});
}

void readActions(const Reading& file, yaml::MapReader& in)
{
    for (const yaml::Entry& entry : named(file, in, "actions", "[a-z][a-z0-9-]{0,63}")) {
        file.out.actions[entry.key] = action(file, entry);
    }
}

} // namespace quorate::systems::detail
