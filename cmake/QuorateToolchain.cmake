# SPDX-License-Identifier: GPL-3.0-or-later
# The language, and the compilers that are new enough for it.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning would rule out unity builds

function(_quorate_need_compiler name version oldest)
  if(version VERSION_LESS oldest)
    message(FATAL_ERROR "Quorate needs ${name} ${oldest} or newer, but found ${version}.")
  endif()
endfunction()

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  _quorate_need_compiler(GCC ${CMAKE_CXX_COMPILER_VERSION} 16)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  _quorate_need_compiler(Clang ${CMAKE_CXX_COMPILER_VERSION} 22)
endif()

# The tests run on the standard library that the release has. By itself, clang would take that of the distribution's GCC.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND LINUX)
  find_program(QUORATE_GCC g++ REQUIRED)
  execute_process(COMMAND ${QUORATE_GCC} -dumpfullversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE)
  _quorate_need_compiler(GCC "${gcc_version}" 16)
  execute_process(COMMAND ${QUORATE_GCC} -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH ${libgcc} libgcc)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder})
endif()
