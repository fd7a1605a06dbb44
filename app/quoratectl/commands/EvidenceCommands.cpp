// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "core/report/Verdict.h"

namespace quorate::ctl {
namespace {

using report::CheckState;
using report::EvidenceVerdict;
using report::Standing;

constexpr int kMarkWidth = 7;
Text markOf(CheckState state)
{
    switch (state) {
    case CheckState::Passed: return Text::tr("ok");
    case CheckState::Failed: return Text::tr("FAILED");
    case CheckState::NotPossible: return QStringLiteral("?");
    }
    return {};
}

Text fingerprintOf(const QByteArray& sha256)
{
    return sha256.isEmpty() ? Text::tr("none") : QString::fromLatin1(sha256.toHex(':')).toUpper();
}

void show(const EvidenceVerdict& verdict)
{
    printHead(verdict.title);
    print(Text::tr("  cluster      %1").arg(verdict.cluster));
    print(Text::tr("  run          %1, %2").arg(verdict.run.value, verdict.result));
    print(Text::tr("  plan         %1").arg(verdict.planHash));
    print(Text::tr("  created      %1 by %2, %3")
              .arg(verdict.madeAt, verdict.madeBy, verdict.program));
    if (verdict.isSigned) {
        print(Text::tr("  signed by    %1").arg(verdict.signer));
        print(Text::tr("  fingerprint  %1").arg(fingerprintOf(verdict.signerSha256)));
    }
    for (const report::EvidenceCheck& check : verdict.checks) {
        print(Text::layout("  %1 %2").arg(
            markOf(check.state).translated().leftJustified(kMarkWidth), check.text));
    }
    printHead(verdict.sentence());
}

int evidenceExitCode(Standing standing)
{
    switch (standing) {
    case Standing::Intact: return kDone;
    case Standing::Unproven:
    case Standing::Unsigned: return kCouldNotTell;
    case Standing::Broken: return kRefused;
    }
    return kRefused;
}

void verifyEvidence(Session& session)
{
    const auto verdict = report::verifyEvidence(session.arguments().positional(0),
                                                session.services().evidenceReader());
    if (!verdict) {
        session.endWith(verdict.error());
        return;
    }
    if (session.arguments().json()) {
        printJson(report::toJson(*verdict));
    } else {
        show(*verdict);
    }
    session.end(evidenceExitCode(verdict->standing()));
}

} // namespace

Commands evidenceCommands()
{
    return {
        {"verify",
         "EVIDENCE",
         Text::tr("Verify a run's evidence archive offline"),
         {},
         inSession(verifyEvidence)},
    };
}

} // namespace quorate::ctl
