# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_described
  SOURCES Answers.cpp DescribedPlatform.cpp DirectActions.cpp HostLeases.cpp Hosts.cpp Jobs.cpp Poller.cpp Registration.cpp Staging.cpp
    Substitution.cpp HostBackups.cpp HostCertificates.cpp HostServices.cpp Observer.cpp Download.cpp HostLists.cpp PartFile.cpp
    RequestSequence.cpp WebClient.cpp
  LINKS quorate::platform quorate::net quorate::ssh quorate::metering
  PRIVATE_LINKS quorate::platforms) # a cycle: Observer looks up the platform that a definition names
