# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_certificates
  SOURCES BoardPage.cpp CertificatesPane.cpp ExchangeController.cpp ExchangePage.cpp JudgeController.cpp JudgeDialog.cpp
    RequestDialog.cpp RequestList.cpp TrustPage.cpp
    BoardTable.cpp ExchangeFacts.cpp ExchangeTable.cpp Intake.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
