// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/ShellText.h"
#include "core/system/check/Lint.h"

namespace quorate::systems::check {
namespace {

class ShellScanner {
public:
    explicit ShellScanner(const QString& script)
        : m_script(script)
        , m_out{script, script}
    {}

    ShellText scan()
    {
        static const QRegularExpression inString = regex(R"(\\[\s\S]|\$\(|[^\\$"]+|[\s\S])");
        static const QRegularExpression inCommand = regex(
            R"(\\[\s\S]|'[^']*'|(?<![^\s;])#.*|<<<|<<-? *(['"\\]?)([A-Za-z_]\w*)['"]?|\w+|[\s\S])");
        // Unless told otherwise, each match validates the encoding of all the rest of the script.
        const bool isValid = m_script.isValidUtf16();
        while (isValid && m_at < m_script.size()) {
            const auto token = (m_open.endsWith(u'"') ? inString : inCommand)
                                   .match(m_script, m_at, QRegularExpression::NormalMatch,
                                          QRegularExpression::DontCheckSubjectStringMatchOption);
            if (!token.hasMatch()) {
                break;
            }
            m_at = token.capturedEnd();
            m_open.endsWith(u'"') ? readString(token.captured()) : readCommand(token);
        }
        return m_out;
    }

private:
    /// Blanks the last `size` characters that were read.
    void blank(qsizetype size, bool isExpanded)
    {
        m_out.commands.replace(m_at - size, size, QString(size, u' '));
        if (!isExpanded) {
            m_out.expanded.replace(m_at - size, size, QString(size, u' '));
        }
    }

    void readString(const QString& token)
    {
        if (token == u'"') {
            m_open.chop(1);
        } else if (token == word("$(")) {
            m_open += u'(';
        } else {
            blank(token.size(), !token.startsWith(u'\\'));
        }
    }

    void readCommand(const QRegularExpressionMatch& match)
    {
        const QString token = match.captured();
        if (token.size() > 1 && word("\\'#").contains(token.front())) {
            blank(token.size(), false);
        } else if (token == u'"' || token == u'(' || token == word("case")) {
            m_open += token.front();
        } else if (token == word(m_open.endsWith(u'c') ? "esac" : ")")) {
            m_open.chop(1);
        } else if (match.capturedLength(2) > 0) {
            m_document = match;
        } else if (token == u'\n' && m_document.hasMatch()) {
            const QRegularExpression last(word(R"(\n\t*%1(\n|$))").arg(m_document.captured(2)));
            const qsizetype size = std::max<qsizetype>(m_script.indexOf(last, m_at - 1) - m_at, 0);
            m_at += size;
            blank(size, m_document.capturedLength(1) == 0);
            m_document = {};
        }
    }

    QString m_script;
    ShellText m_out;
    qsizetype m_at = 0;
    QString m_open; ///< the first character of each open quote, parenthesis and `case`
    QRegularExpressionMatch m_document; ///< a here-document that starts on the next line
};

} // namespace

ShellText scanShell(const QString& script) { return ShellScanner(script).scan(); }

} // namespace quorate::systems::check
