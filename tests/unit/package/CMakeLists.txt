# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME package_unit IN foundation_tests LABEL unit
  SOURCES
    GpgvTest.cpp
    PackageTest.cpp
    Signer.cpp
  LINKS quorate::package OpenSSL::Crypto)
quorate_test(NAME vendor_package_unit IN service_tests LABEL unit
  SOURCES VendorPackageTest.cpp
  LINKS quorate::service)
