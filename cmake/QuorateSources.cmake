# SPDX-License-Identifier: GPL-3.0-or-later
# How a target's sources become the units that the compiler sees.
#
# Several sources are compiled as one unit, because most of a build goes into the same headers and templates. Names in unnamed
# namespaces must therefore differ within a target. `./dev test --full release` compiles each source alone, which finds
# missing includes.
#
# With QUORATE_WHOLE_UNITS, a target is a single unit until one of its sources is edited. The next configuration splits it,
# so that further edits compile quickly.
set(CMAKE_UNITY_BUILD ${QUORATE_UNITY})
set(quorate_sources_per_unit 24)
set(CMAKE_UNITY_BUILD_BATCH_SIZE ${quorate_sources_per_unit})
if(QUORATE_UNITY) # g++ would mistake the included sources for headers
  target_compile_options(quorate_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # rcc need not wait for the libraries that a target links
set(quorate_first_configuration ${CMAKE_BINARY_DIR}/first-configuration)
if(NOT EXISTS ${quorate_first_configuration})
  file(TOUCH ${quorate_first_configuration})
endif()

# AUTOMOC is not used: it compiles moc's output as one more unit of every target, and its include paths make moc a hundred
# times slower. moc needs them only for Q_INTERFACES and for macros of other headers.
function(_quorate_run_moc header output)
  cmake_path(GET header STEM name)
  set(generated ${CMAKE_CURRENT_BINARY_DIR}/moc_${name}.cpp)
  add_custom_command(OUTPUT ${generated} DEPENDS ${header} VERBATIM
    COMMAND Qt6::moc -DQT_NO_KEYWORDS ${header} -o ${generated})
  set(${output} ${generated} PARENT_SCOPE)
endfunction()

# Adds sources to a target. A header stands for what moc makes of it.
function(_quorate_add_sources target)
  set(generated)
  foreach(source IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    if(source MATCHES "\\.(cpp|h)$" AND ${source} IS_NEWER_THAN ${quorate_first_configuration})
      set_target_properties(${target} PROPERTIES QUORATE_EDITED ON)
    endif()
    if(source MATCHES "\\.h$")
      _quorate_run_moc(${source} source)
      list(APPEND generated ${source})
    endif()
    target_sources(${target} PRIVATE ${source})
  endforeach()
  if(generated) # As a part of the target alone, moc would wait until all libraries below it are built.
    add_custom_target(${target}_moc DEPENDS ${generated})
    add_dependencies(${target} ${target}_moc)
  endif()
  get_target_property(is_edited ${target} QUORATE_EDITED)
  set(size ${quorate_sources_per_unit})
  if(QUORATE_WHOLE_UNITS AND NOT is_edited)
    set(size 0)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${size})
endfunction()
