#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the users do in the roots of run.sh, which puts deb-steps.sh beside this file. Usage: steps.sh FUNCTION
# shellcheck source=tests/installer/deb-steps.sh
source "$(dirname "$0")/deb-steps.sh" true

readonly folder='my programs'

lacks() { ! grep -E -- "$1"; } # pattern

await() { # command…
  SECONDS=0
  until "$@"; do
    ((SECONDS < patience))
    sleep 0.1
  done
}

use_programs() {
  mkdir -p "$folder"
  tar -xf /tmp/quorate.tar -C "$folder" --strip-components=1
  PATH=$PWD/$folder/bin:$PATH
}

expect_resolved_libraries() {
  local file plugins
  for file in "$folder"/bin/quorate* "$folder"/libexec/quorate/quorate-helper; do
    ldd "$file" >>libraries
  done
  # A plugin finds its libraries through the program that loads it, which ldd cannot know.
  plugins=("$folder"/lib/quorate/plugins/*/*.so "$folder"/lib/quorate/libsecret-1.so.0)
  LD_LIBRARY_PATH=$PWD/$folder/lib/quorate ldd "${plugins[@]}" >>libraries
  has "libQt6Core.so.6 => $PWD/$folder/" <libraries
  lacks 'not found' <libraries
}

expect_licences() {
  local notices=$folder/share/doc/quorate/third-party package
  has GPL <"$notices/../copyright"
  has 'LESSER GENERAL' <"$notices/common-licenses/LGPL-3"
  for package in libqt6core6 libqt6charts6 libssl3 libjq1 libsecret-1-0 qt6-wayland; do
    has "[Cc]opyright" <"$notices/$package"
    has "^$package: apt-get source" <"$notices/SOURCES"
  done
}

# Nothing has been installed in the root yet.
bare() {
  use_programs
  expect_resolved_libraries
  expect_licences
  fill_home
  quoratectl system new mine
  quoratectl system check .local/share/quorate/systems/mine # this needs quorate-helper
  QT_QPA_PLATFORM=offscreen quorate --exit-after-first-paint
}

# The practice nodes have no webhook, so their answer 404 shows that TLS has succeeded.
expect_trust() { # what `cert verify` says, what a request says
  { quoratectl cert verify cluster/node-1/server.pem --host 127.0.0.1 || true; } | has "^$1"
  { QUORATE_ALERT_WEBHOOK=https://127.0.0.1:19443/hook quoratectl alerts test 2>&1 || true; } | has "$2"
}
expect_trusted() { expect_trust Trusted not-found; }
expect_untrusted() { expect_trust 'Not trusted' certificate-unknown; }

# As root, who can change the system's CAs.
start_untrusted_cluster() {
  busybox ip link set lo up
  cd "$(mktemp -d)"
  export HOME=$PWD
  use_programs
  start_cluster
  expect_untrusted
}

foreign_authorities() {
  local bundle
  start_untrusted_cluster
  for bundle in /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem /etc/pki/tls/certs/ca-bundle.crt \
    /var/lib/ca-certificates/ca-bundle.pem /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
    install -D -m 644 cluster/ca.pem "$bundle"
    expect_trusted
    rm "$bundle"
  done
}

debian_authorities() {
  start_untrusted_cluster
  cp cluster/ca.pem /usr/local/share/ca-certificates/practice.crt
  update-ca-certificates >/dev/null
  expect_trusted
}

expect_old_ciphers() {
  openssl pkcs12 -export -legacy -in cluster/node-1/server.pem -inkey cluster/node-1/server.key -passout pass:secret -out old.p12
  quoratectl cert show old.p12 --password-stdin <<<secret | has 'outdated cipher'
}

expect_clean_children() {
  local program
  for program in ssh true; do
    # shellcheck disable=SC2016 # for the script
    printf '#!/bin/sh\n{ env; ldd /usr/bin/ssh; } >>"$0.seen"\nexec %s "$@"\n' "$program" >"spy-$program"
    chmod +x "spy-$program"
  done
  { QUORATE_SSH=$PWD/spy-ssh quoratectl discover 127.0.0.1 2>&1 || true; } | has refused
  QUORATE_ALERT_COMMAND=$PWD/spy-true quoratectl alerts test
  for program in ssh true; do
    has libcrypto <"spy-$program.seen"
    lacks '^(LD|QT|OPENSSL)_|lib/quorate' <"spy-$program.seen"
  done
}

has_keychain() {
  dbus-send --session --print-reply --dest=org.freedesktop.DBus / org.freedesktop.DBus.GetNameOwner \
    string:org.freedesktop.secrets &>/dev/null
}

# Each call starts the keyring anew, so a password that the next one finds was on the disk.
with_keychain() { # command…
  local daemon
  gnome-keyring-daemon --unlock --foreground --components=secrets <<<secret >/dev/null &
  daemon=$!
  await has_keychain
  "$@"
  kill "$daemon"
  wait "$daemon" || true
}

expect_saved_password() {
  local ctl=(quoratectl --home other-home)
  # Without its entry "practice", the cluster file does not lead to the password.
  sed '/"practice": {/,/}/d' cluster/cluster.json >plain.json
  sed -n 's/.*"password": "\(.*\)".*/\1/p' cluster/credentials.json >password
  dbus-run-session -- "$0" with_keychain "${ctl[@]}" connect plain.json --user operator --password-stdin <password
  dbus-run-session -- "$0" with_keychain "${ctl[@]}" nodes </dev/null | has 'node-3.*14.2.0'
  { "${ctl[@]}" nodes </dev/null || true; } | has 'node-3 *Unknown' # without the keychain
}

workstation() {
  use_programs
  start_cluster
  make_package 14.2.0
  in_window cluster/cluster.json --package 14.2.0.qpkg --demo-drive pictures --demo-look 300
  expect_version 14.2.0
  expect_old_ciphers
  expect_clean_children
  expect_saved_password
}

# There is no X server. The demo's pictures come from Qt, so the compositor takes one as well.
wayland() {
  local window
  use_programs
  start_cluster
  make_package 14.2.0
  XDG_RUNTIME_DIR=$(mktemp -d)
  export XDG_RUNTIME_DIR XDG_SESSION_TYPE=wayland WAYLAND_DISPLAY=wayland-test
  weston --backend=headless --renderer=pixman --width=1600 --height=1000 --socket="$WAYLAND_DISPLAY" --debug --idle-time=0 &>weston.log &
  await test -S "$XDG_RUNTIME_DIR/$WAYLAND_DISPLAY"
  WAYLAND_DEBUG=client quorate cluster/cluster.json --package 14.2.0.qpkg --demo-drive pictures --demo-look 300 2>protocol.log &
  window=$!
  await compgen -G 'pictures/03-*.png'
  XDG_PICTURES_DIR=$PWD/pictures weston-screenshooter
  wait "$window"
  grep -v '^\[ *[0-9.]*\] ' protocol.log || true
  has 'xdg_toplevel.*set_title.*Quorate' <protocol.log
  expect_version 14.2.0
}

# Leaves in the folder cases what jq receives from each shipped definition, and from the tests of those definitions.
record_jq() { # checkout
  local definition recordings
  mkdir bin cases lines
  cp "$1"/build/dev/{bin/quoratectl,tests/{system_unit,fault_replay}} bin
  install /dev/stdin bin/quorate-helper <<RECORDER
#!/bin/sh
/usr/bin/tee -a "$PWD/lines/\$\$" | "$1/build/dev/bin/quorate-helper" --jq
RECORDER
  for definition in "$1"/resources/systems/*/; do
    recordings=$1/tests/recordings/$(basename "$definition")
    [[ -d $recordings ]] || recordings=cases
    bin/quoratectl --home home system check "$definition" --recordings "$recordings"
    cat lines/* >"cases/$(basename "$definition").shipped"
    rm lines/*
  done
  bin/system_unit --gtest_brief=1 --gtest_filter='Shipped/UnknownRequests.*'
  bin/fault_replay --gtest_brief=1 --gtest_filter='*FaultReplay.*'
  cat lines/* >cases/tests
}

"$@"
