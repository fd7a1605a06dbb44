# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
quorate_library(NAME procedure
  SOURCES ${sources}
  LINKS quorate::quorum quorate::domain quorate::base
  PRIVATE_LINKS yaml-cpp)
# The shipped procedures and system definitions, and the scripts for nodes, are part of the program; operators' own come from a folder.
file(GLOB procedures CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/procedures/*.yaml
  ${CMAKE_SOURCE_DIR}/resources/systems/*/*.yaml ${CMAKE_SOURCE_DIR}/resources/system-template/*.yaml
  ${CMAKE_SOURCE_DIR}/resources/node/*.sh ${CMAKE_SOURCE_DIR}/resources/systems/*/*.sh ${CMAKE_SOURCE_DIR}/resources/standard/*.*)
qt_add_resources(quorate_procedure quorate_procedures PREFIX /quorate BASE ${CMAKE_SOURCE_DIR}/resources FILES ${procedures})
