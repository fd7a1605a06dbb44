// SPDX-License-Identifier: GPL-3.0-or-later
// The child process of Quorate's programs. It is not meant to be started by hand.
//   quorate-helper --jq      evaluates jq programs (core/system/Jq.h)
//   quorate-helper PROMPT    is ssh's askpass program (core/ssh/Prompts.h)
#include "core/os/Os.h"

#include <QCoreApplication>
#include <QFile>
#include <QLocalSocket>

#include <iostream>
#include <string>

extern "C" {
#include <jq.h>
}

namespace {

constexpr unsigned long kMemoryBytesMax = 512UL * 1024 * 1024;
constexpr std::chrono::seconds kTimeout{30}; ///< ends a loop even if the parent is gone
constexpr int kOutputsMax = 2;               ///< enough to tell that there is more than one

void writeLine(const QByteArray& line)
{
    QFile out;
    if (out.open(stdout, QIODevice::WriteOnly)) {
        out.write(line + '\n');
    }
}

/// Keeps the last program compiled, because compiling takes far longer than running.
class Evaluator {
public:
    Evaluator()
    {
        jq_set_error_cb(m_jq, &Evaluator::collect, this);
        jq_set_attr(m_jq, jv_string("JQ_LIBRARY_PATH"), jv_array());
    }
    Evaluator(const Evaluator&) = delete;
    Evaluator& operator=(const Evaluator&) = delete;
    ~Evaluator()
    {
        jv_free(m_errors);
        jq_teardown(&m_jq);
    }

    /// Takes [program, input], and returns {"outputs": […], "errors": […]}. With null as the
    /// input, the program is only compiled.
    jv answer(jv request)
    {
        const jv source = jv_array_get(jv_copy(request), 0);
        const jv input = jv_array_get(request, 1);
        const std::string program = jv_string_value(source);
        jv_free(source);
        if (program != m_compiled) {
            m_compiled = jq_compile(m_jq, program.c_str()) != 0 ? program : std::string();
        }
        jv outputs = jv_array();
        if (!m_compiled.empty() && jv_get_kind(input) != JV_KIND_NULL) {
            outputs = run(input);
        } else {
            jv_free(input);
        }
        return jv_object_set(jv_object_set(jv_object(), jv_string("outputs"), outputs),
                             jv_string("errors"), std::exchange(m_errors, jv_array()));
    }

private:
    static void collect(void* self, jv message)
    {
        jv& errors = static_cast<Evaluator*>(self)->m_errors;
        errors = jv_array_append(
            errors, jv_get_kind(message) == JV_KIND_STRING ? message : jv_dump_string(message, 0));
    }

    jv run(jv input)
    {
        jv outputs = jv_array();
        jq_start(m_jq, input, 0);
        for (int count = 0; count < kOutputsMax; ++count) {
            const jv next = jq_next(m_jq);
            if (jv_is_valid(next) != 0) {
                outputs = jv_array_append(outputs, next);
                continue;
            }
            if (jv_invalid_has_msg(jv_copy(next)) != 0) {
                collect(this, jv_invalid_get_msg(next));
            }
            break;
        }
        return outputs;
    }

    jq_state* m_jq = jq_init();
    jv m_errors = jv_array();
    std::string m_compiled;
};

int serveJq()
{
    Evaluator evaluator;
    std::ios::sync_with_stdio(false);
    for (std::string line; std::getline(std::cin, line);) {
        quorate::os::limitThisProcess(kMemoryBytesMax, kTimeout);
        const jv request = jv_parse(line.c_str());
        if (jv_get_kind(request) != JV_KIND_ARRAY) {
            return 1;
        }
        const jv text = jv_dump_string(evaluator.answer(request), 0);
        writeLine(jv_string_value(text));
        jv_free(text);
        quorate::os::limitThisProcess(kMemoryBytesMax, {});
    }
    return 0;
}

int askOperator(const QByteArray& prompt)
{
    const QByteArray kind = qgetenv("SSH_ASKPASS_PROMPT");
    if (kind == "none") { // a notice, such as "touch your security key"; ssh expects no answer
        return 0;
    }
    QLocalSocket socket;
    socket.connectToServer(qEnvironmentVariable("QUORATE_ASKPASS_SERVER"));
    if (!socket.waitForConnected()) {
        return 1;
    }
    socket.write(qgetenv("QUORATE_ASKPASS_TOKEN") + ' ' + kind + ' ' + prompt.toBase64() + '\n');
    while (!socket.canReadLine()) {
        if (!socket.waitForReadyRead(-1)) {
            return 1;
        }
    }
    writeLine(socket.readLine().chopped(1));
    return 0;
}

} // namespace

int main(int argc, char** argv)
{
    const QByteArray argument = argc == 2 ? argv[1] : "";
    if (qEnvironmentVariableIsSet("QUORATE_ASKPASS_SERVER")) {
        int count = 1; // the prompt comes from a server, and must not be read as an option of Qt
        const QCoreApplication app(count, argv);
        return askOperator(argument);
    }
    return argument == "--jq" ? serveJq() : 2;
}
