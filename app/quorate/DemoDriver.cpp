// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/DemoDriver.h"

#include "core/base/VisibleText.h"
#include "core/service/rollout/ChangeReports.h"
#include "ui/cluster/StateWords.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/run/RunPage.h"
#include "ui/upgrade/wizard/UpgradeWizard.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QDir>
#include <QLineEdit>
#include <QPixmap>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextStream>

namespace quorate::app {
namespace {

constexpr Millis kPoll{200};
constexpr Millis kStageMax = std::chrono::minutes(2);
/// Three nodes at 60x speed take about three minutes.
constexpr Millis kRunMax = std::chrono::minutes(20);
constexpr int kStepsPerPicture = 6;

void say(const Text& text) { QTextStream(stdout) << visibleText(text.english()) << Qt::endl; }

} // namespace

DemoDriver::DemoDriver(Options options, ui::MainWindow& window, service::Services& services,
                       QObject* parent)
    : QObject(parent)
    , m_options(std::move(options))
    , m_window(window)
    , m_services(services)
    , m_rolloutDemo(window, services,
                    {.picture = std::bind_front(&DemoDriver::picture, this),
                     .press = std::bind_front(&DemoDriver::press, this),
                     .say = say})
{
    connect(&m_timer, &QTimer::timeout, this, &DemoDriver::poll);
}

void DemoDriver::start()
{
    QDir().mkpath(m_options.folder);
    m_stageClock.start();
    m_timer.start(kPoll);
}

service::ClusterService* DemoDriver::cluster() const
{
    const auto id = window().currentCluster();
    return id ? m_services.clusters().service(*id) : nullptr;
}

void DemoDriver::picture(const QString& name)
{
    const QString path = QStringLiteral("%1/%2-%3.png")
                             .arg(m_options.folder)
                             .arg(++m_pictures, 2, 10, QLatin1Char('0'))
                             .arg(name);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    if (window().grab().save(path)) {
        say(QStringLiteral("picture %1").arg(path));
    }
}

bool DemoDriver::press(const QString& objectName)
{
    auto* button = window().findChild<QAbstractButton*>(objectName);
    if (button == nullptr || !button->isEnabled() || !button->isVisible()) {
        return false;
    }
    button->click();
    return true;
}

void DemoDriver::end(int exitCode, const Text& sentence)
{
    m_timer.stop();
    m_ended = true;
    say(sentence);
    Q_EMIT finished(exitCode);
}

void DemoDriver::poll()
{
    const Millis limit = m_stage == Stage::Run || m_stage == Stage::Rollout ? kRunMax : kStageMax;
    if (m_stageClock.elapsed() > limit.count()) {
        picture(QStringLiteral("stuck"));
        end(1, QStringLiteral("demo: stage %1 timed out").arg(static_cast<int>(m_stage)));
        return;
    }
    if (m_stageClock.elapsed() < m_options.look.count() && m_stage != Stage::Run) {
        return;
    }
    if (advance() && !m_ended) {
        m_stage = static_cast<Stage>(static_cast<int>(m_stage) + 1);
        m_stageClock.restart();
    }
}

bool DemoDriver::advance()
{
    switch (m_stage) {
    case Stage::Connect: return isThere();
    case Stage::Overview:
        picture(QStringLiteral("overview"));
        window().showPane(QStringLiteral("nodesPane"));
        return true;
    case Stage::Nodes:
        picture(QStringLiteral("nodes"));
        if (m_hasAskedForCluster) {
            window().showPane(QStringLiteral("meteringPane"));
        }
        return true;
    case Stage::Metering:
        if (m_options.showsRollout) {
            m_stage = Stage::Rollout;
            return false;
        }
        if (m_hasAskedForCluster) {
            picture(QStringLiteral("metering"));
        }
        window().showPaneOfSome(QStringLiteral("upgradePane"));
        return startOver();
    case Stage::Wizard: return driveWizard();
    case Stage::Run: return watchRun();
    case Stage::Report: saveReport(); return false;
    case Stage::Rollout: watchRollout(); return false;
    }
    return false;
}

bool DemoDriver::isThere()
{
    auto* service = cluster();
    if (service == nullptr) {
        if (m_options.packageFile.isEmpty() && !std::exchange(m_hasAskedForCluster, true)) {
            press(QStringLiteral("welcomePracticeButton"));
        }
        return false;
    }
    const auto status = service->status();
    const bool cutShort = m_services.runs().activeRun(status->identity.id).has_value();
    const auto wanted = cutShort ? quorum::ClusterState::AtRisk : quorum::ClusterState::Quorate;
    if (status->assessment.state != quorum::ClusterState::Quorate
        && status->assessment.state != wanted) {
        return false;
    }
    const bool isReal = !m_options.sha256.isEmpty();
    if (isReal
        && (!ui::usesSsh(status->identity) || status->identity.environment != Environment::Test)) {
        end(2, QStringLiteral("demo: this is not a test cluster over SSH; no changes were made"));
        return false;
    }
    if (!isReal && !status->practice) {
        end(2, QStringLiteral("demo: this is not a practice cluster; no changes were made"));
        return false;
    }
    say(service::headlineOf(*status).text());
    window().showPane(QStringLiteral("overviewPane"));
    return true;
}

bool DemoDriver::startOver()
{
    const auto found = window().upgradePane().runPage().run();
    const auto view = found ? m_services.runs().view(*found) : nullptr;
    if (view == nullptr || run::isEnded(view->phase)) {
        return openWizard();
    }
    picture(QStringLiteral("found"));
    if (!press(QStringLiteral("offer-resume"))) {
        return false;
    }
    say(QStringLiteral("the window offers to resume the run: step %1 of %2")
            .arg(view->stepNumber)
            .arg(view->steps.size()));
    m_stage = Stage::Wizard; // the next stage is the run
    return true;
}

bool DemoDriver::openWizard()
{
    if (m_options.packageFile.isEmpty()) {
        picture(QStringLiteral("upgrade"));
        return press(QStringLiteral("installPracticeButton"));
    }
    window().upgradePane().startWizard();
    if (!m_options.sha256.isEmpty()) {
        auto* wizard = window().upgradePane().wizard();
        if (wizard == nullptr || wizard->controller().methods().empty()) {
            return false;
        }
        // The methods that take files come first.
        wizard->controller().beginWithMethod(wizard->controller().methods().front().id);
        return true;
    }
    if (auto* edit = window().findChild<QLineEdit*>(QStringLiteral("packageEdit"))) {
        edit->setText(m_options.packageFile);
    }
    return press(QStringLiteral("packageReadButton"));
}

void DemoDriver::fillVendorPages(const ui::UpgradeController& controller)
{
    const QString parameter =
        controller.method() != nullptr ? controller.method()->stabilisationFrom : QString();
    auto* wait = window().findChild<QLineEdit*>(QStringLiteral("parameter-%1").arg(parameter));
    if (wait != nullptr && wait->isVisible()) {
        wait->selectAll();
        wait->insert(QStringLiteral("10 s"));
    }
    auto* files = window().findChild<QPlainTextEdit*>(QStringLiteral("packageFilesEdit"));
    auto* sums = window().findChild<QPlainTextEdit*>(QStringLiteral("packageSumsEdit"));
    if (files != nullptr && sums != nullptr && files->isVisible()
        && files->toPlainText().isEmpty()) {
        files->setPlainText(m_options.packageFile);
        sums->setPlainText(m_options.sha256);
        press(QStringLiteral("packageReadButton"));
        m_stageClock.restart();
    }
}

bool DemoDriver::driveWizard()
{
    auto* wizard = window().upgradePane().wizard();
    if (wizard == nullptr) {
        return true; // the run has started
    }
    auto& controller = wizard->controller();
    if (controller.problem()) {
        picture(QStringLiteral("problem"));
        end(1, Text::layout("demo: %1").arg(describe(*controller.problem())));
        return false;
    }
    if (controller.takesVendorFiles() && controller.page() < ui::UpgradeController::Page::Plan) {
        fillVendorPages(controller);
    }
    if (controller.plan()) {
        for (const auto& warning : controller.warnings()) {
            if (auto* check =
                    window().findChild<QCheckBox*>(QStringLiteral("accept-%1").arg(warning.id))) {
                check->setChecked(true);
            }
        }
        if (auto* consent = window().findChild<QLineEdit*>(QStringLiteral("consentEdit"))) {
            consent->setText(controller.consentWord());
        }
    }
    if (controller.page() == ui::UpgradeController::Page::Staging
        && !controller.staging().isStaged()) {
        if (!controller.staging().isStaging() && press(QStringLiteral("stagingButton"))) {
            say(QStringLiteral("staging the package on every node"));
        } else if (controller.staging().isStaging() && m_picturedStep == 0) {
            m_picturedStep = 1;
            picture(QStringLiteral("staging"));
        }
        return false;
    }
    if (!controller.canGoOn()) {
        return false;
    }
    static const QStringList names{QStringLiteral("method"), QStringLiteral("package"),
                                   QStringLiteral("plan"), QStringLiteral("staged")};
    picture(names.at(static_cast<int>(controller.page())));
    m_picturedStep = 0;
    m_stageClock.restart();
    press(QStringLiteral("wizardNextButton"));
    return false;
}

bool DemoDriver::watchRun()
{
    if (!m_run) {
        m_run = window().upgradePane().runPage().run();
        return false;
    }
    const auto view = m_services.runs().view(*m_run);
    if (view == nullptr) {
        return false;
    }
    if (view->stepNumber >= m_picturedStep + kStepsPerPicture) {
        m_picturedStep = view->stepNumber;
        picture(QStringLiteral("run-step-%1").arg(view->stepNumber));
        say(view->sentence);
    }
    const bool waits = view->phase == run::RunPhase::Paused && view->attention;
    // An interrupted run is already being resumed.
    if (waits && view->attention->reason() != run::PauseReason::Interrupted) {
        picture(QStringLiteral("paused"));
        end(1, Text::layout("demo: the run needs attention: %1")
                   .arg(Text::sentences({view->attention->title, view->attention->next})));
        return false;
    }
    return run::isEnded(view->phase);
}

void DemoDriver::saveReport()
{
    m_timer.stop();
    const auto view = m_services.runs().view(*m_run);
    picture(QStringLiteral("report"));
    window().showPane(QStringLiteral("overviewPane"));
    // Wait first: the window lays out its new rows only when the event loop runs.
    QTimer::singleShot(m_options.look, this, [this, view] {
        picture(QStringLiteral("overview-after"));
        endWithReport(m_services.runs().exportReport(view->id, m_options.folder),
                      view->phase == run::RunPhase::Succeeded, view->sentence);
    });
}

void DemoDriver::watchRollout()
{
    const service::RolloutPtr rollout = m_rolloutDemo.advance();
    if (!rollout) {
        return;
    }
    m_timer.stop();
    const rollout::Verdict verdict = rollout::verdictOf(*rollout, {}, m_services.clock().now());
    endWithReport(m_services.changeReports().save({.rollouts = {rollout->id}}, m_options.folder),
                  rollout->phase == rollout::Rollout::Phase::Done, verdict.rest);
}

void DemoDriver::endWithReport(Async<QStringList> report, bool succeeded, const Text& sentence)
{
    deliver(std::move(report), this, [this, succeeded, sentence](const Result<QStringList>& files) {
        if (!files) {
            end(1, Text::layout("demo: %1").arg(describe(files.error())));
            return;
        }
        say(QStringLiteral("report %1").arg(files->join(QLatin1Char(' '))));
        end(succeeded ? 0 : 1, sentence);
    });
}

} // namespace quorate::app
