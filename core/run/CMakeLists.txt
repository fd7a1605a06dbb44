# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME run
  SOURCES
    Attention.cpp
    Availability.cpp
    Checkpoint.cpp
    detail/Batch.cpp
    detail/Cancelling.cpp
    detail/Captured.cpp
    detail/CheckStep.cpp
    detail/Commands.cpp
    detail/Conditions.cpp
    detail/EarlyChecks.cpp
    detail/Engine.cpp
    detail/Flow.cpp
    detail/Goal.cpp
    detail/Inspector.cpp
    detail/Order.cpp
    detail/Parallel.cpp
    detail/Progress.cpp
    detail/RunSentence.cpp
    detail/SafeEnd.cpp
    detail/ScheduledStart.cpp
    detail/Silence.cpp
    detail/Spans.cpp
    detail/StepOutcome.cpp
    detail/StepStart.cpp
    detail/Waits.cpp
    Effects.cpp
    EventJson.cpp
    HostChecks.cpp
    InspectionText.cpp
    Journal.cpp
    Machine.cpp
    Offers.cpp
    PauseReason.cpp
    Phases.cpp
    ProbeRecord.cpp
    Queries.cpp
    RunSecrets.cpp
    RunView.cpp
    SnapshotJson.cpp
    StopCause.cpp
    TextJson.cpp
    Unserved.cpp
    View.cpp
  LINKS quorate::procedure quorate::quorum quorate::domain
  PRIVATE_LINKS OpenSSL::Crypto)
