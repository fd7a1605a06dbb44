# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME runner_unit IN engine_tests LABEL unit PLACES 2
  SOURCES
    ../run/RunPlans.cpp
    ManyNodesTest.cpp
    PaceTest.cpp
    ProbeTest.cpp
    RunnerTest.cpp
    SleepyRunTest.cpp
    SurveyTest.cpp
  LINKS quorate::runner quorate::simulate)
quorate_test(NAME node_act_unit IN service_tests LABEL unit
  SOURCES
    ChangeRunTest.cpp
    ExchangeChangeTest.cpp
    NodeActSleepTest.cpp
    NodeActTest.cpp
  LINKS quorate::service quorate::fixtures)
