# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME run_unit LABEL unit
  SOURCES JobsTest.cpp LeftOutTest.cpp MachineGateTest.cpp MachineTest.cpp ReplayTest.cpp RetryTest.cpp RunPlans.cpp TakeUpTest.cpp TraceTest.cpp ViewTest.cpp
    CheckpointTest.cpp GuidedTest.cpp SafeguardsTest.cpp ScheduleTest.cpp PhasesTest.cpp ../procedure/OutageSamples.cpp
  LINKS quorate::run)
