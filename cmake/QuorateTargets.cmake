# SPDX-License-Identifier: GPL-3.0-or-later
# quorate_library, quorate_program, quorate_test: one call a folder, named arguments only, unknown ones are errors.

add_library(quorate_flags INTERFACE)
target_compile_features(quorate_flags INTERFACE cxx_std_20)
if(MSVC)
  target_compile_options(quorate_flags INTERFACE /W4 /utf-8 /bigobj /permissive-)
else()
  target_compile_options(quorate_flags INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wold-style-cast -Wnon-virtual-dtor -Woverloaded-virtual
    -Werror=switch -Werror=return-type -Werror=unused-result)
endif()
if(WIN32)
  # NOSERVICE keeps a macro of windows.h from renaming act::StartService.
  target_compile_definitions(quorate_flags INTERFACE NOMINMAX NOSERVICE WIN32_LEAN_AND_MEAN _WIN32_WINNT=0x0A00)
  target_compile_options(quorate_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wa,-mbig-obj>)
endif()
target_compile_definitions(quorate_flags INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CAST_FROM_BYTEARRAY QT_NO_URL_CAST_FROM_STRING QT_NO_KEYWORDS
  QT_NO_FOREACH QT_STRICT_ITERATORS QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_DISABLE_DEPRECATED_BEFORE=0x060400)
target_include_directories(quorate_flags INTERFACE ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR}/generated)
if(QUORATE_SANITIZE)
  # A null pointer, a dead object and one of another type end the program under AddressSanitizer, too; to look for them at
  # every access takes a third of the time that compiling does.
  # Clang 14 looks for use after return only when asked at run time, which no test does: its code is left out.
  # What stands below tests/ is not looked through for undefined behaviour: that would be two fifths of its compiling.
  set(undefined $<$<NOT:$<BOOL:$<TARGET_PROPERTY:QUORATE_FOR_TESTS>>>:$<COMMA>undefined>)
  set(plain $<BOOL:$<TARGET_PROPERTY:QUORATE_PLAIN>>)
  foreach(option IN ITEMS -fsanitize=address${undefined} -fno-sanitize=null,alignment,vptr -fno-omit-frame-pointer
      -fno-sanitize-recover=undefined $<$<CXX_COMPILER_ID:Clang>:-fsanitize-address-use-after-return=never>)
    target_compile_options(quorate_flags INTERFACE $<$<NOT:${plain}>:${option}>)
  endforeach()
  target_link_options(quorate_flags INTERFACE $<$<NOT:${plain}>:-fsanitize=address,undefined>)
endif()
target_compile_options(quorate_flags INTERFACE $<$<BOOL:$<TARGET_PROPERTY:QUORATE_OPTIMISED>>:-O1>)
# __FILE__ and the debug information name sources from the root of the tree, so builds do not depend on where it is.
if(NOT MSVC)
  target_compile_options(quorate_flags INTERFACE -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
endif()
if(QUORATE_FUZZ)
  target_compile_options(quorate_flags INTERFACE -fsanitize=fuzzer-no-link -O1)
endif()
define_property(DIRECTORY PROPERTY QUORATE_FOR_TESTS INHERITED)
define_property(TARGET PROPERTY QUORATE_FOR_TESTS INHERITED)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)

find_program(QUORATE_CCACHE NAMES ccache)
if(QUORATE_CCACHE AND CMAKE_HOST_SYSTEM_NAME STREQUAL Linux)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/cached)
endif()

# Unity builds, because reading the same headers again is most of a build. Names in unnamed namespaces must therefore differ
# within a target. `./dev test --full` compiles each source alone, which finds missing includes.
set(CMAKE_UNITY_BUILD ${QUORATE_UNITY})
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)
if(QUORATE_UNITY) # g++ would mistake the included sources for headers
  target_compile_options(quorate_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # moc need not wait for the libraries that a target links

function(_quorate_reject_unparsed prefix)
  if(${prefix}_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "unknown arguments: ${${prefix}_UNPARSED_ARGUMENTS}")
  endif()
endfunction()

# A few precompiled headers for all of ours (a quarter of a gigabyte each with debug information, so not one a folder).
function(_quorate_add_precompiled name qt)
  set(empty ${CMAKE_BINARY_DIR}/generated/${name}.cpp)
  if(NOT EXISTS ${empty})
    file(WRITE ${empty} "// only its precompiled header counts\n")
  endif()
  add_library(${name} STATIC ${empty})
  set_target_properties(${name} PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
  target_link_libraries(${name} PUBLIC quorate_flags ${qt})
  target_precompile_headers(${name} PRIVATE ${ARGN} <functional> <map> <memory> <optional> <vector>)
endfunction()
if(QUORATE_PCH)
  _quorate_add_precompiled(quorate_pch_net Qt6::Network <QtCore> <QtNetwork>)
  if(QUORATE_OPTIMISE) # a precompiled header serves one level of optimisation
    _quorate_add_precompiled(quorate_pch_optimised Qt6::Core <QtCore>)
    set_target_properties(quorate_pch_optimised PROPERTIES QUORATE_OPTIMISED ON)
  endif()
  _quorate_add_precompiled(quorate_pch_core Qt6::Core <QtCore>)
  if(QUORATE_WIDGETS)
    _quorate_add_precompiled(quorate_pch_gui Qt6::Widgets <QtWidgets>)
  endif()
endif()
function(_quorate_precompile target links)
  string(REPLACE quorate_ "" name ${target})
  if(name IN_LIST QUORATE_OPTIMISE)
    set_target_properties(${target} PROPERTIES QUORATE_OPTIMISED ON)
    set(headers optimised)
  elseif("Qt6::Widgets" IN_LIST links OR "${links}" MATCHES "quorate::(ui|scenes)")
    set(headers gui)
  elseif("Qt6::Network" IN_LIST links OR "${links}" MATCHES "quorate::(net|service|platform)")
    set(headers net)
  else()
    set(headers core)
  endif()
  if(QUORATE_PCH)
    target_precompile_headers(${target} REUSE_FROM quorate_pch_${headers})
  endif()
endfunction()

# quorate_library(NAME quorum SOURCES a.cpp … LINKS quorate::domain … [PRIVATE_LINKS …] [OWN_HEADERS])  → quorate::quorum
# ALONE a.cpp …: more sources, which stay out of the unity build.
# OWN_HEADERS: the folder precompiles headers of its own.
function(quorate_library)
  cmake_parse_arguments(PARSE_ARGV 0 arg "OWN_HEADERS" "NAME" "SOURCES;ALONE;LINKS;PRIVATE_LINKS")
  _quorate_reject_unparsed(arg)
  set(target quorate_${arg_NAME})
  add_library(${target} STATIC ${arg_SOURCES} ${arg_ALONE})
  set_source_files_properties(${arg_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  add_library(quorate::${arg_NAME} ALIAS ${target})
  target_link_libraries(${target} PUBLIC quorate_flags Qt6::Core ${arg_LINKS} PRIVATE ${arg_PRIVATE_LINKS})
  if(NOT arg_OWN_HEADERS)
    _quorate_precompile(${target} "${arg_LINKS};${arg_PRIVATE_LINKS}")
  endif()
endfunction()

# quorate_program(NAME quoratectl SOURCES main.cpp … LINKS …)
function(quorate_program)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME" "SOURCES;LINKS")
  _quorate_reject_unparsed(arg)
  add_executable(${arg_NAME} ${arg_SOURCES})
  target_link_libraries(${arg_NAME} PRIVATE quorate_flags ${arg_LINKS})
  set_target_properties(${arg_NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  _quorate_precompile(${arg_NAME} "${arg_LINKS}")
endfunction()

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

# quorate_test(NAME quorum_unit LABEL unit SOURCES … LINKS … [PROGRAMS quoratectl …] [GUI] [DBUS] [TIMEOUT seconds])
# Links tests/support, which brings GoogleTest and main(): with a QCoreApplication, or with GUI a QApplication (offscreen).
# PROGRAMS are targets that the test starts: built before it.
# DBUS runs it in a session bus of its own (keychain tests).
# LAB: it starts a Kubernetes lab.
# SHARDS n makes n tests of it, NAME_1 …, that ctest can run at the same time.
# PLACES n (1): how many of the places of `ctest -j` it takes. `./dev test` gives three places a core, since most tests
# wait most of the time; one that computes all the time takes two.
function(quorate_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "GUI;DBUS;LAB" "NAME;LABEL;TIMEOUT;SHARDS;PLACES" "SOURCES;LINKS;PROGRAMS")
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
  add_executable(${arg_NAME} ${arg_SOURCES})
  target_link_libraries(${arg_NAME} PRIVATE quorate_flags ${arg_LINKS} quorate::${support})
  set_target_properties(${arg_NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  if(QUORATE_PCH)
    target_precompile_headers(${arg_NAME} REUSE_FROM quorate_${support})
  endif()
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
    add_test(NAME ${name} COMMAND ${launcher} $<TARGET_FILE:${arg_NAME}>)
    set_tests_properties(${name} PROPERTIES LABELS ${arg_LABEL} TIMEOUT ${arg_TIMEOUT} PROCESSORS ${arg_PLACES}
      COST ${arg_TIMEOUT}
      ENVIRONMENT "${quorate_test_environment};${part}")
    if(arg_DBUS)
      set_tests_properties(${name} PROPERTIES RESOURCE_LOCK keychain)
    endif()
    if(arg_LAB)
      set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED lab)
    endif()
    file(APPEND ${quorate_test_list} "${name} ${arg_LABEL} ${programs}\n")
  endforeach()
endfunction()
