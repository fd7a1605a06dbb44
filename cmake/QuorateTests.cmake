# SPDX-License-Identifier: GPL-3.0-or-later
# quorate_test, and what all tests share.

# Shared by all tests: QUORATE_SOURCE_DIR and QUORATE_BINARY_DIR, and what the sanitizers may overlook in other people's
# libraries. Settings and data go below the build folder; the user's own session bus (and so keychain) is out of reach.
# AddressSanitizer keeps the last 8 MB that were freed apart (256 by default): what is used after its end is used soon after
# it. Of what is allocated it spoils the first 64 bytes (4096) and notes one caller (30). All that together took more than
# half of many a test's time. To see more callers of a failure: ASAN_OPTIONS=malloc_context_size=30 before the program.
# Every limit of a wait is three times as long as it says: beside other tests some answers are late, and who waits for what
# comes loses nothing.
set(quorate_test_environment
  "LC_ALL=C.UTF-8" "QT_QPA_PLATFORM=offscreen" "QT_ASSUME_STDERR_HAS_CONSOLE=1" "DBUS_SESSION_BUS_ADDRESS=disabled:"
  "HOME=${CMAKE_BINARY_DIR}/test-home" "XDG_CONFIG_HOME=${CMAKE_BINARY_DIR}/test-home/config"
  "XDG_DATA_HOME=${CMAKE_BINARY_DIR}/test-home/data" "XDG_CACHE_HOME=${CMAKE_BINARY_DIR}/test-home/cache"
  "LSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/cmake/lsan.supp:print_suppressions=0"
  "UBSAN_OPTIONS=print_stacktrace=1" "ASAN_OPTIONS=quarantine_size_mb=8:max_malloc_fill_size=64:malloc_context_size=2"
  "QUORATE_TEST_SLOWNESS=3")

# Where tests/lab keeps its Kubernetes, which the folders above would hide.
if(DEFINED ENV{QUORATE_LAB_CACHE})
  list(APPEND quorate_test_environment "QUORATE_LAB_CACHE=$ENV{QUORATE_LAB_CACHE}")
elseif(DEFINED ENV{XDG_CACHE_HOME})
  list(APPEND quorate_test_environment "QUORATE_LAB_CACHE=$ENV{XDG_CACHE_HOME}/quorate-lab")
else()
  list(APPEND quorate_test_environment "QUORATE_LAB_CACHE=$ENV{HOME}/.cache/quorate-lab")
endif()

file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/test-home)

# What `./dev check` goes by, a line a test: name, kind, and the programs that it runs, itself first.
set(quorate_test_list ${CMAKE_BINARY_DIR}/generated/tests.txt)
file(WRITE ${quorate_test_list} "")

add_custom_target(unit_tests)

# Creates the program, unless another test has done so.
function(_quorate_test_program program support)
  if(TARGET ${program})
    return()
  endif()
  add_executable(${program})
  target_link_libraries(${program} PRIVATE quorate_flags quorate::${support})
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  if(QUORATE_PCH)
    target_precompile_headers(${program} REUSE_FROM quorate_${support})
  endif()
endfunction()

# Makes the target `name`, a link to a shared program. Under that name, the program runs only the cases of the given sources
# (tests/support/Selection.h).
function(_quorate_link_test name program)
  set(sources)
  foreach(source IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
    string(APPEND sources "${source}\n")
  endforeach()
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/generated/test-sources/${name} CONTENT "${sources}")
  set(link ${CMAKE_BINARY_DIR}/tests/${name}${CMAKE_EXECUTABLE_SUFFIX})
  add_custom_command(OUTPUT ${link} DEPENDS ${program} VERBATIM
    COMMAND ${CMAKE_COMMAND} -E create_hardlink $<TARGET_FILE:${program}> ${link})
  add_custom_target(${name} ALL DEPENDS ${link})
endfunction()

# quorate_test(NAME run_unit IN engine_tests LABEL unit SOURCES … LINKS … [PROGRAMS quoratectl …] [GUI] [DBUS] [TIMEOUT seconds])
# Links tests/support, which brings GoogleTest and main(): with a QCoreApplication, or with GUI a QApplication (offscreen).
# IN names a program that several tests share, because each further program costs seconds of compiling and linking. The names
# of their suites must differ, and all or none of them say GUI.
# PROGRAMS are targets that the test starts: built before it.
# DBUS runs it in a session bus of its own (keychain tests).
# LAB: it starts a Kubernetes lab.
# SHARDS n makes n tests of it, NAME_1 …, that ctest can run at the same time.
# PLACES n (1): how many of the places of `ctest -j` it takes. `./dev test` gives three places a core, since most tests
# wait most of the time; one that computes all the time takes two.
function(quorate_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "GUI;DBUS;LAB" "NAME;IN;LABEL;TIMEOUT;SHARDS;PLACES" "SOURCES;LINKS;PROGRAMS")
  _quorate_reject_unparsed(arg)
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 300)
  endif()
  if(NOT arg_PLACES)
    set(arg_PLACES 1)
  endif()
  set(support support_core)
  if(arg_GUI)
    set(support support_gui)
  endif()
  set(program ${arg_NAME})
  set(command $<TARGET_FILE:${arg_NAME}>)
  if(arg_IN)
    set(program ${arg_IN})
    set(command ${CMAKE_BINARY_DIR}/tests/${arg_NAME}${CMAKE_EXECUTABLE_SUFFIX})
  endif()
  _quorate_test_program(${program} ${support})
  _quorate_add_sources(${program} ${arg_SOURCES})
  target_link_libraries(${program} PRIVATE ${arg_LINKS})
  if(arg_IN)
    _quorate_link_test(${arg_NAME} ${program} ${arg_SOURCES})
  endif()
  set_property(DIRECTORY PROPERTY QUORATE_COMMAND_${arg_NAME} ${command})
  if(arg_LABEL STREQUAL unit)
    add_dependencies(unit_tests ${arg_NAME})
  endif()
  if(arg_PROGRAMS)
    add_dependencies(${arg_NAME} ${arg_PROGRAMS})
  endif()
  string(JOIN " " programs ${arg_NAME} ${arg_PROGRAMS})
  set(launcher)
  if(arg_DBUS)
    set(launcher dbus-run-session --config-file=${CMAKE_SOURCE_DIR}/tests/support/session-bus.conf --)
  endif()
  set(names ${arg_NAME})
  if(arg_SHARDS)
    set(names)
    foreach(shard RANGE 1 ${arg_SHARDS})
      list(APPEND names ${arg_NAME}_${shard})
    endforeach()
  endif()
  set(shard 0)
  foreach(name IN LISTS names)
    set(part)
    if(arg_SHARDS)
      set(part "GTEST_TOTAL_SHARDS=${arg_SHARDS};GTEST_SHARD_INDEX=${shard}")
      math(EXPR shard "${shard} + 1")
    endif()
    add_test(NAME ${name} COMMAND ${launcher} ${command})
    set_tests_properties(${name} PROPERTIES LABELS ${arg_LABEL} TIMEOUT ${arg_TIMEOUT} PROCESSORS ${arg_PLACES}
      COST ${arg_TIMEOUT}
      ENVIRONMENT "${quorate_test_environment};${part}")
    if(arg_DBUS)
      set_tests_properties(${name} PROPERTIES RESOURCE_LOCK keychain)
    endif()
    if(arg_LAB)
      set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED kubernetes)
    endif()
    file(APPEND ${quorate_test_list} "${name} ${arg_LABEL} ${programs}\n")
  endforeach()
endfunction()

# Moves the GoogleTest cases that match the patterns from each test (or shard) of a program into a test NAME_rare, which only
# `./dev test --full` runs.
function(quorate_rare_cases program)
  string(JOIN ":" patterns ${ARGN})
  get_directory_property(command QUORATE_COMMAND_${program})
  get_directory_property(names TESTS)
  list(FILTER names INCLUDE REGEX "^${program}(_[0-9]+)?$")
  foreach(name IN LISTS names)
    add_test(NAME ${name}_rare COMMAND ${command} --gtest_filter=${patterns})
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
