#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the DMG into build/macos/packages. VCPKG_ROOT must name a checkout of vcpkg.
# Usage: build.sh [CMAKE OPTION…]
set -euo pipefail

cd "$(dirname "$0")/../.."
readonly build=$PWD/build/macos
readonly jq=jq-1.8.1 jq_sha256=2be64e7129cecb11d5906290eba10af694fb9e3e7f9fc208a311dc33ca837eb0
MACOSX_DEPLOYMENT_TARGET=$(awk '/CMAKE_OSX_DEPLOYMENT_TARGET/ { print $2 }' CMakeLists.txt)
export MACOSX_DEPLOYMENT_TARGET

# vcpkg has no libjq, and Homebrew's needs the macOS of the build machine.
if [[ ! -e $build/jq/include/jq.h ]]; then
  curl -fsSL --create-dirs -o "$build/$jq.tar.gz" "https://github.com/jqlang/jq/releases/download/$jq/$jq.tar.gz"
  shasum -a 256 -c <<<"$jq_sha256  $build/$jq.tar.gz"
  tar -xzf "$build/$jq.tar.gz" -C "$build"
  (cd "$build/$jq" && ./configure --prefix="$build/jq" --with-oniguruma=builtin LDFLAGS=-Wl,-headerpad_max_install_names && make install)
fi

cmake -S . -B "$build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DQUORATE_TESTS=OFF -DCMAKE_PREFIX_PATH="$build/jq" \
  -DVCPKG_OVERLAY_TRIPLETS="$PWD/installer/macos" -DVCPKG_TARGET_TRIPLET=arm64-osx-quorate -DVCPKG_HOST_TRIPLET=arm64-osx-quorate \
  --toolchain "${VCPKG_ROOT:?}/scripts/buildsystems/vcpkg.cmake" "$@"
cmake --build "$build" --target quorate quoratectl quorate-sandbox
cpack --config "$build/CPackConfig.cmake"
