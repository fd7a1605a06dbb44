# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME run_unit IN engine_tests LABEL unit
  SOURCES
    ../procedure/OutageSamples.cpp
    CheckpointTest.cpp
    EarlyChecksTest.cpp
    GuidedTest.cpp
    JobsTest.cpp
    LeftOutTest.cpp
    MachineGateTest.cpp
    MachineTest.cpp
    PauseReasonTest.cpp
    PhasesTest.cpp
    RecordTest.cpp
    ReplayTest.cpp
    RetryTest.cpp
    RunPlans.cpp
    SafeguardsTest.cpp
    ScheduleTest.cpp
    TakeUpTest.cpp
    TraceTest.cpp
    TurnsTest.cpp
    ViewTest.cpp
  LINKS quorate::run)
