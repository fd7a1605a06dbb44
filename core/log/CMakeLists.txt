# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME log
  SOURCES
    LogFile.cpp
    Redact.cpp
    Streams.cpp
  LINKS quorate::base
  PRIVATE_LINKS spdlog::spdlog Threads::Threads)
