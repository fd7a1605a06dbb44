# SPDX-License-Identifier: GPL-3.0-or-later
if(QUORATE_WIDGETS)
  quorate_bench(NAME metering SOURCES MeteringBench.cpp PaneBench.cpp UsageYear.cpp LINKS quorate::scenes)
endif()
