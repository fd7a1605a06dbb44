# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME nodeadmin_unit IN platform_tests LABEL unit
  SOURCES DecodeTest.cpp
  LINKS quorate::platform_nodeadmin)
