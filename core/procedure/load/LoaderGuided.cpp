// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/LoaderGuided.h"

#include "core/procedure/Parameters.h"
#include "core/procedure/Words.h"
#include "core/procedure/load/SchemaFields.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

constexpr std::size_t kValuesMax = 100; ///< in one procedure. Our own bound

/// Whether the planner fills in this placeholder.
bool isKnownAtPlanning(const QString& name, const Procedure& head, const SystemActions* system)
{
    static const QStringList builtIn =
        word("node nodes address first-node first-address target-version package-name").split(u' ');
    return builtIn.contains(name)
           || std::ranges::count(head.parameters, name, &ParameterSpec::id) > 0
           || (system != nullptr && system->settingIds.contains(name));
}

QString readExpression(yaml::MapReader& in, const char* key)
{
    QString text = optionalText(in, key);
    if (const QRegularExpression expression(text); !expression.isValid()) {
        in.reject(word(key),
                  Text::tr("is not a valid regular expression: %1").arg(expression.errorString()));
    }
    return text;
}

} // namespace

QString optionalText(yaml::MapReader& in, const char* key)
{
    return in.has(word(key)) ? in.text(word(key)) : QString();
}

std::optional<bool> optionalFlag(yaml::MapReader& in, const char* key)
{
    return in.has(word(key)) ? std::optional(in.flagOr(word(key), false)) : std::nullopt;
}

std::vector<ValueSpec> readValues(yaml::Report& report, yaml::MapReader& in, const Procedure& head,
                                  const SystemActions* system)
{
    std::vector<ValueSpec> out;
    std::set<QString> taken{word("package"), word("package-dir"), word("backup"), word("service")};
    for (const yaml::Node& item : in.sequenceOrEmpty(word("values")).items) {
        yaml::MapReader one(report, item, QStringLiteral("values[%1]").arg(out.size()),
                            fieldsOf("value"));
        out.push_back(
            {one.idText(word("id")), one.prose(word("title")), readExpression(one, "format")});
        if (!taken.insert(out.back().id).second || isKnownAtPlanning(out.back().id, head, system)) {
            one.reject(word("id"),
                       Text::tr("\"%1\" is reserved or already in use").arg(out.back().id));
        }
    }
    if (out.size() > kValuesMax) {
        in.reject(word("values"), Text::tr("must have at most %1 entries").arg(kValuesMax));
    }
    return out;
}

void GuidedReader::checkUse(yaml::MapReader& in, const char* key, const QString& id) const
{
    if (std::ranges::count(m_head.values, id, &ValueSpec::id) == 0) {
        in.reject(word(key), Text::tr("\"%1\" is not defined under \"values\"").arg(id.left(60)));
    } else if (!m_captured.contains(id)) {
        in.reject(word(key), Text::tr("uses \"%1\" before a step has captured it").arg(id));
    }
}

void GuidedReader::checkTexts(yaml::MapReader& in) const
{
    for (const char* key : {"title", "link", "instructions", "question", "look-for"}) {
        const yaml::Node* value = in.node().find(word(key));
        for (const QString& name : placeholdersIn(value != nullptr ? value->text : QString())) {
            if (isKnownAtPlanning(name, m_head, m_system)) {
                continue;
            }
            if (std::ranges::count(m_head.values, name, &ValueSpec::id) == 0) {
                in.reject(word(key),
                          Text::tr("\"{%1}\" is not defined under \"parameters\"").arg(name));
            } else if (word(key) == word("title") || word(key) == word("link")) {
                in.reject(word(key), Text::tr("must not contain a captured value"));
            }
            checkUse(in, key, name);
        }
    }
}

void GuidedReader::readProof(yaml::MapReader& in, StepTemplate& step) const
{
    const QString name = optionalText(in, "proof");
    if (m_system != nullptr && m_system->actions.contains(name)
        && m_system->actions.at(name).run.isEmpty()) {
        step.proof = m_system->actions.at(name);
    } else if (!name.isEmpty()) {
        in.reject(word("proof"),
                  Text::tr("must name an action of this system that has only a check"));
    }
}

void GuidedReader::readGuide(yaml::MapReader& in, StepTemplate& step) const
{
    Guide& guide = step.guide;
    guide = {optionalText(in, "link"), in.proseOrEmpty(word("look-for")),
             optionalFlag(in, "installs"), in.flagOr(word("restarts"), false)};
    if (!guide.link.isEmpty() && !guide.link.startsWith(word("https://"))
        && !guide.link.startsWith(word("http://")) && !guide.link.startsWith(word("{scheme}://"))) {
        in.reject(word("link"), Text::tr("must start with https:// or http://"));
    }
    if (guide.installs.value_or(false) && !m_head.needsPackage && m_head.targetFrom.isEmpty()) {
        in.reject(word("installs"),
                  Text::tr("installs a version, so the procedure needs a package or a target"));
    }
    if (guide.restarts && !step.takesNodeAway) {
        in.reject(word("restarts"), Text::tr("requires takes-node-away: true"));
    }
    if (m_system != nullptr && !guide.installs && step.when == When::NotOnTarget) {
        guide.installs = step.takesNodeAway && !guide.restarts;
    }
    readProof(in, step);
}

void GuidedReader::readCapture(yaml::MapReader& in, StepTemplate& step)
{
    const act::Command* command = commandIn(step.act);
    step.data.capture = optionalText(in, "capture");
    step.data.pattern = readExpression(in, "pattern");
    if (!step.data.pattern.isEmpty()
        && (command == nullptr || step.data.capture.isEmpty()
            || QRegularExpression(step.data.pattern).captureCount() < 1)) {
        in.reject(word("pattern"),
                  Text::tr("requires a group in parentheses, and a run step with \"capture\""));
    }
    if (step.data.capture.isEmpty()) {
        return;
    }
    if (command == nullptr && step.kind != StepKind::Manual) {
        in.reject(word("capture"), Text::tr("allowed only in steps of type %1")
                                       .arg(yaml::oneOf({word("run"), word("manual")})));
    }
    m_captured.insert(step.data.capture);
    checkUse(in, "capture", step.data.capture);
}

void GuidedReader::add(yaml::MapReader& in, StepTemplate& step)
{
    const auto checkAction = [&](const char* key, const act::Command* command) {
        for (const ValueSpec& value : m_head.values) {
            if (command != nullptr && usesValue(*command, value.id)
                && value.id != optionalText(in, "capture")) {
                checkUse(in, key, value.id);
            }
        }
    };
    checkTexts(in);
    if (step.kind == StepKind::Manual) {
        readGuide(in, step);
    }
    step.data.ifFact = optionalText(in, "if-fact");
    step.data.unlessFact = optionalText(in, "unless-fact");
    step.data.onlyIf = optionalText(in, "only-if");
    if (!step.data.onlyIf.isEmpty()) {
        checkUse(in, "only-if", step.data.onlyIf);
    }
    checkAction("action", commandIn(step.act));
    readCapture(in, step);
    checkAction("proof", step.proof ? &*step.proof : nullptr);
}

} // namespace quorate::procedure::detail
