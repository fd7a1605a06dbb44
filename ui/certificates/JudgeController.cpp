// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/JudgeController.h"

#include "core/base/Clock.h"
#include "ui/certificates/Intake.h"
#include "ui/common/dialog/Dialogs.h"

#include <QFileInfo>

#include <algorithm>

namespace quorate::ui {

JudgeController::JudgeController(const UiContext& context, QObject* parent)
    : QObject(parent)
    , m_context(context)
{}

void JudgeController::judgeFiles(const QStringList& paths)
{
    ++m_round;
    QStringList names;
    for (const QString& path : paths) {
        names.append(QFileInfo(path).fileName());
    }
    readChosen(m_context, this, paths,
               [this, source = names.join(QStringLiteral(", "))](
                   Result<certificate::Bundle> bundle) { take(source, std::move(bundle)); });
}

void JudgeController::judgeText(const QByteArray& text)
{
    const int round = ++m_round;
    m_isWorking = isEndpoint(text);
    const QString source = m_isWorking ? QString::fromUtf8(text.trimmed()) : tr("Pasted text");
    if (m_isWorking) {
        Q_EMIT changed();
    }
    readPasted(m_context, this, text, [this, round, source](Result<certificate::Bundle> bundle) {
        if (round == m_round) {
            take(source, std::move(bundle));
        }
    });
}

void JudgeController::take(const QString& source, Result<certificate::Bundle> bundle)
{
    m_isWorking = false;
    m_source = source;
    m_bundle.reset();
    m_error.reset();
    if (bundle) {
        m_bundle = *std::move(bundle);
    } else {
        m_error = std::move(bundle).error();
    }
    judge();
}

void JudgeController::setHost(const QString& host)
{
    m_question.host = host.trimmed();
    judge();
}

void JudgeController::setAuthorities(const QStringList& paths)
{
    const auto use = [this, paths](const Result<certificate::Bundle>& read) {
        if (!read) {
            m_context.dialogs.showError(read.error(), [] {});
            return;
        }
        const auto gap = std::ranges::find_if(read->problems, &certificate::Problem::isGap);
        if (gap != read->problems.end()) {
            m_context.dialogs.showError(
                makeError(ErrorKind::Validation, gap->code, gap->text, gap->cure), [] {});
        }
        m_question.authorities = read->certificates;
        m_question.revocations = read->revocations;
        m_authorities = paths;
        judge();
    };
    paths.isEmpty() ? use(certificate::Bundle{}) : readChosen(m_context, this, paths, use);
}

void JudgeController::setTime(const QString& text)
{
    m_time = text.trimmed();
    judge();
}

void JudgeController::judge()
{
    m_verdict.reset();
    const auto at =
        m_time.isEmpty() ? Result<TimePoint>(m_context.clock.now()) : certificate::timeFrom(m_time);
    const auto name = host().isEmpty() ? Result<QString>() : certificate::hostFrom(host());
    if (m_bundle) {
        m_error = !at     ? std::optional(at.error())
                  : !name ? std::optional(name.error())
                          : std::nullopt;
    }
    if (m_bundle && !m_error) {
        m_question.at = *at;
        m_verdict = certificate::judge(*m_bundle, m_question);
    }
    Q_EMIT changed();
}

} // namespace quorate::ui
