// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Judge.h"
#include "ui/context/UiContext.h"

#include <QObject>

namespace quorate::ui {

/// Checks whether clients would trust a server's certificates, optionally for a given host, private
/// authority or time. Needs no cluster, stores nothing and has no widgets.
class JudgeController final : public QObject {
    Q_OBJECT

public:
    explicit JudgeController(const UiContext& context, QObject* parent = nullptr);

    /// Replaces the previous input.
    void judgeFiles(const QStringList& paths);
    void judgeText(const QByteArray& text);        ///< pasted text, or a HOST:PORT to fetch from
    void setHost(const QString& host);             ///< empty: any
    void setAuthorities(const QStringList& paths); ///< trusted in addition to the system roots
    void setTime(const QString& text);             ///< parsed by certificate::timeFrom; empty: now

    [[nodiscard]] const QString& source() const { return m_source; } ///< "server.pem, key.pem"
    [[nodiscard]] const QStringList& authorities() const { return m_authorities; }
    [[nodiscard]] const QString& host() const { return m_question.host; }
    [[nodiscard]] const std::optional<certificate::Verdict>& verdict() const { return m_verdict; }
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] bool isWorking() const { return m_isWorking; } ///< querying an endpoint

Q_SIGNALS:
    void changed();

private:
    void take(const QString& source, Result<certificate::Bundle> bundle);
    void judge();

    const UiContext& m_context;
    std::optional<certificate::Bundle> m_bundle;
    certificate::Question m_question;
    QString m_time;
    QString m_source;
    QStringList m_authorities;
    std::optional<certificate::Verdict> m_verdict;
    std::optional<Error> m_error;
    bool m_isWorking = false;
    int m_round = 0; ///< used to drop outdated responses
};

} // namespace quorate::ui
