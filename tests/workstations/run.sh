#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tries Quorate on other workstations than Debian 12. It needs root on Debian 12, and the archive of `./dev package`.
# Usage: run.sh [CHECK…]   README.md describes the checks. QUORATE_WORKSTATIONS names a folder in which to keep the roots.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."

readonly checks=(no-apt demo tests etcd jq archive wayland macos)
readonly results=$PWD/build/workstations clone=/srv/quorate releases=(bookworm trixie sid)
readonly steps=tests/workstations/steps.sh mounted=tests/workstations/mounted.sh
if [[ -z ${QUORATE_WORKSTATIONS:-} ]]; then
  QUORATE_WORKSTATIONS=$(mktemp -d /var/tmp/quorate-workstations.XXXXXX)
  trap 'rm -rf --one-file-system "$QUORATE_WORKSTATIONS"' EXIT
fi
readonly work=$QUORATE_WORKSTATIONS
mkdir -p "$work" "$results"
chmod 755 "$work"
# shellcheck source=tests/installer/root.sh
source tests/installer/root.sh
# The lab knows how to download the packages of other releases.
cache=$work
# shellcheck source=tests/lab/lib/host-image.sh
source tests/lab/lib/host-image.sh
die() { fail "$@"; }

# Debian 13 has neither GCC 16 nor CMake 4.4.
install_toolchain() {
  micromamba create -q -y -p "$root/opt/tools" --override-channels -c conda-forge gxx_impl_linux-64=16 cmake=4.4 >/dev/null
  ln -s /opt/tools/bin/{cmake,cpack,ctest} "$root/usr/local/bin"
  ln -s /opt/tools/lib/libstdc++.so.6 "$root/usr/local/lib"
  install /dev/stdin "$root/usr/local/bin/g++" <<<$'#!/bin/sh\nexec /opt/tools/bin/x86_64-conda-linux-gnu-g++ --sysroot=/ "$@"'
  in_root ldconfig
}

# A Debian 13 with nothing but those, git and sudo, whose user op has a copy of this checkout.
use_debian_13() {
  root=$work/trixie
  if [[ ! -d $root ]]; then
    make_root trixie sudo git
    install_toolchain
    in_root useradd -m -s /bin/bash op
    echo 'op ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/op"
  fi
  # Files are compared by content, so that a root that was kept builds only what has changed.
  rsync -rlpogc --delete --exclude /build --chown=1000:1000 ./ "$root$clone"
}

as_op() { in_root runuser -l op -c "export LANG=C.UTF-8 && cd $clone && $1"; }

dev_without_warnings() { # command
  use_debian_13
  as_op "./dev $1" 2>&1 | tee "$results/$1.log"
  ! grep -E ': warning: |^CMake (Deprecation )?Warning' "$results/$1.log" || fail "./dev $1 printed these warnings"
}

check_demo() {
  dev_without_warnings demo
  as_op './dev deps' >"$results/deps.log"
  [[ ! -s $results/deps.log ]] || fail "./dev installs packages a second time: $(head -n 2 "$results/deps.log")"
}

check_tests() {
  dev_without_warnings test
  grep -q '^skipped: upgrades of real hosts: .*Debian 12' "$results/test.log" || fail "./dev test did not say why it left out the lab"
}

# The lab needs Debian 12, so the demo runs here, and only the programs run in the root.
check_etcd() {
  local program
  use_debian_13
  mkdir -p "$work/bin"
  for program in quorate quoratectl; do
    printf '#!/usr/bin/env bash\nexec unshare --mount %q enter %q %q "$@"\n' \
      "$PWD/$mounted" "$root" "$clone/build/dev/bin/$program" >"$work/bin/$program"
    chmod +x "$work/bin/$program"
  done
  env -u DISPLAY -u WAYLAND_DISPLAY QUORATE_DEMO_BIN="$work/bin" ./dev demo etcd
}

# The helper of the release build runs with the libjq of each release, and the glibc that this needs.
check_jq() {
  local release file
  use_debian_13
  rm -rf "$work/jq" "$root/tmp/jq"
  install "$steps" tests/installer/deb-steps.sh "$root/tmp"
  as_op "mkdir /tmp/jq && cd /tmp/jq && /tmp/steps.sh record_jq $clone"
  mkdir -p "$work/jq/libraries"
  write_sources "$work/jq"
  for release in "${releases[@]}"; do
    release_apt "$work/jq" "$release" apt-get update
    download_set "$work/jq" "$release" "$release" libjq1 libonig5 libc6
    for file in "$work/jq/debs/$release"/*.deb; do
      dpkg-deb --extract "$file" "$work/jq/libraries/$release"
    done
  done
  tests/workstations/jq.py build/release/bin/quorate-helper "$root/tmp/jq/cases" "$work/jq/libraries"/*
}

as_new_user() { # function of steps.sh
  [[ ! -d $root/home/$1 ]] || in_root userdel -r "$1" 2>/dev/null
  run_steps "$1" "$steps"
}

copy_archive() { xz -dc build/release/packages/quorate-*-linux-*.tar.xz >"$root/tmp/quorate.tar"; }

keep_pictures() { # user, name
  rm -rf "${results:?}/$2"
  cp -r "$root/home/$1/pictures" "$results/$2"
}

# The install page must name the newest version of glibc that any file asks for.
expect_documented_glibc() { # folder
  local newest
  newest=$(find "$1" -type f -exec readelf --version-info {} + 2>/dev/null | grep -oP 'Name: GLIBC_\K[0-9.]+' | sort -V | tail -n 1) || true
  [[ -n $newest ]] || fail "no file in the archive asks for a version of glibc"
  grep -qP "glibc \Q$newest\E\b" docs/install.md || fail "docs/install.md does not name glibc $newest"
}

try_archive() { # release
  root=$work/bare-$1
  rm -rf --one-file-system "$root"
  make_root "$1"
  copy_archive
  as_new_user bare
  expect_in_pdf "$root/home/bare/report/report.pdf" 14.2.0
  expect_documented_glibc "$root/home/bare/my programs"
  in_root unshare --net /tmp/steps.sh foreign_authorities || fail "the CAs of other distributions"
  apt_get install --no-install-recommends xvfb xauth fontconfig ca-certificates openssh-client dbus-daemon dbus-bin gnome-keyring
  as_new_user workstation
  keep_pictures workstation "archive-$1"
  in_root unshare --net /tmp/steps.sh debian_authorities || fail "the CAs of Debian"
}

check_archive() {
  local release
  for release in "${releases[@]}"; do
    try_archive "$release"
    echo "passed: the archive on $release"
  done
}

check_wayland() {
  use_debian_13
  apt_get install --no-install-recommends weston
  tar -C "$root$clone/build" -cf "$root/tmp/quorate.tar" dev/bin/quorate{,ctl,-sandbox,-helper}
  as_new_user wayland
  keep_pictures wayland wayland-trixie
  copy_archive
  as_new_user wayland
  keep_pictures wayland wayland-archive
}

expect_lines() { # log, patterns…
  local pattern
  for pattern in "${@:2}"; do
    grep -q -- "$pattern" "$1" || fail "$1 lacks: $pattern"
  done
}

check_macos() {
  local log=$results/macos.log
  ./dev macos --check 2>&1 | tee "$log"
  ! grep ': warning: ' "$log" || fail "the check for macOS printed these warnings"
  ! unshare --mount "$mounted" plant_errors "$work" >"$log" 2>&1 || fail "the check for macOS passed with errors in the sources"
  expect_lines "$log" "sys/prctl.h' file not found" "error: class method '+planted' not found"
}

check_no-apt() {
  local log=$results/no-apt.log
  ! unshare --mount "$mounted" build_without_apt "$work" >"$log" 2>&1 || fail "./dev built without its libraries"
  [[ $(grep -c '^CMake Error' "$log") == 1 ]] || fail "$log does not have exactly one error"
  expect_lines "$log" 'Qt Core 6.4' 'Qt Charts 6.4' Qt6Keychain yaml-cpp spdlog protozero
}

(($# > 0)) || set -- "${checks[@]}"
for check; do
  [[ " ${checks[*]} " == *" $check "* ]] || fail "unknown check: $check. The checks are: ${checks[*]}"
done
for check; do
  SECONDS=0
  "check_$check"
  echo "passed: $check ($SECONDS s)"
done
