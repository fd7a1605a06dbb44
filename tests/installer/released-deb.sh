#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Prints the path of the deb of an earlier commit. It is built once, unoptimised, with that commit's own packaging and compiler.
# Usage: released-deb.sh COMMIT
set -euo pipefail

cd "$(dirname "$(readlink -f "$0")")/../.."
readonly cache=${XDG_CACHE_HOME:-$HOME/.cache}/quorate-releases/$1
if [[ ! -e $cache/quorate.deb ]]; then
  echo "Building the deb of $1. The log is $cache/build.log" >&2
  mkdir -p "$cache/source"
  git archive "$1" | tar -x -C "$cache/source"
  (
    cd "$cache/source"
    cmake -S . -B build -G Ninja -DCMAKE_CXX_COMPILER=clang++ -DCMAKE_EXE_LINKER_FLAGS=-fuse-ld=lld -DQUORATE_TESTS=OFF
    cmake --build build -j "$(nproc)" --target quorate quoratectl quorate-sandbox
    cpack --config build/CPackConfig.cmake -G DEB -D CPACK_DEBIAN_COMPRESSION_TYPE=gzip
    mv build/packages/quorate_*.deb "$cache/quorate.deb"
  ) >"$cache/build.log" 2>&1
  rm -rf "$cache/source"
fi
echo "$cache/quorate.deb"
