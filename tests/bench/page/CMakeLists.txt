# SPDX-License-Identifier: GPL-3.0-or-later
if(QUORATE_WIDGETS)
  quorate_bench(NAME page SOURCES PageBench.cpp LINKS quorate::scenes)
endif()
