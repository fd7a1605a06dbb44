# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME domain_unit IN foundation_tests LABEL unit
  SOURCES
    ActTest.cpp
    ClusterFileTest.cpp
    ClusterSnapshotTest.cpp
    EnumsTest.cpp
    NodePlacesTest.cpp
    PackageTest.cpp
    TypedTextTest.cpp
  LINKS quorate::domain)
