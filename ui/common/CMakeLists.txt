# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_common
  SOURCES
    widget/Card.cpp widget/CodeView.cpp dialog/ChoiceDialog.cpp dialog/DialogParts.cpp ErrorText.cpp table/FilterBar.cpp widget/FlowLayout.cpp Format.cpp theme/Glyph.cpp widget/Labels.cpp chart/LaneChart.cpp
    chart/LanePainter.cpp widget/Lists.cpp widget/Notices.cpp widget/PageScroll.cpp widget/QuorumBanner.cpp chart/QuorumRing.cpp SceneRenderer.cpp table/StateDelegate.cpp
    chart/StepChart.cpp TabOrder.cpp table/TableColumns.cpp table/TableModel.cpp table/TableProxy.cpp table/TableText.cpp table/TableView.cpp theme/Theme.cpp theme/ThemedWidget.cpp theme/Tokens.cpp
    dialog/WidgetDialogs.cpp widget/ActionBar.cpp widget/Fold.cpp widget/ProblemCard.cpp
    ${CMAKE_SOURCE_DIR}/resources/icons/icons.qrc ${CMAKE_SOURCE_DIR}/resources/themes/themes.qrc
  LINKS quorate::base Qt6::Widgets
  PRIVATE_LINKS Qt6::Svg)
set_target_properties(quorate_ui_common PROPERTIES AUTORCC ON)
