# SPDX-License-Identifier: GPL-3.0-or-later
find_package(PkgConfig)
if(QUORATE_WIDGETS AND PkgConfig_FOUND)
  pkg_check_modules(XCB IMPORTED_TARGET xcb)
endif()
if(TARGET PkgConfig::XCB)
  quorate_bench(NAME start SOURCES FirstPaint.cpp StartBench.cpp LINKS PkgConfig::XCB)
  add_dependencies(benchmarks quorate quoratectl quorate-sandbox)
endif()
