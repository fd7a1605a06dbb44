# SPDX-License-Identifier: GPL-3.0-or-later
# Upgrades of real software on the hosts of tests/lab/hosts.sh. Where no lab can run, the tests are skipped and say why;
# with CI=true they fail.
if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux)
  return()
endif()
include(${CMAKE_SOURCE_DIR}/tests/lab/Schedule.cmake)

# Adds the test hosts_SCRIPT_CASE for each function case_CASE of SCRIPT.sh. tests/lab/schedule.txt says when it runs.
# With KUBERNETES, they wait until the Kubernetes of the other lab is built.
function(quorate_host_tests script part)
  cmake_parse_arguments(PARSE_ARGV 2 arg "KUBERNETES" "" "")
  set(file ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(READ ${file} text)
  string(REGEX MATCHALL "\ncase_[a-z_]+" cases "${text}")
  list(TRANSFORM cases REPLACE "\ncase_" "")
  foreach(case IN LISTS cases)
    set(name hosts_${script}_${case})
    add_test(NAME ${name} COMMAND ${file} $<TARGET_FILE:quoratectl> ${case})
    # They wait most of the time, so they start early.
    set_tests_properties(${name} PROPERTIES TIMEOUT 900 COST 5000 SKIP_RETURN_CODE 77 ENVIRONMENT "${quorate_test_environment}")
    quorate_schedule_lab(${name} ${part})
    if(arg_KUBERNETES)
      set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED lab)
    endif()
    file(APPEND ${quorate_test_list} "${name} integration quoratectl\n")
  endforeach()
endfunction()

quorate_host_tests(etcd etcd)
quorate_host_tests(keepalived keepalived)
quorate_host_tests(patroni patroni)
quorate_host_tests(procedures procedures)
quorate_host_tests(ssh faults)
quorate_host_tests(faults faults)
quorate_host_tests(key-manager vendors)
quorate_host_tests(mss vendors KUBERNETES)
quorate_host_tests(mss-legacy vendors)
quorate_host_tests(ciphertrust vendors)
quorate_host_tests(pulse-secure vendors)

add_test(NAME host_assertions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lib-test.sh $<TARGET_FILE:quoratectl>)
set_tests_properties(host_assertions PROPERTIES LABELS integration TIMEOUT 120 ENVIRONMENT "${quorate_test_environment}")
file(APPEND ${quorate_test_list} "host_assertions integration quoratectl\n")
