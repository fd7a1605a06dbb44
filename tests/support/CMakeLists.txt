# SPDX-License-Identifier: GPL-3.0-or-later
# What tests share. main() lives in libraries of its own, so that a test says which application object it wants:
# quorate::support_core (QCoreApplication) or, with quorate_test(… GUI), quorate::support_gui (QApplication, offscreen).
# In one source alone, because what is compiled with them serves no other folder.
set_source_files_properties(Environment.cpp PROPERTIES
  COMPILE_DEFINITIONS "QUORATE_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\";QUORATE_BINARY_DIR=\"${CMAKE_BINARY_DIR}\"")
quorate_library(NAME support
  SOURCES
    Canary.cpp
    ChildProcess.cpp
    DataDriven.cpp
    Environment.cpp
    MessageGuard.cpp
    ModelDump.cpp
    Print.cpp
    Selection.cpp
    TempDir.cpp
    Wait.cpp
  LINKS quorate::base Qt6::Network GTest::gtest GTest::gmock
  PRIVATE_LINKS Qt6::Test)
quorate_library(NAME schema_check OWN_HEADERS SOURCES SchemaCheck.cpp)
quorate_library(NAME support_core OWN_HEADERS SOURCES CoreMain.cpp LINKS quorate::support)
if(MINGW) # optimising the tests would double the time of their build
  target_compile_options(quorate_support_core PUBLIC -O0)
endif()
if(QUORATE_WIDGETS)
  quorate_library(NAME support_gui OWN_HEADERS SOURCES GuiMain.cpp LINKS quorate::support Qt6::Widgets)
endif()
# Tests reuse the precompiled headers of the library that brings their main().
foreach(target IN ITEMS quorate_support_core quorate_support_gui)
  if(QUORATE_PCH AND TARGET ${target})
    target_precompile_headers(${target} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/Test.h <QtNetwork>)
  endif()
endforeach()

quorate_test(NAME support_unit IN foundation_tests LABEL unit
  SOURCES
    CanaryTest.cpp
    DataDrivenTest.cpp
    ModelDumpTest.cpp
    ProcessTest.cpp
    SelectionTest.cpp
    WaitTest.cpp)
