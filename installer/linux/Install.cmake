# SPDX-License-Identifier: GPL-3.0-or-later
set(here ${CMAKE_CURRENT_LIST_DIR})
set(manual_folder ${CMAKE_INSTALL_DATADIR}/doc/quorate)
set(share ${CMAKE_INSTALL_DATADIR})

install(TARGETS ${programs} DESTINATION bin)
install(TARGETS quorate-helper DESTINATION libexec/quorate) # where core/base/HelperProgram.h looks
install(FILES ${here}/completion.bash DESTINATION ${share}/bash-completion/completions RENAME quoratectl)
install(FILES ${here}/copyright DESTINATION ${manual_folder})
if(QUORATE_WIDGETS)
  install(FILES ${here}/quorate.desktop DESTINATION ${share}/applications RENAME ${quorate_application_id}.desktop)
  install(FILES ${here}/metainfo.xml DESTINATION ${share}/metainfo RENAME ${quorate_application_id}.metainfo.xml)
  install(FILES ${here}/mime.xml DESTINATION ${share}/mime/packages RENAME ${quorate_application_id}.xml)
  install(FILES ${CMAKE_SOURCE_DIR}/resources/icons/application.svg DESTINATION ${share}/icons/hicolor/scalable/apps
    RENAME ${quorate_application_id}.svg)
endif()

# The man pages are made from the programs' own help when they are installed.
foreach(program IN LISTS programs)
  install(CODE "execute_process(COMMAND [[${here}/man-page.sh]] [[$<TARGET_FILE:${program}>]] ${PROJECT_VERSION}
    OUTPUT_FILE [[${CMAKE_CURRENT_BINARY_DIR}/${program}.1.gz]] COMMAND_ERROR_IS_FATAL ANY)")
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${program}.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endforeach()

set(QUORATE_PACKAGER "Unknown packager <root@localhost>" CACHE STRING "The name and mail address that packages carry")
string(TIMESTAMP today "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/changelog
  "quorate (${PROJECT_VERSION}) unstable; urgency=medium\n\n  * Release ${PROJECT_VERSION}.\n\n -- ${QUORATE_PACKAGER}  ${today}\n")
execute_process(COMMAND gzip -9nf changelog WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR} COMMAND_ERROR_IS_FATAL ANY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/changelog.gz DESTINATION ${manual_folder})

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT ${QUORATE_PACKAGER})
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
# dpkg-shlibdeps computes the libraries. Only what is loaded or started at run time is listed.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "libqt6sql6-sqlite, qt6-qpa-plugins, ca-certificates")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "openssh-client, gpgv, libsecret-1-0, fonts-inter")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "libqt6sql6-psql, gnome-keyring | kwalletmanager")
configure_file(${here}/quorate.spec.in ${CPACK_PACKAGE_DIRECTORY}/quorate.spec @ONLY)
