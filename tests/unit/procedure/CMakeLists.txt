# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME procedure_unit LABEL unit
  SOURCES ChecksTest.cpp LoaderTest.cpp PlanGoldenTest.cpp ParametersTest.cpp PlanCurrentTest.cpp PlannerTest.cpp Samples.cpp
    OutageSamples.cpp OutageTest.cpp StepEffectsTest.cpp SystemActionsTest.cpp
  LINKS quorate::procedure quorate::schema_check)
