# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME platform_nodeadmin
  SOURCES
    ActRequests.cpp
    BackupDownload.cpp
    Backups.cpp
    BackupsApi.cpp
    Decode.cpp
    Leases.cpp
    MembersApi.cpp
    NodeAdminPlatform.cpp
    NodeCertificates.cpp
    NodeClient.cpp
    NodeProbes.cpp
    Nodes.cpp
    Probe.cpp
    ProductsApi.cpp
    Registration.cpp
    ReplicationApi.cpp
    ServicesApi.cpp
    Stager.cpp
    Upload.cpp
    UsageNews.cpp
  LINKS quorate::platform quorate::net quorate::certificate quorate::metering)
