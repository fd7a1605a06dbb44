# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_connect
  SOURCES CertificateView.cpp ConnectController.cpp ConnectDialog.cpp AccessPage.cpp CommandsPage.cpp HostsPage.cpp PromptDialog.cpp FingerprintPage.cpp
  LINKS quorate::ui_common quorate::service Qt6::Widgets)
