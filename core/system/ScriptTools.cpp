// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/ScriptTools.h"

#include "core/system/Library.h"
#include "core/system/check/Lint.h"
#include "core/system/check/ShellText.h"

namespace quorate::systems {
namespace {

using check::regex;

/// The script with one statement a line. A string becomes "_", unless it starts with a variable or
/// contains a command.
QStringList statementsOf(const QString& script)
{
    static const QRegularExpression variable = regex(R"re("(\$\{?\w+\}?(?:/[\w./-]*)?)")re");
    static const QRegularExpression opaque = regex(R"re(\$\(\(.*?\)\)|\$\{[^}\n]*\}|"[ \n]*")re");
    static const QRegularExpression braced = regex(R"(\$\{(\w+)\})");
    static const QRegularExpression continued = regex(R"((\||&&)\s+)");
    const check::ShellText text = check::scanShell(script);
    QString code = text.commands;
    for (const QRegularExpressionMatch& match : variable.globalMatch(text.expanded)) {
        if (code[match.capturedStart()] == u'"') {
            code.replace(match.capturedStart(), match.capturedLength(), match.captured());
        }
    }
    const QString first = QStringLiteral(R"(\1)");
    return code.replace(variable, first)
        .replace(braced, u'$' + first)
        .replace(opaque, QStringLiteral("_"))
        .replace(continued, first + u' ')
        .split(u'\n');
}

class ToolFinder {
public:
    ToolFinder(const QStringList& functions, const Variables& variables)
        : m_variables(variables)
    {
        for (const QString& code : functions) {
            m_functions[code.section(u'(', 0, 0).trimmed()] = code.section(u')', 1);
        }
    }

    void read(const QString& script, bool isCertain)
    {
        static const QRegularExpression opens = regex(
            R"((?:^|[;&|(){]|\b(?:then|else|do)) *\b(?:if|case|for|while|until)\b|\{(?= |$))");
        static const QRegularExpression closes = regex(R"((?:^|;) *(?:(?:fi|esac|done)\b|\}))");
        static const QRegularExpression branch =
            regex(R"(\b(?:then|do|case|for)\b|\|\||&&|\{|\(\))");
        static const QRegularExpression tolerant =
            regex(R"(2> */dev/null|> */dev/null 2>&1|\|\|(?! *(?:die\b|(?:exit|return)\b(?! 0))))");
        static const QRegularExpression endsEarly =
            regex(R"(\b(?:exit|return) 0|(?:[;&]|then|^) *(?:exit|return) *(?:;|$))");
        static const QRegularExpression changesPath = regex(R"(\bPATH=|(?:^|[;&|]) *(?:\.|eval) )");
        m_spared +=
            check::captures(
                script,
                R"re((?:[\W_]have|^have|command -v|\bwhich|\btype| -[xef]|<<-?) *['"]?([$\w./-]+))re")
            + check::captures(script, R"((?<![\w-])(\w+) *\(\))");
        m_assigned += check::captures(script, R"((?<![\w-])(\w+)=)");
        // This is not a full parser, so a line is at the top level only if its indentation agrees.
        static const QRegularExpression visible = regex(R"(\S)");
        qsizetype margin = -1;
        qsizetype depth = 0;
        for (const QString& line : statementsOf(script)) {
            m_hasOwnPath = m_hasOwnPath || line.contains(changesPath);
            margin = margin < 0 ? line.indexOf(visible) : margin;
            if (depth == 0 && line.indexOf(visible) <= margin && !line.contains(tolerant)) {
                readCalls(line.section(branch, 0, 0), isCertain);
            }
            depth += line.split(opens).size() - line.split(closes).size();
            isCertain = isCertain && !line.contains(endsEarly);
        }
    }

    [[nodiscard]] const ScriptTools& found() const { return m_found; }

private:
    void readCalls(const QString& statement, bool isCertain)
    {
        static const QRegularExpression call = regex(
            R"((?:^|[;|(]) *(?:(?:if|while|until|!|exec|run_trusted|with_proxy|service_restart_after|timeout \d+|\w+=[^ (]*) +)*+([$/a-z][\w./+-]*)(?![^ ;|)]))");
        for (const QRegularExpressionMatch& match : call.globalMatch(statement)) {
            const QString name = match.captured(1);
            if (m_spared.contains(name)) {
                continue;
            }
            if (const auto function = m_functions.find(name); function != m_functions.end()) {
                m_spared.append(name);
                read(function->second.trimmed().mid(1), isCertain);
            } else {
                add(name, isCertain);
            }
        }
    }

    void add(QString name, bool isCertain)
    {
        static const QRegularExpression program = regex(R"(\A(?:/[\w./+-]+|[a-z][\w.+-]*)\z)");
        static const QRegularExpression builtIn = regex(
            R"(^(?:cd|command|echo|exec|exit|export|false|fi|if|printf|read|return|set|shift|test|trap|true|umask|unset|until|while)$)");
        if (name.startsWith(u'$')) {
            const QString variable = name.section(u'/', 0, 0).mid(1);
            const auto value = m_variables.find(variable);
            m_found.runsPackage =
                m_found.runsPackage || variable == u"package" || variable == u"package_dir";
            if (value == m_variables.end() || value->second.isEmpty()
                || m_assigned.contains(variable)) {
                return;
            }
            name.replace(0, variable.size() + 1, value->second);
        }
        if (name.contains(program) && !name.contains(builtIn)
            && (!m_hasOwnPath || name.startsWith(u'/'))) {
            (isCertain ? m_found.certain : m_found.possible).append(name);
        }
    }

    const Variables& m_variables;
    std::map<QString, QString> m_functions;
    QStringList m_spared;
    QStringList m_assigned;
    bool m_hasOwnPath = false;
    ScriptTools m_found;
};

} // namespace

ScriptTools toolsOf(const QString& linkedScript, const Variables& variables)
{
    const auto [script, functions] = unlinked(linkedScript);
    ToolFinder finder(functions, variables);
    finder.read(script, /*isCertain=*/true);
    return finder.found();
}

} // namespace quorate::systems
