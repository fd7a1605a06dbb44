// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/LoaderChecks.h"

#include "core/base/PlainFile.h"
#include "core/procedure/Paths.h"
#include "core/procedure/Words.h"
#include "core/procedure/check/Checks.h"
#include "core/procedure/load/SchemaFields.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

constexpr QLatin1String kStandardChecks("standard");

const yaml::Node& checkDefaults()
{
    static const yaml::Node root =
        yaml::parse(
            readPlainFile(word(":/quorate/standard/checks.yaml"), yaml::Limits{}.bytesMax).value(),
            {}, {})
            .value();
    return root;
}

bool isStandardFor(const yaml::Node& defaults, const Procedure& head)
{
    const bool hasTarget = head.needsPackage || !head.targetFrom.isEmpty();
    const std::map<QString, bool> holds{
        {word("always"), true},
        {word("without-outage"), !head.cutsUsersOff},
        {word("with-target"), hasTarget},
        {word("with-paths"), hasTarget && !head.paths.empty() && !head.allowsOtherPaths},
        {word("with-package"), head.needsPackage},
        {word("with-backup"), head.wantsBackup}};
    const yaml::Node* condition = defaults.find(kStandardChecks);
    return condition != nullptr && holds.at(condition->text);
}

std::map<QString, QString> readNumbers(yaml::Report& report, yaml::MapReader& check,
                                       const QString& id)
{
    std::map<QString, QString> out;
    const QStringList known = checkParameters(id);
    const yaml::Node& node = check.mapOrEmpty(word("parameters"));
    if (node.entries.empty()) {
        return out;
    }
    if (known.isEmpty()) {
        check.reject(word("parameters"), Text::tr("the check \"%1\" has no parameters").arg(id));
        return out;
    }
    yaml::MapReader in(report, node, check.path(word("parameters")), known);
    for (const QString& key : known) {
        if (in.has(key)) {
            constexpr qint64 kValueMax = 1'000'000'000'000'000;
            out[key] = QString::number(in.integer(key, 0, kValueMax));
        }
    }
    return out;
}

QString checkIdOf(const yaml::Node& item)
{
    const yaml::Node* id = item.find(word("id"));
    return (id != nullptr ? *id : item).text.trimmed().toLower();
}

yaml::Node withCheckDefaults(yaml::Node item)
{
    if (item.kind == yaml::Kind::Scalar) {
        item.entries.push_back({word("id"), item.line, item.column, item});
        item.kind = yaml::Kind::Map;
    }
    const yaml::Node* defaults = checkDefaults().find(checkIdOf(item));
    // A check that is written out in full takes no defaults, so it runs before each node.
    const bool isComplete =
        item.find(word("severity")) && item.find(word("title")) && item.find(word("cure"));
    if (defaults != nullptr && !isComplete) {
        for (const yaml::Entry& field : defaults->entries) {
            if (field.key != kStandardChecks && item.find(field.key) == nullptr) {
                item.entries.push_back(field);
            }
        }
    }
    return item;
}

void addCheck(yaml::Report& report, const yaml::Node& item, const QString& path,
              const Procedure& head, std::vector<CheckSpec>& out)
{
    const yaml::Node whole = withCheckDefaults(item);
    yaml::MapReader one(report, whole, path, fieldsOf("check"));
    CheckSpec spec;
    spec.id = one.choice(word("id"), checkIds());
    spec.severity =
        severityFrom(one.choiceOr(word("severity"), severityWords(), {})).value_or(Severity::Error);
    spec.title = one.prose(word("title"));
    spec.cure = one.prose(word("cure"));
    spec.beforeEachNode = one.flagOr(word("before-each-node"), true);
    spec.parameters = readNumbers(report, one, spec.id);
    if (std::ranges::count(out, spec.id, &CheckSpec::id) > 0) {
        one.reject(word("id"), Text::tr("\"%1\" appears more than once").arg(spec.id));
    }
    if (spec.id == word("versions-supported")) { // a check sees only its parameters
        if (head.paths.empty()) {
            one.reject(word("id"), Text::tr("requires the field \"versions\""));
        }
        spec.parameters[word("paths")] = pathsText(head.paths);
        if (head.isDowngrade) {
            spec.parameters[word("downgrade")] = word("1");
        }
    }
    out.push_back(std::move(spec));
}

} // namespace

std::vector<CheckSpec> readChecks(yaml::Report& report, yaml::MapReader& in, const Procedure& head)
{
    const std::vector<yaml::Node>& items = in.sequenceOrEmpty(word("checks")).items;
    std::vector<CheckSpec> out;
    const auto addStandard = [&](yaml::Node place) {
        place.kind = yaml::Kind::Scalar;
        place.entries.clear();
        for (const yaml::Entry& check : checkDefaults().entries) {
            if (isStandardFor(check.value, head)
                && std::ranges::count(items, check.key, checkIdOf) == 0) {
                place.text = check.key;
                addCheck(report, place, word("checks"), head, out);
            }
        }
    };
    if (!in.has(word("checks"))) {
        addStandard({});
    }
    for (std::size_t at = 0; at < items.size(); ++at) {
        if (checkIdOf(items[at]) == kStandardChecks && items[at].entries.size() <= 1) {
            addStandard(items[at]);
        } else {
            addCheck(report, items[at], QStringLiteral("checks[%1]").arg(at), head, out);
        }
    }
    return out;
}

std::vector<CheckSpec> generalChecks()
{
    yaml::Report report;
    yaml::Node empty;
    empty.kind = yaml::Kind::Map;
    yaml::MapReader in(report, empty, {}, {});
    Procedure head;
    head.needsPackage = false;
    head.wantsBackup = false;
    return readChecks(report, in, head);
}

} // namespace quorate::procedure::detail
