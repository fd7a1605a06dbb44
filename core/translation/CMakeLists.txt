# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME language
  SOURCES Catalogue.cpp Languages.cpp Phrasebook.cpp ShownText.cpp Translator.cpp
  LINKS quorate::base)
# A language is one file, translations/quorate_CODE.ts, and part of the program.
function(quorate_add_translations target)
  file(GLOB translations CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/translations/quorate_*.ts)
  qt_add_resources(${target} quorate_translations PREFIX /quorate BASE ${CMAKE_SOURCE_DIR} FILES ${translations})
endfunction()
quorate_add_translations(quorate_language)
