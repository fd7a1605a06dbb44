# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME package
  SOURCES
    Digest.cpp
    Gpgv.cpp
    Manifest.cpp
    PackageFile.cpp
    Signature.cpp
    VendorFiles.cpp
  LINKS quorate::domain quorate::base
  PRIVATE_LINKS OpenSSL::Crypto)
