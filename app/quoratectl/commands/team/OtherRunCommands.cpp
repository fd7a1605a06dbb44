// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/team/OtherRunCommands.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/RunChoice.h"
#include "core/domain/PlatformFacts.h"

#include <QTimer>

namespace quorate::ctl {
namespace {

using OtherState = service::OtherRun::State;

/// The run commands must also work offline.
constexpr Millis kOtherRunsWait = Seconds(10);

std::vector<service::ClusterService*> clustersWithRecords(Session& session)
{
    service::ClusterRegistry& registry = session.services().clusters();
    const auto chosen = chosenClusters(session).value_or(std::vector<ClusterId>());
    std::vector<service::ClusterService*> found;
    for (const ClusterId& id : chosen.value_or(registry.clusters())) {
        const store::ClusterProfile* profile = registry.profile(id);
        if (profile != nullptr && factsOf(profile->file.platform).keepsRunRecords) {
            found.push_back(registry.service(id));
        }
    }
    return found;
}

bool keepsRecords(service::ClusterService* cluster)
{
    return cluster->platform().offered<platform::RunRecords>().has_value();
}

void printNextCommands(const service::OtherRun& other)
{
    if (other.state == OtherState::Ended) {
        return;
    }
    print(Text::sentences({other.advice()}));
    const Text hint = !other.needsPerson() ? Text::tr("To follow it: quoratectl run follow %1")
                      : other.isUnderWay() && other.problem.isEmpty()
                          ? Text::tr("To take it over: quoratectl run take-over %1")
                          : Text::tr("To discard it: quoratectl run discard %1");
    print(hint.arg(other.id().value));
}

/// Prints a line for each change, and ends the session when the run ends or needs a person.
struct RunFollower {
    Session& session;
    Text said{};
    bool isOver = false;

    void show(const run::RunView& view, const service::OtherRunPtr& other)
    {
        if (isOver) {
            return;
        }
        const bool isMoving = other && other->state == OtherState::Running && !said.isEmpty();
        if (std::exchange(said, view.sentence) != view.sentence) {
            session.arguments().json()
                ? printJson({{QStringLiteral("run"),
                              other ? summaryOf(*other, view.cluster) : summaryOf(view)}})
                : print(isMoving ? other->detail() : view.sentence);
        }
        isOver =
            run::isEnded(view.phase) || view.phase == run::RunPhase::Paused || hasOutputFailed();
        if (!isOver) {
            return;
        }
        if (other && !session.arguments().json()) {
            printNextCommands(*other);
        }
        const bool isUnknown =
            other && (other->state == OtherState::Silent || other->state == OtherState::Unreadable);
        session.end(view.phase == run::RunPhase::Succeeded ? kDone
                    : isUnknown                            ? kCouldNotTell
                                                           : kRefused);
    }
};

void followOwnRun(Session& session)
{
    if (const auto first = chosenRunOrEnd(session)) {
        const service::RunService& runs = session.services().runs();
        const auto look = [&runs, id = first->id,
                           follower = std::make_shared<RunFollower>(RunFollower{session})] {
            if (const auto view = runs.view(id)) {
                follower->show(*view, nullptr);
            }
        };
        QObject::connect(&runs, &service::RunService::runChanged, &session, look);
        QObject::connect(&runs, &service::RunService::runsChanged, &session, look);
        look();
    }
}

void followOtherRun(Session& session, const FoundRun& found)
{
    const auto look = [&session, found,
                       follower = std::make_shared<RunFollower>(RunFollower{session})] {
        const service::StatusPtr status = found.cluster->status();
        const auto other = service::otherRunOf(*status, found.run->record.epoch.origin);
        if (status->nodesReachable == 0) {
            const Text lost = Text::tr("No host responds. Waiting for the connection to return…");
            if (std::exchange(follower->said, lost) != lost) {
                printError(lost);
            }
        } else if (other) {
            follower->show(other->view(status->identity), other);
        } else if (!std::exchange(follower->isOver, true)) {
            session.endWith(
                makeError(ErrorKind::NotFound, QStringLiteral("run-unknown"),
                          Text::tr("The hosts no longer list run %1").arg(found.run->id().value),
                          Text::tr("List the runs with quoratectl run list")));
        }
    };
    found.cluster->setForeground(true);
    QObject::connect(found.cluster, &service::ClusterService::statusChanged, &session, look);
    look();
}

void discardOtherRun(Session& session, const FoundRun& found)
{
    const QString id = found.run->id().value;
    if (found.run->state == OtherState::Ended) {
        refuseOtherRun(session, found);
    } else if (!session.arguments().has("--yes")) {
        session.endWith(usage(service::discardConsequence(*found.run),
                              Text::tr("To confirm: %1")
                                  .arg(QStringLiteral("quoratectl run discard %1 --yes").arg(id))));
    } else {
        session.whenReady<service::StatusPtr>(
            found.cluster->discardRun(*found.run), [&session, id](const service::StatusPtr&) {
                session.arguments().json()
                    ? printJson({{QStringLiteral("run"), id},
                                 {QStringLiteral("result"), QStringLiteral("discarded")}})
                    : print(Text::tr("Run %1 was discarded. Nothing was cleaned up on the nodes.")
                                .arg(id));
                session.end(kDone);
            });
    }
}

void refuseDiscardingOwn(Session& session)
{
    if (const auto view = chosenRunOrEnd(session)) {
        session.endWith(
            makeError(ErrorKind::Precondition, QStringLiteral("not-offered"),
                      Text::tr("Run %1 is your own, so it cannot be discarded").arg(view->id.value),
                      Text::tr("To end it, use quoratectl run cancel")));
    }
}

Handler onChosenRun(void (*own)(Session&), void (*other)(Session&, const FoundRun&))
{
    return inSession([own, other](Session& session) {
        withChosenRun(session, std::bind_front(own, std::ref(session)),
                      std::bind_front(other, std::ref(session)));
    });
}

} // namespace

QStringList silentClusters(Session& session)
{
    QStringList names;
    for (service::ClusterService* cluster : clustersWithRecords(session)) {
        if (cluster->status()->nodesReachable == 0 && keepsRecords(cluster)) {
            names.append(cluster->status()->identity.name);
        }
    }
    return names;
}

void withOtherRuns(Session& session, const std::function<void(const std::vector<FoundRun>&)>& use)
{
    const std::vector<service::ClusterService*> clusters = clustersWithRecords(session);
    const Resolver<bool> asked;
    const auto left = std::make_shared<std::size_t>(clusters.size());
    for (service::ClusterService* cluster : clusters) {
        const auto refresh = [cluster](bool) {
            return keepsRecords(cluster) ? cluster->refresh() : ready<service::StatusPtr>(nullptr);
        };
        deliver(andThen(cluster->platform().prepare({}), refresh), &session,
                [asked, left](const Result<service::StatusPtr>&) {
                    if (--*left == 0) {
                        asked.resolve(true);
                    }
                });
    }
    QTimer::singleShot(clusters.empty() ? Millis(0) : kOtherRunsWait, &session,
                       [asked] { asked.resolve(false); });
    deliver(asked.future(), &session, [&session, clusters, use](const Result<bool>&) {
        for (const QString& name : silentClusters(session)) {
            printError(Text::tr("%1 does not respond, so other operators' runs on it are not known")
                           .arg(name));
        }
        std::vector<FoundRun> found;
        for (service::ClusterService* cluster : clusters) {
            const service::StatusPtr status = cluster->status();
            for (const service::OtherRunPtr& other : status->otherRuns) {
                found.push_back({cluster, other});
            }
        }
        std::ranges::stable_sort(found, {}, [](const FoundRun& each) { return each.run->state; });
        use(found);
    });
}

void withChosenRun(Session& session, const std::function<void()>& own,
                   const std::function<void(const FoundRun&)>& other)
{
    const RunId named{session.arguments().positional(0)};
    const auto chosen = chosenRun(session);
    const bool isDamaged = chosen && !*chosen && session.services().store().journal().run(named);
    if (!chosen || isDamaged
        || (*chosen && (!named.isEmpty() || !run::isEnded((*chosen)->phase)))) {
        own();
        return;
    }
    withOtherRuns(session, [&session, named, own, other,
                            hasOwn = *chosen != nullptr](std::vector<FoundRun> found) {
        std::erase_if(found, [&](const FoundRun& each) {
            return named.isEmpty()
                       ? hasOwn && each.run->state == OtherState::Ended
                       : each.run->id() != named && each.run->record.epoch.origin != named;
        });
        if (named.isEmpty() && found.size() > 1 && found[1].run->state != OtherState::Ended) {
            session.endWith(usage(
                Text::tr("More than one run is unfinished: %1")
                    .arg(Text::join({found[0].run->id().value, found[1].run->id().value}, ", ")),
                Text::tr("Specify the run, or its cluster with --cluster")));
        } else {
            found.empty() ? own() : other(found.front());
        }
    });
}

void showOtherRun(Session& session, const FoundRun& found)
{
    const run::RunView view = found.run->view(found.cluster->status()->identity);
    if (session.arguments().json()) {
        QJsonObject shown = toJson(view);
        shown[u"record"] = summaryOf(*found.run, view.cluster).value(u"record");
        printJson({{QStringLiteral("run"), shown}});
    } else {
        printHead(Text::sentences({found.run->headline()}));
        print(found.run->detail());
        std::vector<TextList> rows;
        std::ranges::transform(view.steps, std::back_inserter(rows), [](const run::StepView& step) {
            return TextList{step.id.value, step.node ? step.node->value : QStringLiteral("-"),
                            run::displayName(step.state), step.title};
        });
        printTable({Text::tr("STEP"), Text::tr("NODE"), Text::tr("STATE"), Text::tr("TITLE")},
                   rows);
        printNextCommands(*found.run);
    }
    session.end(kDone);
}

void refuseOtherRun(Session& session, const FoundRun& found)
{
    session.endWith(makeError(ErrorKind::Precondition, QStringLiteral("not-offered"),
                              found.run->headline(), found.run->advice()));
}

Commands otherRunCommands()
{
    return {{"run follow",
             "[RUN]",
             Text::tr("Watch a run, also a colleague's, until it ends or stops"),
             {},
             onChosenRun(followOwnRun, followOtherRun)},
            {"run discard",
             "[RUN]",
             Text::tr("End a colleague's abandoned run, without cleanup"),
             {{"--yes", "", Text::tr("confirm that nobody will continue the run")}},
             onChosenRun(refuseDiscardingOwn, discardOtherRun)}};
}

} // namespace quorate::ctl
