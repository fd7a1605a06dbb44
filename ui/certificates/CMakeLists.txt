# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_certificates
  SOURCES
    Authorities.cpp
    BoardPage.cpp
    BoardPage.h
    BoardTable.cpp
    CertificateDetails.cpp
    CertificateDetails.h
    CertificatesPane.cpp
    CertificatesPane.h
    ExchangeController.cpp
    ExchangeController.h
    ExchangeDialog.cpp
    ExchangeDialog.h
    ImportFacts.cpp
    InputList.cpp
    InputList.h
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
