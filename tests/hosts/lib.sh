# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the tests on real hosts. A test script defines functions named case_NAME and ends with `run_case "$@"`.
# Usage: SCRIPT QUORATECTL NAME. Set QUORATE_KEEP_LAB=1 to keep the hosts' disks and the console's home folder.
# Set QUORATE_TEST_NO_PRECEDENCE=1 to run at normal priority. The case's row in tests/lab/schedule.txt selects its host profile and
# its stabilisation time; QUORATE_LAB_PROFILE and QUORATE_TEST_STABILISATION override the row.
#
# `set -e` misses three kinds of failure, which lib-test.sh shows to fail a case all the same:
# - In a subshell, such as $(…) in an argument: see on_error. Keep $(…) out of `[[ … ]] || fail`, where nothing notices.
# - In a function that is called under `if`, `!`, `||`, `&&` or `exits`: see require_errexit.
# - After `!`, which takes an error for a "no": write expect_no_match or `exits 1`.
# shellcheck shell=bash
set -euo pipefail

source_dir=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../..")
readonly source_dir lab_script=$source_dir/tests/lab/hosts.sh
read -r profile stabilisation < <(awk -v name="hosts_$(basename "$0" .sh)_${2:-}" '$1 == name { profile = $2; seconds = $3 }
  END { print profile ? profile : "debian-12", (seconds ? seconds : 1) " s" }' "$source_dir/tests/lab/schedule.txt")
readonly profile=${QUORATE_LAB_PROFILE:-$profile}
export QUORATE_LAB_PROFILE=$profile
patience=180 # seconds; generous, because the tests share the machine with others
stabilisation=${QUORATE_TEST_STABILISATION:-$stabilisation} # in seconds; a case that acts during this time sets $stabilisation_window
# shellcheck disable=SC2034 # the cases use it
readonly stabilisation_window='10 s'
ssh_options=('Host *' '  KexAlgorithms curve25519-sha256') # the default key exchange costs far more processor time

note() { printf '[%3d s] %s\n' "$SECONDS" "$*"; }
fail() {
  note "FAILED: ${current_part:+$current_part: }$*" >&2
  ((BASH_SUBSHELL == 0)) || record_failure "$*"
  exit 1
}

# Fails the case at its end, even if the caller ignores the status or tries again.
record_failure() { [[ -z ${folder:-} ]] || echo "${current_part:+$current_part: }$*" >>"$folder/failures"; }
expect_no_failure() { [[ ! -e $folder/failures ]] || fail "$(<"$folder/failures")"; }

readonly broken_pipe=141 # the status of a command whose reader, such as head, has had enough
on_error() { # status command
  local place="${BASH_SOURCE[1]##*/}:${BASH_LINENO[0]}"
  if ((BASH_SUBSHELL == 0)); then
    note "FAILED: ${current_part:+$current_part: }$place: $2" >&2
  elif (($1 != broken_pipe)); then
    record_failure "status $1 at $place: $2"
  fi
}

watch_errors() {
  trap 'on_error $? "$BASH_COMMAND"' ERR
  set -eE
}

# Bash ignores `set -e` in all that a condition calls. Whatever has several steps waits for something, so `await` calls this.
require_errexit() {
  local answer
  answer=$(trap - ERR; set +e; (set -e; false; echo ignored); true)
  [[ -z $answer ]] || fail "${FUNCNAME[*]:1}: called in a condition, where failed commands are ignored"
}

skip() {
  echo "skipped: $*"
  exit 77
}
# A lab or a program is missing. A build server must run everything, so there the test fails.
missing() {
  [[ ${CI:-} != true ]] || fail "$* (with CI=true, this test is not skipped)"
  skip "$@"
}

# ---------------------------------------------------------------------------------------------------- the lab

lab() { "$lab_script" "$1" "$folder/lab" "${@:2}"; }
on() { lab run "$1" sh -ec "$2" </dev/null; } # host script
on_each() { # hosts script
  local host
  for host in ${1:?no hosts}; do on "$host" "$2" || return; done
}
host_file() { echo "$folder/lab/host-$1/upper$2"; } # host path; for reading only
packages() { "$lab_script" packages "$1"; }
sha256() { sha256sum <"$1" | cut -c 1-64; }

start_lab() { # hosts [system [arguments…]]
  local software=${2:-}
  (($# <= 2)) || software='' # an argument can change what a host installs
  hosts=$(seq "$1")
  lab up "$1" --owner $$ --for "$software"
  printf '%s\n' "${ssh_options[@]}" >>"$folder/lab/ssh_config"
  [[ -z ${2:-} ]] || lab setup "${@:2}"
  note "the lab is up"
}

# The first line of a case that upgrades from Debian 12's Patroni, PostgreSQL, MariaDB or HAProxy.
needs_old_versions() {
  [[ $profile == debian-12 ]] || fail "this case needs Debian 12's old versions, which the host profile $profile does not have"
}

# Debian does not have it, so even a build server may skip such a case.
needs_kubeadm() {
  local reason
  reason=$("$lab_script" build-kubeadm 2>&1) && return
  [[ $reason == *conda-forge* ]] || fail "$reason"
  skip "${reason##*lab: }"
}

postgresql_programs() { on 1 'ls -d /usr/lib/postgresql/*/bin'; }

# Prints the hosts other than the leader.
followers() { grep -vx "$(lab leader)" <<<"$hosts"; }

# Drops the console's packets, while the hosts still reach each other.
cut_ssh() { on "$1" 'nft "add table ip t; add chain ip t c { type filter hook input priority 0; }; add rule ip t c tcp dport 22 drop"'; }
mend_ssh() { on "$1" 'nft flush ruleset'; }

# Saves most of the three minutes that a lease lasts.
shorten_lease() { # hosts, seconds that are left
  on_each "$1" "sed -i \"1s/[0-9]*\\\$/\$((\$(cut -d . -f 1 /proc/uptime) + $2))/\" /run/quorate/lease"
}

# The processes are suspended first, because the VRRP child releases the address if it outlives its parent.
crash_keepalived() { on "$1" 'systemctl kill -s STOP keepalived; systemctl kill -s KILL keepalived'; }

# Makes a program record each call whose arguments match a pattern as an event, and wait while that event is held.
# The record is the evidence, independent of Quorate, of what ran how often and in which order.
trace() { # event program pattern
  local host
  for host in $hosts; do
    lab run "$host" sh -es "$@" <<'SCRIPT'
path=$(command -v "$2")
if [ ! -e "/opt/traced/$2" ]; then
  mkdir -p /opt/traced
  cp "$path" /opt/traced/
  printf '#!/bin/sh\n. /opt/traced/%s.rules\nexec /opt/traced/%s "$@"\n' "$2" "$2" >"$path.new"
  chmod 755 "$path.new"
  : >"/opt/traced/$2.rules"
  mv "$path.new" "$path"
fi
cat >>"/opt/traced/$2.rules" <<RULE
case "\$*" in $3)
  echo "\$(date +%s.%N) $1 \$(uname -n)" >>/var/log/trace
  while [ -e /run/hold-$1 ]; do sleep 0.1; done ;;
esac
RULE
SCRIPT
  done
}
trace_install() { trace install dpkg '*--install\ *|*--unpack\ *'; }

hold() { on_each "$hosts" "touch /run/hold-$1"; }
release() { on_each "${2:-$hosts}" "rm -f /run/hold-$1"; } # event [hosts]

# Prints the numbers of the hosts on which an event occurred, in order of time.
events() {
  { cat "$folder"/lab/host-*/upper/var/log/trace 2>/dev/null || true; } | sort -n |
    awk -v event="$1" '$2 == event { sub(/host-/, "", $3); printf "%s%s", gap, $3; gap = " " }'
}
forget_events() { on_each "$hosts" 'rm -f /var/log/trace'; }
has_occurred() { (($(events "$1" | wc -w) >= ${2:-1})); } # event [times]

# Builds an empty deb file, and prints its path.
update_of() { # package version
  mkdir -p "$folder/update/DEBIAN"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Test\nDescription: An update\n' "$1" "$2" >"$folder/update/DEBIAN/control"
  dpkg-deb --build "$folder/update" "$folder/$1_$2.deb" >/dev/null
  echo "$folder/$1_$2.deb"
}

# Gives every host a further repository.
add_suite() { # origin suite files…
  local file host
  mkdir "$2"
  cp "${@:3}" "$2"
  for file in "${@:3}"; do
    dpkg-deb --field "$file"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${file##*/}" "$(stat -c %s "$file")" "$(sha256 "$file")"
  done >"$2/Packages"
  printf 'Origin: %s\nSuite: %s\nDate: %s\nSHA256:\n %s %s Packages\n' "$1" "$2" "$(date -Ru)" "$(sha256 "$2/Packages")" \
    "$(stat -c %s "$2/Packages")" >"$2/Release"
  for host in $hosts; do
    lab put "$host" "/srv/$2" "$2"/*
    on "$host" "echo 'deb [trusted=yes] file:/srv/$2 ./' >/etc/apt/sources.list.d/$2.list"
  done
}

# Copies a deb file, after running a script in its unpacked tree.
repack() { # source target script
  local tree
  tree=$(mktemp -d "$folder/tree.XXXXXX")
  dpkg-deb --raw-extract "$1" "$tree/deb"
  (cd "$tree/deb" && rm -f DEBIAN/md5sums && bash -ec "$3")
  mkdir -p "${2%/*}"
  dpkg-deb -Znone --build "$tree/deb" "$2" >/dev/null
}

# Copies a package of the hosts' release with a higher revision, and prints the copy's path.
next_revision_of() { # package
  local deb copy
  deb=$("$lab_script" download "$1" | grep "/$1_")
  copy=$folder/$1_$(dpkg-deb --field "$deb" Version)+b1_amd64.deb
  repack "$deb" "$copy" "sed -i 's/^Version: .*/&+b1/' DEBIAN/control"
  echo "$copy"
}

# ---------------------------------------------------------------------------------------------------- quoratectl

# Passes an exit status on. One that quoratectl never uses fails the case.
record_crash() { # status command
  (($1 <= 3)) || record_failure "status $1 from quoratectl $2"
  return "$1"
}

run_ctl() { lab in "$quoratectl" --home "$home" "$@" || record_crash $? "$*"; }

# Runs quoratectl. Its output goes to the test's log and to the file $output.
ctl() {
  local status=0
  note "quoratectl $*"
  run_ctl "$@" >"$output" 2>&1 || status=$?
  grep -v 'B/s$\|bytes/s$' "$output" | cut -c 1-600 | tail -n 60 | sed 's/^/        /' || true
  return "$status"
}
ctl_json() { run_ctl --json "$@"; }

# The exit status of `status` describes the cluster, so this fails only if there is no report.
status_json() { { ctl_json status || (($? <= 3)); } | jq -ne 'input | select(.nodes)'; }

exits() { # status command…
  local actual=0
  "${@:2}" || actual=$?
  expect_equal "the exit status of '${*:2}'" "$actual" "$1"
}

# quoratectl prints this error code and exits with 1, or with 3 if the command is `status`. For a run that stops, see expect_stop.
refused() { # code arguments of quoratectl…
  local status=1
  [[ ${*: -1} != status ]] || status=3
  exits "$status" ctl "${@:2}"
  grep -qF -- "($1)" "$output" || fail "expected the error code $1"
}

# With QUORATE_REWRITE=1, saves what the host answers in tests/recordings.
record_host() { # system name host [options…]
  local file=$source_dir/tests/recordings/$1/$2.yaml
  [[ -n ${QUORATE_REWRITE:-} ]] || return 0
  rm -f "$file"
  run_ctl system test "$1" "host-$3" --ssh-config lab/ssh_config --record -o "$file" "${@:4}" >/dev/null || [[ -s $file ]]
}

# Starts quoratectl in the background; $driver is its process ID.
ctl_start() {
  note "quoratectl $* &"
  "$lab_script" in "$folder/lab" "$quoratectl" --home "$home" "$@" >"$folder/driver.log" 2>&1 </dev/null &
  driver=$!
}
reap_driver() {
  local status=0
  wait "$driver" 2>/dev/null || status=$?
  driver=
  cp "$folder/driver.log" "$output"
  cut -c 1-400 "$output" | sed 's/^/        /'
  return "$status"
}
ctl_wait() { reap_driver || record_crash $? "in the background"; }
ctl_kill() {
  note "kill -9"
  kill -9 "$driver"
  exits 137 reap_driver
}

# One control plane with workers survives no failure, so its status is 1 at best.
best_status=0
is_healthy() { { ctl_json status || (($? == best_status)); } | jq -e '[.nodes[].state] | unique == ["ready"]'; }
is_unhealthy() {
  local status=0
  ctl_json status >"$folder/status.json" || status=$?
  jq -ne --argjson status "$status" 'input.nodes | length > 0 and ($status > 0 or any(.state != "ready"))' "$folder/status.json"
}
await_healthy() { await "all nodes to be ready" is_healthy; }

status_says() { # exit status, pattern
  local status=0
  run_ctl status >"$output" 2>&1 || status=$?
  head -n 12 "$output" | paste -sd ' '
  ((status == $1)) && grep -qE -- "$2" "$output"
}
await_status() { # exit status, pattern
  await "the status $1 with '${2:-}'" status_says "$1" "${2:-}"
  head -n 3 "$output"
}

# The driver is `--json status --watch`.
watch_shows() { # host, whether it is ready
  grep '^{' "$folder/driver.log" | tail -n 1 | jq -ne "input.nodes[$1 - 1].state | (. == \"ready\") == $2"
}
service_of() { sed -n 's/^service: //p' "$source_dir/resources/systems/$1/system.yaml"; }

preflight_finds() { # patterns…
  local pattern
  exits 1 ctl preflight
  for pattern; do expect_output "$pattern"; done
}

connect() { # system [options…]
  # shellcheck disable=SC2046,SC2086
  ctl connect --system "$1" --ssh-config "$folder/lab/ssh_config" --environment test "${@:2}" $(printf 'host-%s ' $hosts)
  await_healthy
}

# Three hosts with the unit `app`, which does nothing. It is the cheapest cluster for a case that needs no database.
start_idle_service() {
  start_lab 3
  add_idle_service
}
add_idle_service() {
  on_each "$hosts" 'printf "%s\n" "[Service]" "ExecStart=/bin/sleep infinity" "[Install]" WantedBy=multi-user.target \
    >/etc/systemd/system/app.service
    systemctl -q enable --now app'
}
connect_idle_service() { connect service --setting unit=app --setting health=true --setting min-up=2 "$@"; }

colleague() { home=$folder/colleague "$@"; }
stage() { ctl package stage "$1" --sha256 "$(sha256 "$1")" "${@:2}"; }
with_stabilisation() { "$@" --param stabilisation="$stabilisation"; } # command…
beyond_stabilisation() { echo $((${stabilisation% s} + $1)); }         # seconds
plan() { with_stabilisation ctl plan --procedure "$@" -o plan.yaml; }

# Makes an editable copy of a shipped definition, which replaces the shipped one, and prints its folder.
copy_definition() {
  mkdir -p "$home/systems"
  cp -r "$source_dir/resources/systems/$1" "$home/systems/"
  echo "$home/systems/$1"
}

# ---------------------------------------------------------------------------------------------------- guided steps

# Options with which curl on this machine finds the hosts.
readonly lab_names=(--connect-to host-1::10.78.0.11: --connect-to host-2::10.78.0.12: --connect-to host-3::10.78.0.13:)

# Connects to a product's stand-in. Such a cluster starts read-only.
connect_stand_in() { # system [options…]
  connect "$@"
  expect_output 'only against a simulation'
  expect_output 'The cluster is read-only'
  ctl cluster read-only off
}

# Prints the ID of the Nth guided step that the driver has announced.
guided_step() { sed -n 's/^To .*quoratectl run confirm [^ ]* --step \([^ ]*\).*/\1/p' "$folder/driver.log" | sed -n "$1p"; }
is_guided_or_driver_ended() { [[ -n $(guided_step "$1") ]] || ! kill -0 "$driver"; }

# Starts quoratectl and plays the operator until it ends, with the status $ends_with (default 0). At each guided step, the
# function is called with the step's title and the number of its host. It can read $instructions and $link, set $value to answer
# the step's question, or set $walks_away to return at once and leave the step open.
operate() { # function arguments of quoratectl…
  ctl_start "${@:2}"
  keep_operating "$1" 1
}
keep_operating() { # function [number of the next guided step]
  local id step instructions link value walks_away
  for ((guided = ${2:-$guided}; ; ++guided)); do
    await "a guided step or the end of the run" is_guided_or_driver_ended "$guided"
    id=$(guided_step "$guided")
    [[ -n $id ]] || break
    step=$(run_json | jq --arg id "$id" '.stepList[] | select(.id == $id)')
    [[ ! $(jq -r .state <<<"$step") =~ done|skipped ]] || continue # announced twice, or dropped by a cancel
    # shellcheck disable=SC2034 # the function reads $instructions
    instructions=$(jq -r .instructions <<<"$step") link=$(jq -r .link <<<"$step") value='' walks_away=''
    note "operator: $(jq -r .title <<<"$step")"
    [[ -z $link ]] || lab in curl --noproxy '*' -ks -m 20 -o /dev/null "${lab_names[@]}" "$link" ||
      fail "the link $link leads nowhere"
    "$1" "$(jq -r .title <<<"$step")" "$(jq -r '.node // "" | ltrimstr("host-")' <<<"$step")"
    if [[ -n $walks_away ]]; then
      [[ -z ${ends_with:-} ]] || fail "the operator has left a run that was to end with the status $ends_with"
      return 0
    fi
    ctl_json run confirm --step "$id" ${value:+--value "$value"} >"$folder/confirm.log" 2>&1 ||
      fail "the step cannot be confirmed: $(<"$folder/confirm.log")"
  done
  exits "${ends_with:-0}" ctl_wait
}

# The stand-ins record each step that is taken out of the vendor's order.
expect_vendor_order() {
  expect_no_match "the vendor's order was broken" -h ' violation ' "$folder"/lab/host-*/upper/var/log/trace
}
expect_nothing_owed() { expect_equal "open obligations" "$(run_json | jq -c '[.obligations[] | select(.openedAt != null and .closedAt == null).id]')" '[]'; }

# ---------------------------------------------------------------------------------------------------- assertions

steps_done() { grep -cs '^[0-9]*/[0-9]* .*: Done' "$folder/driver.log" || true; }

# Prints the status of a command, which ends at its first failed step.
attempt() (
  trap - ERR
  set +e
  (set -e; "$@") >"$folder/await.log" 2>&1
  echo $?
)

# The wait is extended as long as a run in the background completes steps.
await() { # what command…
  local limit=$((SECONDS + patience)) steps_before outcome
  require_errexit
  steps_before=$(steps_done)
  while true; do
    outcome=$(attempt "${@:2}")
    ((outcome != 0)) || return 0
    if ((SECONDS >= limit)); then
      [[ $(steps_done) != "$steps_before" ]] || fail "timed out waiting for $1: $(tail -n 5 "$folder/await.log")"
      limit=$((SECONDS + patience)) steps_before=$(steps_done)
    fi
    sleep 0.3
  done
}

has_occurred_or_driver_ended() { has_occurred "$@" || ! kill -0 "$driver"; }
await_event() { # event [times]
  await "the event '$1'" has_occurred_or_driver_ended "$@"
  has_occurred "$@" || { ctl_wait || true; fail "quoratectl ended before the event '$1'"; }
  note "$1 is in progress: $(events "$1")"
}

expect_equal() { [[ $2 == "$3" ]] || fail "$1: expected '$3', got '$2'"; } # what actual expected
expect_different() { [[ -n $2 && $2 != "$3" ]] || fail "$1: expected something other than '$3', got '$2'"; } # what actual former
expect_output() { grep -qiE -- "${1:?no pattern}" "$output" || fail "the output does not match '$1'"; }

expect_no_match() { # complaint, arguments of grep…
  local status=0
  grep "${@:2}" || status=$?
  ((status != 0)) || fail "$1"
  ((status == 1)) || fail "grep could not search: ${*:2}"
}

# The event occurred exactly once on every host, and last on the given one.
expect_once_each() { # event [last host]
  local order
  order=$(events "$1")
  expect_equal "hosts with the event '$1'" "$(tr ' ' '\n' <<<"$order" | sort -n | xargs)" "$(xargs <<<"$hosts")"
  [[ -z ${2:-} ]] || expect_equal "the last host with the event '$1'" "${order##* }" "$2"
}

run_json() { ctl_json run show | jq .run; }
expect_phase() { expect_equal "the run's phase" "$(run_json | jq -r .phase)" "$1"; }

# A run that is cancelled at a failed step ends as failed, so the command exits with 1.
cancel_failed_run() {
  exits 1 ctl run cancel
  expect_phase failed
}

# The run is paused. The command that drove it has said why, or `run show` does, and there is a next step.
expect_stop() { # pattern of the code, pattern of the cause
  expect_phase paused
  run_json | jq -e --arg code "^($1)\$" '.attention | (.code | test($code)) and .next != ""' >/dev/null ||
    fail "expected a stop with the code $1: $(run_json | jq -c .attention)"
  local said
  said=$(grep -v '^[0-9]*/[0-9]* ' "$output")
  ctl run show
  { echo "$said" && grep -v '^[0-9]\{4\} ' "$output"; } >"$folder/stop.log"
  grep -qiE -- "$2" "$folder/stop.log" || fail "the stop does not name the cause '$2'"
}

# The writer lost nothing, the rule held, and no more than the given number of hosts (default 1) were down at once.
# shellcheck disable=SC2120 # the argument is optional
expect_unharmed() {
  lab verdict || fail "a write was lost or the availability rule was broken"
  (($(jq .mostDown "$folder/lab/load.json") <= ${1:-1})) || fail "too many hosts were down at the same time"
}

readonly difference_max_ms=1000 # between the run's probe and the lab's writer
availability() { run_json | jq -e ".availability | $1"; }

# Needs the writer's verdict.
expect_no_false_interruption() {
  availability "any(.spans[]; .served)" || fail "the probe was never served"
  availability ".longestInterruptionMs <= $(jq .longestPause lab/load.json) * 1000 + $difference_max_ms" ||
    fail "the probe reports a longer interruption than the writer saw: $(availability '.spans | map(select(.served | not))')"
}

# After an outage, the availability rule is no longer of interest.
expect_no_lost_write() {
  lab verdict || true
  jq -ne 'input | .acknowledged > 0 and .lost == 0' lab/load.json || fail "a write was lost"
}

members_agree() { on 1 'etcdctl endpoint hashkv --cluster -w json' | jq -e '[.[].HashKV | [.hash, .header.revision]] | length == 3 and (unique | length == 1)'; }

expect_etcd_version() { # prefix [hosts]
  local host version
  for host in ${2:-$hosts}; do
    version=$(on "$host" 'curl -sS -m 10 127.0.0.1:2379/version' | jq -r .etcdserver)
    [[ $version == "$1"* ]] || fail "host-$host runs etcd $version, not $1"
  done
}

# ---------------------------------------------------------------------------------------------------- running

clean_up() {
  local status=$?
  [[ -z ${driver:-} ]] || { kill -9 "$driver" 2>/dev/null; cat "$folder/driver.log"; } || true
  ((status == 0)) || cat "$folder/lab/load.log" 2>/dev/null || true
  [[ ! -e $folder/lab/settings ]] || lab down
  if [[ -n ${QUORATE_KEEP_LAB:-} ]]; then echo "kept $folder"; else rm -rf --one-file-system "$folder"; fi
}

# Creates a temporary folder for the lab and the console, and changes into it.
enter_folder() { # quoratectl
  quoratectl=$(readlink -f "$1")
  folder=$(mktemp -d "${TMPDIR:-/tmp}/quorate-hosts.XXXXXX")
  home=$folder/console
  output=$folder/output
  export LC_ALL=C.UTF-8 DBUS_{SESSION,SYSTEM}_BUS_ADDRESS=disabled:
  export ASAN_OPTIONS=${ASAN_OPTIONS:-}:exitcode=70 UBSAN_OPTIONS=${UBSAN_OPTIONS:-}:exitcode=70 # by default 1, like a refusal
  unset SSH_AUTH_SOCK
  trap clean_up EXIT
  trap 'exit 143' INT TERM
  watch_errors
  cd "$folder"
}

# A node that has to wait for a processor misses its polls, so these tests take precedence over others. Linux shares the
# processors among sessions first (see autogroup in sched(7)), which is why the test starts again in one of its own.
take_precedence() { # arguments of the script
  if [[ -z ${QUORATE_HAS_PRECEDENCE:-} ]]; then
    QUORATE_HAS_PRECEDENCE=1 exec setsid --wait setpriv --pdeathsig TERM nice -n -10 bash "$0" "$@"
  fi
  { echo -10 >/proc/self/autogroup; } 2>/dev/null || true
}

# Runs one of several functions that share a case's hosts, because their set-up is slow. A failure names the part.
part() { # function arguments…
  local current_part=$1
  note "PART $1"
  "$@"
}

run_case() { # quoratectl name
  local reason
  if (($# != 2)) || ! declare -F "case_$2" >/dev/null; then
    fail "usage: $0 QUORATECTL CASE, where CASE is one of: $(compgen -A function case_ | cut -c 6- | xargs)"
  fi
  reason=$("$lab_script" check 2>&1) || missing "${reason#lab: }"
  [[ -n ${QUORATE_TEST_NO_PRECEDENCE:-} ]] || take_precedence "$@"
  enter_folder "$1"
  "case_$2"
  expect_no_failure
  note "passed"
}
