# SPDX-License-Identifier: GPL-3.0-or-later
# Runs while the archive is installed, on Debian. Adds what the programs load, and the licences of all that.
# Install.cmake sets `programs`, `qt_plugins` and `system_libraries`.
set(private ${CMAKE_INSTALL_PREFIX}/lib/quorate)
set(notices ${CMAKE_INSTALL_PREFIX}/share/doc/quorate/third-party)

# There is no plugin for OpenGL. Quorate draws without it, so no graphics driver is loaded beside libraries that are older than it.
set(modules)
foreach(plugin IN ITEMS
    iconengines/libqsvgicon imageformats/libqsvg
    platforminputcontexts/libcomposeplatforminputcontextplugin platforminputcontexts/libibusplatforminputcontextplugin
    platforms/libqoffscreen platforms/libqwayland-generic platforms/libqxcb
    sqldrivers/libqsqlite sqldrivers/libqsqlpsql tls/libqopensslbackend
    wayland-decoration-client/libbradient wayland-shell-integration/libxdg-shell)
  cmake_path(GET plugin PARENT_PATH kind)
  file(INSTALL ${qt_plugins}/${plugin}.so DESTINATION ${private}/plugins/${kind})
  list(APPEND modules ${qt_plugins}/${plugin}.so)
endforeach()
file(INSTALL ${system_libraries}/ossl-modules/legacy.so DESTINATION ${private}/plugins/openssl)
list(APPEND modules ${system_libraries}/ossl-modules/legacy.so)
foreach(folder_to_root IN ITEMS bin:.. libexec/quorate:../..)
  string(REGEX MATCH "(.*):(.*)" matched ${folder_to_root})
  file(WRITE $ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/${CMAKE_MATCH_1}/qt.conf "[Paths]\nPrefix = ${CMAKE_MATCH_2}/lib/quorate\n")
endforeach()

# QtKeychain loads libsecret by name. The system's own may need a newer GLib than the one that Qt brings.
set(loaded_by_name ${system_libraries}/libsecret-1.so.0)
# glibc, and libgcc, which is at least as new as it. Install.cmake adds libstdc++.
set(of_the_system "^ld-linux" "^lib(c|m|dl|rt|pthread|resolv|util|gcc_s|stdc\\+\\+)\\.so")
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${programs} LIBRARIES ${loaded_by_name} MODULES ${modules}
  PRE_EXCLUDE_REGEXES ${of_the_system} RESOLVED_DEPENDENCIES_VAR libraries CONFLICTING_DEPENDENCIES_PREFIX twice)
# /lib and /usr/lib are one folder, so a library may be found under both names.
foreach(name IN LISTS twice_FILENAMES)
  list(GET twice_${name} 0 library)
  list(APPEND libraries ${library})
endforeach()
list(APPEND libraries ${loaded_by_name})
# The loader may prefer a compiler's own copy, such as its libgomp. Debian's libraries were built for Debian's.
list(TRANSFORM libraries REPLACE ".*/(lib(gomp|atomic)\\.so[^/]*)$" "${system_libraries}/\\1")
file(INSTALL ${libraries} DESTINATION ${private} FOLLOW_SYMLINK_CHAIN)

set(packages)
foreach(file IN LISTS libraries modules)
  file(REAL_PATH ${file} real)
  string(REGEX REPLACE "^/usr" "*" pattern ${real})
  execute_process(COMMAND dpkg-query --search ${pattern} OUTPUT_VARIABLE owner COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCH "^[^:]+" package ${owner})
  list(APPEND packages ${package})
endforeach()
list(REMOVE_DUPLICATES packages)
foreach(package IN LISTS packages)
  file(REAL_PATH /usr/share/doc/${package}/copyright copyright)
  file(INSTALL ${copyright} DESTINATION ${notices} RENAME ${package} TYPE FILE)
endforeach()
file(INSTALL /usr/share/common-licenses DESTINATION ${notices})
execute_process(COMMAND dpkg-query --show "--showformat=\${Package}: apt-get source \${source:Package}=\${source:Version}\n" ${packages}
  OUTPUT_FILE $ENV{DESTDIR}${notices}/SOURCES COMMAND_ERROR_IS_FATAL ANY)
