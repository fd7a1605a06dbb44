# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME language_unit IN foundation_tests LABEL unit
  SOURCES
    GermanTest.cpp
    LanguagesTest.cpp
    TextTest.cpp
  LINKS quorate::language)
