#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Measures Quorate on a kubeadm cluster with many workers. README.md describes the method.
# Usage: workers.sh WORKERS PROGRAMS-FOLDER [BATCH]. With the batch "none", the run is left out.
# shellcheck disable=SC2154 # kubeadm-host.sh sets the variables
# shellcheck source=tests/library/harness.sh
. "${0%/*}/../library/harness.sh"
# shellcheck source=tests/library/kubeadm-host.sh
. "${0%/*}/../library/kubeadm-host.sh"
# shellcheck source=tests/bench/workers/cluster.sh
. "${0%/*}/workers/cluster.sh"

readonly ratio_max=12 processor_seconds_max=30 record_bytes_max=1048576 plan_bytes_max=16777216 usual_open_files=1024

row() { printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$@" | tee -a "$rows"; }
verdict() { if [ "$@" ]; then echo met; else echo missed; fi; }
milliseconds() { date +%s%3N; }

# Its output goes to NAME.log. It starts with the limit of open files that a login has.
ctl() { # name arguments…
  log=$work/$1.log
  shift
  prlimit --nofile="$usual_open_files": "$programs/quoratectl" --home "$work/home" "$@" >"$log" 2>&1 </dev/null
}

# Makes a control group for the API server, and one for the shells of each control plane.
group_control_plane() {
  CONTROL_PLANE_CGROUP=$(findmnt -nf -t cgroup2 -o TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/${work##*/}
  export CONTROL_PLANE_CGROUP
  for name in api plane-1 plane-2 plane-3; do mkdir -p "$CONTROL_PLANE_CGROUP/$name"; done
  for pid in $(pidof kube-apiserver); do echo "$pid" >"$CONTROL_PLANE_CGROUP/api/cgroup.procs"; done
}

processor_times() { (cd "$CONTROL_PLANE_CGROUP" && grep usage_usec ./*/cpu.stat); }

# Prints the milliseconds that the API server and the busiest control plane have used since those times.
processor_time_since() { # times
  { echo "$1" && processor_times; } | awk '
    !($1 in before) { before[$1] = $2; next }
    { used = $2 - before[$1] }
    /api/ { api = used; next }
    used > busiest { busiest = used }
    END { printf "%d\n", (api + busiest) / 1000 }'
}

clean_up() {
  echo 1 >"$CONTROL_PLANE_CGROUP/cgroup.kill"
  await find "$CONTROL_PLANE_CGROUP" -depth -type d -delete
  rm -rf "$work"
}

# Connects the hosts that discovery proposes, and sets $discovered to their number.
connect_cluster() {
  rm -rf "${work:?}/home"
  ctl discover discover 10.0.0.1 || fail "$(cat "$log")"
  hosts=$(grep -m 1 'connect --system kubeadm' "$log" | grep -oE '\b10(\.[0-9]+){3}\b')
  discovered=$(echo "$hosts" | wc -l)
  # shellcheck disable=SC2086 # one argument for each host
  ctl connect connect --system kubeadm --environment test $hosts || fail "$(tail "$log")"
}

upgrade() { ctl upgrade upgrade --to "$version" --param 'stabilisation=1 s' --accept mixed-versions --yes "$@"; }

# Times an upgrade until its first step, and then removes it. Sets $plan_ms and $plan_processor_ms.
measure_planning() {
  began=$(milliseconds) used=$(processor_times)
  : >"$work/upgrade.log"
  upgrade 2>/dev/null &
  until grep -q '^1/[0-9]* ' "$work/upgrade.log"; do
    kill -0 $! 2>/dev/null || fail "$(tail "$work/upgrade.log")"
    sleep 0.1
  done
  plan_ms=$(($(milliseconds) - began)) plan_processor_ms=$(processor_time_since "$used")
  # shellcheck disable=SC2046 # the only child
  kill -s KILL $(cat "/proc/$!/task/$!/children")
  wait $! 2>/dev/null || true
  sleep 3 # the hosts' shells finish the requests that they have
  rm -rf "$STAND_IN_HOSTS"/*/state/* "$STAND_IN_HOSTS"/*/lease/*
}

bench_planning() {
  few=$(((workers + 9) / 10))
  add_workers 1 "$few" >/dev/null
  connect_cluster
  measure_planning
  few_ms=$plan_ms
  add_workers $((few + 1)) "$workers" >/dev/null
  connect_cluster
  row "Nodes that discovery finds, of $((workers + 3))" "$discovered" '' '' all "$(verdict "$discovered" = $((workers + 3)))"
  measure_planning
  row "Planning and checks for $workers workers, against $few" "$plan_ms ms" "$few_ms ms" \
    "$(awk "BEGIN { printf \"%.2f\", $plan_ms / $few_ms }")" "≤ $ratio_max ×" "$(verdict "$plan_ms" -le $((ratio_max * few_ms)))"
  row "The same: processor time on the busiest control plane" "$plan_processor_ms ms" '' '' "≤ $processor_seconds_max s" \
    "$(verdict "$plan_processor_ms" -le $((processor_seconds_max * 1000)))"
}

# The API server judges the result.
bench_run() {
  connect_cluster
  [ "$batch" = 1 ] || set -- --param "batch=$batch"
  began=$(milliseconds)
  upgrade "$@" || fail "$(tail "$log")"
  seconds=$((($(milliseconds) - began) / 1000))
  left=$(kubectl get nodes -o json | jq "[.items[] | select(.spec.unschedulable or .status.nodeInfo.kubeletVersion != \"v$version\")] | length")
  row "Upgrade of $workers workers with batch=$batch" "$seconds s" '' '' ends "$(verdict "$left" = 0)"
  bytes=$(stat -c %s "$STAND_IN_HOSTS"/*/state/runs/*/record | sort -n | tail -n 1)
  row "The same: its record on the hosts" "$bytes bytes" '' '' "≤ $record_bytes_max bytes" "$(verdict "$bytes" -le "$record_bytes_max")"
  bytes=$(stat -c %s "$STAND_IN_HOSTS"/*/state/runs/*/plan.yaml | sort -n | tail -n 1)
  row "The same: its plan on the hosts" "$bytes bytes" '' '' "≤ $plan_bytes_max bytes" "$(verdict "$bytes" -le "$plan_bytes_max")"
  row "The same: Quorate's data folder" "$(du -sm "$work/home" | cut -f 1) MiB" '' '' '' ''
}

[ $# -ge 2 ] || fail "Usage: $0 WORKERS PROGRAMS-FOLDER [BATCH]"
[ "$1" -ge 2 ] 2>/dev/null || fail "The number of workers must be 2 or more, not $1."
[ -x "$2/quoratectl" ] || fail "$2 has no quoratectl. Name the folder bin of a build."
workers=$1 programs=$(readlink -f "$2") batch=${3:-10%} rows=$(readlink -m "${QUORATE_BENCH_ROWS:-/dev/null}")
enter_namespaces "$@"
start_control_plane "$tests/../resources/standard"
set -e
unset q_request_seconds QUORATE_DIR
work=$(mktemp -d /var/tmp/quorate-workers.XXXXXX)
group_control_plane
trap clean_up EXIT
start_cluster >/dev/null
bench_planning
[ "$batch" = none ] || bench_run
