# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME certificate
  SOURCES Board.cpp BoardFiles.cpp Explain.cpp Files.cpp Judge.cpp Pem.cpp Read.cpp Rehearsal.cpp Request.cpp Trust.cpp X509.cpp
  LINKS quorate::base
  PRIVATE_LINKS OpenSSL::Crypto)
