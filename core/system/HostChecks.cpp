// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/HostChecks.h"

#include "core/base/ShellQuote.h"
#include "core/domain/Hooks.h"
#include "core/domain/Updates.h"
#include "core/system/Library.h"
#include "core/system/ScriptTools.h"
#include "core/system/check/Lint.h"

#include <algorithm>
#include <functional>

namespace quorate::systems {
namespace {

using procedure::word;
using ComingActions = std::vector<act::Command>;

/// Each act of this cluster as a command. One that the definition has no action for has no script.
ComingActions comingActions(const Definition& definition, const std::vector<Act>& acts)
{
    ComingActions all;
    for (const Act& one : acts) {
        if (const auto* command = std::get_if<act::Command>(&one)) {
            all.push_back(*command);
            continue;
        }
        const auto named = definition.actions.find(actName(one));
        all.push_back(named != definition.actions.end()
                          ? named->second
                          : act::Command{.action = actName(one),
                                         .isJob = false,
                                         .takesNodeAway = takesVoterAway(one)});
        if (std::holds_alternative<act::Reboot>(one)
            || std::holds_alternative<act::Shutdown>(one)) {
            all.back().restarts = act::Command::Restarts::Host;
        }
    }
    std::erase_if(all, [](const act::Command& command) { return !command.cluster.isEmpty(); });
    return all;
}

QStringList occasionsOf(const act::Command& command)
{
    const bool reboots = command.restarts == act::Command::Restarts::Host;
    QStringList names{command.action};
    for (const auto& [name, applies] : {std::pair{"restart", command.takesNodeAway},
                                        {"reboot", reboots},
                                        {"install", command.installs},
                                        {"hand-over", command.handsOver},
                                        {"roll-back", command.action == u"roll-back-offline"},
                                        {"patch-os", command.affectsHost() && !reboots}}) {
        if (applies) {
            names.append(word(name));
        }
    }
    return names;
}

QString quotedWords(QStringList words)
{
    words.removeDuplicates();
    QString text;
    for (const QString& one : words) {
        text += u' ' + QString::fromUtf8(shellQuote(one));
    }
    return text;
}

/// A tool that an earlier command may bring along is only possibly needed now.
ScriptTools neededTools(const ComingActions& actions, const Variables& variables)
{
    static const QRegularExpression addsPrograms =
        check::regex(R"((?<![\w-])(install|dpkg|rpm|tar|unzip|cp|mv|ln|chmod) )");
    ScriptTools all;
    bool mayBeAdded = false;
    for (const act::Command& command : actions) {
        if (command.isJob && command.host.isEmpty()) {
            all.certain += word("dd readlink sha256sum").split(u' '); // for job.sh
            for (const QString& script : {command.run.text, command.check.text}) {
                const ScriptTools tools = toolsOf(script, variables);
                const QString own = unlinked(script).first;
                const qsizetype adds = own.indexOf(addsPrograms);
                for (const QString& name : tools.certain) {
                    const bool isLater = mayBeAdded || (adds >= 0 && own.indexOf(name) > adds);
                    (isLater ? all.possible : all.certain).append(name);
                }
                all.possible += tools.possible;
                all.runsPackage = all.runsPackage || tools.runsPackage;
                mayBeAdded = mayBeAdded || adds >= 0 || command.installs;
            }
        }
        mayBeAdded =
            mayBeAdded || (command.run.isEmpty() && command.check.isEmpty()); // a person acts
    }
    return all;
}

/// The words, among them unit names, of the commands that start a service after the reboot.
QStringList startedAfterReboot(const ComingActions& actions)
{
    QStringList words;
    for (auto later = actions.rbegin();
         later != actions.rend() && later->restarts != act::Command::Restarts::Host; ++later) {
        for (const QString& line :
             check::captures(later->run.text, R"(systemctl [-\w ]*start (.*))")) {
            words += check::captures(line, R"(([\w@.-]+))");
            for (const auto& [name, value] : later->variables) {
                if (mentionsVariable(line, name)) {
                    words.append(value);
                }
            }
        }
    }
    return words;
}

HostCheck standardCheck(const char* id, const char* before, const QString& script,
                        const Text& title, const Text& cure)
{
    return {word(id), title, {Library::standard().linked(script)}, cure, word(before).split(u' ')};
}

HostCheck standardNote(const char* id, const char* before, const char* script, const Text& title,
                       const Text& cure)
{
    HostCheck note = standardCheck(id, before, word(script), title, cure);
    note.severity = Severity::Info;
    note.isLasting = true;
    return note;
}

/// What could surprise the operator.
std::vector<HostCheck> standardNotes()
{
    return {standardNote("permanent-firewall", "reboot", "check_permanent_firewall",
                         Text::tr("Firewall rules that end at a reboot"),
                         Text::tr("Save the rules that you need before the reboot")),
            standardNote("permanent-selinux", "reboot", "check_permanent_selinux",
                         Text::tr("SELinux settings that end at a reboot"),
                         Text::tr("Use setsebool -P, or correct /etc/selinux/config")),
            standardNote("ignored-hooks", "restart", "check_ignored_hooks",
                         Text::tr("Hooks that will not run"),
                         Text::tr("Make them executable, or remove them")),
            standardNote("automatic-updates", "restart", "check_automatic_updates",
                         Text::tr("Automatic updates that may restart a member"),
                         Text::tr("Stop that timer on every host for the maintenance"))};
}

/// Each check that tries the program sees the files as the rollback will leave them. It gets an ID
/// of its own, because a rollback repairs the present ones. Together they judge the later edits.
void useSecuredConfiguration(DueChecks& due)
{
    QStringList trials;
    for (HostCheck& check : due.checks) {
        if (check.run.text.contains(word("with_next_program"))) {
            const QString name = QStringLiteral("q_trial_%1").arg(trials.size() + 1);
            due.variables[name] = check.run.text;
            trials.append(QStringLiteral(R"(sh -ec "$%1")").arg(name));
            check.run.text =
                Library::standard().linked(word("with_secured_configuration ") + trials.back());
            check.id.prepend(word("restored-"));
            check.cure = Text::tr("Correct the secured copy, or copy the present file over it");
        }
    }
    due.variables[word("q_trials")] = trials.join(word(" && "));
}

std::vector<HostCheck> standardChecks(const Definition& definition, const ComingActions& actions,
                                      const Variables& variables, const Findings& findings)
{
    const ScriptTools tools = neededTools(actions, variables);
    QStringList files;
    for (const FoundCertificate& certificate : findings.certificates) {
        files.append(certificate.file);
    }
    files.removeAll(QString());
    std::vector all{
        standardCheck(
            "starts-at-boot", "reboot",
            word("check_boot_services") + quotedWords(startedAfterReboot(actions)),
            Text::tr("Every running service starts at boot"),
            Text::tr("Enable each service with systemctl enable, or stop it if it is not needed")),
        standardCheck("mounts", "reboot", word("check_boot_mounts"),
                      Text::tr("Every file system is mounted at boot"),
                      Text::tr("Correct /etc/fstab, or unmount what is not needed")),
        standardCheck("packages", "restart install patch-os", word("check_packages"),
                      Text::tr("No package is partly installed"),
                      Text::tr("Finish the installation, for example with dpkg --configure -a, or "
                               "remove the package")),
        standardCheck("space", "restart install patch-os", word("check_space"),
                      Text::tr("There is free space for the service and the updates"),
                      Text::tr("Free up disk space on the node, then try again")),
        standardCheck(
            "noexec", "any",
            word(tools.runsPackage ? R"(check_exec "$QUORATE_DIR/packages")" : "check_exec"),
            Text::tr("Programs can run in their folders"),
            Text::tr("Remount the file system with the exec option")),
        standardCheck("tools", "any",
                      word("check_tools") + quotedWords({tools.possible.join(u' ')})
                          + quotedWords(tools.certain),
                      Text::tr("The tools that the steps call are installed"),
                      Text::tr("Install the missing tools on the node")),
        standardCheck(kAllHooks.data(), kBeforeNode.data(), word("check_hooks"),
                      Text::tr("The hooks exist, and only root can change them"),
                      Text::tr("Correct the link, or the owner and the permissions")),
        standardCheck("certificates", "restart", word("check_files") + quotedWords(files),
                      Text::tr("The certificate files exist"),
                      Text::tr("Restore the file, or correct the service's configuration"))};
    if (std::ranges::none_of(definition.preflight, [](const HostCheck& own) {
            return own.id.contains(word("config"));
        })) {
        all.push_back(standardCheck("configuration", "restart", word("check_no_validator"),
                                    Text::tr("The configuration on disk is valid"), {}));
        all.back().doubt = HostCheck::Doubt::Expected;
    }
    if (definition.source.find(word("service")) != nullptr) {
        all.push_back(standardCheck(
            "unit", "restart", word("service_startable"), Text::tr("systemd can start the service"),
            Text::tr("Repair or unmask the unit, then run systemctl daemon-reload")));
    }
    std::ranges::copy(standardNotes(), std::back_inserter(all));
    return all;
}

bool isCheckRemoved(const Definition& definition, const QString& id)
{
    const procedure::yaml::Node* section = definition.source.find(word("preflight"));
    return section != nullptr
           && std::ranges::any_of(section->entries, [&id](const procedure::yaml::Entry& entry) {
                  return entry.key == id && entry.value.kind == procedure::yaml::Kind::Null;
              });
}

} // namespace

DueChecks dueChecks(const Definition& definition, const procedure::InspectionRequest& request,
                    const Variables& settings, const Findings& findings)
{
    const bool isBefore = request.moment == procedure::InspectionRequest::Moment::Before;
    const ComingActions actions = comingActions(definition, request.acts);
    DueChecks due{.checks = definition.preflight,
                  .variables = request.variables,
                  .needsShell = std::ranges::any_of(actions, &act::Command::isJob)};
    due.variables.insert(settings.begin(), settings.end());
    QStringList occasions{word("any")};
    QStringList names;
    for (const act::Command& command : actions) {
        occasions += occasionsOf(command);
        names.append(command.action);
        if (command.installs || due.variables.contains(word("target_version"))) {
            due.variables.insert(command.variables.begin(), command.variables.end());
        }
        // Under its own name, this would make the checks try the product's next version.
        if (const auto planned = command.variables.find(kPlannedUpdates);
            planned != command.variables.end()) {
            due.variables.try_emplace(word("q_sized_updates"), planned->second);
        }
    }
    if (const auto file = due.variables.find(word("package")); file != due.variables.end()) {
        due.variables.try_emplace(word("package_dir"), file->second.section(u'/', 0, -2));
    }
    due.variables.insert({{word("actions"), names.join(u' ')},
                          {word("occasions"), occasions.join(u' ')},
                          {word("scratch"), word("/dev/shm")},
                          {word("package"), {}},
                          {word("package_dir"), {}},
                          {word("target_version"), {}}});
    if (definition.shell == Shell::Posix && !definition.isSshOnDemand) {
        auto standard = isBefore ? standardChecks(definition, actions, due.variables, findings)
                                 : std::vector<HostCheck>();
        standard.push_back(standardCheck(
            kInventoryCheck.data(), "any", word(isBefore ? "host_inventory" : "host_inventory all"),
            Text::tr("Services, ports and mounts can be compared"), {}));
        standard.back().after = standard.back().before;
        std::ranges::copy_if(standard, std::back_inserter(due.checks), [&](const HostCheck& one) {
            return !isCheckRemoved(definition, one.id);
        });
        due.readsCertificates = isBefore && occasions.contains(word("restart"))
                                && !findings.certificates.empty()
                                && !isCheckRemoved(definition, word("certificates"));
    }
    std::erase_if(due.checks, [&](const HostCheck& one) {
        return std::ranges::none_of(isBefore ? one.before : one.after,
                                    [&](const QString& each) { return occasions.contains(each); });
    });
    if (isBefore && occasions.contains(word("roll-back"))) {
        useSecuredConfiguration(due); // a check that is asked alone needs the trials too
    }
    if (request.isRepeat) {
        std::erase_if(due.checks, std::mem_fn(&HostCheck::isLasting));
    }
    std::erase_if(due.checks,
                  [only = request.only.split(u' ', Qt::SkipEmptyParts)](const HostCheck& one) {
                      return !only.isEmpty() && !only.contains(one.id)
                             && !only.contains(one.id.section(word("restored-"), 1));
                  });
    return due;
}

} // namespace quorate::systems
