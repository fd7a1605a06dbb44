// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/cli/Options.h"

#include <QCommandLineParser>

namespace quorate::sandbox {

namespace {
constexpr qint64 kSizeMax = 64LL * 1024 * 1024 * 1024;

/// "--dir" and "-o" as QCommandLineParser names them.
QString withoutDashes(const std::string& option)
{
    return QString::fromStdString(option.substr(option.find_first_not_of('-')));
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
    QCommandLineParser parser;
    parser.setSingleDashWordOptionMode(QCommandLineParser::ParseAsLongOptions);
    for (const std::string& name : withValue) {
        parser.addOption({withoutDashes(name), QString(), QStringLiteral("VALUE")});
    }
    for (const std::string& name : flags) {
        parser.addOption(QCommandLineOption(withoutDashes(name)));
    }
    if (!parser.parse(QStringList{QStringLiteral("quorate-sandbox")} + arguments)) {
        return usage(parser.errorText().chopped(1)); // without its full stop
    }
    Options options;
    options.m_words = parser.positionalArguments();
    for (const std::string& name : withValue) {
        if (parser.isSet(withoutDashes(name))) {
            options.m_values[QString::fromStdString(name)] = parser.value(withoutDashes(name));
        }
    }
    for (const std::string& name : flags) {
        if (parser.isSet(withoutDashes(name))) {
            options.m_values[QString::fromStdString(name)] = QString();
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
