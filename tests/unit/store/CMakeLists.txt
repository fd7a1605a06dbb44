# SPDX-License-Identifier: GPL-3.0-or-later
# Appends to a journal until it is killed; StoreCrashTest kills it.
quorate_program(NAME store_writer SOURCES StoreWriter.cpp LINKS quorate::store)
set_target_properties(store_writer PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

quorate_test(NAME store_unit IN foundation_tests LABEL unit
  SOURCES
    MigrationTest.cpp
    RunArchiveTest.cpp
    RunIndexTest.cpp
    StoreCrashTest.cpp
    StoreRunTest.cpp
    StoreTest.cpp
  LINKS quorate::store Qt6::Sql
  PROGRAMS store_writer)
