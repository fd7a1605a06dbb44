# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME simulate
  SOURCES
    Driver.cpp
    EarlyCheckRule.cpp
    Explain.cpp
    Looks.cpp
    ModelAnswers.cpp
    ModelCluster.cpp
    ModelJobs.cpp
    ModelRules.cpp
    ModelSteps.cpp
    Operator.cpp
    RecordRule.cpp
    Scenarios.cpp
    Simulate.cpp
  LINKS quorate::run quorate::procedure)
