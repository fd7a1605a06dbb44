# SPDX-License-Identifier: GPL-3.0-or-later
# What `cmake --install` and `cpack` deliver. The guide and the translations are also compiled into the programs.
include(GNUInstallDirs)
set(programs quoratectl quorate-sandbox)
if(QUORATE_WIDGETS)
  list(APPEND programs quorate)
endif()

set(CPACK_PACKAGE_NAME quorate)
set(CPACK_PACKAGE_VENDOR Quorate)
set(CPACK_PACKAGE_DIRECTORY ${CMAKE_BINARY_DIR}/packages)
set(purpose "Quorate shows the health, products, certificates and licence use of clusters,
and upgrades them node by node without costing them their quorum.")
set(CPACK_PACKAGE_DESCRIPTION "${purpose}\nIt comes with a window, a command line and a practice cluster.")
set(CPACK_STRIP_FILES ON)

# The manual, with the schemas and examples that it refers to. Further arguments go to install().
function(quorate_install_manual folder)
  foreach(file IN LISTS quorate_manual)
    get_filename_component(destination ${folder}/${file} DIRECTORY)
    install(FILES ${CMAKE_SOURCE_DIR}/${file} DESTINATION ${destination} ${ARGN})
  endforeach()
  install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/procedures ${CMAKE_SOURCE_DIR}/resources/standard DESTINATION ${folder}/resources ${ARGN})
endfunction()

if(WIN32)
  include(windows/Install.cmake)
elseif(APPLE)
  include(macos/Install.cmake)
else()
  include(linux/Install.cmake)
endif()

if(last_step)
  install(CODE "${last_step}")
endif()
set(CPACK_OUTPUT_CONFIG_FILE ${CMAKE_BINARY_DIR}/CPackConfig.cmake)
include(CPack)
