# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME os_unit IN foundation_tests LABEL unit
  SOURCES
    OsTest.cpp
    SplitStoreTest.cpp
    WorkstationTest.cpp
  LINKS quorate::log quorate::secret)
