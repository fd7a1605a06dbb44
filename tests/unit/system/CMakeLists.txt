# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME system_unit LABEL unit
  SOURCES AnswersTest.cpp DefinitionTest.cpp DirectTest.cpp JobsTest.cpp JqTest.cpp LoginTest.cpp SavedPlanTest.cpp
  LINKS quorate::platform_described
  PROGRAMS quorate-helper)
