# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_described
  SOURCES Answers.cpp DescribedPlatform.cpp DirectActions.cpp HostLeases.cpp Hosts.cpp Jobs.cpp Poller.cpp Registration.cpp Staging.cpp
    Substitution.cpp
  LINKS quorate::platform quorate::net quorate::ssh)
