# SPDX-License-Identifier: GPL-3.0-or-later
# Quorate.app holds all programs. This file has never been run; see docs/install.md.
set(QUORATE_SIGNING_IDENTITY "-" CACHE STRING "The identity for codesign; - signs for this computer only")
set(contents quorate.app/Contents)
quorate_install_manual(${contents}/Resources/manual)
set(CPACK_GENERATOR DragNDrop)
set(CPACK_STRIP_FILES OFF) # that would break the signature
list(REMOVE_ITEM programs quorate)
install(TARGETS ${programs} quorate-helper DESTINATION ${contents}/MacOS)
install(FILES ${CMAKE_CURRENT_LIST_DIR}/quorate.icns ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION ${contents}/Resources)
if(NOT QUORATE_WIDGETS)
  return()
endif()

set_target_properties(quorate PROPERTIES MACOSX_BUNDLE ON MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_BINARY_DIR}/Info.plist)
configure_file(${CMAKE_CURRENT_LIST_DIR}/Info.plist.in Info.plist @ONLY)
install(TARGETS quorate BUNDLE DESTINATION .)
find_program(QUORATE_MACDEPLOYQT macdeployqt HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} REQUIRED)
list(TRANSFORM programs PREPEND -executable=${contents}/MacOS/ OUTPUT_VARIABLE others)
list(JOIN others " " others)
# Notarisation turns on the hardened runtime, which refuses libraries that have only an ad hoc signature.
if(QUORATE_SIGNING_IDENTITY STREQUAL "-")
  set(signing -codesign=-)
else()
  set(signing "-sign-for-notarization=${QUORATE_SIGNING_IDENTITY}")
endif()
# This runs after everything else is installed, because the signature covers the whole bundle.
set(last_step "execute_process(COMMAND [[${QUORATE_MACDEPLOYQT}]] quorate.app ${others} -executable=${contents}/MacOS/quorate-helper
  [[${signing}]] WORKING_DIRECTORY \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}\"
  COMMAND_ERROR_IS_FATAL ANY)")
