# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME product
  SOURCES
    Activation.cpp
    BackupRecord.cpp
    Backups.cpp
    InstalledProducts.cpp
    JudgeActivations.cpp
    Licence.cpp
    LogText.cpp
    Matrix.cpp
    Parity.cpp
    Properties.cpp
    Replication.cpp
    RepositoryState.cpp
    RunningServices.cpp
    Summary.cpp
    UpdateBoard.cpp
    VersionOffers.cpp
  LINKS quorate::domain)
