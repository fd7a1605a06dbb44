# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME bench_support
  SOURCES Authority.cpp Bench.cpp Child.cpp Sandbox.cpp
  LINKS quorate::base)
target_compile_definitions(quorate_bench_support PRIVATE QUORATE_BENCH_BIN_DIR="${CMAKE_BINARY_DIR}/bin")
