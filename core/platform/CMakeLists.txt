# SPDX-License-Identifier: GPL-3.0-or-later
add_library(quorate_platform INTERFACE)
add_library(quorate::platform ALIAS quorate_platform)
target_link_libraries(quorate_platform INTERFACE quorate::domain quorate::product quorate::quorum quorate::system)
set(platforms)
foreach(platform IN LISTS quorate_platforms)
  add_subdirectory(${platform})
  list(APPEND platforms quorate::platform_${platform})
endforeach()
# All that there are, and what each says of itself.
quorate_library(NAME platforms
  SOURCES Registration.cpp
  LINKS quorate::platform quorate::net
  PRIVATE_LINKS ${platforms})
