// SPDX-License-Identifier: GPL-3.0-or-later
// Which command does which task.
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "app/quoratectl/commands/task/TaskCommands.h"
#include "core/domain/PlatformFacts.h"

#include <algorithm>

namespace quorate::ctl {
namespace {

struct TaskRoute {
    enum class Use {
        Changes,
        Lists,
        Shows, ///< it shows what the task changes, so it cannot do the task
        Own    ///< it is never taken over
    };
    const char* command = "";
    const char* task = "";
    Use use = Use::Changes;
    const char* otherTask = ""; ///< for a system without the first
};

constexpr TaskRoute kTaskRoutes[] = {
    {"node reboot", "reboot"},
    {"node shutdown", "shutdown"},
    {"member join", "member-add"},
    {"member remove", "member-remove"},
    {"member replace", "member-replace"},
    {"member reinitialise", "member-rejoin"},
    {"member sync", "product-list", TaskRoute::Use::Shows},
    {"backup create", "backup"},
    {"backup restore", "restore"},
    {"package stage", "stage"},
    {"upgrade", "upgrade", TaskRoute::Use::Own},
    {"patch", "patch-os", TaskRoute::Use::Own},
    {"rollback", "rollback", TaskRoute::Use::Own},
    {"service list", "service-list", TaskRoute::Use::Lists},
    {"service logs", "logs", TaskRoute::Use::Lists},
    {"service set", "properties"},
    {"service properties", "properties", TaskRoute::Use::Shows},
    {"service redeploy", "redeploy"},
    {"redeploy", "redeploy", TaskRoute::Use::Shows},
    {"service front", "web-server"},
    {"product list", "product-list", TaskRoute::Use::Lists, "licence-list"},
    {"product compare", "product-list", TaskRoute::Use::Lists, "licence-list"},
    {"product licences", "licence-list", TaskRoute::Use::Lists, "product-list"},
    {"product add", "product-add", TaskRoute::Use::Changes, "licence-add"},
    {"product remove", "product-remove", TaskRoute::Use::Changes, "licence-remove"},
    {"replication setup", "replication"},
    {"replication show", "replication", TaskRoute::Use::Shows},
    {"replication disable", "disable-replication"},
    {"cert list", "certificate-list", TaskRoute::Use::Own},
    {"cert replace", "certificate-import", TaskRoute::Use::Own},
    {"meter collect", "metering", TaskRoute::Use::Shows},
};

/// These commands run the method that a definition gives for the task.
constexpr std::pair<const char*, const char*> kCommandOfMethod[] = {
    {"node-restart", "node restart"},
    {"hand-over", "switchover"},
    {"certificate-renew", "cert renew"},
};

const TaskRoute* routeWith(const char* TaskRoute::*field, const QString& value)
{
    const auto* found = std::ranges::find_if(
        kTaskRoutes, [&](const TaskRoute& route) { return value == QLatin1String(route.*field); });
    return found == std::end(kTaskRoutes) ? nullptr : found;
}

/// Null if only `quoratectl task` does it.
const char* dedicatedCommand(const systems::Task& task)
{
    if (!task.hasMethod()) {
        const TaskRoute* route = routeWith(&TaskRoute::task, task.id);
        return route == nullptr ? nullptr : route->command;
    }
    for (const auto& [id, command] : kCommandOfMethod) {
        if (task.id == QLatin1String(id)) {
            return command;
        }
    }
    return nullptr;
}

/// The arguments fill the task's inputs in order. Each file, or KEY=VALUE, is a task of its own.
Result<std::vector<service::TaskValues>> taskValuesOf(const Arguments& arguments,
                                                      const systems::Task& task)
{
    const auto given = parametersOf(arguments);
    if (!given) {
        return fail(given.error());
    }
    std::vector<QStringList> turns;
    if (task.id == QLatin1String("properties")) {
        for (const QString& edit : arguments.positionals().mid(1)) {
            turns.push_back(
                {arguments.positional(0), edit.section(u'=', 0, 0), edit.section(u'=', 1)});
        }
    } else if (QLatin1String(arguments.spec()->positionals).endsWith(QLatin1String("..."))) {
        std::ranges::transform(arguments.positionals(), std::back_inserter(turns),
                               [](const QString& file) { return QStringList{file}; });
    } else {
        turns.push_back(arguments.positionals());
    }
    std::vector<service::TaskValues> all;
    for (const QStringList& words : turns) {
        service::TaskValues values = *given;
        for (qsizetype at = 0; at < std::min<qsizetype>(words.size(), std::ssize(task.inputs));
             ++at) {
            values[task.inputs[std::size_t(at)].id] = words[at];
        }
        if (std::ranges::count(all, values) == 0) {
            all.push_back(std::move(values));
        }
    }
    return all;
}

/// Whether the task would change something without regard to a part of the command line.
bool ignoresArguments(const Arguments& arguments, const systems::Task& task)
{
    const qsizetype count = arguments.positionals().size();
    return arguments.has("--nodes") || arguments.has("--unset")
           || (task.steps.isEmpty()
               && (arguments.has("--redeploy") || (count > 0 && task.inputs.empty())))
           || (!task.procedure.isEmpty() && count > 1) || (count == 0 && !task.inputs.empty());
}

bool takesOverCommand(Session& session, service::ClusterService& cluster, const TaskRoute* route)
{
    const auto tasks = service::tasksOf(cluster, session.services().upgrades());
    auto task = std::ranges::find(tasks, QLatin1String(route->task), &systems::Task::id);
    if (task == tasks.end()) {
        return false;
    }
    const bool stagesAnyway =
        task->id == QLatin1String("stage") && cluster.platform().capabilities().staging;
    if (!task->hasMethod() && (task->support != systems::Support::No || stagesAnyway)) {
        return false;
    }
    if (const auto other =
            std::ranges::find(tasks, QLatin1String(route->otherTask), &systems::Task::id);
        !task->hasMethod() && other != tasks.end() && other->support != systems::Support::No) {
        task = other;
    }
    if (task->support == systems::Support::No && !task->hasMethod()) {
        refuseTask(session, cluster, *task);
    } else if (!task->hasMethod() || route->use == TaskRoute::Use::Shows
               || ignoresArguments(session.arguments(), *task)) {
        systems::TaskSpec pointer = *task;
        pointer.title = session.arguments().spec()->help;
        pointer.elsewhere = Text::tr("The closest task is \"%1\". For that, run \"%2\".")
                                .arg(task->title, commandFor(*task));
        refuseTask(session, cluster, pointer);
    } else if (const auto values = taskValuesOf(session.arguments(), *task)) {
        performTask(session, cluster, *task, *values);
    } else {
        session.endWith(values.error());
    }
    return true;
}

} // namespace

void routeToTask(Session& session, service::ClusterService& cluster,
                 const std::function<void()>& carryOn)
{
    const TaskRoute* route = routeWith(&TaskRoute::command, session.arguments().command());
    if (route == nullptr || route->use == TaskRoute::Use::Own
        || !factsOf(cluster.status()->identity.platform).offersTasks) {
        carryOn();
        return;
    }
    // The platform has its definition only once the account has been read from the keychain.
    deliver(cluster.platform().prepare({}), &session,
            [&session, &cluster, route, carryOn](const Result<bool>&) {
                if (!takesOverCommand(session, cluster, route)) {
                    carryOn();
                }
            });
}

void addTaskOptions(CommandSpec& command)
{
    const TaskRoute* route = routeWith(&TaskRoute::command, QLatin1String(command.words));
    if (route == nullptr || route->use != TaskRoute::Use::Changes) {
        return;
    }
    for (const OptionSpec& option :
         {OptionSpec{"--param", "NAME=VALUE",
                     Text::tr("another input, if the system asks for one (may be repeated)")},
          kAcceptOption}) {
        if (std::ranges::none_of(command.options, [&option](const OptionSpec& own) {
                return qstrcmp(own.name, option.name) == 0;
            })) {
            command.options.push_back(option);
        }
    }
}

QString commandFor(const systems::Task& task)
{
    if (const char* command = dedicatedCommand(task)) {
        return QLatin1String("quoratectl ") + QString::fromLatin1(command);
    }
    QString line = QLatin1String("quoratectl task ") + task.id;
    for (const procedure::ParameterSpec& input : task.inputs) {
        if (input.defaultValue.isEmpty()) {
            line += QStringLiteral(" --param %1=%2").arg(input.id, input.id.toUpper());
        }
    }
    return line;
}

} // namespace quorate::ctl
