# SPDX-License-Identifier: GPL-3.0-or-later
# `power` is apart so that the helper, which starts often, does not load D-Bus.
if(WIN32)
  quorate_library(NAME os
    SOURCES
      LoginEnvironment.cpp
      NativeRoots.cpp
      Windows.cpp
      WindowsConsole.cpp
      WindowsFiles.cpp
      WindowsRoots.cpp
    LINKS Qt6::Network crypt32 ntdll)
  quorate_library(NAME power SOURCES WindowsPower.cpp)
  if(MINGW)
    target_link_options(quorate_os INTERFACE LINKER:--wrap=exit)
  endif()
elseif(APPLE)
  quorate_library(NAME os OWN_HEADERS
    SOURCES
      LoginEnvironment.cpp
      NativeRoots.cpp
      Unix.cpp
    ALONE MacOs.mm
    LINKS Qt6::Network "-framework Foundation")
  quorate_library(NAME power OWN_HEADERS ALONE MacOsPower.mm LINKS "-framework Foundation")
else()
  quorate_library(NAME os
    SOURCES
      Linux.cpp
      LoginEnvironment.cpp
      Unix.cpp)
  quorate_library(NAME power SOURCES LinuxPower.cpp PRIVATE_LINKS Qt6::DBus)
endif()
