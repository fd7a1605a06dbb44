#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks the build settings whose absence would show only on Windows, on macOS or on GitHub.
set -euo pipefail

cd "$(dirname "$(readlink -f "$0")")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
status=0
fail() { echo "FAILED: $*" >&2; status=1; }
expect_in() { grep -qF -- "$2" "$1" || fail "$1 lacks $2"; }

git init -q --bare "$work/git"
as_on_windows() { git --git-dir="$work/git" --work-tree=. -c core.autocrlf=true -c core.safecrlf=false "$@"; }
as_on_windows add -f resources tests/fuzz/corpus
as_on_windows checkout-index -a --prefix="$work/"
for folder in resources tests/fuzz/corpus; do
  diff -rq "$folder" "$work/$folder" >/dev/null || fail "a checkout with core.autocrlf changes $folder"
done

oldest=$(awk '/^project/ { exit } /CMAKE_OSX_DEPLOYMENT_TARGET/ { print $2 }' CMakeLists.txt)
[[ $oldest ]] || fail "CMakeLists.txt must set CMAKE_OSX_DEPLOYMENT_TARGET before project()"
expect_in installer/macos/arm64-osx-quorate.cmake "VCPKG_OSX_DEPLOYMENT_TARGET $oldest)"
expect_in installer/macos/Info.plist.in @CMAKE_OSX_DEPLOYMENT_TARGET@
expect_in docs/install.md "macOS ${oldest%.0} and later"
expect_in installer/macos/Install.cmake -codesign=-
expect_in .github/workflows/build.yml 'volumes: [/tmp]'
exit "$status"
