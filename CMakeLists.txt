# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
set(CMAKE_OSX_DEPLOYMENT_TARGET 14.0 CACHE STRING "The oldest macOS that runs the programs")
project(quorate VERSION 0.7.0 DESCRIPTION "Console for clustered appliances, with guided upgrades" LANGUAGES CXX)
set(quorate_application_id org.quorate.Quorate)
if(WIN32)
  enable_language(RC)
elseif(APPLE)
  enable_language(OBJCXX)
endif()

option(QUORATE_WIDGETS "Build the desktop program (needs Qt Widgets, Charts, Svg)" ON)
option(QUORATE_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(QUORATE_PCH "Use precompiled headers for Qt" ON)
option(QUORATE_UNITY "Compile several sources at once: a third of the time from nothing" ON)
option(QUORATE_WHOLE_UNITS "Compile each target as one unit, until one of its sources is edited" OFF)
option(QUORATE_TESTS "Build the tests" ON)
option(QUORATE_FUZZ "Build all for libFuzzer: what an input reaches is counted (needs clang)" OFF)
option(QUORATE_BENCH "Build the benchmarks" OFF)
set(QUORATE_OPTIMISE "" CACHE STRING "Libraries that an unoptimised build compiles with -O1, because users or tests wait for them")

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)
include(QuorateToolchain)
include(QuorateDependencies)
include(QuorateTargets)
include(QuorateTests)

# A platform is a folder below core/platform and its name here (EXTENDING.md). By the same name cluster files, plans and
# the store know it, and it is the folder's C++ namespace.
set(quorate_platforms nodeadmin kubernetes described)
set(platform_includes)
set(platform_names)
foreach(platform IN LISTS quorate_platforms)
  string(APPEND platform_includes "#include \"core/platform/${platform}/Facts.h\"\n")
  string(APPEND platform_names " each(${platform})")
endforeach()
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/generated/quorate_platforms.h
  CONTENT "${platform_includes}#define QUORATE_PLATFORMS(each)${platform_names}\n" @ONLY)

# The manual and what it links to. The F1 window and the packages carry these files.
file(GLOB quorate_manual CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}
  docs/*.md docs/*/*.md docs/*.json docs/images/*.png resources/*/*.schema.json
  README.md ARCHITECTURE.md CONTRIBUTING.md EXTENDING.md installer/README.md tests/*/README.md)

# Bottom up: a folder may link only folders above it in this list (tests/tidy checks the includes).
set(folders
  core/os core/base core/domain core/translation core/log
  core/quorum core/certificate core/metering core/product core/package core/rollout
  core/procedure core/system core/run core/simulate core/net core/ssh
  core/platform core/store core/secret core/report
  core/service
  app/helper app/sandbox app/quoratectl)
if(QUORATE_WIDGETS)
  file(GLOB quorate_ui CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ui/*/CMakeLists.txt)
  list(TRANSFORM quorate_ui REPLACE "/CMakeLists.txt" "")
  list(APPEND folders ${quorate_ui} app/quorate tests/fixtures app/screenshots)
endif()
foreach(folder IN LISTS folders)
  if(EXISTS ${CMAKE_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
add_subdirectory(installer)

if(QUORATE_TESTS)
  set(CTEST_RESOURCE_SPEC_FILE ${CMAKE_SOURCE_DIR}/tests/lab/slots.json)
  enable_testing()
  add_subdirectory(tests)
endif()
if(QUORATE_FUZZ OR (QUORATE_TESTS AND LINUX AND CMAKE_CXX_COMPILER_ID STREQUAL Clang))
  enable_testing()
  add_subdirectory(tests/fuzz)
endif()
if(QUORATE_BENCH)
  add_subdirectory(tests/bench)
  add_subdirectory(tests/sim/long)
endif()
