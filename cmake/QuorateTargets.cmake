# SPDX-License-Identifier: GPL-3.0-or-later
# quorate_library and quorate_program: one call a folder, named arguments only, unknown ones are errors.

add_library(quorate_flags INTERFACE)
if(MSVC)
  target_compile_options(quorate_flags INTERFACE /W4 /utf-8 /bigobj /permissive-)
else()
  target_compile_options(quorate_flags INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wold-style-cast -Wnon-virtual-dtor -Woverloaded-virtual
    -Werror=switch -Werror=return-type -Werror=unused-result)
endif()
# We leave out the fields that keep their defaults.
target_compile_options(quorate_flags INTERFACE $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-missing-designated-field-initializers>)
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
  # The search for use after return is left out, because it slows the build and the tests.
  # What stands below tests/ is not looked through for undefined behaviour: that would be two fifths of its compiling.
  set(undefined $<$<NOT:$<BOOL:$<TARGET_PROPERTY:QUORATE_FOR_TESTS>>>:$<COMMA>undefined>)
  set(plain $<BOOL:$<TARGET_PROPERTY:QUORATE_PLAIN>>)
  foreach(option IN ITEMS -fsanitize=address${undefined} -fno-sanitize=null,alignment,vptr -fno-omit-frame-pointer
      -fno-sanitize-recover=undefined $<$<CXX_COMPILER_ID:Clang>:-fsanitize-address-use-after-return=never>)
    target_compile_options(quorate_flags INTERFACE $<$<NOT:${plain}>:${option}>)
  endforeach()
  target_link_options(quorate_flags INTERFACE $<$<NOT:${plain}>:-fsanitize=address,undefined>)
  # The sanitizers do not see a read of an empty std::optional, because its memory is valid.
  target_compile_definitions(quorate_flags INTERFACE _GLIBCXX_ASSERTIONS)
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

find_program(QUORATE_CCACHE NAMES ccache)
if(QUORATE_CCACHE AND CMAKE_HOST_SYSTEM_NAME STREQUAL Linux)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/cached)
endif()

include(QuorateSources)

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
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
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
# SOURCES also lists each header that has a Q_OBJECT.
# ALONE a.cpp …: more sources, which stay out of the unity build.
# OWN_HEADERS: the folder precompiles headers of its own.
function(quorate_library)
  cmake_parse_arguments(PARSE_ARGV 0 arg "OWN_HEADERS" "NAME" "SOURCES;ALONE;LINKS;PRIVATE_LINKS")
  _quorate_reject_unparsed(arg)
  set(target quorate_${arg_NAME})
  add_library(${target} STATIC ${arg_ALONE})
  _quorate_add_sources(${target} ${arg_SOURCES})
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
  add_executable(${arg_NAME})
  _quorate_add_sources(${arg_NAME} ${arg_SOURCES})
  target_link_libraries(${arg_NAME} PRIVATE quorate_flags ${arg_LINKS})
  set_target_properties(${arg_NAME} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  _quorate_precompile(${arg_NAME} "${arg_LINKS}")
endfunction()
