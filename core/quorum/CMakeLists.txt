# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME quorum
  SOURCES
    Assess.cpp
    Back.cpp
    Disagree.cpp
    Evidence.cpp
    Gate.cpp
    LostSight.cpp
    Members.cpp
    Membership.cpp
    NodeLabel.cpp
    OnlyVoter.cpp
    NodeReason.cpp
    Order.cpp
    Overrides.cpp
    Problems.cpp
    Rules.cpp
    Sentence.cpp
    Service.cpp
    Standing.cpp
    Words.cpp
  LINKS quorate::domain)
