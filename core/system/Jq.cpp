// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/Jq.h"

#include "core/base/Async.h"
#include "core/base/HelperProgram.h"
#include "core/base/Json.h"
#include "core/os/Os.h"
#include "core/system/Request.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace quorate::systems {
namespace {

constexpr qint64 kPollReplyBytesMax = 1024LL * 1024;
constexpr qint64 kListReplyBytesMax = 32LL * 1024 * 1024; ///< of other expressions
constexpr int kReplyValuesMax = 2'000'000;
constexpr qsizetype kExactDigits = 15; ///< a double holds every integer of this length
constexpr qsizetype kJqMessageMax = 300;

Error unreadable(const Text& why)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("bad-observation"),
                     Text::tr("The jq program of the system definition failed: %1").arg(why),
                     Text::tr("Test the definition against this host to see the raw responses"));
}

QString firstError(const QJsonObject& reply)
{
    return reply[QLatin1String("errors")][0].toString();
}

/// "LINE:1: FIELD" for a line of the compiled program, in which `finish` follows `jq`.
QString placeOfLine(const Definition& definition, const QString& section, qsizetype line)
{
    const auto found = definition.jqPlaces.find(section);
    if (found == definition.jqPlaces.end()) {
        return QStringLiteral("1:1: %1.jq").arg(section);
    }
    const auto [before, last, hasFinish] = found->second;
    // An unclosed bracket in `jq` also shows only after its end.
    const bool mayBeFinish = line > last && hasFinish;
    return QStringLiteral("%1:1: %2%3")
        .arg(QString::number(before + std::clamp<qsizetype>(line, 1, last)), section,
             QLatin1String(mayBeFinish ? "" : ".jq"));
}

/// The errors in the program of `section`, each with its line in system.yaml.
QStringList compileErrors(const Definition& definition, const QString& section,
                          const QJsonObject& reply)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:jq:\s)?(?:error:\s)?(.*?)(?:\s\(Unix[^)]*\))?\sat\s<top-level>,\sline\s(\d+))"));
    QStringList errors;
    for (const auto& error : reply[QLatin1String("errors")].toArray()) {
        const QRegularExpressionMatch match = form.match(error.toString());
        // Whatever follows a syntax error is a consequence of it.
        if (errors.isEmpty() || match.captured(1).endsWith(QLatin1String("defined"))) {
            const QString message = match.hasMatch() ? match.captured(1) : error.toString();
            errors.append(QStringLiteral("%1/system.yaml:%2: %3")
                              .arg(definition.folder,
                                   placeOfLine(definition, section, match.captured(2).toInt()),
                                   message.left(kJqMessageMax)));
        }
    }
    return errors;
}

Result<QJsonObject> onlyObject(const QJsonObject& reply)
{
    const QJsonArray outputs = reply[QLatin1String("outputs")].toArray();
    if (const QString error = firstError(reply); !error.isEmpty()) {
        return fail(unreadable(error.section(u'\n', 0, 0).left(kJqMessageMax)));
    }
    if (outputs.size() != 1 || !outputs.first().isObject()) {
        return fail(unreadable(
            outputs.isEmpty() ? Text::tr(
                "it produced no output; a filter such as capture or select found no match")
                              : Text::tr("it must produce exactly one object")));
    }
    return outputs.first().toObject();
}

/// Defines the variables that the expression mentions. The program's input is [input, variables].
QString withVariables(const QString& expression, const std::function<bool(const QString&)>& exists)
{
    static const QRegularExpression reference(QStringLiteral(R"(\$([a-z]\w*))"));
    QString program = QStringLiteral(".[1]as$settings|");
    for (const QRegularExpressionMatch& match : reference.globalMatch(expression)) {
        if (match.captured(1) != QLatin1String("settings") && exists(match.captured(1))) {
            program += QStringLiteral(".[1][\"%1\"]as$%1|").arg(match.captured(1));
        }
    }
    return program + QLatin1String(".[0]|(") + expression + QLatin1String("\n)");
}

QJsonObject objectOf(const Variables& variables)
{
    QJsonObject values;
    for (const auto& [name, value] : variables) {
        values[name] = value;
    }
    return values;
}

/// The end of the JSON string or number that starts at `at`; otherwise the next position.
qsizetype endOfToken(const QByteArray& text, qsizetype at)
{
    const auto isOfNumber = [](char c) {
        return std::string_view("0123456789+-.eE").find(c) != std::string_view::npos;
    };
    qsizetype end = at + 1;
    if (text.at(at) == '"') {
        while (end < text.size() && text.at(end) != '"') {
            end += text.at(end) == '\\' ? 2 : 1;
        }
        return std::min(end + 1, text.size());
    }
    while (isOfNumber(text.at(at)) && end < text.size() && isOfNumber(text.at(end))) {
        ++end;
    }
    return end;
}

} // namespace

QJsonValue losslessJson(const QByteArray& text)
{
    QByteArray quoted = "[";
    for (qsizetype at = 0; at < text.size();) {
        const QByteArrayView token = QByteArrayView(text).sliced(at, endOfToken(text, at) - at);
        const QByteArrayView digits = token.sliced(token.startsWith('-') ? 1 : 0);
        const bool isLong = digits.size() > kExactDigits && std::ranges::all_of(digits, [](char c) {
                                return c >= '0' && c <= '9';
                            });
        quoted.append(isLong ? "\"" : "").append(token).append(isLong ? "\"" : "");
        at += token.size();
    }
    const QJsonArray values = QJsonDocument::fromJson(quoted + ']').array();
    return values.size() == 1 ? values.first() : QJsonValue();
}

Jq::Jq(DefinitionPtr definition, QObject* parent, Millis timeout)
    : QObject(parent)
    , m_definition(std::move(definition))
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(timeout);
    connect(&m_timer, &QTimer::timeout, this, [this, timeout] {
        abort(Text::tr("it did not finish within %1").arg(toDurationText(timeout)));
    });
}

Jq::~Jq()
{
    if (m_process != nullptr) {
        m_process->disconnect(this);
        m_process->kill();
        m_process->waitForFinished();
    }
}

Async<bool> Jq::compile()
{
    return andThen(send(m_definition->jq, {}),
                   [definition = m_definition](const QJsonObject& reply) -> Result<bool> {
                       const QStringList errors =
                           compileErrors(*definition, QStringLiteral("poll"), reply);
                       if (errors.isEmpty()) {
                           return true;
                       }
                       return fail(ErrorKind::Validation, QStringLiteral("bad-system"),
                                   errors.first(), Text::tr("Correct the file and try again"));
                   });
}

Async<QJsonObject> Jq::run(const QJsonObject& answers, const QString& node,
                           const Variables& settings)
{
    return andThen(send(m_definition->jq, QJsonArray{answers, node, objectOf(settings)}),
                   &onlyObject);
}

Async<QJsonObject> Jq::discover(const QJsonObject& answers, const QString& node,
                                const Variables& settings)
{
    return andThen(send(m_definition->discover.jq, QJsonArray{answers, node, objectOf(settings)}),
                   &onlyObject);
}

Async<QJsonValue> Jq::evaluate(const QString& expression, const QJsonObject& input,
                               const Variables& variables)
{
    const auto exists = [&variables](const QString& name) { return variables.contains(name); };
    return andThen(enqueue(withVariables(expression, exists),
                           QJsonArray{input, objectOf(variables)}, kListReplyBytesMax),
                   [](const QJsonObject& reply) -> Result<QJsonValue> {
                       if (const QString error = firstError(reply); !error.isEmpty()) {
                           return fail(ErrorKind::Protocol, QStringLiteral("bad-expression"),
                                       error.section(u'\n', 0, 0).left(kJqMessageMax));
                       }
                       const QJsonArray outputs = reply[QLatin1String("outputs")].toArray();
                       return outputs.isEmpty() ? QJsonValue() : outputs.first();
                   });
}

Async<QStringList> Jq::checkExpressions()
{
    const Https https = m_definition->https.value_or(Https{});
    std::vector<std::pair<QString, QStringList>> fields{
        {QStringLiteral("https.sign-in"), {https.token, https.lifetime}},
        {QStringLiteral("licences"), {m_definition->licences.jq}},
        {QStringLiteral("properties"), {m_definition->properties.jq}},
        {QStringLiteral("sessions"), {m_definition->sessions.jq}}};
    for (const auto& [path, instruction] : instructionsOf(*m_definition)) {
        for (const Request& request : requestsOf(instruction).value_or(Requests{})) {
            fields.emplace_back(path, request.expressions());
        }
    }
    const auto anyName = [](const QString&) { return true; };
    Async<QStringList> problems = ready<QStringList>(QStringList());
    const auto add = [&problems](const Async<QJsonObject>& reply,
                                 const std::function<QStringList(const QJsonObject&)>& errorsIn) {
        problems = andThen(problems, [reply, errorsIn](const QStringList& earlier) {
            return andThen(reply, [earlier, errorsIn](const QJsonObject& of) {
                return Result<QStringList>(earlier + errorsIn(of));
            });
        });
    };
    for (const auto& [section, program] :
         {std::pair{QStringLiteral("discover"), m_definition->discover.jq},
          {QStringLiteral("poll"), m_definition->jq}}) {
        if (!program.isEmpty()) {
            add(send(program, {}),
                [definition = m_definition, name = section](const QJsonObject& reply) {
                    return compileErrors(*definition, name, reply);
                });
        }
    }
    for (const auto& [path, expressions] : fields) {
        const QString place = m_definition->folder + QLatin1String("/system.yaml: ") + path;
        for (const QString& expression : expressions) {
            if (expression.isEmpty()) {
                continue;
            }
            add(enqueue(withVariables(expression, anyName), {}, kPollReplyBytesMax),
                [place](const QJsonObject& reply) {
                    const QString error = firstError(reply).section(u'\n', 0, 0);
                    return error.isEmpty() ? QStringList()
                                           : QStringList{place + QLatin1String(": ") + error};
                });
        }
    }
    return problems;
}

Async<QJsonObject> Jq::send(const QString& program, const QJsonValue& input)
{
    // The program stays on its own line numbers. Inside parentheses it cannot import modules.
    return enqueue(QLatin1String(".[1]as$node|.[2]as$settings|.[0]|(") + program
                       + QLatin1String("\n)"),
                   input, kPollReplyBytesMax);
}

Async<QJsonObject> Jq::enqueue(const QString& program, const QJsonValue& input,
                               qint64 replyBytesMax)
{
    m_queue.push_back(
        {QJsonDocument(QJsonArray{program, input}).toJson(QJsonDocument::Compact) + '\n',
         replyBytesMax,
         {}});
    Async<QJsonObject> reply = m_queue.back().reply.future();
    sendNext();
    return reply;
}

void Jq::sendNext()
{
    if (m_queue.empty() || m_timer.isActive()) {
        return;
    }
    m_timer.start();
    if (m_process == nullptr) {
        m_process = new QProcess(this);
        QProcessEnvironment environment; // an empty one would be inherited
        environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C"));
        m_process->setProcessEnvironment(environment);
        m_process->setStandardErrorFile(QProcess::nullDevice());
        os::giveOwnGroup(*m_process); // Ctrl-C is meant for the run
        connect(m_process, &QProcess::readyRead, this, &Jq::read);
        connect(m_process, &QProcess::finished, this,
                [this] { abort(Text::tr("it ran out of memory or crashed")); });
        m_process->start(helperProgram(), {QStringLiteral("--jq")});
        if (!m_process->waitForStarted()) {
            abort(Text::tr("quorate-helper is missing from the program folder; reinstall Quorate"));
            return;
        }
    }
    m_process->write(m_queue.front().line);
}

void Jq::read()
{
    const JsonLimits limits{.bytesMax = m_queue.empty() ? 0 : m_queue.front().replyBytesMax,
                            .valuesMax = kReplyValuesMax};
    if (m_process->bytesAvailable() > limits.bytesMax) {
        abort(Text::tr("its output is too large"));
    } else if (m_process->canReadLine()) {
        finish(parseJsonObject(m_process->readLine(), limits).map_error([](const Error& error) {
            return unreadable(error.message);
        }));
    }
}

void Jq::abort(const Text& why)
{
    QProcess* process = std::exchange(m_process, nullptr);
    process->disconnect(this);
    process->kill();
    process->waitForFinished();
    process->deleteLater();
    finish(fail(unreadable(why)));
}

void Jq::finish(Result<QJsonObject> reply)
{
    m_timer.stop();
    if (m_queue.empty()) {
        return;
    }
    const Resolver<QJsonObject> out = m_queue.front().reply;
    m_queue.pop_front();
    sendNext();
    out.resolve(std::move(reply));
}

} // namespace quorate::systems
