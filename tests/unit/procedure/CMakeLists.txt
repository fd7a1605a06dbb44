# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME procedure_unit IN engine_tests LABEL unit
  SOURCES
    ChecksTest.cpp
    KeepingTest.cpp
    LoaderTest.cpp
    OutageSamples.cpp
    OutageTest.cpp
    ParametersTest.cpp
    PlanCurrentTest.cpp
    PlanGoldenTest.cpp
    PlannerTest.cpp
    Samples.cpp
    StepEffectsTest.cpp
    SystemActionsTest.cpp
  LINKS quorate::procedure quorate::schema_check)
