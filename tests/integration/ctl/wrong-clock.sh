#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The real program under libfaketime: a wrong clock deletes no usage, and the monitor follows a corrected one.
set -euo pipefail
library=$(compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' | head -n 1) || exit 77
program=$(realpath "$1") work=$(mktemp -d) monitor=''
trap '[[ -z $monitor ]] || kill "$monitor"; wait; rm -rf "$work"' EXIT
cd "$work"
export LC_ALL=C.UTF-8 DBUS_SESSION_BUS_ADDRESS=disabled:
ctl=(env "LD_PRELOAD=$library" "FAKETIME_TIMESTAMP_FILE=$work/offset" FAKETIME_NO_CACHE=1 FAKETIME_DONT_FAKE_MONOTONIC=1
  "$program" --home "$work/home")
fail() { echo "FAILED: $*" >&2 && exit 1; }
set_clock() { echo "$1" >offset.new && mv offset.new offset; }

import_session() { # user, days ago
  day=$(date -ud "$2 days ago" +%F)
  printf 'user,product,start,end\n%s,CAD,%s 08:00,%s 09:00\n' "$1" "$day" "$day" >"$1.csv"
  "${ctl[@]}" meter import "$1.csv" --zone UTC
}

set_clock +0
import_session early 5
"${ctl[@]}" meter retention 365 --yes
set_clock +3y
"${ctl[@]}" meter retention
set_clock +0
import_session late 1
users=$("${ctl[@]}" meter sessions --zone UTC --from "$(date -ud '9 days ago' +%F)" --to "$day")
[[ $users == *early* && $users == *late* ]] || fail "a session is missing: $users"

await_monitor_time() { # seconds ahead
  local shown
  for _ in {1..600}; do
    shown=$(awk '$1 == "quorate_monitor_timestamp_seconds" { printf "%d", $2 }' metrics 2>/dev/null) || true
    (((${shown:-0} - EPOCHSECONDS - $1) ** 2 > 300 ** 2)) || return 0
    sleep 0.2
  done
  fail "the monitor's time is $shown, and not $1 s after $EPOCHSECONDS"
}

set_clock +3h
"${ctl[@]}" monitor --metrics metrics &
monitor=$!
await_monitor_time $((3 * 3600))
set_clock +0
await_monitor_time 0
set_clock +2h
await_monitor_time $((2 * 3600))
