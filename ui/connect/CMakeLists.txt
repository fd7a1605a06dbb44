# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_connect
  SOURCES CertificateView.cpp ConnectController.cpp ConnectDialog.cpp AccessPage.cpp CommandsPage.cpp HostsPage.cpp PromptDialog.cpp FingerprintPage.cpp
    FileRow.cpp FoundPage.cpp HostLines.cpp SettingsForm.cpp SourcePage.cpp
  LINKS quorate::ui_common quorate::service Qt6::Widgets)
