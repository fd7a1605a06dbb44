// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/ConnectDialog.h"

#include "core/service/cluster/Environments.h"
#include "ui/common/TypedPath.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/connect/AccessPage.h"
#include "ui/connect/CommandsPage.h"
#include "ui/connect/FingerprintPage.h"
#include "ui/connect/FoundPage.h"
#include "ui/connect/HostLines.h"
#include "ui/connect/HostsPage.h"
#include "ui/connect/SourcePage.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QFormLayout>
#include <QLineEdit>
#include <QMimeData>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QScreen>
#include <QVBoxLayout>

namespace quorate::ui {

using State = ConnectController::State;

namespace {

constexpr int kContextPage = 4; ///< page index, in the order the constructor adds pages
constexpr int kProgramPage = 5;
constexpr int kEnvironmentPage = 6;
constexpr int kHostsPage = 7;
constexpr int kCommandsPage = 8;
constexpr int kEmptyPage = 9;

} // namespace

ConnectDialog::ConnectDialog(const UiContext& context, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("connectDialog"));
    setWindowTitle(tr("Connect to a cluster"));
    setAttribute(Qt::WA_DeleteOnClose);
    setAcceptDrops(true);
    const Theme& theme = context.theme;
    resize(QSize(theme.px(600), theme.px(500)).boundedTo(screen()->availableSize()));
    m_controller = new ConnectController(context, this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    m_title = new TextLabel(theme, TextStyle::SentenceStrong, {}, this);
    m_title->setWordWrap(true);
    column->addWidget(m_title);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("connectNotice"));
    column->addWidget(m_notice);
    m_pages = new PageStack(this);
    m_start = new SourcePage(context, m_pages);
    m_pages->addWidget(m_start);
    m_pages->addWidget(makeWorkingPage());
    m_trust = new FingerprintPage(context, *m_controller, m_pages);
    m_pages->addWidget(m_trust);
    m_pages->addWidget(makePasswordPage());
    m_access = new AccessPage(context, m_pages);
    m_pages->addWidget(m_access);
    m_pages->addWidget(makeProgramPage());
    m_pages->addWidget(makeEnvironmentPage());
    m_hosts = new HostsPage(context, m_pages);
    m_pages->addWidget(m_hosts);
    m_commands = new CommandsPage(theme, m_pages);
    m_pages->addWidget(m_commands);
    m_pages->addWidget(new QWidget(m_pages));
    m_found = new FoundPage(theme, m_pages);
    m_pages->addWidget(m_found);
    m_pages->addWidget(makeProblemsPage());
    column->addWidget(new PageScroll(m_pages, this), 1);

    column->addLayout(makeButtons());

    connect(m_start, &SourcePage::changed, this, &ConnectDialog::refresh);
    connect(m_start, &SourcePage::productWanted, this, &ConnectDialog::chooseProduct);
    connect(m_found, &FoundPage::changed, this, &ConnectDialog::refresh);
    connect(m_back, &QPushButton::clicked, m_controller, &ConnectController::goBack);
    connect(m_test, &QPushButton::clicked, this,
            [this] { m_controller->testHosts(m_hosts->system(), m_hosts->hostList()); });
    connect(m_hosts, &HostsPage::changed, m_controller, &ConnectController::chooseHosts);
    connect(m_cancel, &QPushButton::clicked, this, &ConnectDialog::cancel);
    connect(m_next, &QPushButton::clicked, this, &ConnectDialog::goOn);
    connect(m_trust, &FingerprintPage::changed, this, &ConnectDialog::refresh);
    connect(m_commands, &CommandsPage::changed, this, &ConnectDialog::refresh);
    connect(m_access, &AccessPage::changed, this, &ConnectDialog::refresh);
    connect(m_access, &AccessPage::activated, this, &ConnectDialog::goOn);
    connect(m_controller, &ConnectController::changed, this, &ConnectDialog::refresh);
    connect(m_controller, &ConnectController::connected, this, [this](const ClusterId& id) {
        Q_EMIT connected(id);
        m_connected = m_controller->clusterName();
        if (!m_controller->offerOtherSystems()) {
            accept();
        }
    });
    refresh();
    m_start->setFocus();
}

QLayout* ConnectDialog::makeButtons()
{
    auto* buttons = new QHBoxLayout;
    m_back = new QPushButton(tr("Back"), this);
    m_back->setObjectName(QStringLiteral("backButton"));
    m_cancel = new QPushButton(this);
    m_cancel->setObjectName(QStringLiteral("cancelButton"));
    m_test = new QPushButton(tr("Test hosts"), this);
    m_test->setObjectName(QStringLiteral("testHostsButton"));
    m_test->setAutoDefault(false);
    m_next = new QPushButton(this);
    m_next->setObjectName(QStringLiteral("nextButton"));
    m_next->setDefault(true);
    m_next->setProperty("kind", QStringLiteral("primary"));
    buttons->addWidget(m_back);
    buttons->addStretch(1);
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_test);
    buttons->addWidget(m_next);
    return buttons;
}

QWidget* ConnectDialog::makeProblemsPage()
{
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_problems = new KeyValueList(m_context.theme, page);
    m_problems->setObjectName(QStringLiteral("hostProblems"));
    auto* hint = new TextLabel(
        m_context.theme, TextStyle::Body,
        tr("To correct a host or a setting, choose Cluster > Edit connection."), page, Tone::Muted);
    hint->setWordWrap(true);
    column->addWidget(m_problems);
    column->addWidget(hint);
    column->addStretch(1);
    return page;
}

QWidget* ConnectDialog::makeWorkingPage()
{
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    auto* bar = new QProgressBar(page);
    bar->setRange(0, 0);
    bar->setTextVisible(false);
    bar->setAccessibleName(tr("Connecting to the nodes"));
    column->addWidget(bar);
    column->addStretch(1);
    connect(&m_context.clusters, &service::ClusterRegistry::waiting, this,
            [this](const Text& what) {
                if (m_controller->state() == State::Working) {
                    m_notice->setNotice(Glyph::None, Tone::Muted, what.translated());
                }
            });
    return page;
}

QWidget* ConnectDialog::makePasswordPage()
{
    auto* page = new QWidget(this);
    auto* form = new QFormLayout(page);
    form->setContentsMargins(0, 0, 0, 0);
    m_user = new QLineEdit(page);
    m_user->setObjectName(QStringLiteral("userEdit"));
    m_password = new QLineEdit(page);
    m_password->setObjectName(QStringLiteral("passwordEdit"));
    m_password->setEchoMode(QLineEdit::Password);
    m_remember = new QCheckBox(tr("Save the password in the system keychain"), page);
    m_remember->setObjectName(QStringLiteral("rememberCheck"));
    m_remember->setChecked(true);
    form->addRow(tr("User"), m_user);
    form->addRow(tr("Password"), m_password);
    form->addRow(QString(), m_remember);
    connect(m_user, &QLineEdit::textChanged, this, &ConnectDialog::refresh);
    connect(m_password, &QLineEdit::textChanged, this, &ConnectDialog::refresh);
    return page;
}

QWidget* ConnectDialog::makeProgramPage()
{
    const Theme& theme = m_context.theme;
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_program = new TextLabel(theme, TextStyle::Fixed, {}, page);
    m_program->setObjectName(QStringLiteral("programLabel"));
    m_program->setAccessibleName(tr("Program"));
    m_program->setWordWrap(true);
    m_program->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_programHint = new TextLabel(theme, TextStyle::Body, {}, page, Tone::Muted);
    m_programHint->setWordWrap(true);
    column->addWidget(m_program);
    column->addWidget(m_programHint);
    column->addStretch(1);
    return page;
}

QWidget* ConnectDialog::makeEnvironmentPage()
{
    const Theme& theme = m_context.theme;
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_environment = new QButtonGroup(page);
    for (const Environment environment : service::environmentChoices()) {
        auto* button = new QRadioButton(service::displayName(environment).translated(), page);
        button->setObjectName(QStringLiteral("connect-%1").arg(toString(environment)));
        m_environment->addButton(button, static_cast<int>(environment));
        column->addWidget(button);
    }
    auto* hint =
        new TextLabel(theme, TextStyle::Body,
                      tr("In production, you must type a node's name to restart it or shut it down "
                         "outside an upgrade. Until you choose, the cluster is treated as "
                         "production. You can change this later in the Cluster menu."),
                      page, Tone::Muted);
    hint->setWordWrap(true);
    column->addWidget(hint);
    column->addStretch(1);
    connect(m_environment, &QButtonGroup::idToggled, this, &ConnectDialog::refresh);
    return page;
}

/// At the Environment step the cluster is already connected, so cancelling only skips the question.
void ConnectDialog::cancel()
{
    if (m_controller->state() == State::Environment) {
        m_controller->giveEnvironment(std::nullopt);
    } else {
        reject();
    }
}

void ConnectDialog::setClusterFile(const QString& path)
{
    m_start->source().setText(path);
    m_controller->useFile(path);
}

void ConnectDialog::setKnown(const ClusterFile& file, const QString& user,
                             const std::optional<ClusterId>& id)
{
    m_controller->useKnown(file, user, id);
}

void ConnectDialog::edit(service::ClusterService& cluster)
{
    const ClusterFile file = cluster.clusterFile();
    service::HostList list = service::hostListOf(file);
    list.apiUser = cluster.status()->user;
    setWindowTitle(tr("Edit connection"));
    m_hosts->fill(file.system.id, list);
    m_controller->edit(cluster);
}

void ConnectDialog::chooseProduct()
{
    if (m_hosts->hostList().hosts.isEmpty()) {
        m_hosts->fill(m_hosts->system(), m_start->hostList());
    } else {
        m_hosts->loadSystems();
    }
    m_controller->chooseHosts();
}

void ConnectDialog::useSource()
{
    const QLineEdit& source = m_start->source();
    if (const service::HostList list = m_start->hostList(); !list.hosts.isEmpty()) {
        m_controller->discover(list);
    } else if (QFileInfo(typedPath(source)).isFile()
               || source.text().endsWith(QStringLiteral(".json"))) {
        m_controller->useFile(typedPath(source));
    } else {
        m_controller->useAddress(source.text());
    }
}

void ConnectDialog::useFound()
{
    service::HostList list = m_start->hostList();
    list.hosts += m_found->members();
    m_hosts->fill(m_found->system(), list);
    m_controller->testHosts(m_found->system(), list);
}

void ConnectDialog::goOn()
{
    switch (m_controller->state()) {
    case State::Source: useSource(); break;
    case State::Found: useFound(); break;
    case State::Problems: m_controller->acceptProblems(); break;
    case State::Context:
        m_controller->useContext(m_access->entry(), m_access->leaseNamespace(), m_access->files());
        break;
    case State::Program: m_controller->allowProgram(); break;
    case State::Hosts: m_controller->useHosts(m_hosts->system(), m_hosts->hostList()); break;
    case State::Commands: m_controller->acceptDefinition(); break;
    case State::Failed: m_controller->retry(); break;
    case State::Trust: m_controller->acceptCertificates(); break;
    case State::Password: {
        QByteArray bytes = m_password->text().toUtf8();
        Secret secret(QByteArray(bytes.constData(), bytes.size()));
        wipeBytes(bytes);
        m_password->clear();
        m_controller->givePassword(m_user->text(), std::move(secret), m_remember->isChecked());
        break;
    }
    case State::Environment:
        m_controller->giveEnvironment(static_cast<Environment>(m_environment->checkedId()));
        break;
    case State::Working:
    case State::Connected: break;
    }
}

void ConnectDialog::refresh()
{
    const State state = m_controller->state();
    m_back->setVisible(m_controller->canGoBack());
    m_test->setVisible(state == State::Hosts);
    m_cancel->setVisible(state != State::Problems);
    m_cancel->setText(state == State::Environment ? tr("Decide later")
                      : m_connected.isEmpty()     ? tr("Cancel")
                                                  : tr("Close"));
    if (m_controller->problem()) {
        m_notice->setError(*m_controller->problem());
    } else {
        m_notice->setNotice(Glyph::Info, Tone::Muted,
                            translated(m_controller->warnings()).join(QLatin1Char('\n')));
    }
    switch (state) {
    case State::Source: showSource(); break;
    case State::Found: showFound(); break;
    case State::Problems: showProblems(); break;
    case State::Working:
    case State::Connected:
        m_title->setText(tr("Connecting to %1…").arg(m_controller->clusterName()));
        m_pages->setCurrentIndex(1);
        m_next->setEnabled(false);
        break;
    case State::Context:
        m_title->setText(m_controller->contexts().size() > 1
                             ? m_controller->access().texts.which.translated()
                             : tr("Connect to this cluster?"));
        if (m_pages->currentIndex() != kContextPage) {
            m_access->setEntries(m_controller->access(), m_controller->contexts());
            m_pages->setCurrentIndex(kContextPage);
            m_access->setFocus();
        }
        m_next->setText(tr("Connect"));
        m_next->setEnabled(m_access->isComplete());
        break;
    case State::Program: showProgram(); break;
    case State::Hosts: showHosts(); break;
    case State::Commands: showCommands(); break;
    case State::Failed:
        m_title->setText(tr("Cannot reconnect to %1").arg(m_controller->clusterName()));
        m_pages->setCurrentIndex(kEmptyPage);
        m_next->setText(tr("Retry"));
        m_next->setEnabled(true);
        break;
    case State::Trust: showTrust(); break;
    case State::Password:
        m_title->setText(tr("Sign in to %1").arg(m_controller->clusterName()));
        if (m_pages->currentIndex() != 3) {
            m_user->setText(m_controller->user());
            m_pages->setCurrentIndex(3);
            (m_user->text().isEmpty() ? m_user : m_password)->setFocus();
        }
        m_next->setText(tr("Sign in"));
        m_next->setEnabled(!m_user->text().isEmpty() && !m_password->text().isEmpty());
        break;
    case State::Environment:
        m_title->setText(
            tr("Connected to %1. Which environment is it?").arg(m_controller->clusterName()));
        m_pages->setCurrentIndex(kEnvironmentPage);
        m_next->setText(tr("Continue"));
        m_next->setEnabled(m_environment->checkedId() >= 0);
        break;
    }
}

void ConnectDialog::showSource()
{
    const bool hasSource = !m_start->source().text().trimmed().isEmpty();
    m_title->setText(tr("Choose a cluster"));
    m_pages->setCurrentWidget(m_start);
    m_next->setText(hasSource || m_context.systems == nullptr ? tr("Connect") : tr("Discover"));
    m_next->setEnabled(hasSource || !m_start->hostList().hosts.isEmpty());
}

void ConnectDialog::showFound()
{
    const service::HostSurvey& survey = m_controller->survey();
    m_title->setText(
        !m_connected.isEmpty() ? tr("Connected to %1. Do you want to connect what else runs on %2?")
                                     .arg(m_connected, survey.host.name)
        : survey.found.size() == 1
            ? tr("%1 runs %2").arg(survey.host.name, survey.found.front().definition->title)
            : tr("%1 runs several systems. Which one do you want to connect?")
                  .arg(survey.host.name));
    if (m_pages->currentWidget() != m_found) {
        m_found->showSurvey(survey);
        m_pages->setCurrentWidget(m_found);
        m_found->setFocus();
    }
    const qsizetype count = m_found->members().size();
    m_next->setText(
        count == 0 ? tr("Continue")
                   : Text::tr("Contact %n more hosts", "Contact %n more host", count).translated());
    m_next->setEnabled(true);
}

void ConnectDialog::showProblems()
{
    m_title->setText(tr("Connected to %1, with problems").arg(m_controller->clusterName()));
    m_problems->setItems(hostLines(m_controller->definition(), m_controller->tests()));
    m_pages->setCurrentWidget(m_problems->parentWidget());
    m_next->setText(tr("Continue"));
    m_next->setEnabled(true);
}

void ConnectDialog::showProgram()
{
    const platform::Question& question = m_controller->question();
    m_title->setText(question.title.translated());
    m_program->setText(question.subject);
    m_programHint->setText(question.hint.translated());
    m_pages->setCurrentIndex(kProgramPage);
    m_next->setText(question.yes.translated());
    m_next->setEnabled(true);
}

void ConnectDialog::makeRoom()
{
    const QSize before = size();
    const QSize roomy(m_context.theme.px(800), m_context.theme.px(640));
    resize(before.expandedTo(roomy).boundedTo(screen()->availableSize()));
    if (isVisible()) { // keep it centred
        move(x() - (width() - before.width()) / 2,
             std::max(screen()->availableGeometry().top(), y() - (height() - before.height()) / 2));
    }
}

void ConnectDialog::showHosts()
{
    const bool isEditing = m_controller->isEditing();
    m_title->setText(isEditing ? tr("Edit the connection to %1").arg(m_controller->clusterName())
                     : m_controller->survey().found.empty()
                         ? tr("Choose the product and enter its hosts")
                         : tr("Check the hosts and their settings"));
    m_hosts->showTests(m_controller->tests());
    if (m_pages->currentIndex() != kHostsPage) {
        m_pages->setCurrentIndex(kHostsPage);
        m_hosts->setFocus();
        makeRoom();
    }
    m_next->setText(isEditing ? tr("Save") : tr("Connect"));
    m_next->setEnabled(m_hosts->isComplete());
    m_test->setEnabled(m_hosts->isComplete());
}

void ConnectDialog::showCommands()
{
    m_title->setText(
        tr("Allow the commands of %1 to run on your hosts?").arg(m_controller->definition().title));
    m_commands->review(m_controller->definition());
    if (m_pages->currentIndex() != kCommandsPage) {
        m_pages->setCurrentIndex(kCommandsPage);
        makeRoom();
    }
    m_next->setText(tr("Accept and continue"));
    m_next->setEnabled(m_commands->isReviewed());
}

void ConnectDialog::showTrust()
{
    m_title->setText(m_trust->question());
    if (m_pages->currentIndex() != 2) {
        m_trust->review();
        m_pages->setCurrentIndex(2);
    }
    m_next->setText(tr("Trust and continue"));
    m_next->setEnabled(m_trust->isCompared());
}

void ConnectDialog::dragEnterEvent(QDragEnterEvent* event)
{
    const auto urls = event->mimeData()->urls();
    if (urls.size() == 1 && urls.front().isLocalFile() && m_controller->state() == State::Source) {
        event->acceptProposedAction();
    }
}

void ConnectDialog::dropEvent(QDropEvent* event)
{
    setClusterFile(event->mimeData()->urls().front().toLocalFile());
}

} // namespace quorate::ui
