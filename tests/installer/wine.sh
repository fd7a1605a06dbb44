#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs the Windows build under Wine, uses it, and removes it. Pictures and logs are left in BUILD/wine.
# Usage: wine.sh BUILD [CHECK…]   The checks are the functions check_* below; by default all of them. `ssh` needs root.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
build=$(readlink -f "$1")
readonly here build
shift
work=$(mktemp -d)
readonly results=$build/wine work
export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winedbg.exe=' LC_ALL=C.UTF-8 WINEPATH='C:\Prögram Files\Quorate'
readonly installed="$WINEPREFIX/drive_c/Prögram Files/Quorate" data="$WINEPREFIX/drive_c/Jörg's données 数据"

# Ends the lab and every program in this Wine prefix, so that a failed check does not slow down the next.
stop_programs() {
  [[ ! -d $work/lab ]] || "$here/../lab/hosts.sh" down "$work/lab" || true
  wineserver -k || true
  local file
  # shellcheck disable=SC2013 # these paths have no spaces
  for file in $(grep -lsz "^WINEPREFIX=$WINEPREFIX\$" /proc/[0-9]*/environ); do
    kill -KILL "${file//[^0-9]/}" 2>/dev/null || true
  done
}
clean_up() {
  stop_programs
  jobs -p | xargs -r kill 2>/dev/null || true
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT
fail() { echo "FAILED: $*" >&2; exit 1; }
wait_for() { # command…
  local tries
  for ((tries = 0; tries < 600; ++tries)); do
    "$@" && return
    sleep 0.2
  done
  fail "timed out waiting for: $*"
}
ctl() { wine quoratectl --home "C:/${data##*/}/$check" "$@"; }
nodes_on() { ctl status --json | jq --arg version "$1" '[.nodes[] | select(.version == $version)] | length'; }
start_cluster() { wine quorate-sandbox up --dir "$check cluster" --speed 60 </dev/null && ctl connect "$check cluster/cluster.json"; }

check_unit() {
  local name failed=() filter
  filter=-$(sed 's/#.*//' "$here/not-on-windows.txt" | tr -s ' \n' :)
  cp "$(sed -n 's/^Qt6_DIR:PATH=//p' "$build/CMakeCache.txt")/../../../bin/Qt6Test.dll" "$installed"
  cd "$WINEPREFIX/drive_c" # GoogleTest cannot restart itself in a folder with Chinese letters
  # shellcheck disable=SC2013 # names have no spaces
  for name in $(awk '$2 == "unit" { print $1 }' "$build/generated/tests.txt"); do
    cp "$build/tests/$name.exe" "$installed"
    # With CI=true, the tests that need a Linux server would fail instead of being skipped.
    CI=false QUORATE_SOURCE_DIR=Z:$here/../.. QUORATE_BINARY_DIR=Z:$build QUORATE_TEST_SLOWNESS=3 WINEQT_PLUGIN_PATH=Z:$build/files \
      timeout 600 wine "$name.exe" --gtest_filter="$filter" --gtest_color=no >"$results/$name.log" 2>&1 &&
      grep -q '^\[  PASSED  \]' "$results/$name.log" || failed+=("$name") # under Wine, a program that is terminated exits with 0
    rm "$installed/$name.exe"
  done
  rm "$installed/Qt6Test.dll"
  cat "$results"/*_unit.log | awk '/^\[ +OK \]/ { ++passed } /^\[ +SKIPPED \].*ms\)/ { ++skipped } END { print passed " passed, " skipped + 0 " skipped" }'
  ((${#failed[@]} == 0)) || fail "${failed[*]}"
}

# From an empty home, the window starts a practice cluster and upgrades it.
check_window() {
  wine quorate.exe --home "$check" --demo-drive "Z:$results/pictures" --demo-look 2500
  (($(nodes_on 2.11.0) == 3)) || fail "the nodes were not upgraded"
  wine quorate-sandbox down --dir "$check/practice-cm"
}

check_secret() {
  head -c 6144 /dev/urandom >secret
  wine "$build/bin/secret_probe.exe" write <secret
  wineserver -k && wineserver -w
  wine "$build/bin/secret_probe.exe" read | cmp - secret
}

check_files() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=old.example -keyout key.pem -out old.pem 2>/dev/null
  openssl pkcs12 -export -legacy -in old.pem -inkey key.pem -passout pass:geheim -out "ältere Datei.p12"
  ctl cert show "ältere Datei.p12" --password-stdin --json <<<geheim | jq -e '.certificates[0].sha256 as $it | $it and .keys[0].certificate == $it'
  (umask 077 && echo geheim >password)
  ctl cert request new.example --key-file new.key --key-password password
  chmod 644 password
  { ctl cert request new.example --key-file newer.key --key-password password --json || true; } | jq -e '.error.code == "password-exposed"'
  printf 'user,product,start,end\nИван,Terminal,2026-01-05T08:00:00Z,2026-01-05T09:00:00Z\n' | iconv -t windows-1251 >usage.csv
  ctl meter import usage.csv --encoding windows-1251
  ctl meter sessions --from 2026-01-05 --to 2026-01-06 --json | jq -e '.sessions[0].user == "Иван"'
  ctl meter report --from 2026-01-05 --to 2026-01-06 --pdf -o "Bericht März.pdf"
  pdftotext "Bericht März.pdf" - | grep Terminal
}

# While a program runs, neither the installer nor the uninstaller may change anything.
check_running() {
  wine quorate-sandbox up --dir "$check cluster" --nodes 1
  local before status=0
  before=$(find "$installed" -type f -printf '%p %C@\n')
  wine "$build"/packages/quorate-*-setup.exe /S || status=$?
  ((status == 2)) || fail "the installer ended with $status"
  wine "$installed/uninstall.exe" /S
  sleep 5 # it goes on in a copy of itself
  [[ $(find "$installed" -type f -printf '%p %C@\n') == "$before" ]] || fail "files were changed"
}

# Wine turns SIGINT into the console's Ctrl-C event.
check_interrupt() {
  start_cluster
  wine quorate-sandbox package --dir "$check cluster" --version 14.2.0 --size 1M -o "nöw.qpkg"
  ctl package stage "nöw.qpkg"
  ctl plan --procedure mss-appliance --package "nöw.qpkg" -o plan.yaml
  set -m # or the shell would start it with SIGINT ignored
  wine "$installed/quoratectl.exe" --home "$check" upgrade --plan plan.yaml --yes --accept snapshot-taken --accept users-cut-off --json >upgrade.json &
  set +m
  wait_for grep -q 'Install the package' upgrade.json
  kill -INT $!
  wait $! || true
  tail -n 3 upgrade.json
  tail -n 1 upgrade.json | jq -e '.result == "paused" and .attention.code == "paused"'
  (($(nodes_on 14.2.0) == 1)) || fail "the run did not pause after the first node"
  wine quorate-sandbox down --dir "$check cluster"
}

# A real etcd upgrade with a key that has a passphrase. ssh.exe is a stand-in; see StandInSsh.cpp.
check_ssh() {
  local lab=$here/../lab/hosts.sh package
  package=$("$lab" packages etcd)
  "$lab" up "$work/lab" 3 --owner $$
  "$lab" setup "$work/lab" etcd
  "$lab" load "$work/lab"
  ssh-keygen -q -p -N geheim -f "$work/lab/key"
  cp "$package" .
  wineserver -k && wineserver -w # the next one runs on the lab's network
  STAND_IN_SSH_PORT=2200 WINEPATH="$WINEPATH;Z:$build" "$lab" in "$work/lab" bash -euc '
    "$1/ssh-relay.py" 2200 & trap "kill $!" EXIT
    ctl() { wine quoratectl --home ssh --password-stdin "$@" <<<geheim; }
    ctl connect --system etcd --ssh-config "Z:$2/ssh_config" --environment test host-1 host-2 host-3
    ctl package stage "$3" --sha256 "$(sha256sum <"$3" | cut -c 1-64)"
    ctl plan --procedure etcd-upgrade --package "$3" --param "stabilisation=10 s" -o etcd.yaml
    ctl upgrade --plan etcd.yaml --yes
    ctl status --json | jq -e "[.nodes[].version | startswith(\"3.5\")] == [true, true, true]"
  ' bash "$here" "$work/lab" "${package##*/}"
  "$lab" verdict "$work/lab"
}

mkdir -p "$results"
env -u WINEPREFIX Xvfb -displayfd 3 -screen 0 1366x900x24 -nolisten tcp 3>"$work/display" 2>/dev/null &
wait_for test -s "$work/display"
DISPLAY=:$(<"$work/display")
export DISPLAY
wine winecfg -v win10 2>/dev/null
for font in 'Segoe UI' 'MS Shell Dlg' 'MS Shell Dlg 2' Tahoma; do
  wine reg add 'HKCU\Software\Wine\Fonts\Replacements' /v "$font" /d Inter >/dev/null
done
wineserver -w
wine "$build"/packages/quorate-*-setup.exe /S '/D=C:\Prögram' 'Files\Quorate' # NSIS takes the folder without quotes
mkdir "$data"
cd "$data"

(($# > 0)) || set -- unit window secret files running interrupt ssh
failures=0
for check; do
  ("check_$check") >"$results/$check.log" 2>&1 </dev/null &
  if wait $!; then
    echo "passed: $check"
  else
    tail -n 20 "$results/$check.log"
    echo "FAILED: $check"
    ((++failures))
  fi
  stop_programs
done

touch "$installed/notes.txt"
wine "$installed/uninstall.exe" /S
wineserver -w
[[ $(ls "$installed") == notes.txt ]] || fail "the uninstaller must delete its own files, and no others"
((failures == 0))
