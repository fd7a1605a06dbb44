# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME run
  SOURCES Attention.cpp Availability.cpp Checkpoint.cpp Effects.cpp Machine.cpp EventJson.cpp Journal.cpp Offers.cpp Phases.cpp ProbeRecord.cpp RunView.cpp SnapshotJson.cpp TextJson.cpp View.cpp
          detail/CheckStep.cpp detail/Commands.cpp detail/Engine.cpp detail/Flow.cpp detail/Order.cpp detail/Progress.cpp detail/StepStart.cpp detail/Waits.cpp
          detail/Captured.cpp detail/Conditions.cpp detail/Spans.cpp detail/Cancelling.cpp detail/Goal.cpp detail/Parallel.cpp detail/Inspector.cpp detail/ScheduledStart.cpp detail/Silence.cpp HostChecks.cpp InspectionText.cpp Queries.cpp StopCause.cpp
  LINKS quorate::procedure quorate::quorum quorate::domain
  PRIVATE_LINKS OpenSSL::Crypto)
