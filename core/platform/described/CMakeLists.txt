# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
quorate_library(NAME platform_described
  SOURCES ${sources}
  LINKS quorate::platform quorate::net quorate::ssh quorate::metering
  PRIVATE_LINKS quorate::certificate quorate::platforms) # a cycle: Observer looks up the platform that a definition names
