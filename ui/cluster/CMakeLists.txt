# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_cluster
  SOURCES EvidenceText.cpp NodeActions.cpp NodeChoice.cpp NodeDoorActions.cpp NodesPane.cpp OverviewPane.cpp Pane.cpp Reading.cpp ScopeLabel.cpp
    ChangeQuestion.cpp CheckFindings.cpp IncidentCard.cpp RecoveryQuestion.cpp Practice.cpp
    NodeTable.cpp OverviewFacts.cpp OverviewHistory.cpp StateWords.cpp TaskBar.cpp UpdatesCard.cpp
  LINKS quorate::ui_common quorate::service Qt6::Widgets)
