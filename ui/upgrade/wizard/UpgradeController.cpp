// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/wizard/UpgradeController.h"

#include "core/base/VisibleText.h"
#include "core/domain/PlatformFacts.h"
#include "core/procedure/plan/Planner.h"
#include "core/service/alert/UpdateWatch.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/Environments.h"
#include "core/service/plan/SavedPlan.h"
#include "core/service/run/RunService.h"
#include "ui/cluster/StateWords.h"
#include "ui/upgrade/wizard/MethodChoice.h"

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr QLatin1String kUsersCutOff("users-cut-off");

} // namespace

using procedure::CheckResult;

UpgradeController::UpgradeController(const UiContext& context, service::ClusterService& cluster,
                                     QObject* parent)
    : QObject(parent)
    , m_context(context)
    , m_cluster(cluster)
    , m_files(context.upgrades)
{
    connect(&m_files, &WizardPackage::verified, this, &UpgradeController::takePackage);
    connect(&m_files, &WizardPackage::failed, this, &UpgradeController::setProblem);
    connect(&m_files, &WizardPackage::stagingEnded, this, &UpgradeController::changed);
    m_methods = methodsFor(context.upgrades, cluster.status()->identity);
    m_method = onlyFitting(m_methods, *cluster.status()->snapshot);
    m_parameters = proposedParameters(method(), *cluster.status()->snapshot);
    if (!takesVendorFiles() && m_method && needsPackage()) {
        m_page = Page::Package;
    }
    m_pausesAtNoReturn = cluster.status()->identity.environment == Environment::Production;
    compareMethods();
}

UpgradeController::~UpgradeController() { m_work.request_stop(); }

void UpgradeController::setProblem(const Error& error)
{
    m_problem = error;
    m_busy = false;
    Q_EMIT changed();
}

void UpgradeController::setBusy(bool busy)
{
    m_busy = busy;
    if (busy) {
        m_problem.reset();
    }
    Q_EMIT changed();
}

void UpgradeController::dropFrom(Page page)
{
    ++m_generation;
    m_work.request_stop();
    m_work = {};
    m_checks.clear();
    m_overrides.clear();
    m_checked = false;
    m_plan.reset();
    m_admission = {};
    m_accepted.clear();
    m_consent.clear();
    if (page < Page::Plan) {
        m_files.forgetStaging();
    }
}

service::PlanRequest UpgradeController::request() const
{
    service::PlanRequest request = m_preset;
    request.pausesAtNoReturn = m_pausesAtNoReturn && m_preset.rollsBack.isEmpty();
    request.cluster = m_cluster.status()->identity.id;
    request.procedure = m_method.value_or(ProcedureId{});
    if (needsPackage()) {
        request.package = m_package;
    }
    for (const auto& [id, value] : m_parameters) {
        request.parameters[id] = value.trimmed();
    }
    if (chosenNodes() != choosableNodes()) {
        request.nodes = chosenNodes();
    }
    request.window = m_window;
    return request;
}

bool UpgradeController::needsPackage() const
{
    if (m_preset.saved) {
        return m_preset.saved->package.has_value();
    }
    const procedure::Procedure* chosen = method();
    return chosen != nullptr
               ? chosen->needsPackage
               : m_methods.empty()
                     || std::ranges::any_of(m_methods, &procedure::Procedure::needsPackage);
}

bool UpgradeController::takesVendorFiles() const
{
    return quorate::factsOf(m_cluster.status()->identity.platform).takesVendorFiles;
}

std::vector<UpgradeController::Page> UpgradeController::pages() const
{
    std::vector<Page> all = needsPackage() ? std::vector{Page::Package, Page::Plan, Page::Staging}
                                           : std::vector{Page::Plan};
    if (!isSavedPlan()) {
        all.insert(all.begin(), Page::Method);
    }
    return all;
}

std::optional<UpgradeController::Page> UpgradeController::nextPage() const
{
    const std::vector<Page> all = pages();
    const auto found = std::ranges::find(all, m_page);
    return all.end() - found > 1 ? std::optional(*(found + 1)) : std::nullopt;
}

QString UpgradeController::parameter(const procedure::ParameterSpec& spec) const
{
    const auto found = m_parameters.find(spec.id);
    return found == m_parameters.end() ? spec.defaultValue : found->second;
}

void UpgradeController::setParameter(const QString& id, const QString& value)
{
    m_parameters[id] = value;
    dropFrom(Page::Plan);
    Q_EMIT changed();
}

const procedure::Procedure* UpgradeController::method() const
{
    const auto found = std::ranges::find_if(
        m_methods, [this](const procedure::Procedure& each) { return each.id == m_method; });
    return found == m_methods.end() ? nullptr : &*found;
}

void UpgradeController::chooseMethod(const ProcedureId& id)
{
    if (m_method != id) {
        m_method = id;
        m_parameters = proposedParameters(method(), *m_cluster.status()->snapshot);
        if (const product::VersionOffer offer = versionOffer(); !offer.available.isEmpty()) {
            m_parameters[QStringLiteral("version")] =
                offer.latest().isEmpty() ? offer.beyondSeries() : offer.latest();
        }
        m_nodes.reset();
        dropFrom(Page::Plan);
        Q_EMIT changed();
    }
}

void UpgradeController::beginWithMethod(const ProcedureId& id)
{
    if (!m_files.isStaging() && std::ranges::count(m_methods, id, &procedure::Procedure::id) > 0) {
        chooseMethod(id);
        m_nodes.reset(); // they were chosen for an earlier request
        showOptions();
    }
}

void UpgradeController::beginWithFile()
{
    if (method() == nullptr || !method()->needsPackage) {
        m_method = onlyUpgradeWithPackage(m_methods);
        m_parameters.clear();
    }
    m_page = m_method ? Page::Package : firstPage();
    Q_EMIT changed();
}

void UpgradeController::showOptions()
{
    if (!m_files.isStaging() && !isSavedPlan()) {
        dropFrom(Page::Plan);
        m_page = Page::Method;
        m_problem.reset();
        setBusy(false);
    }
}

product::VersionOffer UpgradeController::versionOffer() const
{
    if (m_context.updates != nullptr) {
        for (const auto& offer :
             product::versionOffers(m_context.updates->of(m_cluster.status()->identity.id))) {
            if (offer.component.procedure == m_method) {
                return offer;
            }
        }
    }
    return {};
}

std::vector<NodeId> UpgradeController::choosableNodes() const
{
    return method() != nullptr && m_preset.rollsBack.isEmpty() && !isSavedPlan()
               ? nodesTakingTurns(*method(), m_cluster.status()->assessment)
               : std::vector<NodeId>();
}

std::vector<NodeId> UpgradeController::chosenNodes() const
{
    std::vector<NodeId> nodes = choosableNodes();
    std::erase_if(nodes, [this](const NodeId& node) {
        return m_nodes && std::ranges::count(*m_nodes, node) == 0;
    });
    return nodes;
}

void UpgradeController::chooseNodes(const std::vector<NodeId>& nodes)
{
    if (!choosableNodes().empty()) {
        m_nodes = nodes;
        showOptions();
    }
}

void UpgradeController::preset(const service::PlanRequest& request)
{
    m_preset = request;
    m_methods = m_context.upgrades.procedures(m_cluster.status()->identity.system);
    std::erase_if(m_methods, [&request](const procedure::Procedure& each) {
        return each.id != request.procedure;
    });
    m_method = request.procedure;
    m_parameters = request.parameters;
    m_page = firstPage();
    if (request.saved && request.saved->plannedWindow) {
        m_window.earliestStart = request.saved->window.earliestStart;
    }
    if (!request.saved) {
        compareMethods();
    } else if (request.saved->package) {
        chooseFiles({.paths = service::pathsOf(*request.saved->package)});
    } else {
        makePlan();
    }
}

void UpgradeController::setTicket(const QString& typed)
{
    m_preset.ticket = visibleText(typed.simplified()).left(procedure::kTicketMax).trimmed();
    for (std::optional<procedure::Plan>* plan : {&m_plan, &m_preset.saved}) {
        if (*plan) {
            (*plan)->ticket = m_preset.ticket;
        }
    }
}

void UpgradeController::setPausesAtNoReturn(bool pauses)
{
    m_pausesAtNoReturn = pauses;
    if (m_plan) { // no step changes, so its simulation and the accepted warnings stay valid
        m_plan->pausesAtNoReturn = pauses;
    }
    Q_EMIT changed();
}

void UpgradeController::setWindow(const procedure::Window& window)
{
    m_window = window;
    isSavedPlan() ? applyStart() : dropFrom(Page::Plan);
    Q_EMIT changed();
}

/// No step changes, so the simulation and the accepted warnings stay valid.
void UpgradeController::applyStart()
{
    if (!m_plan || !isSavedPlan()) {
        return;
    }
    const TimePoint now = m_context.clock.now();
    const auto later = procedure::withStart(*m_plan, m_window.earliestStart, now);
    m_startRefusal = later ? Text() : Text::sentences({later.error().message, later.error().cure});
    m_plan = later ? *later : *procedure::withStart(*m_plan, std::nullopt, now);
}

const procedure::Method* UpgradeController::comparisonOf(const ProcedureId& id) const
{
    const auto found = std::ranges::find(m_comparison, id, &procedure::Method::id);
    return found == m_comparison.end() ? nullptr : &*found;
}

/// A comparison that fails is left out. The checks report the same cause with its remedy.
void UpgradeController::compareMethods()
{
    service::PlanRequest asked = request();
    asked.package = m_package;
    asked.window = {};
    deliver(
        m_context.upgrades.compare(asked), this,
        [this, number = ++m_comparisons](const Result<std::vector<procedure::Method>>& methods) {
            if (number == m_comparisons) {
                m_comparison = methods.value_or(std::vector<procedure::Method>());
                Q_EMIT changed();
            }
        });
}

bool UpgradeController::isSettledByStaging(const CheckResult& result)
{
    return result.id == QLatin1String("package-staged-everywhere");
}

bool UpgradeController::checksBlock() const
{
    return std::ranges::any_of(
        service::withExcused(m_checks, m_overrides),
        [](const CheckResult& each) { return each.blocks() && !isSettledByStaging(each); });
}

QString UpgradeController::whatPlanLacks() const
{
    if (!m_plan) {
        return tr("No plan has been created.");
    }
    if (!m_checked) {
        return tr("Run the checks to continue.");
    }
    if (checksBlock()) {
        return tr("Fix the failed checks to continue.");
    }
    if (!m_admission.simulation) {
        return tr("The simulation is still running.");
    }
    if (!m_admission.blockers.empty()) {
        return tr("This plan cannot be run.");
    }
    if (!m_startRefusal.isEmpty()) {
        return m_startRefusal.translated();
    }
    return std::ranges::all_of(warnings(),
                               [this](const auto& warning) { return isAccepted(warning.id); })
               ? QString()
               : tr("Accept each warning to continue.");
}

QString UpgradeController::whyNot() const
{
    if (m_busy || m_files.isStaging()) {
        return tr("Please wait…");
    }
    switch (m_page) {
    case Page::Method: return whatMethodLacks(*this, m_context.clock.now());
    case Page::Package: return m_package ? QString() : tr("Select a package to continue.");
    case Page::Plan: return whatPlanLacks();
    case Page::Staging: break;
    }
    return m_files.isStaged() ? QString() : tr("Stage the package on every node to continue.");
}

void UpgradeController::goOn()
{
    if (!canGoOn()) {
        return;
    }
    m_problem.reset();
    const std::optional<Page> next = nextPage();
    if (!next) {
        startRun();
        return;
    }
    m_page = *next;
    switch (m_page) {
    case Page::Plan: makePlan(); break;
    case Page::Staging: enterStaging(); break;
    default: break;
    }
    Q_EMIT changed();
}

void UpgradeController::goBack()
{
    if (m_page == firstPage() || m_files.isStaging()) {
        return;
    }
    m_problem.reset();
    m_busy = false;
    if (m_page == Page::Plan) {
        dropFrom(Page::Plan);
    }
    const std::vector<Page> all = pages();
    m_page = *(std::ranges::find(all, m_page) - 1);
    Q_EMIT changed();
}

void UpgradeController::runChecks()
{
    setBusy(true);
    const int generation = m_generation;
    deliver(m_context.upgrades.check(request()), this,
            [this, generation](Result<std::vector<CheckResult>> results) {
                if (generation != m_generation) {
                    return;
                }
                if (!results) {
                    setProblem(results.error());
                    return;
                }
                m_checks = *std::move(results);
                m_checked = true;
                admit();
            });
}

void UpgradeController::overrideCheck(const QString& id, bool isOverridden)
{
    m_overrides.removeAll(id);
    if (isOverridden) {
        m_overrides.append(id);
    }
    m_problem.reset();
    admit();
}

void UpgradeController::makePlan()
{
    dropFrom(Page::Plan);
    setBusy(true);
    const int generation = m_generation;
    deliver(m_context.upgrades.plan(request()), this,
            [this, generation](Result<procedure::Plan> plan) {
                if (generation != m_generation) {
                    return;
                }
                if (!plan) {
                    setProblem(plan.error());
                    return;
                }
                m_plan = *std::move(plan);
                applyStart();
                runChecks(); // not earlier: they would find the package manager busy with the index
            });
}

void UpgradeController::admit()
{
    const int generation = ++m_generation;
    std::vector<CheckResult> checks = service::withExcused(m_checks, m_overrides);
    std::erase_if(
        checks, [](const CheckResult& each) { return each.blocks() && isSettledByStaging(each); });
    m_admission = service::admissionOf(*m_plan, checks); // shown while the simulation runs
    setBusy(false);
    if (checksBlock()) {
        return;
    }
    deliver(m_context.upgrades.admit(*m_plan, std::move(checks), m_work.get_token()), this,
            [this, generation](Result<service::Admission> admission) {
                if (generation != m_generation) {
                    return;
                }
                if (!admission) {
                    setProblem(admission.error());
                    return;
                }
                m_admission = *std::move(admission);
                m_admission.blockers.empty() ? setBusy(false)
                                             : setProblem(m_admission.blockers.front());
            });
}

std::vector<service::Consent> UpgradeController::warnings() const
{
    std::vector<service::Consent> list = m_admission.consents;
    std::erase_if(list, [this](const service::Consent& each) {
        return each.kind == service::Consent::Kind::Outage
               || (each.id == kUsersCutOff && m_plan && disconnectsUsers(*m_plan));
    });
    return list;
}

void UpgradeController::accept(const QString& warningId, bool accepted)
{
    if (accepted) {
        m_accepted.insert(warningId);
    } else {
        m_accepted.erase(warningId);
    }
    Q_EMIT changed();
}

QString UpgradeController::consentWord() const
{
    return m_plan
                   && (disconnectsUsers(*m_plan)
                       || service::countsAsProduction(m_cluster.status()->identity.environment))
               ? m_plan->cluster.name
               : QString();
}

void UpgradeController::typeConsent(const QString& text)
{
    m_consent = text;
    Q_EMIT changed();
}

bool UpgradeController::hasConsent() const
{
    return consentWord().isEmpty() || m_consent.trimmed() == consentWord().trimmed();
}

void UpgradeController::startRun()
{
    service::StartRequest start;
    start.plan = *m_plan;
    start.acceptedWarnings.assign(m_accepted.begin(), m_accepted.end());
    start.overrides = m_overrides;
    start.shownChecks = m_checks;
    start.consented = hasConsent();
    if (disconnectsUsers(*m_plan) && start.consented) {
        start.acceptedWarnings.emplace_back(kUsersCutOff);
    }
    start.startedBy = m_context.userName;
    setBusy(true);
    deliver(m_context.runs.start(std::move(start)), this, [this](Result<RunId> id) {
        if (!id) {
            setProblem(id.error());
            return;
        }
        setBusy(false);
        Q_EMIT started(*id);
    });
}

void UpgradeController::choosePackage(const QString& path) { chooseFiles({.paths = {path}}); }

void UpgradeController::forgetPackage()
{
    dropFrom(Page::Package);
    m_package.reset();
    setBusy(false);
}

void UpgradeController::chooseFiles(const service::PackageRequest& files)
{
    dropFrom(Page::Package);
    m_package.reset();
    service::PackageRequest asked = files;
    if (m_preset.saved && m_preset.saved->package) {
        service::relocate(*m_preset.saved->package, files.paths);
        asked.planned = m_preset.saved->package;
    }
    m_busy = true;
    m_problem.reset();
    m_files.read(asked, m_cluster.status()->identity.id, m_work.get_token());
    Q_EMIT changed();
}

void UpgradeController::takePackage(const Package& package)
{
    if (const auto judged =
            procedure::judgePackage(m_methods, *m_cluster.status()->snapshot, package);
        !judged && !isSavedPlan()) { // that is judged as a whole
        setProblem(judged.error());
        return;
    }
    m_package = package;
    compareMethods();
    setBusy(false);
}

void UpgradeController::beginWith(const QString& path, const QStringList& more)
{
    if (m_files.isStaging() || (isSavedPlan() && !needsPackage())
        || (takesVendorFiles()
            && std::ranges::none_of(m_methods, &procedure::Procedure::needsPackage))) {
        return;
    }
    beginWithFile();
    chooseFiles({.paths = QStringList(path) + more});
}

void UpgradeController::enterStaging()
{
    if (m_plan && std::ranges::all_of(m_plan->order, [this](const NodeId& node) {
            return holdsPackage(*this, node);
        })) {
        m_files.markStaged();
    }
    if (m_cluster.status()->practice) {
        startStaging();
    }
}

void UpgradeController::startStaging()
{
    if (m_files.isStaging() || m_files.isStaged() || !m_plan || !m_package) {
        return;
    }
    m_problem.reset();
    m_files.stage(*m_package, *m_plan);
    Q_EMIT changed();
}

} // namespace quorate::ui
