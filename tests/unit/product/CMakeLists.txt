# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME product_unit IN foundation_tests LABEL unit
  SOURCES
    ActivationTest.cpp
    EstateUpdatesTest.cpp
    ParityTest.cpp
    PendingLedgerTest.cpp
    PropertiesTest.cpp
    SummaryTest.cpp
    VersionOffersTest.cpp
  LINKS quorate::product)
