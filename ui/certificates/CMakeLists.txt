# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_certificates
  SOURCES
    BoardPage.cpp
    BoardPage.h
    BoardTable.cpp
    CertificatesPane.cpp
    CertificatesPane.h
    ExchangeController.cpp
    ExchangeController.h
    ExchangeFacts.cpp
    ExchangePage.cpp
    ExchangePage.h
    ExchangeTable.cpp
    Intake.cpp
    JudgeController.cpp
    JudgeController.h
    JudgeDialog.cpp
    JudgeDialog.h
    RequestDialog.cpp
    RequestDialog.h
    RequestList.cpp
    RequestList.h
    TrustPage.cpp
    TrustPage.h
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
