# SPDX-License-Identifier: GPL-3.0-or-later
# The practice cluster as its users meet it: real processes on loopback, spoken to with libcurl.
# quorate::practice: a running practice cluster, for the tests of other programs too.
quorate_library(NAME practice OWN_HEADERS
  SOURCES
    ApiClient.cpp
    PracticeCluster.cpp
  LINKS quorate::sandbox quorate::support CURL::libcurl)
quorate_test(NAME sandbox_integration IN integration_tests LABEL integration TIMEOUT 900
  SOURCES
    ${CMAKE_SOURCE_DIR}/app/sandbox/node/Consensus.cpp
    ClusterTest.cpp
    ContractTest.cpp
    FaultTest.cpp
    PackageTest.cpp
    PeerStateTest.cpp
    ProductContractTest.cpp
    Schema.cpp
    UpgradeTest.cpp
    UploadTest.cpp
  LINKS quorate::practice quorate::sandbox CURL::libcurl yaml-cpp
  PROGRAMS quorate-sandbox)
