# SPDX-License-Identifier: GPL-3.0-or-later
# The programs that `./dev bench` runs, one after the other; each adds its lines to one table (docs/benchmarks.md). Built
# without sanitizers (preset `release`).
add_custom_target(benchmarks)
add_subdirectory(support)

# quorate_bench(NAME idle SOURCES IdleBench.cpp LINKS quorate::domain)  → bench/idle
function(quorate_bench)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "NAME" "SOURCES;LINKS")
  _quorate_reject_unparsed(arg)
  set(target ${arg_NAME}_bench)
  add_executable(${target} ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE quorate_flags ${arg_LINKS} quorate::bench_support)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bench OUTPUT_NAME ${arg_NAME})
  add_dependencies(benchmarks ${target})
endfunction()

file(GLOB lists CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
list(REMOVE_ITEM lists support/CMakeLists.txt)
foreach(list IN LISTS lists)
  get_filename_component(folder ${list} DIRECTORY)
  add_subdirectory(${folder})
endforeach()
