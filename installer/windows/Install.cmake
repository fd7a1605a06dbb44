# SPDX-License-Identifier: GPL-3.0-or-later
# One folder that holds everything. CPack makes the portable ZIP file from it, and quorate.nsi the installer.
set(manual_folder manual)
configure_file(${CMAKE_CURRENT_LIST_DIR}/quorate.rc.in quorate.rc @ONLY)
add_library(quorate_windows_resources OBJECT ${CMAKE_CURRENT_BINARY_DIR}/quorate.rc)
set_target_properties(quorate_windows_resources PROPERTIES AUTOMOC OFF)
foreach(program IN LISTS programs ITEMS quorate-helper)
  target_sources(${program} PRIVATE $<TARGET_OBJECTS:quorate_windows_resources>)
endforeach()
install(TARGETS ${programs} quorate-helper DESTINATION .)
install(FILES ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION . RENAME LICENSE.txt)
set(CPACK_GENERATOR ZIP)
set(CPACK_PACKAGE_FILE_NAME quorate-${PROJECT_VERSION}-windows-x64)
if(NOT QUORATE_WIDGETS)
  return()
endif()
set_target_properties(quorate PROPERTIES WIN32_EXECUTABLE ON)

if(NOT CMAKE_CROSSCOMPILING)
  install(FILES $<TARGET_RUNTIME_DLLS:quorate> DESTINATION .)
  qt_generate_deploy_script(TARGET quorate OUTPUT_SCRIPT deploy CONTENT
    "qt_deploy_runtime_dependencies(EXECUTABLE quorate.exe BIN_DIR . PLUGINS_DIR .)")
  install(SCRIPT ${deploy})
  return()
endif()

# windeployqt does not run on Linux.
install(IMPORTED_RUNTIME_ARTIFACTS Qt6::Core Qt6::Gui Qt6::Widgets Qt6::Network Qt6::Sql Qt6::Svg Qt6::Charts
  Qt6Keychain::Qt6Keychain DESTINATION .)
foreach(plugin IN ITEMS platforms/qwindows sqldrivers/qsqlite tls/qschannelbackend iconengines/qsvgicon imageformats/qsvg)
  cmake_path(GET plugin PARENT_PATH folder)
  install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/${plugin}.dll DESTINATION ${folder})
endforeach()
foreach(runtime IN ITEMS libstdc++-6.dll libgcc_s_seh-1.dll libwinpthread-1.dll)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${runtime} OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH ${path} path)
  install(FILES ${path} DESTINATION .)
endforeach()
