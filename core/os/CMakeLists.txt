# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32)
  quorate_library(NAME os SOURCES NativeRoots.cpp Windows.cpp WindowsConsole.cpp WindowsFiles.cpp LINKS Qt6::Network ntdll)
elseif(APPLE)
  quorate_library(NAME os SOURCES NativeRoots.cpp Unix.cpp ALONE MacOs.mm LINKS Qt6::Network "-framework Foundation" OWN_HEADERS)
else()
  quorate_library(NAME os SOURCES Linux.cpp Unix.cpp)
endif()
