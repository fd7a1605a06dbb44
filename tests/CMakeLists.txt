# SPDX-License-Identifier: GPL-3.0-or-later
# Every folder below tests/ (one or two levels) that has a CMakeLists.txt, support first. `fuzz` and `bench` have
# options of their own and are added by the root.
set_property(DIRECTORY PROPERTY QUORATE_FOR_TESTS ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 8) # so that a changed test compiles in seconds
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

# Moves the GoogleTest cases that match the patterns from each test (or shard) of a program into a test NAME_rare, which only
# `./dev test --full` runs.
function(quorate_rare_cases program)
  string(JOIN ":" patterns ${ARGN})
  get_directory_property(names TESTS)
  list(FILTER names INCLUDE REGEX "^${program}(_[0-9]+)?$")
  foreach(name IN LISTS names)
    add_test(NAME ${name}_rare COMMAND ${program} --gtest_filter=${patterns})
    foreach(property IN ITEMS COST ENVIRONMENT FIXTURES_REQUIRED LABELS PROCESSORS TIMEOUT)
      get_test_property(${name} ${property} value)
      if(value)
        set_tests_properties(${name}_rare PROPERTIES ${property} "${value}")
      endif()
    endforeach()
    set_property(TEST ${name}_rare APPEND PROPERTY LABELS rare)
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT "GTEST_FILTER=-${patterns}")
  endforeach()
endfunction()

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
