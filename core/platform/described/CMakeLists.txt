# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_described
  SOURCES host/Answers.cpp host/Collect.cpp DescribedPlatform.cpp action/DirectActions.cpp host/Discoverer.cpp action/Download.cpp certificate/FoundCertificates.cpp
    action/HostBackups.cpp certificate/HostCertificates.cpp record/HostLeases.cpp query/HostLists.cpp query/HostServices.cpp host/Hosts.cpp action/Jobs.cpp poll/Observer.cpp
    host/PartFile.cpp poll/Poller.cpp Registration.cpp host/RequestSequence.cpp host/Secrets.cpp action/Staging.cpp host/Substitution.cpp host/WebClient.cpp
    certificate/CertificateCheck.cpp certificate/HostCertificateFiles.cpp query/HostProbes.cpp query/Inspector.cpp query/MemberQueries.cpp query/HostProperties.cpp
    record/HostRecords.cpp record/KnownRecords.cpp record/Stamps.cpp
  LINKS quorate::platform quorate::net quorate::ssh quorate::metering quorate::product
  PRIVATE_LINKS quorate::certificate quorate::platforms) # a cycle: Observer looks up the platform that a definition names
