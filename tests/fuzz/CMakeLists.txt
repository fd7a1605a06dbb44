# SPDX-License-Identifier: GPL-3.0-or-later
# libFuzzer targets (clang): everything that reads bytes which are not ours. The build with sanitizers replays their
# seeds; the preset `fuzz`, which counts what is reached, looks for new inputs: `./dev test --full` gives each ten seconds,
# `./dev fuzz` as long as you like.
set(QUORATE_FUZZ_SECONDS 10 CACHE STRING "How long ctest runs each fuzz target")
add_custom_target(fuzz_targets)

# quorate_fuzz(NAME json SOURCES JsonFuzz.cpp LINKS quorate::base)  → fuzz/json_fuzz, seeds in corpus/json
function(quorate_fuzz)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME" "SOURCES;LINKS")
  _quorate_reject_unparsed(arg)
  set(target ${arg_NAME}_fuzz)
  set(seeds ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${arg_NAME})
  set(found ${CMAKE_BINARY_DIR}/corpus/${arg_NAME})
  if(NOT IS_DIRECTORY ${seeds})
    message(FATAL_ERROR "${target} has no seeds in ${seeds}")
  endif()
  add_executable(${target} EXCLUDE_FROM_ALL ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE quorate_flags ${arg_LINKS})
  target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/fuzz)
  _quorate_precompile(${target} "${arg_LINKS}")
  add_dependencies(fuzz_targets ${target})
  if(NOT QUORATE_SANITIZE)
    return()
  elseif(NOT QUORATE_FUZZ)
    # An RSS limit starts a thread. If the seeds are done while it is still starting, LeakSanitizer reports its memory.
    add_test(NAME ${target} COMMAND ${target} -runs=0 -timeout=10 -rss_limit_mb=0 -malloc_limit_mb=2048 ${seeds})
    set_tests_properties(${target} PROPERTIES LABELS fuzz ENVIRONMENT "${quorate_test_environment}")
    return()
  endif()
  file(MAKE_DIRECTORY ${found})
  add_test(NAME ${target} COMMAND ${target} -max_total_time=${QUORATE_FUZZ_SECONDS} -timeout=10 -rss_limit_mb=2048
    -verbosity=0 -print_final_stats=1 -artifact_prefix=${CMAKE_BINARY_DIR}/${arg_NAME}- ${found} ${seeds})
  set_tests_properties(${target} PROPERTIES LABELS fuzz TIMEOUT 120
    ENVIRONMENT "UBSAN_OPTIONS=print_stacktrace=1")
endfunction()

quorate_fuzz(NAME json SOURCES JsonFuzz.cpp LINKS quorate::base)
quorate_fuzz(NAME procedure_yaml SOURCES ProcedureYamlFuzz.cpp LINKS quorate::procedure)
quorate_fuzz(NAME plan_yaml SOURCES PlanYamlFuzz.cpp LINKS quorate::procedure)
quorate_fuzz(NAME package_manifest SOURCES PackageManifestFuzz.cpp LINKS quorate::package)
quorate_fuzz(NAME cluster_file SOURCES ClusterFileFuzz.cpp LINKS quorate::domain)
quorate_fuzz(NAME node_admin SOURCES NodeAdminFuzz.cpp LINKS quorate::platform_nodeadmin)
quorate_fuzz(NAME kubeconfig SOURCES KubeconfigFuzz.cpp LINKS quorate::platform_kubernetes)
quorate_fuzz(NAME kube_api SOURCES KubeApiFuzz.cpp LINKS quorate::platform_kubernetes)
quorate_fuzz(NAME certificate SOURCES CertificateFuzz.cpp LINKS quorate::certificate)
quorate_fuzz(NAME java_store SOURCES JavaStoreFuzz.cpp LINKS quorate::certificate)
quorate_fuzz(NAME wrapped_text SOURCES WrappedTextFuzz.cpp LINKS quorate::certificate)
quorate_fuzz(NAME endpoint_list SOURCES EndpointListFuzz.cpp LINKS quorate::net)
quorate_fuzz(NAME usage SOURCES UsageFuzz.cpp LINKS quorate::metering)
quorate_fuzz(NAME workbook SOURCES WorkbookFuzz.cpp LINKS quorate::metering LibArchive::LibArchive)
quorate_fuzz(NAME shell_quote SOURCES ShellQuoteFuzz.cpp LINKS quorate::base)
quorate_fuzz(NAME system SOURCES SystemFuzz.cpp LINKS quorate::platform_described)
