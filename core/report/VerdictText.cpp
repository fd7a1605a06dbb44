// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/Verdict.h"

#include <QJsonArray>

#include <algorithm>

namespace quorate::report {

QString toString(CheckState state)
{
    switch (state) {
    case CheckState::Passed: return QStringLiteral("passed");
    case CheckState::Failed: return QStringLiteral("failed");
    case CheckState::NotPossible: return QStringLiteral("not-possible");
    }
    return {};
}

QString toString(Standing standing)
{
    switch (standing) {
    case Standing::Intact: return QStringLiteral("intact");
    case Standing::Unproven: return QStringLiteral("unproven");
    case Standing::Unsigned: return QStringLiteral("unsigned");
    case Standing::Broken: return QStringLiteral("broken");
    }
    return {};
}

Standing EvidenceVerdict::standing() const
{
    const auto any = [this](CheckState state) {
        return std::ranges::find(checks, state, &EvidenceCheck::state) != checks.end();
    };
    if (any(CheckState::Failed)) {
        return Standing::Broken;
    }
    if (!isSigned) {
        return Standing::Unsigned;
    }
    return any(CheckState::NotPossible) ? Standing::Unproven : Standing::Intact;
}

Text EvidenceVerdict::sentence() const
{
    const auto first = [this](CheckState state) {
        return std::ranges::find(checks, state, &EvidenceCheck::state)->text;
    };
    switch (standing()) {
    case Standing::Intact: return Text::tr("Intact: unchanged since %1 signed it").arg(signer);
    case Standing::Unproven:
        return Text::tr("Not fully verified: %1").arg(first(CheckState::NotPossible));
    case Standing::Unsigned:
        return Text::tr("Consistent, but unsigned: the archive's origin cannot be verified");
    case Standing::Broken:
        return Text::tr("Verification failed: %1").arg(first(CheckState::Failed));
    }
    return {};
}

QJsonObject toJson(const EvidenceVerdict& verdict)
{
    QJsonArray checks;
    for (const EvidenceCheck& check : verdict.checks) {
        checks.append(QJsonObject{{QStringLiteral("id"), check.id},
                                  {QStringLiteral("state"), toString(check.state)},
                                  {QStringLiteral("text"), check.text.english()}});
    }
    QJsonValue signer;
    if (verdict.isSigned) {
        signer = QJsonObject{
            {QStringLiteral("subject"), verdict.signer},
            {QStringLiteral("sha256"), QString::fromLatin1(verdict.signerSha256.toHex())}};
    }
    return {{QStringLiteral("format"), QStringLiteral("quorate-evidence-verdict/1")},
            {QStringLiteral("standing"), toString(verdict.standing())},
            {QStringLiteral("sentence"), verdict.sentence().english()},
            {QStringLiteral("run"), verdict.run.value},
            {QStringLiteral("cluster"), verdict.cluster},
            {QStringLiteral("title"), verdict.title},
            {QStringLiteral("result"), verdict.result},
            {QStringLiteral("planHash"), verdict.planHash},
            {QStringLiteral("madeAt"), verdict.madeAt},
            {QStringLiteral("madeBy"), verdict.madeBy},
            {QStringLiteral("program"), verdict.program},
            {QStringLiteral("signer"), signer},
            {QStringLiteral("checks"), checks}};
}

} // namespace quorate::report
