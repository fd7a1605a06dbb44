# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_cluster
  SOURCES
    ChangeQuestion.cpp
    CheckFindings.cpp
    EvidenceText.cpp
    IncidentCard.cpp
    IncidentCard.h
    NodeActions.cpp
    NodeActions.h
    NodeChoice.cpp
    NodeChoice.h
    NodeDoorActions.cpp
    NodeDoorActions.h
    NodesPane.cpp
    NodesPane.h
    NodeTable.cpp
    OverviewFacts.cpp
    OverviewHistory.cpp
    OverviewPane.cpp
    OverviewPane.h
    Pane.cpp
    Pane.h
    Practice.cpp
    RecoveryQuestion.cpp
    ScopeLabel.cpp
    ScopeLabel.h
    StateWords.cpp
    TaskBar.cpp
    TaskBar.h
    UpdatesCard.cpp
    UpdatesCard.h
  LINKS quorate::ui_common quorate::service Qt6::Widgets)
