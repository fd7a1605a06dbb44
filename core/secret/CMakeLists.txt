# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME secret
  SOURCES
    KeychainStore.cpp
    MemoryStore.cpp
    SplitStore.cpp
  LINKS quorate::base
  PRIVATE_LINKS Qt6Keychain::Qt6Keychain)
