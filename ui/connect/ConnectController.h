// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Registration.h"
#include "core/service/cluster/HostSurvey.h"
#include "ui/context/UiContext.h"

#include <QObject>
#include <QStringList>

namespace quorate::ui {

/// The steps of connecting, without widgets: source → (context → (program), for access data) →
/// (trust) → (password) → (environment) → connected. Nothing is stored before the last two. Each
/// response from the registry leads to exactly one state. Over SSH, the steps are (found) → hosts →
/// (commands) → (trust) → (password) → (problems) → (environment) → connected.
class ConnectController final : public QObject {
    Q_OBJECT

public:
    enum class State {
        Source,
        Working,
        Context,
        Program,
        Trust,
        Password,
        Environment,
        Connected,
        Found,   ///< the systems on one host, and the members that it reports
        Service, ///< takes the place of Hosts for one of the services on that host
        Hosts,
        Problems, ///< connected, but `tests` has something to read first
        Commands, ///< a system definition must be accepted before anything runs
        Failed    ///< a known cluster could not be reconnected over SSH
    };

    ConnectController(const UiContext& context, QObject* parent);
    [[nodiscard]] State state() const { return m_state; }
    /// In state Trust: the certificates for the user to review; parallel to `hostPorts`.
    [[nodiscard]] const std::vector<net::CertificateInfo>& certificates() const
    {
        return m_outcome.certificates;
    }
    [[nodiscard]] const std::vector<Text>& hostPorts() const { return m_outcome.hostPorts; }
    /// In state Trust: whether a certificate replaces a previously trusted one.
    [[nodiscard]] bool isChange() const;
    /// In state Trust: whether the certificates come from a file for an already known cluster.
    [[nodiscard]] bool isOfFile() const;
    /// In state Trust: whether a CA can be added instead of accepting each certificate.
    [[nodiscard]] bool canAddAuthority() const;
    /// Why the last step failed; nullopt if there is nothing to report.
    [[nodiscard]] const std::optional<Error>& problem() const { return m_problem; }
    [[nodiscard]] QString clusterName() const;
    /// In states Context and Program: the platform that opened the access data file.
    [[nodiscard]] const platform::Registration& access() const { return *m_access; }
    /// That file's entries, default first. Entries of known clusters include their lease namespace.
    [[nodiscard]] const std::vector<platform::Entry>& contexts() const { return m_entries; }
    /// In state Program: what the file needs permission to do on this computer.
    [[nodiscard]] const platform::Question& question() const { return *m_question; }
    /// Warnings about the file, as full sentences.
    [[nodiscard]] const TextList& warnings() const { return m_warnings; }
    [[nodiscard]] QString user() const { return m_request.user; }
    /// In state Commands: the definition to review.
    [[nodiscard]] const systems::Definition& definition() const { return *m_definition; }
    [[nodiscard]] const std::vector<service::HostReport>& tests() const { return m_tests; }
    [[nodiscard]] const service::HostSurvey& survey() const { return m_survey; }
    [[nodiscard]] bool isEditing() const { return m_edited.has_value(); }
    [[nodiscard]] bool canGoBack() const;

    /// Opens a cluster file or an access data file.
    void useFile(const QString& path);
    /// Reconnects a known cluster, so the user can review what has changed.
    void useKnown(const ClusterFile& file, const QString& user,
                  const std::optional<ClusterId>& id = std::nullopt);
    /// In state Context: selects one of `contexts`. The lease namespace is unchanged if
    /// `leaseNamespace` is empty or equals the one shown.
    void useContext(const QString& name, const QString& leaseNamespace = {},
                    platform::Given given = {});
    void allowProgram();                     ///< in state Program: approves `question`
    void useAddress(const QString& address); ///< "host", "host:9443", "https://host:9443"
    void acceptCertificates();               ///< the ones shown; sent on as fingerprints
    void addAuthority(const QString& path);  ///< trusts the CA in this PEM file, and tries again
    void givePassword(const QString& user, Secret password, bool remember);
    /// In state Environment: sets what the cluster is for. Nullopt defers the choice; until then
    /// the cluster counts as production.
    void giveEnvironment(std::optional<Environment> environment);
    void backToSource();
    void goBack();
    /// Looks for systems on the list's only host, and contacts no other.
    void discover(const service::HostList& list);
    void showSurvey(const Result<service::HostSurvey>& survey); ///< the result of `discover`
    /// Enters state Hosts. From then on, `useHosts` changes this cluster.
    void edit(service::ClusterService& cluster);
    void acceptProblems(); ///< in state Problems
    /// After connecting: returns to the other systems that the host runs, if there are any.
    [[nodiscard]] bool offerOtherSystems();
    void reviewUnchecked(); ///< shows a definition that `discover` could not use, then repeats it
    void chooseHosts();     ///< enters state Hosts, and discards the last test
    void showTests(std::vector<service::HostReport> tests = {}); ///< in state Hosts or Service
    /// Polls each host once and returns to that state. Nothing is stored.
    void testHosts(const QString& system, const service::HostList& list);
    void useHosts(const QString& system, const service::HostList& list);
    void acceptDefinition(); ///< in state Commands: accepts what was shown, and continues
    void retry();            ///< in state Failed

Q_SIGNALS:
    void changed();
    void connected(const quorate::ClusterId& id);

private:
    enum class Origin { Source, Hosts, Test, Survey };

    void setState(State state, std::optional<Error> problem = std::nullopt);
    [[nodiscard]] bool useAccessData(const QString& path);
    void begin();
    void addKnownNamespaces();
    void openEntry();
    void beginHosts(Origin origin, const QString& system, const service::HostList& list);
    [[nodiscard]] bool checkDefinition();
    void startTests();
    void pollHosts(std::shared_ptr<platform::Platform> opened);
    [[nodiscard]] State stateAfterFailure() const;
    void tryConnect();
    void onOutcome(Result<service::ConnectOutcome> outcome);
    void end();

    const UiContext& m_context;
    State m_state = State::Source;
    service::ConnectRequest m_request;
    service::ConnectOutcome m_outcome;
    const platform::Registration* m_access = nullptr; ///< null: a cluster file or an address
    QString m_accessFile;
    std::vector<platform::Entry> m_entries;
    QString m_entry;         ///< the chosen one
    platform::Given m_given; ///< extra input for the entry, and what the user allowed
    std::optional<platform::Question> m_question;
    TextList m_warnings;
    std::optional<Error> m_problem;
    Origin m_origin = Origin::Source;
    systems::DefinitionPtr m_definition;
    std::shared_ptr<platform::Platform> m_tested;
    std::vector<service::HostReport> m_tests;
    service::HostList m_surveyed;
    service::HostSurvey m_survey;
    State m_form = State::Hosts; ///< where the hosts are entered
    std::optional<ClusterId> m_edited;
    int m_testRound = 0; ///< used to drop the answers of an earlier test
};

} // namespace quorate::ui
