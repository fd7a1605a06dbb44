# SPDX-License-Identifier: GPL-3.0-or-later
# The F1 window embeds the guide's pages and pictures.
list(TRANSFORM quorate_manual REPLACE ".+" "<file alias=\"\\0\">${CMAKE_SOURCE_DIR}/\\0</file>" OUTPUT_VARIABLE files)
list(JOIN files "\n" files)
file(CONFIGURE OUTPUT guide.qrc @ONLY CONTENT [[<RCC>
<qresource prefix="/quorate/manual">@files@</qresource>
</RCC>
]])

list(TRANSFORM quorate_ui REPLACE "^ui/" "quorate::ui_" OUTPUT_VARIABLE others)
list(REMOVE_ITEM others quorate::ui_shell)
quorate_library(NAME ui_shell
  SOURCES AlertsDialog.cpp CleanupPage.cpp ClusterActions.cpp ClusterHeader.cpp ClusterList.cpp EnvironmentMenu.cpp FileKind.cpp GuideWindow.cpp
    LanguageMenu.cpp Links.cpp MainWindow.cpp MenuBar.cpp NeedBar.cpp PaneStack.cpp Panes.cpp PracticeMenu.cpp
    SideDelegate.cpp StatusStrip.cpp Support.cpp TaskDialog.cpp WindowInput.cpp WorkWatch.cpp
    ${CMAKE_CURRENT_BINARY_DIR}/guide.qrc
  LINKS quorate::language ${others} quorate::service Qt6::Widgets)
set_target_properties(quorate_ui_shell PROPERTIES AUTORCC ON)
