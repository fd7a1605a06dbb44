// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Library.h"

#include "core/base/PlainFile.h"
#include "core/base/ShellQuote.h"

#include <QDir>
#include <QMap>
#include <QRegularExpression>

namespace quorate::systems {
namespace {

// The script comes first, so that the reader of a plan sees it before the functions.
constexpr QLatin1String kMainStart("q_main() {\n");
constexpr QLatin1String kMainEnd("\n} # q_main\n\n");
constexpr QLatin1String kMainCall("\n\nq_main");
constexpr QLatin1String kBetweenSymbols("\n#\n");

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

} // namespace

const Library& Library::standard()
{
    static const Library library = [] {
        Library made;
        procedure::yaml::Report report;
        for (const QFileInfo& file :
             QDir(QStringLiteral(":/quorate/standard")).entryInfoList({QStringLiteral("*.sh")})) {
            made.add(readPlainFile(file.filePath(), procedure::yaml::Limits{}.bytesMax)
                         .value_or(QByteArray()),
                     report);
        }
        return made;
    }();
    return library;
}

void Library::add(const QByteArray& file, procedure::yaml::Report& report)
{
    static const QRegularExpression part(QStringLiteral(
        R"(\G(?:\h*(?:#.*)?\n|([A-Za-z_]\w*)\h*\(\)\s*[{(](?:\h*(?:#.*)?\n(?:(?![})]\h*(?:\n|#|\d?[<>])).*\n)*+.+|.*[})]\h*(?:(?:#|\d?[<>]).*)?)\n))"));
    const QString text = functionsText(file) + u'\n';
    qsizetype end = 0;
    for (const QRegularExpressionMatch& match : part.globalMatch(text)) {
        end = match.capturedEnd();
        if (match.hasCaptured(1)) {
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
    const QStringList used = usedBy(script);
    return kStrictShell
           + (used.isEmpty()
                  ? script
                  : kMainStart + script + kMainEnd + used.join(kBetweenSymbols) + kMainCall);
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
