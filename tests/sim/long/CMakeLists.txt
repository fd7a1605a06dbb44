# SPDX-License-Identifier: GPL-3.0-or-later
# `./dev sim`: only in a build that is measured and not debugged (the root adds it with the benchmarks).
quorate_program(NAME sim_long
  SOURCES LongRun.cpp ../SimRuns.cpp ${CMAKE_SOURCE_DIR}/tests/unit/run/RunPlans.cpp
  LINKS quorate::simulate quorate::procedure quorate::system)
