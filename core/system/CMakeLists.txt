# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME system
  SOURCES Definition.cpp Folders.cpp Jq.cpp Request.cpp Review.cpp Settings.cpp
    read/Access.cpp read/Actions.cpp read/Fields.cpp read/Health.cpp read/Panes.cpp
  LINKS quorate::procedure)
