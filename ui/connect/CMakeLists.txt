# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_connect
  SOURCES
    AccessPage.cpp
    AccessPage.h
    CertificateView.cpp
    CertificateView.h
    ClusterChoice.cpp
    ClusterChoice.h
    ClustersDialog.cpp
    ClustersDialog.h
    CommandsPage.cpp
    CommandsPage.h
    ConnectController.cpp
    ConnectController.h
    ConnectDialog.cpp
    ConnectDialog.h
    ExportClusters.cpp
    FileRow.cpp
    FingerprintPage.cpp
    FingerprintPage.h
    FoundPage.cpp
    FoundPage.h
    HostLines.cpp
    HostsPage.cpp
    HostsPage.h
    PromptDialog.cpp
    ServicePage.cpp
    ServicePage.h
    SettingsForm.cpp
    SettingsForm.h
    SourcePage.cpp
    SourcePage.h
  LINKS quorate::ui_common quorate::service Qt6::Widgets)
