# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_nodeadmin
  SOURCES ActRequests.cpp BackupDownload.cpp Backups.cpp Decode.cpp Leases.cpp NodeAdminPlatform.cpp
    NodeClient.cpp Nodes.cpp Probe.cpp Stager.cpp
    Registration.cpp
    NodeCertificates.cpp NodeProbes.cpp
    BackupsApi.cpp MembersApi.cpp ProductsApi.cpp ReplicationApi.cpp ServicesApi.cpp UsageNews.cpp
  LINKS quorate::platform quorate::net quorate::certificate quorate::metering)
