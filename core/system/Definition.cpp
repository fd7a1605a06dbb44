// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Definition.h"

#include "core/domain/PlatformFacts.h"
#include "core/procedure/Words.h"
#include "core/system/Request.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace quorate::systems {
namespace {

namespace yaml = procedure::yaml;
using procedure::word;

constexpr std::size_t kAnswersMax = 20; ///< they all run at once, in every poll
constexpr qsizetype kRoleMax = 60;
constexpr int kCountMax = 1000;

QStringList fields(std::initializer_list<const char*> names)
{
    QStringList list;
    std::ranges::transform(names, std::back_inserter(list), word);
    return list;
}

bool matches(const char* pattern, const QString& text)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(word(pattern)))
        .match(text)
        .hasMatch();
}

class DefinitionReader {
public:
    explicit DefinitionReader(yaml::Report& report)
        : m_report(report)
    {}

    Definition read(const yaml::Node& root)
    {
        yaml::MapReader in(
            m_report, root, {},
            fields({"format", "id", "title", "ssh", "settings", "poll", "observe", "rules",
                    "package", "actions", "logs", "tls-endpoints", "tested", "https", "licences",
                    "sessions", "certificate", "console", "former-sha256"}));
        in.integer(word("format"), 1, 1);
        m_out.id = in.idText(word("id"));
        if (systemKindFrom(m_out.id)) {
            in.reject(word("id"), Text::tr("\"%1\" is reserved or already in use").arg(m_out.id));
        }
        m_out.title = in.text(word("title"));
        m_out.formerSha256 = in.digests(word("former-sha256"));
        m_out.isTestedOnStandIns = !in.choiceOr(word("tested"), {word("stand-ins")}, {}).isEmpty();
        readSsh(in);
        readSettings(in);
        readHttps(in);
        if (in.has(word("observe"))) {
            readObserve(in);
        }
        if (!in.has(word("observe")) || in.has(word("poll"))) {
            readPoll(in);
        }
        readRules(in);
        readPackage(in);
        for (const yaml::Entry& entry : named(in, "actions", "[a-z][a-z0-9-]{0,63}")) {
            m_out.actions[entry.key] = action(entry);
        }
        m_out.logs = script(in, "logs");
        m_out.tlsEndpoints = in.texts(word("tls-endpoints"));
        for (const QString& endpoint : m_out.tlsEndpoints) {
            if (!matches(R"(\S+:\S+|\$\S+)", endpoint)) {
                in.reject(word("tls-endpoints"),
                          Text::tr("\"%1\" must be HOST:PORT").arg(endpoint.left(kRoleMax)));
            }
        }
        readPanes(in);
        return std::move(m_out);
    }

private:
    yaml::MapReader section(yaml::MapReader& in, const char* key, const QStringList& known)
    {
        static const yaml::Node empty{
            .kind = yaml::Kind::Map, .text = {}, .entries = {}, .items = {}};
        return {m_report, in.has(word(key)) ? in.map(word(key)) : empty, in.path(word(key)), known};
    }

    const std::vector<yaml::Entry>& named(yaml::MapReader& in, const char* key, const char* pattern)
    {
        const std::vector<yaml::Entry>& entries = in.mapOrEmpty(word(key)).entries;
        for (const yaml::Entry& entry : entries) {
            if (!matches(pattern, entry.key)) {
                m_report.reject(entry.line, entry.column, in.path(word(key)),
                                Text::tr("the name \"%1\" must match %2")
                                    .arg(entry.key.left(kRoleMax), word(pattern)));
            }
        }
        return entries;
    }

    QString script(yaml::MapReader& in, const char* key) const
    {
        if (!in.has(word(key))) {
            return {};
        }
        if (m_out.shell == Shell::None) {
            in.reject(word(key), Text::tr("requires SSH, but ssh.shell is none"));
        }
        rejectSecrets(in, word(key), in.text(word(key)));
        return in.text(word(key)).trimmed();
    }

    /// Checks what depends on the rest of the definition. Only an action may save files.
    Instruction requests(yaml::MapReader& in, bool maySave = false)
    {
        Instruction read = readRequests(m_report, in);
        const QString key = word(in.has(word("requests")) ? "requests" : "request");
        for (const Request& request : requestsOf(read).value_or(Requests{})) {
            if (request.isRelative() && !m_out.https) {
                in.reject(key, Text::tr("a URL that starts with / requires the field \"https\""));
            } else if (!request.save.isEmpty() && !maySave) {
                in.reject(key, Text::tr("only the requests of an action can save a file"));
            } else if (request.isPoll && in.path({}).startsWith(word("poll."))) {
                in.reject(key, Text::tr("a poll cannot contain another poll"));
            }
            rejectSecrets(in, key, request.expressions().join(u'\n'));
            rejectSecrets(in, key, request.isRelative() ? QString() : request.templates());
        }
        return read;
    }

    void rejectSecrets(yaml::MapReader& in, const QString& key, const QString& text) const
    {
        for (const Setting& setting : m_out.settings) {
            if (setting.isSecret && mentionsVariable(text, variableName(setting.id))) {
                in.reject(
                    key,
                    Text::tr(
                        "the secret \"%1\" can only be sent in a request whose URL starts with /")
                        .arg(setting.id));
            }
        }
    }

    static bool hasRequests(const yaml::MapReader& in)
    {
        return in.has(word("request")) || in.has(word("requests"));
    }

    Instruction instruction(yaml::MapReader& in, bool maySave = false)
    {
        if (in.has(word("run")) && hasRequests(in)) {
            in.reject(word("request"), Text::tr("specify either \"run\" or \"request\", not both"));
        }
        return hasRequests(in) ? requests(in, maySave) : Instruction{script(in, "run")};
    }

    void readSsh(yaml::MapReader& parent)
    {
        yaml::MapReader in =
            section(parent, "ssh", fields({"shell", "sudo", "user", "on-demand", "hold"}));
        const QStringList shells = fields({"sh", "bare", "none"});
        m_out.shell = Shell(std::max<qsizetype>(
            shells.indexOf(in.choiceOr(word("shell"), shells, shells.first())), 0));
        m_out.sudo = in.flagOr(word("sudo"), false);
        m_out.isSshOnDemand = in.flagOr(word("on-demand"), false);
        m_out.sshUser = in.textOr(word("user"), {});
        if (!matches(R"((\w[\w.@-]*)?)", m_out.sshUser)) {
            in.reject(word("user"), Text::tr("must be a user name"));
        }
        if (in.has(word("hold"))) {
            yaml::MapReader hold = section(in, "hold", fields({"fallback-port", "advice"}));
            m_out.hold = Hold{port(hold, "fallback-port", {}),
                              Text::fromData(hold.textOr(word("advice"), {}).trimmed())};
        }
        if ((m_out.sudo || m_out.hold) && m_out.shell != Shell::Posix) {
            in.reject(word(m_out.sudo ? "sudo" : "hold"), Text::tr("requires ssh.shell to be sh"));
        }
    }

    static QString port(yaml::MapReader& in, const char* key, const QString& fallback)
    {
        if (in.has(word(key)) && !matches(R"(\d{1,5}|\$\w+)", in.text(word(key)))) {
            in.reject(word(key), Text::tr("must be a port number or a variable"));
        }
        return in.textOr(word(key), fallback);
    }

    void readHttps(yaml::MapReader& parent)
    {
        if (!parent.has(word("https"))) {
            return;
        }
        yaml::MapReader outer = section(parent, "https", fields({"port", "sign-in"}));
        Https& https = m_out.https.emplace(Https{.port = port(outer, "port", word("443"))});
        if (!outer.has(word("sign-in"))) {
            return;
        }
        yaml::MapReader in = section(outer, "sign-in",
                                     fields({"request", "requests", "token", "lifetime", "basic",
                                             "headers", "renew-on", "optional"}));
        https.signIn = requests(in);
        for (const Request& request : requestsOf(https.signIn).value_or(Requests{})) {
            if (!request.isRelative() || !request.node.isEmpty()
                || !request.expressions().isEmpty()) {
                in.reject(word("requests"),
                          Text::tr("each request must have a URL that starts with /, and cannot "
                                   "use \"node\" or jq expressions"));
            }
        }
        https.token = in.text(word("token"));
        https.lifetime = in.textOr(word("lifetime"), {});
        https.basic = in.textOr(word("basic"), {});
        https.headers = readHeaders(in);
        if (https.basic.isEmpty() && https.headers.empty()) {
            https.headers[word("Authorization")] = word("Bearer $token");
        }
        for (const QString& status : in.texts(word("renew-on")) + fields({"401"})) {
            if (!matches(R"([34]\d\d)", status)) {
                in.reject(word("renew-on"),
                          Text::tr("must list HTTP status codes from 300 to 499"));
            }
            https.renewOn.append(status.toInt());
        }
        https.isAccountOptional = in.flagOr(word("optional"), false);
    }

    Query query(yaml::MapReader& parent, const char* key)
    {
        if (!parent.has(word(key))) {
            return {};
        }
        yaml::MapReader in = section(parent, key, fields({"run", "request", "requests", "jq"}));
        Query read{instruction(in), in.text(word("jq"))};
        if (read.source.isEmpty()) {
            in.reject(word("run"), Text::tr("missing; specify \"run\" or \"request\""));
        }
        return read;
    }

    void readPanes(yaml::MapReader& parent)
    {
        m_out.licences = query(parent, "licences");
        m_out.sessions = query(parent, "sessions");
        m_out.console = parent.textOr(word("console"), {});
        if (!matches(R"((https://\$address(:(\d{1,5}|\$\w+))?(/[\w./-]*)?)?)", m_out.console)) {
            parent.reject(word("console"),
                          Text::tr("must have the form https://$address:PORT/PATH"));
        }
        if (!parent.has(word("certificate"))) {
            return;
        }
        yaml::MapReader in =
            section(parent, "certificate", fields({"request", "requests", "instructions"}));
        const QRegularExpression variable(word(R"(\$(?|\{([a-z]\w*)\}|([a-z]\w*)))"));
        for (QString step : in.texts(word("instructions"))) { // "$port" becomes "{port}"
            m_out.certificateSteps.append(Text::fromData(step.replace(variable, word("{\\1}"))));
        }
        m_out.replaceCertificate = hasRequests(in) ? requests(in) : Instruction{};
        if (!std::ranges::all_of(requestsOf(m_out.replaceCertificate).value_or(Requests{}),
                                 &Request::isRelative)) {
            in.reject(
                word("requests"),
                Text::tr("these requests send the private key, so each URL must start with /"));
        } else if (hasRequests(in) != m_out.certificateSteps.isEmpty()) {
            in.reject(word("instructions"),
                      Text::tr("specify either \"requests\" or \"instructions\""));
        } else if (!m_out.https && m_out.tlsEndpoints.isEmpty()) {
            parent.reject(word("certificate"), Text::tr("requires \"https\" or \"tls-endpoints\""));
        }
    }

    void readSettings(yaml::MapReader& in)
    {
        QStringList taken = fields(
            {"node", "nodes", "package", "package-dir", "service", "seconds", "backup", "address"});
        if (in.has(word("https"))) {
            taken += fields({"user", "password", "token", "certificate", "key"});
        }
        for (const yaml::Node& item : in.sequenceOrEmpty(word("settings")).items) {
            yaml::MapReader one(m_report, item,
                                QStringLiteral("settings[%1]").arg(m_out.settings.size()),
                                fields({"id", "title", "default", "secret"}));
            const QString id = one.idText(word("id"));
            const bool isSecret = one.flagOr(word("secret"), false);
            if (taken.contains(id) || id.startsWith(QLatin1String("q-"))) {
                one.reject(word("id"), Text::tr("\"%1\" is reserved or already in use").arg(id));
            } else if (isSecret && (one.has(word("default")) || !in.has(word("https")))) {
                one.reject(word("secret"),
                           Text::tr("requires the field \"https\", and cannot have a default"));
            } else if (!isSecret
                       && matches(".*(password|passwd|passphrase|secret|token|private-?key|"
                                  "api-?key).*|key",
                                  id)) {
                one.reject(word("id"),
                           Text::tr("looks like a secret, but settings are stored in plain "
                                    "text; read secrets from a file on the node"));
            }
            taken.append(id);
            m_out.settings.push_back(
                {id, one.prose(word("title")), one.textOr(word("default"), {}), isSecret});
            if (!isSecret) {
                m_out.settingIds.append(id);
            }
        }
    }

    void readObserve(yaml::MapReader& in)
    {
        QStringList platforms = platformNames();
        platforms.removeIf([](const QString& name) { return !factsOf(name).tellsItsId; });
        m_out.observe = in.choice(word("observe"), platforms);
    }

    void readPoll(yaml::MapReader& parent)
    {
        yaml::MapReader in(m_report, parent.map(word("poll")), word("poll"),
                           fields({"answers", "jq", "needs-version"}));
        m_out.needsVersion = in.flagOr(word("needs-version"), true);
        for (const yaml::Entry& entry : named(in, "answers", "[a-zA-Z][a-zA-Z0-9_]{0,63}")) {
            yaml::MapReader one(m_report, entry.value, in.path(word("answers.") + entry.key),
                                fields({"run", "request", "requests"}));
            m_out.answers[entry.key] = instruction(one);
            if (m_out.answers[entry.key].isEmpty()) {
                one.reject(word("run"), Text::tr("missing; specify \"run\" or \"request\""));
            } else if (m_out.isSshOnDemand && one.has(word("run"))) {
                one.reject(word("run"), Text::tr("requires SSH, but ssh.on-demand is true"));
            }
        }
        if (m_out.answers.empty() || m_out.answers.size() > kAnswersMax) {
            in.reject(word("answers"), Text::tr("must have 1 to %1 entries").arg(kAnswersMax));
        }
        // Read directly, because a program may be longer than other texts.
        const yaml::Node* program = in.node().find(word("jq"));
        const bool isText = program != nullptr && !program->text.trimmed().isEmpty();
        m_out.jq = isText ? program->text : in.text(word("jq"));
        m_out.jqLine = isText ? program->line + (program->text.contains(u'\n') ? 1 : 0) : 1;
    }

    static QString role(yaml::MapReader& in, const char* key)
    {
        QString text = in.text(word(key));
        if (text.size() > kRoleMax || text != text.simplified() || text.contains(u',')) {
            in.reject(
                word(key),
                Text::tr("must be a name of at most %1 characters, without commas").arg(kRoleMax));
        }
        return text;
    }

    static AvailabilityRule rule(yaml::MapReader& in)
    {
        using Kind = AvailabilityRule::Kind;
        const bool hasRole = in.has(word("role"));
        if (in.node().entries.size() != (hasRole && in.has(word("at-least")) ? 2U : 1U)) {
            in.reject(
                {}, Text::tr(
                        "must be one of majority, exactly-one, or at-least with an optional role"));
        }
        if (in.has(word("majority"))) {
            const QString of = role(in, "majority");
            return {Kind::Majority, of == word("voters") ? QString() : of};
        }
        if (in.has(word("exactly-one"))) {
            return {Kind::ExactlyOne, role(in, "exactly-one")};
        }
        return {Kind::AtLeast, hasRole ? role(in, "role") : QString(),
                int(in.integer(word("at-least"), 1, kCountMax))};
    }

    void readRules(yaml::MapReader& in)
    {
        for (const yaml::Node& item : in.sequence(word("rules")).items) {
            yaml::MapReader one(m_report, item, QStringLiteral("rules[%1]").arg(m_out.rules.size()),
                                fields({"majority", "at-least", "role", "exactly-one"}));
            if (one.has(word("exactly-one")) && ownerRule(m_out.rules) != nullptr) {
                one.reject(word("exactly-one"), Text::tr("can appear only once"));
            }
            m_out.rules.push_back(rule(one));
        }
        if (m_out.rules.empty()) {
            in.reject(word("rules"), Text::tr("must have at least one rule"));
        }
    }

    static QString pattern(yaml::MapReader& in, const char* key, const QString& group)
    {
        const QRegularExpression form(in.textOr(word(key), {}));
        if (!form.isValid()) {
            in.reject(word(key),
                      Text::tr("is not a valid regular expression: %1").arg(form.errorString()));
        } else if (in.has(word(key)) && form.captureCount() < 1) {
            in.reject(word(key), Text::tr("must have a group in parentheses"));
        } else if (in.has(word(key)) && !form.namedCaptureGroups().contains(group)) {
            in.reject(word(key), Text::tr("must have a group named %1").arg(group));
        }
        return form.pattern();
    }

    void readPackage(yaml::MapReader& parent)
    {
        yaml::MapReader in =
            section(parent, "package", fields({"file-name", "running-version", "check", "verify"}));
        m_out.package = {pattern(in, "file-name", word("version")), script(in, "check"),
                         script(in, "verify")};
        m_out.runningVersion = pattern(in, "running-version", {});
    }

    void readCheck(yaml::MapReader& in, act::Command& out)
    {
        const yaml::Node* check = in.node().find(word("check"));
        if (check != nullptr && check->kind == yaml::Kind::Map) {
            yaml::MapReader inner = section(in, "check", fields({"request", "requests"}));
            out.check = requests(inner);
        } else {
            out.check = {script(in, "check")};
        }
        const Millis limit = in.durationOr(word("check-timeout"), Seconds(out.checkSeconds));
        if (limit < Seconds(1) || limit > std::chrono::hours(24)) {
            in.reject(word("check-timeout"), Text::tr("must be between 1 s and 24 h"));
        }
        out.checkSeconds = int(limit / Seconds(1));
    }

    act::Command action(const yaml::Entry& entry)
    {
        yaml::MapReader in(
            m_report, entry.value, word("actions.") + entry.key,
            fields({"run", "request", "requests", "check", "check-timeout", "takes-node-away",
                    "repeatable", "restarts", "installs", "hands-over", "backup"}));
        act::Command out{.action = entry.key, .run = instruction(in, /*maySave=*/true)};
        readCheck(in, out);
        const bool isGate = out.run.isEmpty();
        out.isJob = m_out.shell == Shell::Posix && !out.run.isRequest && !out.check.isRequest
                    && entry.key != kVerifyFallbackPort;
        out.takesNodeAway = in.flagOr(word("takes-node-away"), !isGate);
        out.repeatable = in.flagOr(word("repeatable"), isGate);
        out.installs = in.flagOr(word("installs"), false);
        out.handsOver = in.flagOr(word("hands-over"), false);
        const QStringList restarts = fields({"nothing", "service", "host"});
        out.restarts = act::Command::Restarts(std::max<qsizetype>(
            restarts.indexOf(in.choiceOr(word("restarts"), restarts, restarts.first())), 0));
        out.backup = in.textOr(word("backup"), {});
        if (isGate && out.check.isEmpty()) {
            in.reject(word("run"), Text::tr("missing; specify \"run\", \"request\" or \"check\""));
        } else if (entry.key == kVerifyFallbackPort
                   && (!isGate || out.check.isRequest || !m_out.hold)) {
            in.reject(
                word("check"),
                Text::tr("must be a command, in a check-only action of a system with ssh.hold"));
        } else if (m_out.shell == Shell::Posix && !isGate && !out.run.isRequest && !out.isJob) {
            in.reject(word("check"),
                      Text::tr("must be a command, because the action runs a command"));
        } else if (out.restarts != act::Command::Restarts::Nothing && !out.takesNodeAway) {
            in.reject(word("takes-node-away"),
                      Text::tr("must be true for an action that restarts something"));
        } else if (out.restarts == act::Command::Restarts::Service && m_out.jq.isEmpty()) {
            in.reject(
                word("restarts"),
                Text::tr("cannot be \"service\" with \"observe\", which does not report restarts"));
        } else if (in.has(word("backup"))
                   && (!out.isJob || !matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}", out.backup))) {
            in.reject(word("backup"),
                      Text::tr("must be a plain file name, in an action that runs in a shell"));
        }
        for (const Request& request : requestsOf(out.run).value_or(Requests{})) {
            out.backup = out.backup.isEmpty() ? request.save : out.backup;
        }
        return out;
    }

    yaml::Report& m_report;
    Definition m_out;
};

} // namespace

Result<Definition> parseDefinition(const QByteArray& yamlText, const QString& fileName)
{
    const QString code = word("bad-system");
    const auto root = yaml::parse(yamlText, fileName, code);
    if (!root) {
        return fail(root.error());
    }
    yaml::Report report{fileName, code, Text::tr("Correct the file and try again"), std::nullopt};
    Definition definition = DefinitionReader(report).read(*root);
    if (report.error) {
        return fail(*report.error);
    }
    definition.sha256 = QCryptographicHash::hash(yamlText, QCryptographicHash::Sha256);
    return definition;
}

} // namespace quorate::systems
