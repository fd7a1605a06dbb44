# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
quorate_test(NAME system_unit LABEL unit
  SOURCES ${sources}
  LINKS quorate::platform_described
  PROGRAMS quorate-helper quoratectl)
