# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME runner_unit LABEL unit PLACES 2
  SOURCES PaceTest.cpp ProbeTest.cpp RunnerTest.cpp SleepyRunTest.cpp ../run/RunPlans.cpp
  LINKS quorate::runner quorate::simulate)
quorate_test(NAME node_act_unit LABEL unit SOURCES ChangeRunTest.cpp ExchangeChangeTest.cpp NodeActSleepTest.cpp NodeActTest.cpp LINKS quorate::service quorate::fixtures)
