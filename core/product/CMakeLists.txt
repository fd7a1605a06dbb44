# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME product
  SOURCES
    Activation.cpp
    BackupRecord.cpp
    Backups.cpp
    EstateHosts.cpp
    EstateProducts.cpp
    EstateUpdates.cpp
    EstateWords.cpp
    InstalledProducts.cpp
    JudgeActivations.cpp
    Licence.cpp
    LogText.cpp
    Matrix.cpp
    Parity.cpp
    PendingFixes.cpp
    PendingLedger.cpp
    Properties.cpp
    Replication.cpp
    RepositoryState.cpp
    RunningServices.cpp
    Summary.cpp
    UpdateBoard.cpp
    VersionOffers.cpp
  LINKS quorate::domain)
