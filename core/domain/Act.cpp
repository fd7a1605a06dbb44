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
     .title = "Drain",
     .scope = Scope::Node,
     .isRepeatable = true,
     .takesNodeAway = true,
     .verb = "is drained",
     .limit = kLongLimit,
     .consequence =
         "{node} is asked to drain: it hands its work to the other nodes and takes no new users "
         "until it is resumed. It stays up, but does not count as ready.",
     .instructions = "Drain {node}: move its work to the other nodes and let it take no more.",
     .question = "Is {node} drained?"},
    {.name = "resume",
     .title = "Resume",
     .scope = Scope::Node,
     .isRepeatable = true,
     .consequence = "{node} is asked to take part again: it takes users and counts as ready.",
     .instructions = "Let {node} take work again.",
     .question = "Does {node} take work again?"},
    {.name = "reboot",
     .title = "Reboot",
     .scope = Scope::Node,
     .takesNodeAway = true,
     .isDestructive = true,
     .verb = "restarts",
     .expected = kRebootExpected,
     .limit = kLongLimit,
     .consequence = "{node} is asked to drain and restart. Users of this node are moved to the "
                    "others; it comes "
                    "back by itself.",
     .consequenceByHand = "Nothing here can restart the machine: you reboot {node} by hand (its "
                          "console, IPMI, ssh). Quorate sends "
                          "nothing. It keeps the others from working on this cluster, and watches "
                          "until {node} has gone and is ready "
                          "again, each for up to 15 minutes.",
     .instructions =
         "Restart {node} in good order (not by switching it off), and wait until it answers.",
     .question = "Has {node} restarted, and does it answer again?"},
    {.name = "shutdown",
     .title = "Shut down",
     .scope = Scope::Node,
     .takesNodeAway = true,
     .isPermanent = true,
     .isDestructive = true,
     .verb = "is shut down",
     .consequence = "{node} is asked to drain and switch itself off. It does not come back by "
                    "itself: somebody has "
                    "to start it.",
     .consequenceByHand = "Nothing here can switch the machine off: you shut {node} down by hand "
                          "(its console, IPMI, ssh). Quorate "
                          "sends nothing. It keeps the others from working on this cluster, and "
                          "watches until {node} is gone, for up "
                          "to 15 minutes. It does not come back by itself.",
     .instructions = "Shut {node} down in good order.",
     .question = "Is {node} off?"},
    {.name = "stage-package",
     .title = "Stage package {package}",
     .isRepeatable = true,
     .instructions = "Copy the package {package} to {node} and compare its SHA-256 with the plan.",
     .question = "Is {package} on {node}, with the same SHA-256?"},
    {.name = "install-package",
     .title = "Install package {package}",
     .scope = Scope::Node,
     .takesNodeAway = true,
     .instructions = "In the administration console of {node}, open the upgrade page, choose "
                     "{package}, accept the "
                     "licence and wait until the installation ends. Do not restart yet.",
     .question = "Did the installation of {package} on {node} end without an error?"},
    {.name = "look-for-updates",
     .title = "Look for updates",
     .scope = Scope::Node,
     .isRepeatable = true,
     .instructions = "In the administration console of {node}, open the online updates page and "
                     "look for updates. "
                     "Do not install yet.",
     .question = "Have you looked for updates on {node}?"},
    {.name = "install-updates",
     .title = "Install updates",
     .scope = Scope::Node,
     .takesNodeAway = true,
     .instructions = "In the administration console of {node}, install the online updates that it "
                     "offers. Do not "
                     "restart yet.",
     .question = "Are the updates installed on {node}, or were there none?"},
    {.name = "take-backup",
     .title = "Take and download a backup",
     .isRepeatable = true,
     .instructions =
         "Make a backup on {node} and download it together with its backup key to a safe place.",
     .question = "Do you have both the backup and its key?"},
    {.name = "scale-cluster",
     .title = "Scale the cluster",
     .instructions = "Sign in to {node} as root over SSH and run: cspctl cluster scale",
     .question = "Did the command end without an error?"},
    {.name = "start-service",
     .title = "Start service {service}",
     .titleOn = "Start {service} on {node}",
     .isRepeatable = true,
     .consequence = "{node} is asked to start its service {service}.",
     .instructions = "In the administration console of {node}, start the service {service}.",
     .question = "Is {service} running on {node}?"},
    {.name = "stop-service",
     .title = "Stop service {service}",
     .titleOn = "Stop {service} on {node}",
     .isRepeatable = true,
     .takesNodeAway = true, // if the service serves users
     .isPermanent = true,
     .verb = "does not serve",
     .consequence = "{node} is asked to stop its service {service}. Users of that service on this "
                    "node are cut off.",
     .instructions = "In the administration console of {node}, stop the service {service}.",
     .question = "Is {service} stopped on {node}?"},
    {.name = "manual",
     .title = "Manual step",
     .instructions = "{instructions}",
     .question = "{question}"},
    {.name = "cordon",
     .title = "Cordon",
     .scope = Scope::Node,
     .isRepeatable = true,
     .consequence =
         "{node} takes no new work until it is resumed. What runs there stays, and it still votes.",
     .instructions = "Let {node} take no new work; leave what runs there.",
     .question = "Does {node} take no new work?"},
    {.name = "redeploy",
     .title = "Redeploy {kind} {namespace}/{name}",
     .scope = Scope::Cluster,
     .limit = kLongLimit, // instances stop one after another
     .consequence = "Every instance of {namespace}/{name} is restarted, a few at a time, as the "
                    "workload specifies. Its users may have to reconnect.",
     .instructions = "Redeploy the {kind} {namespace}/{name} and wait until it is complete.",
     .question = "Are all instances of {name} new and ready?"},
    {.name = "split-replication",
     .title = "Take the replication apart",
     .isRepeatable = true,
     .instructions = "Write down which server is the master. In the administration console of each "
                     "slave, set the replication to stand-alone; then do the same on the master.",
     .question = "Is every server stand-alone?"},
    {.name = "restore-replication",
     .title = "Put the replication together again",
     .isRepeatable = true,
     .instructions = "Give the master its role back in its administration console, then each slave "
                     "its own. Add the master on each slave and each slave on the master, and test "
                     "every one.",
     .question = "Has every server its role back, and did every test pass?"},
    {.name = "clear-logs",
     .title = "Clear logs",
     .titleOn = "Clear the logs of {node}",
     .scope = Scope::Node,
     .isRepeatable = true,
     .isDestructive = true,
     .consequence = "Everything the services on {node} have logged so far will be permanently "
                    "deleted: save it first. Nobody is cut off.",
     .instructions = "Save the logs of {node}, then clear them in its administration console.",
     .question = "Are the logs of {node} cleared?"},
    {.name = "run",
     .title = "Run {action}",
     .scope = Scope::Node,
     .verb = "is out",
     .limit = kLongLimit,
     .instructions = "Run the action {action} on {node}.",
     .question = "Did {action} succeed on {node}?"},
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
        text("folder", a.folder);
        QJsonObject variables;
        for (const auto& [name, value] : a.variables) {
            variables[name] = value;
        }
        object[QLatin1String("variables")] = variables;
        object[QLatin1String("traits")] = QJsonArray::fromStringList(a.traits());
    }

    void text(const char* key, const QString& value) { object[QLatin1String(key)] = value; }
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
        optionalText("folder", a.folder);
        const QJsonObject variables = in.optionalObject("variables").value_or(QJsonObject());
        for (auto it = variables.begin(); it != variables.end(); ++it) {
            a.variables[it.key()] = it->toString();
        }
        if (!a.setTraits(in.strings("traits"))) {
            in.reject("traits", Text::tr("the traits of an action"));
        }
    }

    void text(const char* key, QString& value) { value = in.string(key); }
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

QString actText(const char* text, const Act& value, const QString& node)
{
    const QString from = QString::fromUtf8(text);
    const QJsonObject fields = toJson(value);
    QString out;
    qsizetype at = 0;
    for (qsizetype open = from.indexOf(QLatin1Char('{')); open >= 0;
         open = from.indexOf(QLatin1Char('{'), at)) {
        const qsizetype close = from.indexOf(QLatin1Char('}'), open);
        const QString name = from.mid(open + 1, close - open - 1);
        out += from.mid(at, open - at);
        out += name == QLatin1String("node") ? node : fields.value(name).toString();
        at = close + 1;
    }
    return out + from.mid(at);
}

QString actName(const Act& value) { return QString::fromLatin1(infoOf(value).name); }

QString actTitle(const Act& value) { return actText(infoOf(value).title, value); }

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
        in.reject("act", Text::tr("the name of an act"));
        return in.finish(Act{});
    }
    Act value = *known;
    FieldReader fields{in};
    std::visit([&fields](auto& each) { visitFields(fields, each); }, value);
    return in.finish(std::move(value));
}

} // namespace quorate
