# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME language SOURCES Languages.cpp LINKS quorate::base)

# Compiles translations/quorate_CODE.ts into the library, together with Qt's own texts in that language.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/translations/quorate_*.ts)
set(folder ${CMAKE_CURRENT_BINARY_DIR}/translations)
file(MAKE_DIRECTORY ${folder})
foreach(source IN LISTS sources)
  cmake_path(GET source STEM name)
  add_custom_command(OUTPUT ${folder}/${name}.qm DEPENDS ${source} VERBATIM
    COMMAND ${QUORATE_LRELEASE} -silent ${source} -qm ${folder}/${name}.qm)
  list(APPEND files ${folder}/${name}.qm)
  string(REPLACE quorate qtbase of_qt ${name}.qm)
  if(EXISTS ${QUORATE_QT_TRANSLATIONS}/${of_qt})
    configure_file(${QUORATE_QT_TRANSLATIONS}/${of_qt} ${folder}/${of_qt} COPYONLY)
    list(APPEND files ${folder}/${of_qt})
  else()
    message(WARNING "${of_qt} was not found, so Qt's own dialogs stay in English. Install Qt's translations.")
  endif()
endforeach()
qt_add_resources(quorate_language quorate_translations PREFIX /quorate/translations BASE ${folder} FILES ${files})
