# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME log_unit IN service_tests LABEL unit
  SOURCES
    CallsTest.cpp
    LogFileTest.cpp
    SupportBundleTest.cpp
  LINKS quorate::service quorate::platform_described quorate::transport_support
  PROGRAMS quorate-helper)
