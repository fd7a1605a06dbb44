// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/CertificateCommands.h"
#include "app/quoratectl/commands/MeterCommands.h"
#include "core/language/Languages.h"
#include "core/net/WarmUp.h"

#include <QCoreApplication>
#include <QStandardPaths>
#include <QTimer>

#include <csignal>

namespace {

using namespace quorate;

QString userName()
{
    const QString user = qEnvironmentVariable("USER");
    return user.isEmpty() ? qEnvironmentVariable("USERNAME", QStringLiteral("operator")) : user;
}

int sayHelp(const ctl::Arguments& arguments)
{
    if (arguments.has("--version")) {
        ctl::print(QStringLiteral("quoratectl ") + QStringLiteral(QUORATE_VERSION));
    } else if (const ctl::CommandSpec* command = ctl::findCommand(arguments.command())) {
        ctl::printLines(ctl::helpText(*command).trimmed());
    } else {
        ctl::printLines(ctl::helpText().trimmed());
    }
    return arguments.has("--help") || arguments.has("--version") ? ctl::kDone : ctl::kUsage;
}

} // namespace

int main(int argc, char** argv)
{
    QCoreApplication app(argc, argv);
    // Use the same home folder as the GUI.
    QCoreApplication::setApplicationName(QStringLiteral("quorate"));
    QCoreApplication::setApplicationVersion(QStringLiteral(QUORATE_VERSION));
    language::speak({});
    const QStringList words = QCoreApplication::arguments().mid(1);
    auto arguments = ctl::Arguments::parse(words);
    if (!arguments) {
        ctl::sayError(arguments.error(), words.contains(QStringLiteral("--json")));
        return words.contains(QStringLiteral("status")) ? ctl::kCouldNotTell : ctl::kUsage;
    }
    if (arguments->has("--help") || arguments->has("--version") || arguments->command().isEmpty()) {
        return ctl::endedWith(sayHelp(*arguments), {});
    }
    ctl::setColors(!arguments->has("--no-color") && !qEnvironmentVariableIsSet("NO_COLOR"));

    if (ctl::isCertificateCommand(*arguments)) {
        QTimer::singleShot(0, &app, [&arguments] {
            ctl::startCertificateCommand(*arguments, SystemClock().now());
        });
        return ctl::endedWith(QCoreApplication::exec(), arguments->command());
    }

    const QString home = QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    if (ctl::isMeterCommand(*arguments)) {
        return ctl::endedWith(ctl::runMeterCommand(*arguments, home), arguments->command());
    }

#ifdef SIGPIPE
    std::signal(SIGPIPE, SIG_IGN); // a reader that leaves must not end an act half-way
#endif
    const std::jthread warming = net::warmUp();
    service::Services::Options options;
    options.home = arguments->value("--home", home);
    options.userName = userName();
    options.onKeychainWait = [] {
        ctl::printError(
            QStringLiteral("Waiting for the keychain; it may be asking to be unlocked…"));
    };
    auto services = service::Services::open(options);
    if (!services) {
        ctl::sayError(services.error(), arguments->json());
        return ctl::exitCodeOf(services.error(), arguments->command());
    }
    const QString command = arguments->command();
    ctl::Session session(*std::move(arguments), **services);
    QTimer::singleShot(0, &session, [&session] { ctl::startCommand(session); });
    return ctl::endedWith(QCoreApplication::exec(), command);
}
