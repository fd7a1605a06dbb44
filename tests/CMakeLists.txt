# SPDX-License-Identifier: GPL-3.0-or-later
# Every folder below tests/ (one or two levels) that has a CMakeLists.txt, support first. `fuzz` and `bench` have
# options of their own and are added by the root.
set_property(DIRECTORY PROPERTY QUORATE_FOR_TESTS ON)
set(quorate_sources_per_unit 8) # so that a changed test compiles in seconds

add_subdirectory(support)

file(GLOB lists CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt */*/CMakeLists.txt)
foreach(list IN LISTS lists)
  get_filename_component(folder ${list} DIRECTORY)
  string(REGEX REPLACE "/.*" "" area ${folder})
  if(area MATCHES "^(support|fixtures|fuzz|bench)$")
    continue()
  endif()
  if(NOT LINUX AND NOT area MATCHES "^(unit|transport|installer)$") # the others need Linux's tools and servers
    continue()
  endif()
  if(area MATCHES "^(model|ui)$" AND NOT QUORATE_WIDGETS)
    continue()
  endif()
  # A folder whose parent has a list too is the parent's to add.
  if(folder MATCHES "/" AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${area}/CMakeLists.txt)
    continue()
  endif()
  add_subdirectory(${folder})
endforeach()
