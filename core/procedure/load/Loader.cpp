// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/Loader.h"

#include "core/base/PlainFile.h"
#include "core/domain/PlatformFacts.h"
#include "core/procedure/Parameters.h"
#include "core/procedure/Words.h"
#include "core/procedure/load/LoaderChecks.h"
#include "core/procedure/load/LoaderGuided.h"
#include "core/procedure/load/LoaderSteps.h"
#include "core/procedure/load/SchemaFields.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace quorate::procedure {
namespace {

constexpr int kFilesMax = 200; ///< in an operator's folder. Our own bound
constexpr int kListMax = 100;  ///< paths, checks, obligations of one procedure. Our own bound

std::vector<SupportedPath> readPaths(yaml::Report& report, yaml::MapReader& in)
{
    std::vector<SupportedPath> out;
    for (const yaml::Node& item : in.sequence(word("versions")).items) {
        yaml::MapReader path(report, item, QStringLiteral("versions[%1]").arg(out.size()),
                             fieldsOf("path"));
        out.push_back(SupportedPath{path.range(word("from")), path.range(word("to")),
                                    path.flagOr(word("one-minor-at-a-time"), false)});
        out.back().notice = path.proseOrEmpty(word("notice"));
        if (path.has(word("via"))) {
            out.back().via = path.version(word("via"));
            if (!out.back().to.contains(out.back().via)) {
                path.reject(word("via"), Text::tr("must be within the range given in \"to\""));
            }
        }
    }
    if (out.empty() || out.size() > kListMax) {
        in.reject(word("versions"), Text::tr("must have 1 to %1 entries").arg(kListMax));
    }
    return out;
}

std::vector<ObligationSpec> readObligations(yaml::Report& report, yaml::MapReader& in)
{
    std::vector<ObligationSpec> out;
    std::set<QString> seen;
    for (const yaml::Node& item : in.sequenceOrEmpty(word("obligations")).items) {
        yaml::MapReader one(report, item, QStringLiteral("obligations[%1]").arg(out.size()),
                            fieldsOf("obligation"));
        out.push_back(ObligationSpec{one.idText(word("id")), one.prose(word("title")),
                                     one.proseOrEmpty(word("if-connection-lost"))});
        if (!seen.insert(out.back().id).second) {
            one.reject(word("id"), Text::tr("\"%1\" appears more than once").arg(out.back().id));
        }
    }
    if (out.size() > kListMax) {
        in.reject(word("obligations"), Text::tr("must have at most %1 entries").arg(kListMax));
    }
    return out;
}

QString readDefault(yaml::MapReader& in, ParameterType type)
{
    const QString key = word("default");
    if (type == ParameterType::Flag) {
        return in.flagOr(key, false) ? word("true") : word("false");
    }
    const QString text = in.textOr(key, {});
    if (const Text problem = parameterProblem(type, text); !problem.isEmpty()) {
        in.reject(key, problem);
    }
    return text;
}

std::vector<ParameterSpec> readParameters(yaml::Report& report, yaml::MapReader& in)
{
    std::vector<ParameterSpec> out;
    std::set<QString> seen{word("node")}; // stands for the node's name in every text
    for (const yaml::Node& item : in.sequenceOrEmpty(word("parameters")).items) {
        yaml::MapReader one(report, item, QStringLiteral("parameters[%1]").arg(out.size()),
                            fieldsOf("parameter"));
        ParameterSpec spec;
        spec.id = one.idText(word("id"));
        spec.type = ParameterType(
            parameterTypeWords().indexOf(one.choice(word("type"), parameterTypeWords())));
        spec.title = one.prose(word("title"));
        spec.defaultValue = readDefault(one, spec.type);
        readFormat(one, spec);
        if (!seen.insert(spec.id).second) {
            one.reject(word("id"), Text::tr("\"%1\" is reserved or already in use").arg(spec.id));
        }
        out.push_back(std::move(spec));
    }
    if (out.size() > kListMax) {
        in.reject(word("parameters"), Text::tr("must have at most %1 entries").arg(kListMax));
    }
    return out;
}

QStringList readCapabilities(yaml::MapReader& in)
{
    const QStringList names = in.texts(word("capabilities"));
    for (const QString& name : names) {
        if (!actWords().contains(name)) {
            in.reject(word("capabilities"), Text::tr("unknown value \"%1\"; expected %2")
                                                .arg(name.left(60), yaml::oneOf(actWords())));
        }
    }
    return names;
}

void readUsers(yaml::Report& report, yaml::MapReader& in, Procedure& procedure)
{
    if (!in.has(word("users"))) {
        procedure.userImpact = Text::tr("The procedure does not describe its impact on users.");
        return;
    }
    yaml::MapReader users(report, in.map(word("users")), word("users"), fieldsOf("users"));
    if (!users.has(word("cut-off"))) {
        users.reject(word("cut-off"),
                     Text::tr("missing; expected %1").arg(Text::tr("true or false")));
    }
    procedure.cutsUsersOff = users.flagOr(word("cut-off"), false);
    procedure.userImpact = users.prose(word("impact"));
    procedure.interruptionMax = users.durationOr(word("interruption-max"), Millis(0));
}

/// Returns the id in a field of the form "$id", or an empty string if it has another form.
QString readReference(yaml::MapReader& in, const QString& key, ParameterType type,
                      const Procedure& head)
{
    const yaml::Node* value = in.node().find(key);
    if (value == nullptr || !value->text.startsWith(u'$')) {
        return {};
    }
    const QString id = value->text.mid(1);
    const auto found = std::ranges::find(head.parameters, id, &ParameterSpec::id);
    if (found == head.parameters.end() || found->type != type) {
        in.reject(key, Text::tr("\"%1\" must be a parameter of type %2")
                           .arg(id.left(60), parameterTypeWords().at(int(type))));
    }
    return id;
}

const SystemActions* readSystem(yaml::MapReader& in, const SystemLookup& systems, Procedure& out)
{
    const yaml::Node* named = in.node().find(word("system"));
    const SystemActions* system = systems && named != nullptr ? systems(named->text) : nullptr;
    if (system == nullptr) {
        out.system =
            systemKindFrom(in.choice(word("system"), systemWords())).value_or(SystemKind::Generic);
        return nullptr;
    }
    out.system = SystemKind{named->text};
    out.runningVersion = system->runningVersion;
    out.definitionSha256 = system->sha256;
    out.kinds = system->kinds;
    out.definitionDigest = system->digest;
    out.formerDefinitionSha256 = system->formerSha256;
    return system;
}

void readRequirements(yaml::Report& report, yaml::MapReader& in, Procedure& out)
{
    constexpr qint64 kNodesMax = 1000;
    yaml::MapReader needs(report, in.map(word("requires")), word("requires"),
                          fieldsOf("requirements"));
    out.requirements = {.nodesMin = int(needs.integerOr(word("nodes-min"), 1, 1, kNodesMax)),
                        .role = detail::optionalText(needs, "role"),
                        .fact = detail::optionalText(needs, "fact"),
                        .withoutFact = detail::optionalText(needs, "without-fact"),
                        .reason = needs.proseOrEmpty(word("reason"))};
    if (needs.has(word("nodes-max"))) {
        out.requirements.nodesMax =
            int(needs.integer(word("nodes-max"), out.requirements.nodesMin, kNodesMax));
    }
}

/// What decides whether the procedure fits a cluster, and how it compares with others.
void readMethod(yaml::Report& report, yaml::MapReader& in, Procedure& out)
{
    if (in.has(word("requires"))) {
        readRequirements(report, in, out);
    }
    if (in.has(word("method"))) {
        yaml::MapReader method(report, in.map(word("method")), word("method"), fieldsOf("method"));
        out.keepsCluster = detail::optionalFlag(method, "keeps-cluster");
        out.skipsVersions = detail::optionalFlag(method, "skips-versions");
    }
    out.isDowngrade = in.flagOr(word("downgrade"), false);
    out.allowsOtherPaths =
        in.choiceOr(word("other-paths"), {word("refuse"), word("warn")}, word("refuse"))
        == word("warn");
    out.sourceFrom = readReference(in, word("from"), ParameterType::Text, out);
    if (in.has(word("from")) && out.sourceFrom.isEmpty()) {
        in.reject(word("from"), Text::tr("must name a parameter, such as $running-version"));
    }
    out.formerSha256 = in.digests(word("former-sha256"));
}

/// What the procedure repairs, and how it is reverted.
void readPurpose(yaml::Report& report, yaml::MapReader& in, Procedure& out)
{
    out.purpose =
        Purpose(std::max<qsizetype>(purposeWords().indexOf(in.choiceOr(
                                        word("purpose"), purposeWords(), purposeWords().first())),
                                    0));
    out.isDowngrade = out.isDowngrade || out.purpose == Purpose::Rollback;
    out.repairs = in.texts(word("repairs"));
    if (in.has(word("rollback"))) {
        out.rollback = ProcedureId{in.idText(word("rollback"))};
    }
    if (in.has(word("no-return"))) {
        yaml::MapReader point(report, in.map(word("no-return")), word("no-return"),
                              fieldsOf("no-return"));
        out.noReturn = {point.choice(word("change"), {word("minor"), word("major")})
                            == word("major"),
                        point.choice(word("at"), {word("first"), word("last")}) == word("last"),
                        point.prose(word("text"))};
    }
}

QString readTextParameter(yaml::MapReader& in, const char* key, const Procedure& head)
{
    QString id = readReference(in, word(key), ParameterType::Text, head);
    if (id.isEmpty()) {
        in.reject(word(key), Text::tr("must name a text parameter, such as $primary"));
    }
    return id;
}

/// The procedures that come before and after this one.
void readCompanions(yaml::Report& report, yaml::MapReader& in, Procedure& out)
{
    if (in.has(word("rehearsal"))) {
        yaml::MapReader trial(report, in.map(word("rehearsal")), word("rehearsal"),
                              {word("procedure"), word("result")});
        out.rehearsal = ProcedureId{trial.idText(word("procedure"))};
        out.resultFrom = readTextParameter(trial, "result", out);
    }
    if (in.has(word("keeps"))) {
        yaml::MapReader keeps(report, in.map(word("keeps")), word("keeps"),
                              {word("node"), word("finish")});
        out.keptFrom = readTextParameter(keeps, "node", out);
        out.finish = ProcedureId{keeps.idText(word("finish"))};
        if (out.rollback.isEmpty()) {
            in.reject(word("keeps"), Text::tr("requires \"rollback\", which uses the kept node"));
        }
    }
    if (in.has(word("releases"))) {
        out.releasedFrom = readTextParameter(in, "releases", out);
    }
}

Procedure readProcedure(yaml::Report& report, const yaml::Node& root, const SystemLookup& systems)
{
    yaml::MapReader in(report, root, {}, procedureFields());
    Procedure out;
    in.integer(word("format"), 1, 1);
    out.id = ProcedureId{in.idText(word("id"))};
    out.title = in.prose(word("title"));
    const SystemActions* system = readSystem(in, systems, out);
    if (in.has(word("platform"))) {
        out.platform = in.choice(word("platform"), platformNames());
    }
    if (in.has(word("source"))) {
        yaml::MapReader source(report, in.map(word("source")), word("source"), fieldsOf("source"));
        out.sourceDocument = source.text(word("document"));
        out.sourceSection = source.text(word("section"));
    }
    if (in.has(word("versions"))) {
        out.paths = readPaths(report, in);
    }
    readUsers(report, in, out);
    out.needsPackage = in.flagOr(word("needs-package"), true);
    out.wantsBackup = in.flagOr(word("wants-backup"), false);
    const QStringList capabilities = readCapabilities(in);
    out.capabilities.assign(capabilities.begin(), capabilities.end());
    out.parameters = readParameters(report, in);
    out.stabilisationFrom = readReference(in, word("stabilisation"), ParameterType::Duration, out);
    if (out.stabilisationFrom.isEmpty()) {
        out.stabilisation = in.durationOr(word("stabilisation"), out.stabilisation);
    }
    if (out.stabilisation < kStabilisationMin || out.stabilisation > kStabilisationMax) {
        in.reject(word("stabilisation"), Text::tr("must be between 10 s and 60 min"));
    }
    out.targetFrom = readReference(in, word("target"), ParameterType::Text, out);
    if (in.has(word("target")) && (out.targetFrom.isEmpty() || out.needsPackage)) {
        in.reject(
            word("target"),
            Text::tr("must name a parameter, such as $version, and needs-package must be false"));
    }
    readMethod(report, in, out);
    readPurpose(report, in, out);
    readCompanions(report, in, out);
    out.values = detail::readValues(report, in, out, system);
    out.obligations = readObligations(report, in);
    out.checks = detail::readChecks(report, in, out);
    out.undo = in.has(word("undo")) ? in.prose(word("undo"))
                                    : Text::tr("The procedure does not describe how to roll back.");
    out.blockKinds = detail::readKinds(in, out);
    const yaml::Node& steps = in.sequence(word("steps"));
    if (!report.error || system != nullptr) {
        out.blocks = detail::readBlocks(report, steps, out, system);
    }
    out.work = workByFields(out);
    return out;
}

Result<Procedure> readFile(const QString& path, const QString& shownName)
{
    const auto text = readPlainFile(path, yaml::Limits{}.bytesMax, "procedure-unreadable");
    return text ? parseProcedure(*text, shownName) : fail(text.error());
}

Result<std::vector<Procedure>> loadFolder(const QString& folder, const QString& shownFolder)
{
    std::vector<Procedure> out;
    const QStringList names = QDir(folder).entryList({word("*.yaml")}, QDir::Files, QDir::Name);
    if (names.size() > kFilesMax) {
        return fail(ErrorKind::Validation, word("too-many-procedures"),
                    Text::tr("%1 contains more than %2 procedures").arg(shownFolder).arg(kFilesMax),
                    Text::tr("Move unused procedures out of this folder"));
    }
    for (const QString& name : names) {
        auto read = readFile(QDir(folder).filePath(name),
                             shownFolder.isEmpty() ? name : QDir(shownFolder).filePath(name));
        if (!read) {
            return fail(read.error());
        }
        out.push_back(std::move(*read));
    }
    return out;
}

} // namespace

Result<Procedure> procedureFrom(const yaml::Node& root, const QByteArray& origin,
                                const QString& fileName, const SystemLookup& systems,
                                std::vector<Error>* errors)
{
    yaml::Report report{fileName, word("bad-procedure"), Text::tr("Correct the file and try again"),
                        std::nullopt};
    Procedure procedure = readProcedure(report, root, systems);
    if (errors != nullptr) {
        errors->insert(errors->end(), report.errors.begin(), report.errors.end());
    }
    if (report.error) {
        return fail(*report.error);
    }
    procedure.sha256 = QCryptographicHash::hash(origin, QCryptographicHash::Sha256);
    return procedure;
}

Result<Procedure> parseProcedure(const QByteArray& yamlText, const QString& fileName,
                                 const SystemLookup& systems, std::vector<Error>* errors)
{
    const auto root = yaml::parse(yamlText, fileName, word("bad-procedure"));
    return root ? procedureFrom(*root, yamlText, fileName, systems, errors) : fail(root.error());
}

ProcedureId declaredId(const QByteArray& yamlText, const QString& fileName)
{
    static const QRegularExpression line(word(R"(^id:[ \t]*["']?([a-z0-9-]+))"),
                                         QRegularExpression::MultilineOption);
    const auto root = yaml::parse(yamlText, {}, {});
    const yaml::Node* field = root ? root->find(word("id")) : nullptr;
    const QString id = field != nullptr ? field->text.trimmed()
                                        : line.match(QString::fromUtf8(yamlText)).captured(1);
    return ProcedureId{id.isEmpty() ? QFileInfo(fileName).completeBaseName() : id};
}

Result<std::vector<Procedure>> loadProcedures(const QString& folder)
{
    auto all = loadFolder(QStringLiteral(":/quorate/procedures"), {});
    if (!all || folder.isEmpty()) {
        return all;
    }
    auto own = loadFolder(folder, folder);
    if (!own) {
        return own;
    }
    for (Procedure& procedure : *own) {
        const bool isTaken = std::any_of(all->begin(), all->end(), [&](const Procedure& known) {
            return known.id == procedure.id;
        });
        if (isTaken) {
            return fail(ErrorKind::Validation, word("procedure-id-taken"),
                        Text::tr("Two procedures have the ID \"%1\"").arg(procedure.id.value),
                        Text::tr("Give the procedure in %1 a unique ID").arg(folder));
        }
        all->push_back(std::move(procedure));
    }
    return all;
}

} // namespace quorate::procedure
