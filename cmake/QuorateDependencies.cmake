# SPDX-License-Identifier: GPL-3.0-or-later
# Every outside library, in one place. The reason for each is in docs/dependencies.md.
# Nothing is REQUIRED here, so that one error can name all that is missing.
set(quorate_missing)
macro(_quorate_need name)
  if(NOT (${ARGN}))
    list(APPEND quorate_missing "${name}")
  endif()
endmacro()
macro(_quorate_find_package name) # [oldest version]
  find_package(${name} ${ARGN} QUIET)
  string(JOIN " " wanted ${name} ${ARGN})
  _quorate_need("${wanted}" ${name}_FOUND)
endmacro()
# For libraries without a CMake package.
macro(_quorate_find_library name library header)
  string(TOUPPER QUORATE_${name} prefix)
  find_library(${prefix}_LIBRARY ${library})
  find_path(${prefix}_INCLUDE ${header})
  _quorate_need(lib${name} ${prefix}_LIBRARY AND ${prefix}_INCLUDE)
  add_library(${name}::${name} UNKNOWN IMPORTED)
  set_target_properties(${name}::${name} PROPERTIES
    IMPORTED_LOCATION ${${prefix}_LIBRARY} INTERFACE_INCLUDE_DIRECTORIES ${${prefix}_INCLUDE})
endmacro()

set(qt_modules Core Network Sql)
if(QUORATE_WIDGETS)
  list(APPEND qt_modules Widgets Charts Svg)
endif()
if(UNIX AND NOT APPLE)
  list(APPEND qt_modules DBus)
endif()
if(QUORATE_TESTS)
  list(APPEND qt_modules Test)
  _quorate_find_package(GTest)
endif()
find_package(Qt6 6.4 QUIET OPTIONAL_COMPONENTS ${qt_modules})
foreach(module IN LISTS qt_modules)
  _quorate_need("Qt ${module} 6.4" TARGET Qt6::${module})
endforeach()
_quorate_find_package(Qt6Keychain)
_quorate_find_package(OpenSSL 3)
_quorate_find_package(tl-expected)
_quorate_find_package(yaml-cpp)
_quorate_find_package(CURL)
_quorate_find_package(LibArchive)
_quorate_find_package(ZLIB)
_quorate_find_package(EXPAT)
_quorate_find_package(spdlog)
_quorate_find_package(Threads)
_quorate_find_library(jq jq jq.h)
_quorate_find_library(haru hpdf hpdf.h)

find_path(QUORATE_PROTOZERO_INCLUDE protozero/pbf_reader.hpp)
_quorate_need(protozero QUORATE_PROTOZERO_INCLUDE)
add_library(protozero::protozero INTERFACE IMPORTED)
set_target_properties(protozero::protozero PROPERTIES INTERFACE_INCLUDE_DIRECTORIES ${QUORATE_PROTOZERO_INCLUDE})

# Debian compiles cpp-httplib into a library; vcpkg and Homebrew have a CMake package; elsewhere it is one header.
find_package(httplib CONFIG QUIET)
if(NOT TARGET httplib::httplib)
  add_library(httplib::httplib INTERFACE IMPORTED)
  find_package(PkgConfig QUIET)
  if(PKG_CONFIG_FOUND AND NOT CMAKE_CROSSCOMPILING)
    pkg_check_modules(HTTPLIB QUIET IMPORTED_TARGET cpp-httplib)
  endif()
  if(HTTPLIB_FOUND)
    target_link_libraries(httplib::httplib INTERFACE PkgConfig::HTTPLIB)
  else()
    find_path(QUORATE_HTTPLIB_INCLUDE httplib.h)
    _quorate_need(cpp-httplib QUORATE_HTTPLIB_INCLUDE)
    target_include_directories(httplib::httplib INTERFACE ${QUORATE_HTTPLIB_INCLUDE})
    target_compile_definitions(httplib::httplib INTERFACE CPPHTTPLIB_OPENSSL_SUPPORT)
  endif()
endif()

find_path(QUORATE_FONT_DIR DejaVuSans.ttf
  PATHS /usr/share/fonts /usr/local/share/fonts /Library/Fonts $ENV{HOME}/Library/Fonts
  PATH_SUFFIXES truetype/dejavu dejavu-sans-fonts dejavu TTF
  DOC "Folder with DejaVuSans.ttf, DejaVuSans-Bold.ttf and DejaVuSansMono.ttf (Debian: fonts-dejavu-core)")
_quorate_need("the fonts DejaVu Sans and Mono" QUORATE_FONT_DIR)

# Qt Linguist's tools and Qt's own translations. A cross build takes those of the build machine.
set(qt_bins ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} /usr/lib/qt6/bin)
find_program(QUORATE_LRELEASE NAMES lrelease6 lrelease-qt6 lrelease NAMES_PER_DIR HINTS ${qt_bins} NO_CMAKE_FIND_ROOT_PATH)
find_program(QUORATE_LUPDATE NAMES lupdate6 lupdate-qt6 lupdate NAMES_PER_DIR HINTS ${qt_bins} NO_CMAKE_FIND_ROOT_PATH)
_quorate_need("Qt Linguist's tools" QUORATE_LRELEASE AND (QUORATE_LUPDATE OR NOT QUORATE_TESTS))
find_path(QUORATE_QT_TRANSLATIONS qtbase_de.qm NO_CMAKE_FIND_ROOT_PATH
  HINTS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_TRANSLATIONS} /usr/share/qt6/translations)

if(quorate_missing)
  list(JOIN quorate_missing "\n  " lines)
  message(FATAL_ERROR "These are missing or too old. Install them with their development files; docs/dependencies.md lists the packages.\n  ${lines}")
endif()
qt_standard_project_setup()
set(CMAKE_AUTOMOC OFF) # see QuorateSources.cmake
set(CMAKE_AUTOUIC OFF) # there are no .ui files
