# SPDX-License-Identifier: GPL-3.0-or-later
# CPack reads this file once for each kind of package.
if(CPACK_GENERATOR STREQUAL DEB)
  set(CPACK_COMPONENTS_ALL quorate quoratectl)
else()
  set(CPACK_COMPONENTS_ALL quorate libraries)
  set(CPACK_ARCHIVE_COMPONENT_INSTALL ON)
  set(CPACK_COMPONENTS_GROUPING ALL_COMPONENTS_IN_ONE)
  set(CPACK_COMPONENT_INCLUDE_TOPLEVEL_DIRECTORY ON)
  cmake_host_system_information(RESULT processor QUERY OS_PLATFORM)
  set(CPACK_PACKAGE_FILE_NAME quorate-${CPACK_PACKAGE_VERSION}-linux-${processor})
  set(CPACK_THREADS 0)
endif()
