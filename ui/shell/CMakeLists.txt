# SPDX-License-Identifier: GPL-3.0-or-later
list(TRANSFORM quorate_ui REPLACE "^ui/" "quorate::ui_" OUTPUT_VARIABLE others)
list(REMOVE_ITEM others quorate::ui_shell)
quorate_library(NAME ui_shell
  SOURCES AlertsDialog.cpp ClusterActions.cpp ClusterHeader.cpp ClusterList.cpp EnvironmentMenu.cpp FileKind.cpp GuideWindow.cpp
    LanguageMenu.cpp Links.cpp MainWindow.cpp MenuBar.cpp NeedBar.cpp PaneStack.cpp Panes.cpp PracticeMenu.cpp
    SideDelegate.cpp StatusStrip.cpp Support.cpp WindowInput.cpp WorkWatch.cpp
    ${CMAKE_SOURCE_DIR}/docs/guide/guide.qrc
  LINKS ${others} quorate::service Qt6::Widgets)
set_target_properties(quorate_ui_shell PROPERTIES AUTORCC ON)
