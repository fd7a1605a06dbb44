// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/ConnectController.h"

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

void ConnectController::tryConnect()
{
    setState(State::Working);
    service::ConnectRequest request = m_request;
    deliver(m_context.clusters.connectCluster(std::move(request)), this,
            [this](Result<service::ConnectOutcome> outcome) { onOutcome(std::move(outcome)); });
}

void ConnectController::onOutcome(Result<service::ConnectOutcome> outcome)
{
    if (!outcome) {
        setState(State::Source, outcome.error());
        return;
    }
    m_outcome = *std::move(outcome);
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
        setState(State::Source, makeError(ErrorKind::Internal, QStringLiteral("no-cluster"),
                                          tr("Connected, but no cluster was found there")));
        return;
    }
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
    Q_EMIT connected(*m_outcome.cluster);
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

void ConnectController::backToSource()
{
    m_request.acceptFingerprints.clear();
    m_request.password.reset();
    m_request.etcd.reset();
    setState(State::Source);
}

} // namespace quorate::ui
