// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Act.h"

#include "core/base/Json.h"

#include <QJsonArray>
#include <algorithm>
#include <array>

namespace quorate {
namespace {

using Scope = ActInfo::Scope;
using std::chrono::minutes;

/// Between "10 or more" (CipherTrust Manager) and "up to 15" (MSS): docs/limits.md.
constexpr Millis kRebootExpected = minutes(12);
/// A restart, with its drain: docs/limits.md.
constexpr Millis kLongLimit = minutes(15);

/// In the order of the variant.
constexpr std::array<ActInfo, std::variant_size_v<Act>> kActs{{
    {.name = "drain",
     .title = QT_TRANSLATE_NOOP("Text", "Drain"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Drain {node}"),
     .scope = Scope::Node,
     .isRepeatable = true,
     .takesNodeAway = true,
     .limit = kLongLimit,
     .consequence = QT_TRANSLATE_NOOP(
         "Text", "{node} will move its work to the other nodes and accept no new users until you "
                 "return it to service. It keeps running, but does not count as ready."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text",
         "Drain {node}: move its work to the other nodes and stop it from accepting new work."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {node} drained?")},
    {.name = "resume",
     .title = QT_TRANSLATE_NOOP("Text", "Return to service"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Return {node} to service"),
     .scope = Scope::Node,
     .isRepeatable = true,
     .consequence = QT_TRANSLATE_NOOP("Text", "{node} will accept users again and count as ready."),
     .instructions = QT_TRANSLATE_NOOP("Text", "Return {node} to service."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {node} back in service?")},
    {.name = "reboot",
     .title = QT_TRANSLATE_NOOP("Text", "Reboot"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Reboot {node}"),
     .scope = Scope::Node,
     .takesNodeAway = true,
     .isDestructive = true,
     .expected = kRebootExpected,
     .limit = kLongLimit,
     .consequence =
         QT_TRANSLATE_NOOP("Text", "{node} will be drained and restarted. Its users move to the "
                                   "other nodes, and it rejoins automatically."),
     .consequenceByHand = QT_TRANSLATE_NOOP(
         "Text",
         "Quorate cannot restart this machine and sends nothing to it. Reboot {node} manually "
         "(console, IPMI or SSH). Quorate blocks other maintenance on this cluster and waits up to "
         "15 minutes for {node} to go offline, then up to 15 minutes for it to be ready."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Restart {node} cleanly, without cutting its power, and wait until it responds."),
     .question = QT_TRANSLATE_NOOP("Text", "Has {node} restarted, and is it responding?")},
    {.name = "shutdown",
     .title = QT_TRANSLATE_NOOP("Text", "Shut down"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Shut down {node}"),
     .scope = Scope::Node,
     .takesNodeAway = true,
     .isPermanent = true,
     .isDestructive = true,
     .consequence = QT_TRANSLATE_NOOP(
         "Text",
         "{node} will be drained and powered off. It stays offline until you start it manually."),
     .consequenceByHand = QT_TRANSLATE_NOOP(
         "Text",
         "Quorate cannot power off this machine and sends nothing to it. Shut down {node} manually "
         "(console, IPMI or SSH). Quorate blocks other maintenance on this cluster and waits up to "
         "15 minutes for {node} to go offline. It stays offline until you start it."),
     .instructions = QT_TRANSLATE_NOOP("Text", "Shut down {node} cleanly."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {node} powered off?")},
    {.name = "stage-package",
     .title = QT_TRANSLATE_NOOP("Text", "Stage package {package}"),
     .isRepeatable = true,
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Copy the package {package} to {node} and compare its SHA-256 with the plan."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {package} on {node}, with the same SHA-256?")},
    {.name = "install-package",
     .title = QT_TRANSLATE_NOOP("Text", "Install package {package}"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Install package {package} on {node}"),
     .scope = Scope::Node,
     .takesNodeAway = true,
     .instructions = QT_TRANSLATE_NOOP(
         "Text",
         "In the administration console of {node}, open the upgrade page, select {package}, accept "
         "the licence and wait for the installation to finish. Do not restart yet."),
     .question = QT_TRANSLATE_NOOP("Text", "Was {package} installed on {node} without errors?")},
    {.name = "look-for-updates",
     .title = QT_TRANSLATE_NOOP("Text", "Check for updates"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Check for updates on {node}"),
     .scope = Scope::Node,
     .isRepeatable = true,
     .instructions =
         QT_TRANSLATE_NOOP("Text", "In the administration console of {node}, open the online "
                                   "updates page and check for updates. Do not install them yet."),
     .question = QT_TRANSLATE_NOOP("Text", "Have you checked for updates on {node}?")},
    {.name = "install-updates",
     .title = QT_TRANSLATE_NOOP("Text", "Install updates"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Install updates on {node}"),
     .scope = Scope::Node,
     .takesNodeAway = true,
     .instructions = QT_TRANSLATE_NOOP("Text", "In the administration console of {node}, install "
                                               "the available online updates. Do not restart yet."),
     .question = QT_TRANSLATE_NOOP("Text", "Are all available updates installed on {node}?")},
    {.name = "take-backup",
     .title = QT_TRANSLATE_NOOP("Text", "Create and download a backup"),
     .isRepeatable = true,
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Create a backup on {node}. Download the backup and its key to a safe place."),
     .question = QT_TRANSLATE_NOOP("Text", "Do you have both the backup and its key?")},
    {.name = "scale-cluster",
     .title = QT_TRANSLATE_NOOP("Text", "Scale the cluster"),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Sign in to {node} as root over SSH and run: cspctl cluster scale"),
     .question = QT_TRANSLATE_NOOP("Text", "Did the command finish without errors?")},
    {.name = "start-service",
     .title = QT_TRANSLATE_NOOP("Text", "Start service {service}"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Start {service} on {node}"),
     .isRepeatable = true,
     .consequence = QT_TRANSLATE_NOOP("Text", "The service {service} will be started on {node}."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "In the administration console of {node}, start the service {service}."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {service} running on {node}?")},
    {.name = "stop-service",
     .title = QT_TRANSLATE_NOOP("Text", "Stop service {service}"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Stop {service} on {node}"),
     .isRepeatable = true,
     .takesNodeAway = true, // if the service serves users
     .isPermanent = true,
     .consequence = QT_TRANSLATE_NOOP("Text", "The service {service} will be stopped on {node}. "
                                              "Its users on this node will be disconnected."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "In the administration console of {node}, stop the service {service}."),
     .question = QT_TRANSLATE_NOOP("Text", "Is {service} stopped on {node}?")},
    {.name = "manual",
     .title = QT_TRANSLATE_NOOP("Text", "Manual step"),
     .instructions = "{instructions}",
     .question = "{question}"},
    {.name = "cordon",
     .title = QT_TRANSLATE_NOOP("Text", "Cordon"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Cordon {node}"),
     .scope = Scope::Node,
     .isRepeatable = true,
     .consequence =
         QT_TRANSLATE_NOOP("Text", "{node} will accept no new work until you return it to service. "
                                   "Its current work keeps running, and it still votes."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Stop {node} from accepting new work. Leave its current work running."),
     .question = QT_TRANSLATE_NOOP("Text", "Has {node} stopped accepting new work?")},
    {.name = "redeploy",
     .title = QT_TRANSLATE_NOOP("Text", "Redeploy {kind} {namespace}/{name}"),
     .scope = Scope::Cluster,
     .limit = kLongLimit, // instances stop one after another
     .consequence = QT_TRANSLATE_NOOP(
         "Text", "All instances of {namespace}/{name} will be restarted, a few at a time, as the "
                 "workload specifies. Its users may have to reconnect."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Redeploy {kind} {namespace}/{name} and wait for the rollout to finish."),
     .question = QT_TRANSLATE_NOOP("Text", "Are all instances of {name} new and ready?")},
    {.name = "split-replication",
     .title = QT_TRANSLATE_NOOP("Text", "Disable replication"),
     .isRepeatable = true,
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Note which server is the master. In the administration console of each slave, "
                 "set replication to standalone. Then do the same on the master."),
     .question = QT_TRANSLATE_NOOP("Text", "Is every server standalone?")},
    {.name = "restore-replication",
     .title = QT_TRANSLATE_NOOP("Text", "Restore replication"),
     .isRepeatable = true,
     .instructions = QT_TRANSLATE_NOOP(
         "Text",
         "In the administration consoles, restore the role of the master, then of each slave. Add "
         "the master on each slave and each slave on the master, and test every connection."),
     .question = QT_TRANSLATE_NOOP(
         "Text", "Does every server have its previous role, and did every test pass?")},
    {.name = "clear-logs",
     .title = QT_TRANSLATE_NOOP("Text", "Clear logs"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Clear the logs of {node}"),
     .scope = Scope::Node,
     .isRepeatable = true,
     .isDestructive = true,
     .consequence =
         QT_TRANSLATE_NOOP("Text", "All service logs on {node} will be permanently deleted. Save "
                                   "them first. No users will be disconnected."),
     .instructions = QT_TRANSLATE_NOOP(
         "Text", "Save the logs of {node}, then clear them in its administration console."),
     .question = QT_TRANSLATE_NOOP("Text", "Are the logs of {node} cleared?")},
    {.name = "run",
     .title = QT_TRANSLATE_NOOP("Text", "Run {action}"),
     .titleOn = QT_TRANSLATE_NOOP("Text", "Run {action} on {node}"),
     .scope = Scope::Node,
     .limit = kLongLimit,
     .instructions = QT_TRANSLATE_NOOP("Text", "Run the action {action} on {node}."),
     .question = QT_TRANSLATE_NOOP("Text", "Did {action} succeed on {node}?")},
}};

// The JSON fields of each act, for both reading and writing. An act without its own overload has no
// fields.
void visitFields(auto&, auto&) {}
void visitFields(auto& in, act::Drain& a)
{
    in.flag("unmanagedToo", a.unmanagedToo);
    in.flag("localDataToo", a.localDataToo);
    in.seconds("graceSeconds", a.graceSeconds);
    std::optional<int> limit = a.limitSeconds != 0 ? std::optional(a.limitSeconds) : std::nullopt;
    in.seconds("limitSeconds", limit);
    a.limitSeconds = limit.value_or(0);
}
void visitFields(auto& in, act::StagePackage& a) { in.text("package", a.package.value); }
void visitFields(auto& in, act::InstallPackage& a) { in.text("package", a.package.value); }
void visitFields(auto& in, act::TakeBackup& a) { in.optionalText("folder", a.folder); }
void visitFields(auto& in, act::StartService& a) { in.text("service", a.service); }
void visitFields(auto& in, act::StopService& a) { in.text("service", a.service); }
void visitFields(auto& in, act::Manual& a)
{
    in.text("instructions", a.instructions);
    in.text("question", a.question);
}
void visitFields(auto& in, act::Redeploy& a)
{
    in.text("namespace", a.nameSpace);
    in.text("kind", a.kind);
    in.text("name", a.name);
}

void visitFields(auto& in, act::Command& a)
{
    in.text("action", a.action);
    in.command(a);
}

/// Writes flags and seconds only if set, so that a plain drain keeps its JSON form and hash.
struct FieldWriter {
    QJsonObject& object;

    void command(const act::Command& a)
    {
        text(a.run.isRequest ? "request" : "run", a.run.text);
        text(a.check.isRequest ? "checkRequest" : "check", a.check.text);
        seconds("checkSeconds", a.checkSeconds);
        text("backup", a.backup);
        if (!a.host.isEmpty()) {
            text("host", a.host);
        }
        if (!a.cluster.isEmpty()) {
            text("cluster", a.cluster);
        }
        text("folder", a.folder);
        QJsonObject variables;
        for (const auto& [name, value] : a.variables) {
            variables[name] = value;
        }
        object[QLatin1String("variables")] = variables;
        object[QLatin1String("traits")] = QJsonArray::fromStringList(a.traits());
    }

    void text(const char* key, const QString& value) { object[QLatin1String(key)] = value; }
    void text(const char* key, const Text& value) { text(key, value.english()); }
    void optionalText(const char* key, const QString& value) { text(key, value); }
    void flag(const char* key, bool value)
    {
        if (value) {
            object[QLatin1String(key)] = true;
        }
    }
    void seconds(const char* key, std::optional<int> value)
    {
        if (value) {
            object[QLatin1String(key)] = *value;
        }
    }
};

struct FieldReader {
    /// Our own bound: a grace period or limit longer than a day is a mistake.
    static constexpr int kDaySeconds = 24 * 3600;

    JsonReader& in;

    Instruction instruction(const char* script, const char* request)
    {
        return {in.string(in.has(request) ? request : script), in.has(request)};
    }

    void command(act::Command& a)
    {
        a.run = instruction("run", "request");
        a.check = instruction("check", "checkRequest");
        std::optional<int> limit;
        seconds("checkSeconds", limit);
        a.checkSeconds = limit.value_or(a.checkSeconds);
        optionalText("backup", a.backup);
        optionalText("host", a.host);
        optionalText("cluster", a.cluster);
        optionalText("folder", a.folder);
        const QJsonObject variables = in.optionalObject("variables").value_or(QJsonObject());
        for (auto it = variables.begin(); it != variables.end(); ++it) {
            a.variables[it.key()] = it->toString();
        }
        if (!a.setTraits(in.strings("traits"))) {
            in.reject("traits", Text::tr("a list of action traits"));
        }
    }

    void text(const char* key, QString& value) { value = in.string(key); }
    void text(const char* key, Text& value) { value = in.string(key); }
    void optionalText(const char* key, QString& value) { value = in.stringOr(key, {}); }
    void flag(const char* key, bool& value) { value = in.booleanOr(key, false); }
    void seconds(const char* key, std::optional<int>& value)
    {
        const auto read = in.optionalInteger(key);
        if (read && (*read < 0 || *read > kDaySeconds)) {
            in.reject(key, Text::tr("0 to %1 seconds").arg(kDaySeconds));
        }
        value = read ? std::optional(static_cast<int>(std::clamp<qint64>(*read, 0, kDaySeconds)))
                     : std::nullopt;
    }
};

template <std::size_t... Index>
std::vector<Act> oneOfEach(std::index_sequence<Index...>)
{
    return {Act(std::in_place_index<Index>)...};
}

} // namespace

const ActInfo& infoOf(const Act& value) { return kActs[value.index()]; }

const std::vector<Act>& everyAct()
{
    static const std::vector<Act> all = oneOfEach(std::make_index_sequence<kActs.size()>());
    return all;
}

Text actText(const char* text, const Act& value, const Text& node)
{
    Text out = Text::tr(text).with(QStringLiteral("node"), node);
    if (const auto* manual = std::get_if<act::Manual>(&value)) {
        return out.with(QStringLiteral("instructions"), manual->instructions)
            .with(QStringLiteral("question"), manual->question);
    }
    const QJsonObject fields = toJson(value);
    for (auto it = fields.begin(); it != fields.end(); ++it) {
        out = out.with(it.key(), it->toString());
    }
    return out;
}

QString actName(const Act& value) { return QString::fromLatin1(infoOf(value).name); }

Text actTitle(const Act& value) { return actText(infoOf(value).title, value); }

Text actTitleOn(const Act& value, const QString& node)
{
    const ActInfo& info = infoOf(value);
    return actText(*info.titleOn != '\0' ? info.titleOn : info.title, value, node);
}

bool servesUsers(const QString& service) { return service != QLatin1String("ssh"); }

const act::Command* commandIn(const std::optional<Act>& value)
{
    return value ? std::get_if<act::Command>(&*value) : nullptr;
}

bool takesVoterAway(const Act& value)
{
    if (const auto* command = std::get_if<act::Command>(&value)) {
        return command->takesNodeAway;
    }
    const auto* stop = std::get_if<act::StopService>(&value);
    return infoOf(value).takesNodeAway && (stop == nullptr || servesUsers(stop->service));
}

bool isRepeatable(const Act& value)
{
    const auto* command = std::get_if<act::Command>(&value);
    return command != nullptr ? command->repeatable : infoOf(value).isRepeatable;
}

QJsonObject toJson(const Act& value)
{
    QJsonObject object{{QStringLiteral("act"), actName(value)}};
    FieldWriter out{object};
    std::visit([&out](auto each) { visitFields(out, each); }, value);
    return object;
}

Result<Act> actFromJson(const QJsonObject& object)
{
    JsonReader in(object);
    const QString name = in.string("act");
    const auto known = std::ranges::find(everyAct(), name, actName);
    if (known == everyAct().end()) {
        in.reject("act", Text::tr("the name of an action"));
        return in.finish(Act{});
    }
    Act value = *known;
    FieldReader fields{in};
    std::visit([&fields](auto& each) { visitFields(fields, each); }, value);
    return in.finish(std::move(value));
}

} // namespace quorate
