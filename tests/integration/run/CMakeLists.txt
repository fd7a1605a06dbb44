# SPDX-License-Identifier: GPL-3.0-or-later
# A run whose program is killed at every place of its journal, on the practice cluster and on stand-in hosts. run_coordinator is
# the program that dies; it is no test of its own.
quorate_program(NAME run_coordinator
  SOURCES
    Coordinator.cpp
    DyingJournal.cpp
  LINKS quorate::quoratectl)
quorate_test(NAME run_kill_integration IN integration_tests LABEL integration TIMEOUT 2400
  SOURCES KillTest.cpp
  LINKS quorate::ctl_driver
  PROGRAMS quorate-sandbox quoratectl run_coordinator)
quorate_rare_cases(run_kill_integration *EachRecord*)
set_tests_properties(run_kill_integration_rare PROPERTIES TIMEOUT 4800)
