// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/ConnectController.h"

#include "core/domain/PlatformFacts.h"
#include "core/service/cluster/HostForm.h"
#include "ui/common/Format.h"
#include "ui/connect/HostLines.h"

#include <algorithm>

namespace quorate::ui {
ConnectController::ConnectController(const UiContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
{
    m_request.acceptedBy = context.userName;
}

void ConnectController::setState(State state, std::optional<Error> problem)
{
    m_state = state;
    m_problem = std::move(problem);
    Q_EMIT changed();
}

/// Clears the state of the previous attempt.
void ConnectController::begin()
{
    m_access = nullptr;
    m_origin = Origin::Source;
    m_outcome = {};
    m_warnings.clear();
    m_request = {};
    m_request.acceptedBy = m_context.userName;
}

void ConnectController::useFile(const QString& path)
{
    auto file = ClusterFile::read(path);
    if (!file && useAccessData(path)) {
        return;
    }
    if (!file) {
        setState(State::Source, file.error());
        return;
    }
    begin();
    m_request.file = *std::move(file);
    tryConnect();
}

QString ConnectController::clusterName() const
{
    const auto* known =
        m_outcome.cluster ? m_context.clusters.service(*m_outcome.cluster) : nullptr;
    return known != nullptr ? known->status()->identity.name : m_request.file.name;
}

void ConnectController::useKnown(const ClusterFile& file, const QString& user,
                                 const std::optional<ClusterId>& id)
{
    begin();
    m_request.file = file;
    m_request.user = user;
    m_request.known = id;
    tryConnect();
}

bool ConnectController::isChange() const
{
    return m_state == State::Trust && m_problem
           && m_problem->code == QLatin1String("certificate-changed");
}

bool ConnectController::isOfFile() const
{
    return m_state == State::Trust && m_problem
           && m_problem->code == QLatin1String("trust-widened");
}

bool ConnectController::canAddAuthority() const
{
    return m_state == State::Trust && !isChange() && !isOfFile();
}
/// Returns false if no platform recognises the file. The caller then reports it as an invalid
/// cluster file.
bool ConnectController::useAccessData(const QString& path)
{
    for (const platform::Registration& each : platform::accessRegistrations()) {
        auto entries = each.entriesOf != nullptr ? each.entriesOf(path) : std::nullopt;
        if (!entries) {
            continue;
        }
        if (!*entries) {
            setState(State::Source, entries->error());
            return true;
        }
        begin();
        m_access = &each;
        m_accessFile = path;
        m_entries = **std::move(entries);
        addKnownNamespaces();
        setState(State::Context);
        return true;
    }
    return false;
}

/// When reconnecting, show the lease namespace that is actually in use.
void ConnectController::addKnownNamespaces()
{
    for (const ClusterId& id : m_context.clusters.clusters()) {
        const auto status = m_context.clusters.service(id)->status();
        for (platform::Entry& entry : m_entries) {
            if (entry.name == status->identity.name && !status->leaseNamespace.isEmpty()) {
                entry.leaseNamespace = status->leaseNamespace;
            }
        }
    }
}

void ConnectController::useContext(const QString& name, const QString& leaseNamespace,
                                   platform::Given given)
{
    if (m_state != State::Context) {
        return;
    }
    const auto chosen = std::ranges::find(m_entries, name, &platform::Entry::name);
    const bool asShown = chosen != m_entries.end() && chosen->leaseNamespace == leaseNamespace;
    m_request.leaseNamespace = asShown ? QString() : leaseNamespace;
    if (!m_request.leaseNamespace.isEmpty()) {
        if (auto checked = m_access->checkLeaseNamespace(leaseNamespace); !checked) {
            setState(State::Context, checked.error());
            return;
        }
    }
    m_entry = name;
    m_given = std::move(given);
    openEntry();
}

void ConnectController::allowProgram()
{
    if (m_state != State::Program) {
        return;
    }
    for (auto it = m_question->approval.cbegin(); it != m_question->approval.cend(); ++it) {
        m_given[it.key()] += it.value();
    }
    openEntry();
}

void ConnectController::openEntry()
{
    auto opened = m_access->open(m_accessFile, m_entry, m_given);
    if (!opened) {
        setState(State::Context, opened.error());
        return;
    }
    m_question = std::move(opened->question);
    if (m_question) {
        setState(State::Program);
        return;
    }
    m_warnings = opened->warnings;
    m_request.file = std::move(opened->file);
    m_request.user = opened->user;
    m_request.password = std::move(opened->password);
    m_request.etcd = std::move(opened->etcd);
    tryConnect();
}

void ConnectController::useAddress(const QString& address)
{
    auto file = ClusterFile::ofAddress(address);
    if (!file) {
        setState(State::Source, file.error());
        return;
    }
    begin();
    m_request.file = *std::move(file);
    tryConnect();
}

void ConnectController::discover(const service::HostList& list)
{
    begin();
    m_surveyed = list;
    m_request.file.name = nodeOfHost(list.hosts.first()).value_or(ClusterFileNode()).name;
    setState(State::Working);
    deliver(service::discoverHost(*m_context.systems, list, this), this,
            std::bind_front(&ConnectController::showSurvey, this));
}

void ConnectController::showSurvey(const Result<service::HostSurvey>& survey)
{
    m_survey = survey.value_or(service::HostSurvey());
    m_form = State::Hosts;
    m_warnings = survey ? survey->remarks() : TextList();
    if (!survey) {
        setState(State::Source, survey.error());
    } else if (!survey->found.empty()) {
        setState(State::Found);
    } else if (!survey->services.empty()) {
        m_form = State::Service;
        showTests();
    } else {
        m_warnings.append(Text::tr("Try another member, or choose the product yourself."));
        setState(State::Source);
    }
}

void ConnectController::reviewUnchecked()
{
    begin();
    m_origin = Origin::Survey;
    m_request.file.system.id = m_survey.unaccepted().value(0);
    tryConnect();
}

bool ConnectController::offerOtherSystems()
{
    const auto isConnected = [this](const service::FoundSystem& found) {
        return found.definition->id == m_request.file.system.id;
    };
    if (std::erase_if(m_survey.found, isConnected) == 0 || m_survey.found.empty()) {
        return false;
    }
    begin();
    setState(State::Found);
    return true;
}

void ConnectController::edit(service::ClusterService& cluster)
{
    m_edited = cluster.status()->identity.id;
    m_request.file = cluster.clusterFile();
    m_tests = service::hostReports(cluster);
    setState(State::Hosts);
}

void ConnectController::chooseHosts()
{
    m_form = State::Hosts;
    m_warnings.clear();
    showTests();
}

void ConnectController::showTests(std::vector<service::HostReport> tests)
{
    ++m_testRound;
    m_tests = std::move(tests);
    setState(m_form);
}

void ConnectController::testHosts(const QString& system, const service::HostList& list)
{
    beginHosts(Origin::Test, system, list);
}

void ConnectController::useHosts(const QString& system, const service::HostList& list)
{
    beginHosts(Origin::Hosts, system, list);
}

void ConnectController::beginHosts(Origin origin, const QString& system,
                                   const service::HostList& list)
{
    auto file =
        m_context.systems->find(system).and_then([&list](const systems::DefinitionPtr& found) {
            return service::checkedCluster(*found, list);
        });
    if (!file) {
        setState(m_form, file.error());
        return;
    }
    // What was accepted and typed for a test also holds for connecting the same hosts.
    const service::ConnectRequest before = m_request;
    begin();
    if (before.file == *file && (list.apiUser.isEmpty() || list.apiUser == before.user)) {
        m_request = before;
    }
    m_request.user = list.apiUser.isEmpty() ? m_request.user : list.apiUser;
    m_request.secrets = list.secrets;
    m_request.known = m_edited;
    m_origin = origin;
    m_request.file = *std::move(file);
    tryConnect();
}

ConnectController::State ConnectController::stateAfterFailure() const
{
    if (m_origin == Origin::Hosts || m_origin == Origin::Test) {
        return m_form;
    }
    return m_request.known && factsOf(m_request.file.platform).usesSsh ? State::Failed
                                                                       : State::Source;
}

/// Returns true if the system's commands may run. Otherwise the new state says why not.
bool ConnectController::checkDefinition()
{
    const auto found = m_context.systems->find(m_request.file.system.id);
    if (!found) {
        setState(stateAfterFailure(), found.error());
        return false;
    }
    m_definition = *found;
    if (!m_context.systems->isAccepted(*m_definition)) {
        setState(State::Commands);
        return false;
    }
    return true;
}

void ConnectController::acceptDefinition()
{
    if (m_state != State::Commands) {
        return;
    }
    if (const auto accepted = m_context.systems->accept(*m_definition); !accepted) {
        setState(State::Commands, accepted.error());
        return;
    }
    tryConnect();
}

void ConnectController::retry()
{
    if (m_state == State::Failed) {
        tryConnect();
    }
}

void ConnectController::startTests()
{
    if (!m_definition->https) {
        auto opened =
            m_context.systems->open(m_definition, m_request.file, m_request.secrets, m_edited);
        opened ? pollHosts(*std::move(opened)) : setState(m_form, opened.error());
        return;
    }
    setState(State::Working);
    deliver(m_context.systems->openWithTrust(m_definition, m_request, this), this,
            [this](const Result<service::Tryout>& tryout) {
                if (tryout && tryout->platform) {
                    pollHosts(tryout->platform);
                } else {
                    onOutcome(tryout.map([](const service::Tryout& of) { return of.outcome; }));
                }
            });
}

void ConnectController::pollHosts(std::shared_ptr<platform::Platform> opened)
{
    const int round = ++m_testRound;
    m_tested = std::move(opened);
    m_tests.clear();
    for (const ClusterFileNode& node : m_request.file.nodes) {
        const size_t index = m_tests.size();
        m_tests.push_back({node.id});
        deliver(service::examineHost(m_tested, node.id, this), this,
                [this, round, index](const Result<service::HostReport>& report) {
                    if (report && round == m_testRound) {
                        m_tests[index] = *report;
                        Q_EMIT changed();
                    }
                });
    }
    setState(m_form);
}

void ConnectController::tryConnect()
{
    const bool needsDefinition =
        m_origin == Origin::Survey || factsOf(m_request.file.platform).hasDefinitions;
    if (m_context.systems != nullptr && needsDefinition && !checkDefinition()) {
        return;
    }
    if (m_origin == Origin::Survey) {
        discover(m_surveyed);
        return;
    }
    if (m_origin == Origin::Test) {
        startTests();
        return;
    }
    setState(State::Working);
    service::ConnectRequest request = m_request;
    deliver(m_context.clusters.connectCluster(std::move(request)), this,
            [this](Result<service::ConnectOutcome> outcome) { onOutcome(std::move(outcome)); });
}

void ConnectController::onOutcome(Result<service::ConnectOutcome> outcome)
{
    if (!outcome) {
        setState(stateAfterFailure(), outcome.error());
        return;
    }
    m_outcome = *std::move(outcome);
    if (m_outcome.need == service::ConnectOutcome::Need::Password && m_origin != Origin::Source) {
        m_request.password.reset(); // a refused password is not sent again
    }
    // A keychain that fails is not about the hosts.
    if (m_outcome.reason && m_outcome.cluster && factsOf(m_request.file.platform).usesSsh) {
        m_warnings = {Text::sentences({m_outcome.reason->kind == ErrorKind::Storage
                                           ? Text()
                                           : Text::tr("Some hosts did not respond"),
                                       m_outcome.reason->message, m_outcome.reason->cure})};
    }
    switch (m_outcome.need) {
    case service::ConnectOutcome::Need::Trust: setState(State::Trust, m_outcome.reason); return;
    case service::ConnectOutcome::Need::Password:
        // Access data includes the credentials, so ask for other access data, not a password.
        setState(platform::accessOf(m_request.file.platform).open != nullptr ? State::Source
                                                                             : State::Password,
                 m_outcome.reason);
        return;
    case service::ConnectOutcome::Need::Nothing: break;
    }
    if (!m_outcome.cluster) {
        setState(State::Source,
                 makeError(ErrorKind::Internal, QStringLiteral("no-cluster"),
                           Text::tr("The connection succeeded, but no cluster was found")));
        return;
    }
    ++m_testRound;
    m_tests = m_outcome.hosts;
    const bool hasProblems = std::ranges::any_of(m_tests, hasHostProblems);
    if (m_definition && (hasProblems || (isEditing() && m_outcome.reason))) {
        setState(State::Problems);
    } else {
        acceptProblems();
    }
}

void ConnectController::acceptProblems()
{
    const auto* cluster = m_context.clusters.service(*m_outcome.cluster);
    if (cluster != nullptr && cluster->status()->identity.environment == Environment::Untagged) {
        setState(State::Environment);
        return;
    }
    end();
}

void ConnectController::end()
{
    setState(State::Connected);
    Q_EMIT connected(ClusterId(*m_outcome.cluster)); // a receiver may start another attempt
}

void ConnectController::giveEnvironment(std::optional<Environment> environment)
{
    if (m_state != State::Environment) {
        return;
    }
    auto* cluster = m_context.clusters.service(*m_outcome.cluster);
    if (environment && cluster != nullptr) {
        if (const auto kept = cluster->setEnvironment(*environment); !kept) {
            setState(State::Environment, kept.error());
            return;
        }
    }
    end();
}

void ConnectController::acceptCertificates()
{
    if (m_state != State::Trust) {
        return;
    }
    for (const auto& certificate : m_outcome.certificates) {
        m_request.acceptFingerprints.push_back(certificate.sha256);
    }
    tryConnect();
}

void ConnectController::addAuthority(const QString& path)
{
    if (!canAddAuthority()) {
        return;
    }
    const auto pem = service::authoritiesIn(path);
    if (!pem) {
        setState(State::Trust, pem.error());
        return;
    }
    QByteArray& trusted = m_request.file.caPem;
    trusted = trusted.isEmpty() ? *pem : trusted + '\n' + *pem;
    tryConnect();
}
void ConnectController::givePassword(const QString& user, Secret password, bool remember)
{
    if (m_state != State::Password) {
        return;
    }
    m_request.user = user;
    m_request.password = std::make_shared<Secret>(std::move(password));
    m_request.remember = remember;
    tryConnect();
}

bool ConnectController::canGoBack() const
{
    const bool isBusyOrDone = m_state == State::Working || m_state == State::Environment
                              || m_state == State::Connected || m_state == State::Problems;
    return m_state != (isEditing() ? State::Hosts : State::Source) && !isBusyOrDone
           && stateAfterFailure() != State::Failed;
}

void ConnectController::goBack()
{
    if (m_state != m_form && stateAfterFailure() == m_form) {
        m_warnings.clear();
        showTests();
    } else {
        backToSource();
    }
}

void ConnectController::backToSource()
{
    m_request.acceptFingerprints.clear();
    m_request.password.reset();
    m_request.etcd.reset();
    setState(State::Source);
}

} // namespace quorate::ui
