# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ssh
  SOURCES
    Client.cpp
    Client.h
    Config.cpp
    Diagnosis.cpp
    JumpHosts.cpp
    Places.cpp
    Program.cpp
    Prompts.cpp
    Shell.cpp
    Startup.cpp
    Transfer.cpp
  LINKS quorate::base Qt6::Network)
