# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME quorum_property IN simulation_tests LABEL property PLACES 2 TIMEOUT 900
  SOURCES
    PartitionTest.cpp
    TwinTest.cpp
    ViewsTest.cpp
    WorkersTest.cpp
  LINKS quorate::quorum)
quorate_rare_cases(quorum_property QuorumTwin.*UpToSevenVoters QuorumViews.EveryMatrixOfThree)
