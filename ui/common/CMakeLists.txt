# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_common
  SOURCES
    Card.cpp CodeView.cpp DialogParts.cpp ErrorText.cpp FilterBar.cpp FlowLayout.cpp Format.cpp Glyph.cpp Labels.cpp LaneChart.cpp
    LanePainter.cpp Lists.cpp Notices.cpp PageScroll.cpp QuorumBanner.cpp QuorumRing.cpp SceneRenderer.cpp StateDelegate.cpp
    StepChart.cpp TabOrder.cpp TableModel.cpp TableProxy.cpp TableText.cpp TableView.cpp Theme.cpp ThemedWidget.cpp Tokens.cpp
    WidgetDialogs.cpp
    ${CMAKE_SOURCE_DIR}/resources/icons/icons.qrc ${CMAKE_SOURCE_DIR}/resources/themes/themes.qrc
  LINKS quorate::language quorate::base Qt6::Widgets
  PRIVATE_LINKS Qt6::Svg)
set_target_properties(quorate_ui_common PROPERTIES AUTORCC ON)
