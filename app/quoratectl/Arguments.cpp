// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Arguments.h"

#include "core/base/PlainFile.h"
#include "core/language/ShownText.h"

#include <QFileInfo>

#include <algorithm>
#include <array>
#include <iterator>

namespace quorate::ctl {
namespace {

/// Excludes the options that platforms add.
constexpr std::array kCommonOptions{"--cluster",
                                    "--home",
                                    "--json",
                                    "--no-color",
                                    "--help",
                                    "--user",
                                    "--password-stdin",
                                    "--accept-certificate",
                                    "--lease-namespace",
                                    "--accept-system"};

constexpr int kHelpColumn = 32; ///< wider than every command and option

const OptionSpec* findOption(const QString& name)
{
    const auto found = std::ranges::find_if(options(), [&name](const OptionSpec& option) {
        return name == QLatin1String(option.name);
    });
    return found == options().end() ? nullptr : &*found;
}

/// The options that every command accepts.
const std::vector<const char*>& commonOptions()
{
    static const std::vector<const char*> list = [] {
        std::vector<const char*> names(kCommonOptions.begin(), kCommonOptions.end());
        for (const platform::Registration& each : platform::accessRegistrations()) {
            std::ranges::transform(each.options, std::back_inserter(names), &OptionSpec::name);
        }
        return names;
    }();
    return list;
}

bool isAllowed(const CommandSpec& command, const QString& option)
{
    const auto same = [&option](const char* name) { return option == QLatin1String(name); };
    return std::ranges::any_of(commonOptions(), same) || std::ranges::any_of(command.options, same);
}

/// The longest command whose words the line begins with.
const CommandSpec* match(const QStringList& words)
{
    const CommandSpec* best = nullptr;
    qsizetype bestLength = 0;
    for (const CommandSpec& command : commands()) {
        const QStringList own = QString::fromLatin1(command.words).split(QLatin1Char(' '));
        if (own.size() > bestLength && words.mid(0, own.size()) == own) {
            best = &command;
            bestLength = own.size();
        }
    }
    return best;
}

QString padded(const QString& text, int width)
{
    return QStringLiteral("  ") + text.leftJustified(width);
}

std::vector<OptionSpec> ownOptions()
{
    return {
        {"--cluster", "FILE|ID|NAME",
         "the cluster: a cluster file, or one that was connected before"},
        {"--home", "DIR",
         "folder for store, backups and your own procedures (default: the user's data folder)"},
        {"--json", "", "print JSON (docs/guide/command-line.md)"},
        {"--no-color", "", "no colours, also on a terminal"},
        {"--user", "NAME", "who signs in to the nodes"},
        {"--password-stdin", "", "read the password from standard input, up to its first line end"},
        {"--accept-certificate", "SHA256", "trust this certificate from now on (may be repeated)"},
        {"--lease-namespace", "NAME",
         "where the maintenance lease is kept (default: the context's namespace, or as it was)"},
        {"--unmanaged-too", "", "drain: also pods that won't be recreated elsewhere"},
        {"--local-data-too", "", "drain: also pods whose data on the node (emptyDir) is lost"},
        {"--grace", "SECONDS", "drain: time each pod gets to stop (default: what it asks for)"},
        {"--limit", "SECONDS", "drain: how long all of it may take (default 10 minutes)"},
        {"--environment", "NAME", "what it is for: production, staging, test or practice"},
        {"--help", "", "show help"},
        {"--version", "", "show the version"},
        {"--watch", "", "keep showing changes until interrupted"},
        {"--yes", "", "do it without asking"},
        {"--confirm", "NAME", "the node's or cluster's name, for destructive acts on production"},
        {"--procedure", "ID", "how to upgrade (see: procedures)"},
        {"--package", "FILE", "the package file (may be repeated)"},
        {"--plan", "FILE", "the plan"},
        {"--reserve", "N", "voters that must stay ready beyond the majority (default 0)"},
        {"--backup-folder", "DIR", "where backups are downloaded to"},
        {"--param", "NAME=VALUE", "of the procedure (may be repeated)"},
        {"--nodes", "A,B", "only these nodes; for procedures that install nothing"},
        {"-o", "FILE", "write it to this file; \"-\" is standard output"},
        {"--runs", "N", "simulated runs (default 200)"},
        {"--seed", "S", "of the simulated faults (default 1)"},
        {"--accept", "WARNING-ID", "continue despite this warning (may be repeated)"},
        {"--step", "STEP", "only if the run is at this step, as run show numbers it"},
    };
}

std::vector<OptionSpec> systemOptions()
{
    return {
        {"--system", "ID", "the system that the hosts run (see: system list)"},
        {"--ssh-config", "FILE", "use this SSH configuration instead of your own"},
        {"--setting", "ID=VALUE", "a setting of the system definition (may be repeated)"},
        {"--name", "NAME", "what to call the cluster (default: the system and the first host)"},
        {"--accept-system", "",
         "show the commands of a new or changed system definition, and accept them"},
        {"--copy", "ID", "start from a copy of this system instead of the template"},
        {"--repeat", "N", "poll N more times, and print the median time"},
        {"--sha256", "HEX", "the checksum that the vendor publishes (one for each file)"},
        {"--keyring", "FILE", "the vendor's PGP key or certificate, for a detached signature"},
        {"--package-version", "VERSION",
         "the package's version, if its file name does not tell it"},
    };
}

/// Options for certificates, usage, products and backups.
std::vector<OptionSpec> furtherOptions()
{
    return {
        {"--host", "NAME", "the name or address that clients connect to"},
        {"--ca", "FILE", "trust its authorities too (may be repeated)"},
        {"--at", "TIME", "check as of this time (default: now)"},
        {"--days", "N", "exit with 1 if a certificate expires within N days"},
        {"--for", "CLUSTER", "the same as --cluster"},
        {"--pair", "NAME", "which of its certificates, where there are several: NAMESPACE/SECRET"},
        {"--keep-pair", "DIR", "keep the current pair there for rollback, not in the keychain"},
        {"--key", "KIND", "ec (default), ec-p384, rsa, rsa-3072 or rsa-4096"},
        {"--key-file", "FILE", "write the key there, encrypted, not into the keychain"},
        {"--key-password", "FILE", "the first line opens the key; only its owner may read it"},
        {"--trusted", "HOST=PATH", "file or folder with what that server trusts (may be repeated)"},
        {"--save", "DIR",
         "write each server's certificate there as HOST.crt; other files stay unless you say "
         "--yes"},
        {"--forget", "NAME|SHA256",
         "the request with this name or key prefix, and its key in the keychain"},
        {"--organisation", "NAME", "the requester, in the authority's format"},
        {"--endpoint", "HOST:PORT", "look at this one (may be repeated); also postgresql://HOST"},
        {"--list", "FILE", "check the endpoints in it, one per line"},
        {"--calendar", "FILE", "write expiry dates there as iCalendar; \"-\" is standard output"},
        {"--table", "FILE", "write the table there as CSV; \"-\" is standard output"},
        {"--report", "DIR", "write the report of the run there when it has ended"},
        {"--csv", "", "print CSV"},
        {"--pdf", "", "write a PDF, to standard output or with -o"},
        {"--by", "WHAT", "hour, day, week or month; of sessions: what to sum them by"},
        {"--from", "TIME", "what was in use from then on: 2024-03-01, 2024-03-01T18:00"},
        {"--to", "TIME", "and before then; a day counts as a whole"},
        {"--where", "FIELD=VALUE", "only these: product=CAD, user=anna … (may be repeated)"},
        {"--zone", "NAME",
         "for days, weeks and times without a zone: Europe/Berlin (default: the system's)"},
        {"--open", "", "only sessions that have not ended"},
        {"--within", "MINUTES", "not a true denial if the user got in this soon (default 10)"},
        {"--licences", "N", "how many there are; of report: what if there were N"},
        {"--pseudonyms", "", "show no names of users, machines and addresses"},
        {"--database", "URL", "usage data that a team shares: postgresql://user@host/database"},
        {"--column", "WHAT=COLUMN",
         "which column has what: start=Begin, user=Who, or an attribute of your own (may be "
         "repeated)"},
        {"--dates", "ORDER", "of dates like 01/02/2024: dmy, mdy or ymd"},
        {"--date", "DAY", "of the first line of a licence log that names no date"},
        {"--encoding", "NAME", "of a file that does not show it: windows-1251"},
        {"--dry-run", "", "have the cluster check it; save nothing"},
        {"--mend", "", "carry out what makes them alike"},
        {"--set", "NAME", "which properties, where a service has several sets of them"},
        {"--unset", "KEY", "remove this property (may be repeated)"},
        {"--redeploy", "", "redeploy the service afterwards so that they take effect"},
        {"--passphrase-file", "FILE", "holds the passphrase; only its owner may read it"},
        {"--keep", "N", "how many backups stay on each node (default 3)"},
        {"--minutes", "N", "how many minutes back (default 15)"},
    };
}

} // namespace

Error usage(const QString& message, const QString& cure)
{
    return makeError(ErrorKind::Validation, QStringLiteral("usage"), message,
                     cure.isEmpty() ? QStringLiteral("See quoratectl --help") : cure);
}

const std::vector<OptionSpec>& options()
{
    static const std::vector<OptionSpec> list = [] {
        std::vector<OptionSpec> all = ownOptions();
        for (const std::vector<OptionSpec>& more : {furtherOptions(), systemOptions()}) {
            all.insert(all.end(), more.begin(), more.end());
        }
        for (const platform::Registration& each : platform::accessRegistrations()) {
            all.insert(all.end(), each.options.begin(), each.options.end());
        }
        return all;
    }();
    return list;
}

const CommandSpec* findCommand(const QString& words)
{
    const auto found = std::ranges::find_if(commands(), [&words](const CommandSpec& command) {
        return words == QLatin1String(command.words);
    });
    return found == commands().end() ? nullptr : &*found;
}

QString Arguments::command() const
{
    return m_command ? QString::fromLatin1(m_command->words) : QString();
}

const platform::Registration* Arguments::access() const
{
    const auto names = [this](const OptionSpec& option) {
        return option.namesCluster && has(option.name);
    };
    const auto& all = platform::accessRegistrations();
    const auto found = std::ranges::find_if(all, [&names](const platform::Registration& each) {
        return std::ranges::any_of(each.options, names);
    });
    return found == all.end() ? nullptr : &*found;
}

QString Arguments::value(const char* option, const QString& fallback) const
{
    const QStringList all = values(option);
    return all.isEmpty() ? fallback : all.last();
}

/// An output file must not overwrite an input (such as a plan replacing its package) or the output
/// of another option.
Result<void> Arguments::checkFiles() const
{
    const QStringList writing{QStringLiteral("-o"), QStringLiteral("--calendar"),
                              QStringLiteral("--table")};
    QStringList read = m_positionals;
    for (auto it = m_options.cbegin(); it != m_options.cend(); ++it) {
        read += writing.contains(it.key()) ? QStringList() : it.value();
    }
    QStringList written;
    for (const QString& option : writing) {
        const QString file = m_options.value(option).value(0);
        if (file.isEmpty()) {
            continue;
        }
        const auto isFile = [&file](const QString& word) {
            return !word.isEmpty() && QFileInfo::exists(word) && realPath(word) == realPath(file);
        };
        if (std::ranges::any_of(read, isFile)) {
            return fail(usage(QStringLiteral("%1 would be overwritten by its own output").arg(file),
                              QStringLiteral("Give another name after %1").arg(option)));
        }
        if (written.contains(realPath(file))) {
            return fail(usage(QStringLiteral("%1 would be written twice").arg(file),
                              QStringLiteral("Give another name after %1").arg(option)));
        }
        written.append(realPath(file));
    }
    return {};
}

Result<Arguments> Arguments::parse(const QStringList& words)
{
    Arguments result;
    QStringList plain;
    for (qsizetype at = 0; at < words.size(); ++at) {
        const QString& word = words.at(at);
        if (!word.startsWith(QLatin1Char('-')) || word == QLatin1String("-")) {
            plain.append(word);
            continue;
        }
        const bool joined = word.startsWith(QLatin1String("--")) && word.contains(QLatin1Char('='));
        QString name = joined ? word.section(QLatin1Char('='), 0, 0) : word;
        const OptionSpec* option = findOption(name);
        if (!option) {
            return fail(usage(QStringLiteral("There is no option %1").arg(name)));
        }
        const bool takesValue = *option->value != '\0';
        if (joined && !takesValue) {
            return fail(usage(QStringLiteral("%1 takes no value").arg(name)));
        }
        if (takesValue && !joined && ++at >= words.size()) {
            return fail(
                usage(QStringLiteral("%1 needs %2").arg(name, QLatin1String(option->value))));
        }
        const QString value = !takesValue ? QString()
                              : joined    ? word.section(QLatin1Char('='), 1)
                                          : words.at(at);
        if (name == QLatin1String("--for")) {
            name = QStringLiteral("--cluster");
        }
        result.m_options[name].append(value);
    }
    result.m_command = match(plain);
    if (!result.m_command) {
        if (plain.isEmpty() || result.has("--help") || result.has("--version")) {
            return result;
        }
        return fail(
            usage(QStringLiteral("There is no command \"%1\"").arg(plain.join(QLatin1Char(' ')))));
    }
    const CommandSpec& command = *result.m_command;
    result.m_positionals =
        plain.mid(QString::fromLatin1(command.words).split(QLatin1Char(' ')).size());
    for (auto it = result.m_options.cbegin(); it != result.m_options.cend(); ++it) {
        if (!isAllowed(command, it.key())) {
            return fail(
                usage(QStringLiteral("%1 has no option %2").arg(result.command(), it.key())));
        }
    }
    const QString wanted = QString::fromLatin1(command.positionals);
    const qsizetype most = wanted.split(QLatin1Char(' '), Qt::SkipEmptyParts).size();
    const qsizetype least = wanted.startsWith(QLatin1Char('[')) ? 0 : most;
    const qsizetype given = result.m_positionals.size();
    const bool isTooMuch = given > most && !wanted.contains(QLatin1String("..."));
    if (!result.has("--help") && (given < least || isTooMuch)) {
        return fail(usage(most == 0
                              ? QStringLiteral("%1 takes no more arguments").arg(result.command())
                              : QStringLiteral("%1 needs %2").arg(result.command(), wanted)));
    }
    return result.checkFiles().map([&result] { return result; });
}

/// Uses the terminal's language. Command and option names are not translated.
QString helpText()
{
    QString text = shownLines(QStringLiteral(
        "quoratectl: see clustered appliances as their nodes do, and upgrade them without "
        "losing quorum.\n\nquoratectl [OPTIONS] COMMAND …\n\nCommands\n"));
    for (const CommandSpec& command : commands()) {
        const QString left =
            QStringLiteral("%1 %2")
                .arg(QLatin1String(command.words), QLatin1String(command.positionals))
                .trimmed();
        text += padded(left, kHelpColumn) + shownText(QString::fromLatin1(command.help))
                + QLatin1Char('\n');
    }
    text += shownLines(QStringLiteral("\nOptions of every command\n"));
    for (const char* name : commonOptions()) {
        const OptionSpec* option = findOption(QString::fromLatin1(name));
        text +=
            padded(QStringLiteral("%1 %2").arg(QLatin1String(name), QLatin1String(option->value)),
                   kHelpColumn)
            + shownText(QString::fromLatin1(option->help)) + QLatin1Char('\n');
    }
    text += shownLines(QStringLiteral(
        "\nExit codes: 0 done, 1 refused or failed, 2 wrong usage, 3 could not tell.\n"
        "Of status: 0 quorate, 1 at risk, 2 lost, 3 unknown, also when it cannot be asked.\n"
        "quoratectl COMMAND --help shows the options of a command.\n"));
    return text;
}

QString helpText(const CommandSpec& command)
{
    QString text = QStringLiteral("quoratectl %1 %2\n%3\n")
                       .arg(QLatin1String(command.words), QLatin1String(command.positionals),
                            shownText(QString::fromLatin1(command.help)));
    for (const char* name : command.options) {
        const OptionSpec* option = findOption(QString::fromLatin1(name));
        text +=
            padded(QStringLiteral("%1 %2").arg(QLatin1String(name), QLatin1String(option->value)),
                   kHelpColumn)
            + shownText(QString::fromLatin1(option->help)) + QLatin1Char('\n');
    }
    return text + shownLines(QStringLiteral("Options of every command: quoratectl --help\n"));
}

} // namespace quorate::ctl
