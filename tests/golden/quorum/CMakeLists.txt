# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME quorum_golden IN simulation_tests LABEL golden
  SOURCES
    QuorumGoldenTest.cpp
    SnapshotScript.cpp
  LINKS quorate::quorum)
