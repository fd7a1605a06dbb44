// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Library.h"

#include "core/base/PlainFile.h"
#include "core/base/ShellQuote.h"
#include "core/system/check/Lint.h"
#include "core/system/check/ShellText.h"

#include <QDir>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

namespace quorate::systems {
namespace {

// The script comes first, so that the reader of a plan sees it before the functions.
constexpr QLatin1String kMainStart("q_main() {\n");
constexpr QLatin1String kMainEnd("\n} # q_main\n\n");
constexpr QLatin1String kMainCall("\n\nq_main");
constexpr QLatin1String kBetweenSymbols("\n#\n");
constexpr QLatin1String kRenamed("q_library_");

/// The words that could name a function or a variable, except in lines that are comments.
QStringList symbolsIn(const QString& code)
{
    static const QRegularExpression form(QStringLiteral(R"(^\h*#.*(*SKIP)(*FAIL)|[A-Za-z_]\w*)"),
                                         QRegularExpression::MultilineOption);
    QStringList words;
    for (const QRegularExpressionMatch& match : form.globalMatch(code)) {
        words.append(match.captured());
    }
    words.removeDuplicates();
    return words;
}

/// Standard code with the prefix on each mention of a function. A name without an underscore may
/// also be a word in a message.
QString renamed(QString code, const QString& name)
{
    const QRegularExpression mention(QStringLiteral(R"(\b%1\b)").arg(name));
    const QString searched = name.contains(u'_') ? code : check::scanShell(code).commands;
    qsizetype added = 0;
    for (const QRegularExpressionMatch& match : mention.globalMatch(searched)) {
        code.insert(match.capturedStart() + added, kRenamed);
        added += kRenamed.size();
    }
    return code;
}

QByteArray standardFile(const QString& name)
{
    return readPlainFile(QLatin1String(":/quorate/standard/") + name,
                         procedure::yaml::Limits{}.bytesMax)
        .value_or(QByteArray());
}

} // namespace

const Library& Library::standard()
{
    static const Library library = [] {
        Library made;
        procedure::yaml::Report report;
        for (const QString& name :
             QDir(QStringLiteral(":/quorate/standard")).entryList({QStringLiteral("*.sh")})) {
            made.add(standardFile(name), report);
        }
        for (auto& [name, symbol] : made.m_symbols) {
            symbol.isStandard = true;
        }
        return made;
    }();
    return library;
}

const QStringList& Library::publicNames()
{
    static const QStringList names =
        symbolsIn(functionsText(standardFile(QStringLiteral("public.txt"))));
    return names;
}

bool Library::isStandard(const QString& name) const
{
    const auto found = m_symbols.find(name);
    return found != m_symbols.end() && found->second.isStandard;
}

void Library::release(const QString& name)
{
    if (!isStandard(name) || name.startsWith(kRenamed)) {
        return;
    }
    for (auto& [other, symbol] : m_symbols) {
        if (symbol.isStandard && symbol.words.contains(name)) {
            symbol.code = renamed(symbol.code, name);
            symbol.words = symbolsIn(symbol.code);
        }
    }
    const QString newName = kRenamed + name;
    m_symbols[newName] = m_symbols.at(name);
    m_symbols[name] = {QStringLiteral(R"(%1() { %2 "$@"; })").arg(name, newName), {newName}};
    m_released.append(name);
}

void Library::add(const QByteArray& file, procedure::yaml::Report& report)
{
    static const QRegularExpression part(QStringLiteral(
        R"(\G(?:\h*(?:#.*)?\n|([A-Za-z_]\w*)\h*\(\)\s*[{(](?:\h*(?:#.*)?\n(?:(?![})]\h*(?:\n|#|\d?[<>])).*\n)*+.+|.*[})]\h*(?:(?:#|\d?[<>]).*)?)\n))"));
    const QString text = functionsText(file) + u'\n';
    // Scanning is slow, and pointless while the standard functions themselves are read.
    if (std::ranges::any_of(m_symbols, [](const auto& one) { return one.second.isStandard; })) {
        for (const QString& name : functionsDefinedIn(text)) {
            release(name);
        }
    }
    qsizetype end = 0;
    for (const QRegularExpressionMatch& match : part.globalMatch(text)) {
        end = match.capturedEnd();
        if (match.hasCaptured(1)) {
            release(match.captured(1)); // even if an odd quote has hidden it from the scanner
            m_symbols[match.captured(1)] = {match.captured().trimmed(),
                                            symbolsIn(match.captured())};
        }
    }
    if (end < text.size()) {
        report.reject(int(text.left(end).count(u'\n')) + 1, 1, {},
                      Text::tr("expected a comment, or a function that is on one line or whose "
                               "closing bracket starts a line"));
    }
}

void Library::define(const QString& name, const QString& value)
{
    m_symbols[name] = {name + u'=' + QString::fromUtf8(shellQuote(value)), {}};
}

QStringList Library::names() const { return QMap<QString, Symbol>(m_symbols).keys(); }

QString Library::withStandardCalls(QString script) const
{
    for (const QString& name : m_released) {
        script = renamed(script, name);
    }
    return script;
}

QStringList Library::usedBy(const QString& script) const
{
    QStringList names;
    const auto use = [&](const QStringList& words) {
        for (const QString& name : words) {
            if (m_symbols.contains(name) && !names.contains(name)) {
                names.append(name);
            }
        }
    };
    use(symbolsIn(script));
    QStringList code;
    while (code.size() < names.size()) {
        const Symbol& next = m_symbols.at(names[code.size()]);
        code.append(next.code);
        use(next.words);
    }
    return code;
}

QString Library::linked(const QString& script) const
{
    std::optional<Library> adapted;
    for (const QString& name : functionsDefinedIn(script)) {
        if (isStandard(name)) {
            (adapted ? *adapted : adapted.emplace(*this)).release(name);
        }
    }
    const QStringList used = adapted ? adapted->usedBy(script) : usedBy(script);
    return kStrictShell
           + (used.isEmpty()
                  ? script
                  : kMainStart + script + kMainEnd + used.join(kBetweenSymbols) + kMainCall);
}

QStringList functionsDefinedIn(const QString& code)
{
    static const char* const header = R"((?<![\w$-])([A-Za-z_]\w*)\h*\(\h*\))";
    static const QRegularExpression anyHeader = check::regex(header);
    return code.contains(anyHeader) ? check::captures(check::scanShell(code).commands, header)
                                    : QStringList();
}

QString functionsText(const QByteArray& file)
{
    return QString::fromUtf8(file).replace(QRegularExpression(QStringLiteral(R"(\r*\n|\r)")),
                                           QStringLiteral("\n"));
}

std::pair<QString, QStringList> unlinked(const QString& script)
{
    const QString start = kStrictShell + QString(kMainStart);
    const qsizetype end = script.lastIndexOf(kMainEnd);
    if (!script.startsWith(start) || !script.endsWith(kMainCall) || end < start.size()) {
        return {script, {}};
    }
    return {script.left(end).mid(start.size()),
            script.chopped(kMainCall.size()).mid(end + kMainEnd.size()).split(kBetweenSymbols)};
}

} // namespace quorate::systems
