// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/Background.h"
#include "app/quorate/ClockRestart.h"
#include "app/quorate/DemoDriver.h"
#include "app/quorate/Instance.h"
#include "core/base/Log.h"
#include "core/base/VisibleText.h"
#include "core/log/LogFile.h"
#include "core/log/Streams.h"
#include "core/os/Os.h"
#include "core/os/Workstation.h"
#include "core/service/history/ReportGlue.h"
#include "core/service/rollout/RolloutService.h"
#include "core/translation/Languages.h"
#include "ui/common/dialog/WidgetDialogs.h"
#include "ui/connect/PromptDialog.h"
#include "ui/shell/Support.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QDir>
#include <QIcon>
#include <QSettings>
#include <QStandardPaths>
#include <QStatusBar>
#include <QSysInfo>
#include <QTextStream>
#include <QTimer>

#include <algorithm>

namespace {

using namespace quorate;

constexpr int kMessageMs = 10'000; ///< in the status strip

struct Arguments {
    QString home;
    QString clusterFile;
    QString demoFolder;
    QString package;
    QString sha256;
    Millis demoLook{0};
    bool demoRollout = false;
    bool firstPaint = false;
    bool verbose = false;
};

Arguments parseArguments(const QCoreApplication& app)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(QStringLiteral(
        "Quorate: monitor clustered appliances and upgrade them without losing quorum."));
    parser.addHelpOption();
    parser.addVersionOption();
    const QCommandLineOption home(
        QStringLiteral("home"),
        QStringLiteral("Data folder for settings, journal, backups and your own procedures."),
        QStringLiteral("DIR"));
    const QCommandLineOption open(QStringLiteral("open"),
                                  QStringLiteral("Connect to the cluster in this cluster file."),
                                  QStringLiteral("FILE"));
    const QCommandLineOption demo(
        QStringLiteral("demo-drive"),
        QStringLiteral("Demonstrate an upgrade of a practice cluster or, with --sha256, of a test "
                       "cluster over SSH. Screenshots and the report are saved in DIR."),
        QStringLiteral("DIR"));
    const QCommandLineOption package(
        QStringLiteral("package"),
        QStringLiteral("The package for --demo-drive; by default a practice package."),
        QStringLiteral("FILE"));
    const QCommandLineOption sha256(
        QStringLiteral("sha256"),
        QStringLiteral("The checksum of a vendor file specified with --package."),
        QStringLiteral("HEX"));
    const QCommandLineOption look(QStringLiteral("demo-look"),
                                  QStringLiteral("How long --demo-drive stays on each page."),
                                  QStringLiteral("MS"), QStringLiteral("1500"));
    const QCommandLineOption rollout(
        QStringLiteral("demo-rollout"),
        QStringLiteral("Let --demo-drive upgrade the connected practice clusters in a rollout."));
    const QCommandLineOption firstPaint(
        QStringLiteral("exit-after-first-paint"),
        QStringLiteral("Exit once the window is painted (to measure start-up time)."));
    const QCommandLineOption verbose(
        QStringLiteral("verbose"),
        QStringLiteral("Log more detail, and copy the log to standard error."));
    parser.addOptions({home, open, verbose, demo, package, sha256, look, rollout, firstPaint});
    parser.addPositionalArgument(QStringLiteral("file"), QStringLiteral("Same as --open."),
                                 QStringLiteral("[FILE]"));
    parser.process(app);
    Arguments arguments;
    arguments.home = parser.isSet(home)
                         ? QDir(parser.value(home)).absolutePath()
                         : QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    const QString file =
        parser.isSet(open) ? parser.value(open) : parser.positionalArguments().value(0);
    arguments.clusterFile = file.isEmpty() ? QString() : QDir().absoluteFilePath(file);
    arguments.demoFolder = parser.value(demo);
    arguments.package = parser.value(package);
    arguments.sha256 = parser.value(sha256);
    arguments.demoLook = Millis(parser.value(look).toInt());
    arguments.demoRollout = parser.isSet(rollout);
    arguments.firstPaint = parser.isSet(firstPaint);
    arguments.verbose = parser.isSet(verbose);
    return arguments;
}

void sayKeychainWait(const ui::MainWindow* window)
{
    if (window != nullptr) {
        window->statusBar()->showMessage(
            ui::MainWindow::tr("Waiting for the keychain. You may need to unlock it."), kMessageMs);
    }
}

ui::UiContext contextOf(service::Services& all, ui::Theme& theme, ui::Dialogs& dialogs,
                        QSettings& settings, const service::Services::Options& options)
{
    return {.theme = theme,
            .dialogs = dialogs,
            .clock = all.clock(),
            .clusters = all.clusters(),
            .upgrades = all.upgrades(),
            .runs = all.runs(),
            .activity = all.activity(),
            .attention = all.attention(),
            .timeline = all.timeline(),
            .evidence = [&all] { return all.evidenceIdentity(); },
            .settings = &settings,
            .userName = options.userName,
            .home = options.home,
            .alerts = &all.alerts(),
            .certificates = &all.certificates(),
            .exchanges = &all.exchanges(),
            .requests = &all.requests(),
            .systems = &all.systems(),
            .usage = &all.usage(),
            .updates = &all.updates(),
            .rollouts = &all.rollouts(),
            .changeReports = &all.changeReports()};
}

int showFailure(const ui::Theme& theme, const Error& error, const QString& home)
{
    QTextStream(stderr) << visibleText(describe(error).translated()) << Qt::endl;
    ui::WidgetDialogs dialogs(theme, nullptr);
    QApplication::setQuitOnLastWindowClosed(false);
    ui::showStartFailure(dialogs, error, home, qApp, [] { QApplication::exit(1); });
    return QApplication::exec();
}

void startDemo(const Arguments& arguments, ui::MainWindow& window, service::Services& all)
{
    auto* driver = new app::DemoDriver({arguments.demoFolder, arguments.package, arguments.sha256,
                                        arguments.demoLook, arguments.demoRollout},
                                       window, all, &window);
    QObject::connect(driver, &app::DemoDriver::finished, driver, &QApplication::exit,
                     Qt::QueuedConnection);
    driver->start();
}

void followArguments(const Arguments& arguments, ui::MainWindow& window, service::Services& all)
{
    if (!arguments.clusterFile.isEmpty()) {
        window.openConnectDialog(arguments.clusterFile);
    }
    if (!arguments.demoFolder.isEmpty()) {
        startDemo(arguments, window, all);
    }
    if (arguments.firstPaint) {
        QTimer::singleShot(0, &window, [&window] {
            window.repaint();
            QApplication::exit(0);
        });
    }
}

/// A program that the Finder or the Dock has started lacks what the user's shell exports.
void completeEnvironment()
{
    if (os::family() == os::Family::MacOs && !qEnvironmentVariableIsSet("TERM")
        && !os::adoptLoginEnvironment(qEnvironmentVariable("SHELL", QStringLiteral("/bin/zsh")))) {
        qCWarning(log::app) << "The login shell did not report its environment";
    }
}

/// Help and version output needs no window, so it must work without a display.
bool isForHelp(int argc, char** argv)
{
    return std::any_of(argv + 1, argv + argc, [](const QByteArray& word) {
        return word == "-h" || word == "--help" || word == "-v" || word == "--version";
    });
}

} // namespace

int main(int argc, char** argv)
{
    os::prepareProcess();
    QCoreApplication::setApplicationName(QStringLiteral("quorate"));
    QCoreApplication::setApplicationVersion(QStringLiteral(QUORATE_VERSION));
    if (isForHelp(argc, argv)) {
        parseArguments(QCoreApplication(argc, argv)); // ends the program
    }
    QApplication app(argc, argv);
    QApplication::setDesktopFileName(QStringLiteral(QUORATE_APPLICATION_ID));
    QApplication::setWindowIcon(QIcon(QStringLiteral(":/quorate/icons/application.svg")));
    const Arguments arguments = parseArguments(app);

    const log::StreamWriter writer;
    const log::LogFile logFile(arguments.home, QStringLiteral("quorate"), arguments.verbose);
    app::ClockRestart clockRestart(arguments.home);
    app::Instance instance(arguments.home);
    if (instance.handOver(arguments.clusterFile)) {
        return 0;
    }
    instance.listen();
    completeEnvironment();
    QSettings settings(arguments.home + QStringLiteral("/window.ini"), QSettings::IniFormat);
    language::speak(settings.value(QStringLiteral("language")).toString());

    service::Services::Options options;
    options.home = arguments.home;
    options.userName = os::userName();
    const ui::MainWindow* shown = nullptr;
    options.onKeychainWait = [&shown] { sayKeychainWait(shown); };
    auto services = service::Services::open(options);
    ui::Theme theme;
    theme.setMode(static_cast<ui::ThemeMode>(settings.value(QStringLiteral("theme"), 0).toInt()));
    theme.install(app);
    if (!services) {
        return showFailure(theme, services.error(), arguments.home);
    }
    qCInfo(log::app).noquote() << "Started on" << QApplication::platformName();

    service::Services& all = **services;
    ui::WidgetDialogs dialogs(theme, nullptr);
    const ui::UiContext context = contextOf(all, theme, dialogs, settings, options);
    ui::MainWindow window(context);
    app::Background background(window, context);
    shown = &window;
    all.setPrompter(ui::makePrompter(theme, &window));
    dialogs.setParent(&window);
    all.certificates().watch();
    all.rollouts().drive({}, Text::tr("the window on %1").arg(QSysInfo::machineHostName()));
    clockRestart.watch(window, dialogs);
    QObject::connect(&background, &app::Background::finished, &app, &QApplication::quit);
    QObject::connect(&instance, &app::Instance::requested, &background, [&](const QString& file) {
        background.showWindow();
        if (!file.isEmpty()) {
            window.openConnectDialog(file);
        }
    });
    window.show();
    followArguments(arguments, window, all);
    return QApplication::exec();
}
