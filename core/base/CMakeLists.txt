# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME base
  SOURCES Assert.cpp Clock.cpp DelayLoad.cpp Error.cpp Json.cpp PlainFile.cpp ProcessGroup.cpp Retry.cpp Secret.cpp SecretText.cpp Text.cpp Time.cpp
    Version.cpp VisibleText.cpp
  LINKS tl::expected
  PRIVATE_LINKS OpenSSL::Crypto ${CMAKE_DL_LIBS})
