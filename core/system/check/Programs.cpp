// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/YamlReader.h"
#include "core/system/PollResult.h"
#include "core/system/check/Lint.h"

namespace quorate::systems::check {
namespace {

constexpr const char* kJqGroups =
    R"re((?(DEFINE)(?<s>"(?:[^"\\]++|\\(?&p)|\\.)*+")(?<p>[(\[{](?:[^"()\[\]{}]++|(?&s)|(?&p))*+[)\]}])))re";

/// In `pattern`, (?&s) matches a jq string, and (?&p) anything in brackets of any kind.
QByteArray ofJq(const char* pattern) { return QByteArray(pattern) + kJqGroups; }

QString withoutComments(QString program)
{
    return program.replace(regex(ofJq("((?&s))|#.*").constData()), word("\\1"));
}

void lintAnswers(const Subject& subject, const QString& section,
                 const std::map<QString, Instruction>& answers, const QString& wholeProgram,
                 Outcome& out)
{
    static const QStringList parts = word("ok status text error json pairs").split(u' ');
    const SourceFile merged{.root = subject.definition->source};
    const QString field = section + word(".jq");
    const QString own = withoutComments(subject.file.text(field));
    QStringList names;
    for (const auto& [name, answer] : answers) {
        names.append(name);
    }
    for (const auto& use :
         regex(R"((?<![\w\])?"./*-])\.([A-Za-z]\w*)(?:\.(\w+))?)").globalMatch(own)) {
        const QString name = use.captured(1);
        const QString part = use.captured(2);
        const auto flag = [&](const Text& message) {
            out.mistakes.append(subject.file.at(field, message, use.captured()));
        };
        // After a pipe, the same path can lead into a response, so it must look like an answer's.
        if (!names.contains(name)) {
            const QString meant = nearest(name, names);
            const bool isMisspelt =
                !meant.isEmpty() && (parts.contains(part) || !hasWord(wholeProgram, meant));
            if (name != word("json") && name != word("value")
                && (isMisspelt || part == word("json") || part == word("pairs"))) {
                flag(withSuggestion(Text::tr("there is no answer named \"%1\"").arg(name), name,
                                    names));
            }
        } else if (part == word("pairs")
                   && merged.find(word("%1.answers.%2.as").arg(section, name)) == nullptr) {
            flag(Text::tr("the answer \"%1\" needs \"as: pairs\"").arg(name));
        } else if (part.startsWith(word("std")) || !nearest(part, parts).isEmpty()) {
            flag(Text::tr("an answer has no field \"%1\"; expected %2")
                     .arg(part, yaml::oneOf(parts)));
        }
    }
}

void lintSettings(const Subject& subject, const QString& field, Outcome& out)
{
    const QStringList known = commonVariables(*subject.definition);
    for (const QString& name : captures(withoutComments(subject.file.text(field)),
                                        R"re(\$settings(?|\.(\w+)|\.?\[?"([\w-]+)"(?! *\+)))re")) {
        if (!known.contains(name)) {
            out.mistakes.append(subject.file.at(
                field,
                withSuggestion(Text::tr("$settings has no field \"%1\"").arg(name), name, known),
                name));
        }
    }
}

/// Finds misspelt fields also in the branches that no replay reaches.
void lintResultFields(const Subject& subject, Outcome& out)
{
    const QString program = withoutComments(subject.file.text(word("poll.jq")));
    for (const QString& object : captures(program, ofJq(R"((?=\{)(?=((?&p))))").constData())) {
        const QString flat = object.mid(1).remove(regex(ofJq("(?&s)|(?&p)").constData()));
        const QStringList keys = captures(flat, R"((?:\A|,)\s*\$?(\w+)\s*(?=[:,}]))");
        for (const QString& key : keys.contains(word("ready")) ? keys : QStringList()) {
            if (!nearest(key, pollFields()).isEmpty() && !program.contains(word("del(.") + key)) {
                out.mistakes.append(subject.file.at(
                    word("poll.jq"),
                    withSuggestion(Text::tr("\"%1\" is not a field of the result").arg(key), key,
                                   pollFields()),
                    key));
            }
        }
    }
}

void lintNeededFields(const Subject& subject, Outcome& out)
{
    const Definition& definition = *subject.definition;
    const QString reported = withoutComments(definition.jq) + subject.recordedResults;
    if (!hasWord(reported, word("ready")) || !definition.observe.isEmpty()) {
        return; // it can pass on an object that was made elsewhere
    }
    // The standard `finish` reads the version, but reports none.
    const auto* own = subject.file.find(word("poll.jq"));
    const bool lacksVersion =
        own != nullptr && subject.file.find(word("poll.finish")) == nullptr
        && !hasWord(withoutComments(own->text) + subject.recordedResults, word("version"));
    const auto require = [&](bool isNeeded, const QString& field, const char* result) {
        if (isNeeded
            && (!hasWord(reported, word(result)) || (lacksVersion && word(result) == u"version"))) {
            out.mistakes.append(subject.file.at(
                field, Text::tr("requires the poll to report \"%1\"").arg(word(result))));
        }
    };
    require(ownerRule(definition.rules) != nullptr, word("rules"), "leader");
    for (const auto& [name, action] : definition.actions) {
        const QString field = word("actions.") + name;
        require(action.restarts == act::Command::Restarts::Service, field + word(".restarts"),
                "instance");
        require(action.installs && definition.needsVersion, field + word(".installs"), "version");
        require(action.handsOver, field + word(".hands-over"), "leader");
    }
}

void lintRoles(const Subject& subject, Outcome& out)
{
    const Definition& definition = *subject.definition;
    const QString program = withoutComments(definition.jq);
    const QString lists =
        captures(program, ofJq(R"(\broles\s*:((?:(?&s)|(?&p)|[^,}])*))").constData()).join(u' ');
    const QStringList literals =
        captures(lists, R"re((?:[\[|,]|then|else)\s*"([^"\\]+)"(?! *\+))re");
    if (hasWord(program, word("roles")) ? literals.isEmpty() : !hasWord(program, word("ready"))) {
        return; // the names come from the host
    }
    for (std::size_t index = 0; index < definition.rules.size(); ++index) {
        const AvailabilityRule& rule = definition.rules[index];
        if (rule.kind != AvailabilityRule::Kind::ExactlyOne && !rule.role.isEmpty()
            && !QString(program + subject.recordedResults).contains(u'"' + rule.role + u'"')) {
            out.mistakes.append(subject.file.at(
                word("rules.%1").arg(index),
                withSuggestion(
                    Text::tr("neither the poll nor a recording has the role \"%1\"").arg(rule.role),
                    rule.role, literals)));
        }
    }
}

} // namespace

void lintPrograms(const Subject& subject, Outcome& out)
{
    const Definition& definition = *subject.definition;
    lintAnswers(subject, word("poll"), definition.answers, definition.jq, out);
    lintAnswers(subject, word("discover"), definition.discover.answers, definition.discover.jq,
                out);
    for (const char* field : {"poll.jq", "poll.finish", "discover.jq", "discover.finish",
                              "licences.jq", "sessions.jq", "properties.jq"}) {
        lintSettings(subject, word(field), out);
    }
    if (!definition.jq.isEmpty()) {
        lintResultFields(subject, out);
        lintNeededFields(subject, out);
        lintRoles(subject, out);
    }
}

} // namespace quorate::systems::check
