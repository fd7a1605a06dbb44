# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_described
  SOURCES Answers.cpp Collect.cpp DescribedPlatform.cpp DirectActions.cpp Discoverer.cpp Download.cpp FoundCertificates.cpp
    HostBackups.cpp HostCertificates.cpp HostLeases.cpp HostLists.cpp HostServices.cpp Hosts.cpp Jobs.cpp Observer.cpp
    PartFile.cpp Poller.cpp Registration.cpp RequestSequence.cpp Secrets.cpp Staging.cpp Substitution.cpp WebClient.cpp
    CertificateCheck.cpp HostCertificateFiles.cpp HostProbes.cpp Inspector.cpp MemberQueries.cpp HostProperties.cpp
    record/HostRecords.cpp record/KnownRecords.cpp record/Stamps.cpp
  LINKS quorate::platform quorate::net quorate::ssh quorate::metering quorate::product
  PRIVATE_LINKS quorate::certificate quorate::platforms) # a cycle: Observer looks up the platform that a definition names
