// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Options.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace quorate::sandbox {

namespace {
constexpr qint64 kSizeMax = 64LL * 1024 * 1024 * 1024;

/// CLI11 2.1 would take the next word as the value of "--name=", and read "-out" as "-o ut". A NUL,
/// which no argument can contain, prevents both, and marks the "=" of "-o=FILE".
std::string guarded(const QString& argument)
{
    std::string word = argument.toStdString();
    if (word.starts_with("--") && word.ends_with('=')) {
        word.push_back('\0');
    } else if (word.size() > 2 && word[0] == '-' && word[1] != '-') {
        word.insert(word[2] == '=' ? 2 : 0, 1, '\0');
    }
    return word;
}

QString unguarded(const std::string& word)
{
    const bool isJoined = word.starts_with(std::string{'\0', '='});
    return QString::fromStdString(word).mid(isJoined ? 2 : 0).remove(QChar(0));
}

} // namespace

tl::unexpected<Error> usage(const QString& message)
{
    return fail(ErrorKind::Validation, QStringLiteral("usage"), message,
                QStringLiteral("See: quorate-sandbox --help"));
}

Result<Options> Options::parse(const QStringList& arguments,
                               const std::vector<std::string>& withValue,
                               const std::vector<std::string>& flags)
{
    CLI::App parser;
    parser.allow_extras()->allow_windows_style_options(false)->set_help_flag();
    for (const std::string& name : withValue) {
        parser.add_option(name)->take_all();
    }
    for (const std::string& name : flags) {
        parser.add_flag(name);
    }
    std::vector<std::string> reversed;
    std::transform(arguments.crbegin(), arguments.crend(), std::back_inserter(reversed), guarded);
    try {
        parser.parse(std::move(reversed));
    } catch (const CLI::ParseError&) { // the last word is an option without its value
        return usage(QStringLiteral("%1 needs a value").arg(arguments.last()));
    }
    Options options;
    for (const CLI::Option* option : parser.parse_order()) {
        options.m_values[QString::fromStdString(option->get_name())] =
            unguarded(option->results().back());
    }
    bool optionsEnded = false;
    for (const std::string& each : parser.remaining()) {
        const QString word = unguarded(each);
        if (optionsEnded || !word.startsWith(u'-') || word == QLatin1String("-")) {
            options.m_words.append(word);
        } else if (word == QLatin1String("--")) {
            optionsEnded = true;
        } else {
            return usage(QStringLiteral("unknown option %1").arg(word.section(u'=', 0, 0)));
        }
    }
    return options;
}

QString Options::value(const char* name, const QString& fallback) const
{
    const auto found = m_values.find(QLatin1String(name));
    return found == m_values.end() ? fallback : found->second;
}

Result<QString> Options::required(const char* name) const
{
    const QString text = value(name);
    if (text.isEmpty()) {
        return usage(QStringLiteral("%1 is needed").arg(QLatin1String(name)));
    }
    return text;
}

Result<int> Options::number(const char* name, int fallback, int least, int most) const
{
    if (!has(name)) {
        return fallback;
    }
    bool isNumber = false;
    const int number = value(name).toInt(&isNumber);
    if (!isNumber || number < least || number > most) {
        return usage(QStringLiteral("%1 must be a number from %2 to %3")
                         .arg(QLatin1String(name))
                         .arg(least)
                         .arg(most));
    }
    return number;
}

Result<qint64> parseSize(const QString& text)
{
    const QString units = QStringLiteral("KMG");
    const qsizetype unit = text.isEmpty() ? -1 : units.indexOf(text.back().toUpper());
    bool isNumber = false;
    const qint64 count = (unit < 0 ? text : text.chopped(1)).toLongLong(&isNumber);
    const int shift = static_cast<int>(unit + 1) * 10;
    if (!isNumber || count < 0 || count > (kSizeMax >> shift)) {
        return usage(QStringLiteral("\"%1\" is not a size such as 256M, up to 64G").arg(text));
    }
    return count << shift;
}

} // namespace quorate::sandbox
