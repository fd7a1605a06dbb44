# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the sources of Qt Charts 5.15, which have no CMake files, as a module of Qt 6. See dependencies.sh.
file(GLOB_RECURSE sources *.cpp *.h)
list(FILTER sources EXCLUDE REGEX "/doc/|glwidget|chartsnamespace")
list(TRANSFORM sources REPLACE "/[^/]*$" "" OUTPUT_VARIABLE folders)
list(REMOVE_DUPLICATES folders)
qt_internal_add_module(Charts SOURCES ${sources} INCLUDE_DIRECTORIES ${folders} DEFINES QT_USE_QSTRINGBUILDER
  PUBLIC_LIBRARIES Qt::Widgets LIBRARIES Qt::CorePrivate Qt::WidgetsPrivate)
set_target_properties(Charts PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 100)
