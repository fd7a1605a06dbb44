# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
quorate_library(NAME system
  SOURCES ${sources}
  LINKS quorate::procedure)
