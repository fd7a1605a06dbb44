# SPDX-License-Identifier: GPL-3.0-or-later
# The house style as a test: `tidy_rules` shows that every rule can fail, `tidy_tree` holds the rules against the tree.
quorate_library(NAME tidy
  SOURCES
    BanRules.cpp
    FormRules.cpp
    LayerRules.cpp
    SourceText.cpp
    Texts.cpp
    Tidy.cpp
    TreeRules.cpp
  LINKS quorate::domain)
quorate_test(NAME tidy_rules IN tidy_tests LABEL tidy SOURCES RulesTest.cpp LINKS quorate::tidy)
quorate_test(NAME tidy_tree IN tidy_tests LABEL tidy SOURCES TreeTest.cpp LINKS quorate::tidy)
quorate_test(NAME tidy_translations IN tidy_tests LABEL tidy
  SOURCES TranslationTest.cpp
  LINKS quorate::tidy quorate::system)
target_compile_definitions(tidy_tests PRIVATE QUORATE_LUPDATE="${QUORATE_LUPDATE}")

add_test(NAME tidy_field_reference COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/field_reference.py)
set_tests_properties(tidy_field_reference PROPERTIES LABELS tidy TIMEOUT 60)
file(APPEND ${quorate_test_list} "tidy_field_reference tidy quoratectl\n")

# The formatter's own word, where it is that of Debian 12 (others break lines elsewhere) and git can list the sources.
find_program(QUORATE_CLANG_FORMAT NAMES clang-format)
find_program(QUORATE_GIT NAMES git)
if(QUORATE_CLANG_FORMAT AND QUORATE_GIT)
  execute_process(COMMAND ${QUORATE_CLANG_FORMAT} --version OUTPUT_VARIABLE version)
  execute_process(COMMAND ${QUORATE_GIT} ls-files --error-unmatch dev WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    RESULT_VARIABLE unlisted OUTPUT_QUIET ERROR_QUIET)
  if(unlisted EQUAL 0 AND version MATCHES "version 14\\.")
    add_test(NAME tidy_format COMMAND ${CMAKE_SOURCE_DIR}/dev format --check)
    set_tests_properties(tidy_format PROPERTIES LABELS tidy TIMEOUT 120)
  endif()
endif()
