# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32)
  quorate_library(NAME os SOURCES Windows.cpp)
else()
  quorate_library(NAME os SOURCES Unix.cpp)
endif()
