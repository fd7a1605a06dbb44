# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ssh
  SOURCES Client.cpp Diagnosis.cpp Prompts.cpp Shell.cpp Transfer.cpp
  LINKS quorate::base Qt6::Network)
