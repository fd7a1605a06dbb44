// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/base/Time.h"
#include "core/system/Definition.h"

#include <QJsonObject>
#include <QProcess>
#include <QTimer>

#include <deque>

namespace quorate::systems {

/// Runs the jq program of one definition. A program can loop, exhaust memory or read the
/// environment, so it runs in a child process (app/helper) with limits and an empty environment.
/// The process is reused, and replaced when it fails.
class Jq final : public QObject {
public:
    static constexpr Millis kTimeout = Seconds(5);

    explicit Jq(DefinitionPtr definition, QObject* parent = nullptr, Millis timeout = kTimeout);
    ~Jq() override;

    /// Validation error "bad-system", with the line in system.yaml.
    [[nodiscard]] Async<bool> compile();
    /// Returns the program's only output. Protocol error "bad-observation" if there is none.
    [[nodiscard]] Async<QJsonObject> run(const QJsonObject& answers, const QString& node,
                                         const Variables& settings);
    /// The same for `discover.jq`.
    [[nodiscard]] Async<QJsonObject> discover(const QJsonObject& answers, const QString& node,
                                              const Variables& settings);
    /// Returns the first output of another expression, or null if it has none. It can use the
    /// variables by name. Protocol error "bad-expression".
    [[nodiscard]] Async<QJsonValue> evaluate(const QString& expression, const QJsonObject& input,
                                             const Variables& variables);
    /// Compiles every program and expression. Returns one sentence for each error.
    [[nodiscard]] Async<QStringList> checkExpressions();

private:
    struct Call {
        QByteArray line;
        qint64 replyBytesMax = 0;
        Resolver<QJsonObject> reply;
    };

    [[nodiscard]] Async<QJsonObject> send(const QString& program, const QJsonValue& input);
    [[nodiscard]] Async<QJsonObject> enqueue(const QString& program, const QJsonValue& input,
                                             qint64 replyBytesMax);
    void sendNext();
    void read();
    void abort(const Text& why);
    void finish(Result<QJsonObject> reply);

    DefinitionPtr m_definition;
    QProcess* m_process = nullptr;
    QTimer m_timer;
    std::deque<Call> m_queue; ///< the first is being evaluated
};

/// Parses an answer as JSON; null if it is not JSON. Long integers become strings, because jq 1.6
/// would round them, and two different 64-bit ids could compare equal.
[[nodiscard]] QJsonValue losslessJson(const QByteArray& text);

} // namespace quorate::systems
