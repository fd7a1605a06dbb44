#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What run.sh does under mounts that nobody else sees. Usage: unshare --mount mounted.sh FUNCTION [ARGUMENT…]
set -euo pipefail

# Runs a program of a root on the files of the etcd demo.
enter() { # root, command…
  local folder
  for folder in /dev /proc /tmp "${TMPDIR:-/tmp}" "$PWD/build" "${QUORATE_LAB_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-lab}"; do
    mount --mkdir --rbind "$folder" "$1$folder"
  done
  exec chroot "$@"
}

plant() { # work folder, source, line
  printf '%s\n' "$(<"$2")" "$3" >"$1/planted"
  mount --bind "$1/planted" "$2"
  rm "$1/planted"
}

plant_errors() { # work folder
  plant "$1" core/os/Unix.cpp '#include <sys/prctl.h>'
  plant "$1" core/os/MacOsPower.mm 'void planted() { [NSProcessInfo planted]; }'
  ./dev macos --check core/os
}

build_without_apt() { # work folder
  local folder
  mount --mkdir -t tmpfs none "$1/no-apt"
  cp -rs /usr/bin "$1/no-apt/bin"
  rm "$1"/no-apt/bin/{apt,dpkg}*
  ln -sf "$(command -v g++)" "$(command -v cmake)" "$1/no-apt/bin"
  for folder in build /usr/lib/*/cmake /usr/include/protozero; do
    mount -t tmpfs none "$folder"
  done
  PATH=$1/no-apt/bin ./dev build
}

"$@"
