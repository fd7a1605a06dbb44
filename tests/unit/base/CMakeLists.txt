# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME base_unit IN foundation_tests LABEL unit
  SOURCES
    AsyncTest.cpp
    CsvTest.cpp
    JsonTest.cpp
    OutsideTest.cpp
    RetryTest.cpp
    RunProgramTest.cpp
    SleepTest.cpp
    ValuesTest.cpp
  LINKS quorate::base)
