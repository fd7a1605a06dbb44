# SPDX-License-Identifier: GPL-3.0-or-later
quorate_bench(NAME metering SOURCES MeteringBench.cpp UsageYear.cpp LINKS quorate::metering_store)
add_dependencies(metering_bench quoratectl)
