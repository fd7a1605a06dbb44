#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Cross-builds Quorate for Windows, and leaves the installer and the portable ZIP file in build/windows/packages.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."

prefix=$(installer/windows/dependencies.sh)
readonly prefix build=$PWD/build/windows
cmake -S . -B "$build" -G Ninja --log-level=WARNING --toolchain installer/windows/clang.cmake -DCMAKE_BUILD_TYPE=Release \
  -DCMAKE_CXX_FLAGS_RELEASE='-O1 -DNDEBUG' -DCMAKE_FIND_ROOT_PATH="$prefix" -DCMAKE_PREFIX_PATH="$prefix" -DQUORATE_TESTS=ON \
  -DQUORATE_FONT_DIR=/usr/share/fonts/truetype/dejavu
cmake --build "$build" -j "$(nproc)" --target quorate quoratectl quorate-sandbox
cpack --config "$build/CPackConfig.cmake"

rm -rf "$build/files"
cmake --install "$build" --strip --prefix "$build/files" >/dev/null
find "$build/files" -mindepth 1 -depth \( -type d -printf 'RMDir "$INSTDIR/%P"\n' -o -printf 'Delete "$INSTDIR/%P"\n' \) |
  tr / "\\\\" >"$build/removals.nsh"
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")
makensis -V2 -INPUTCHARSET UTF8 -DVERSION="$version" -DFILES="$build/files" -DREMOVALS="$build/removals.nsh" \
  -DOUTPUT="$build/packages/quorate-$version-windows-x64-setup.exe" installer/windows/quorate.nsi
ls "$build"/packages/quorate-*
