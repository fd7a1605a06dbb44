# SPDX-License-Identifier: GPL-3.0-or-later
# Upgrades of real software on the hosts of tests/lab/hosts.sh. Where no lab can run, the tests are skipped and say why;
# with CI=true they fail.
if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux)
  return()
endif()

# Adds the test hosts_SCRIPT_CASE for each function case_CASE of SCRIPT.sh. Only the DAILY cases run without --full.
# With KUBERNETES, they wait until the Kubernetes of the other lab is built.
function(quorate_host_tests script)
  cmake_parse_arguments(PARSE_ARGV 1 arg "KUBERNETES" "" "DAILY")
  set(file ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(READ ${file} text)
  string(REGEX MATCHALL "\ncase_[a-z_]+" cases "${text}")
  list(TRANSFORM cases REPLACE "\ncase_" "")
  foreach(case IN LISTS cases)
    set(name hosts_${script}_${case})
    set(labels integration)
    set(lock host_lab) # one lab at a time, and under --full a second one
    if(NOT case IN_LIST arg_DAILY)
      list(APPEND labels rare)
      if(script MATCHES "^(faults|keepalived|key-manager|mss-legacy|patroni)$")
        set(lock second_host_lab)
      endif()
    endif()
    add_test(NAME ${name} COMMAND ${file} $<TARGET_FILE:quoratectl> ${case})
    # They wait most of the time, so they start early.
    set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT 900 COST 5000 RESOURCE_LOCK ${lock} SKIP_RETURN_CODE 77
      ENVIRONMENT "${quorate_test_environment}")
    if(arg_KUBERNETES)
      set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED lab)
    endif()
    file(APPEND ${quorate_test_list} "${name} integration quoratectl\n")
  endforeach()
endfunction()

quorate_host_tests(etcd DAILY upgrade)
quorate_host_tests(keepalived DAILY upgrade)
quorate_host_tests(patroni DAILY upgrade)
quorate_host_tests(ssh DAILY oddities)
quorate_host_tests(key-manager DAILY script_fails)
set_tests_properties(hosts_key-manager_script_fails PROPERTIES COST 4000) # last, because its lab needs most of two cores
quorate_host_tests(mss KUBERNETES DAILY linux_installer_fails)
quorate_host_tests(mss-legacy DAILY upgrade installer_fails)
quorate_host_tests(ciphertrust DAILY online)
quorate_host_tests(pulse-secure DAILY active_passive)
quorate_host_tests(procedures)
quorate_host_tests(faults)
