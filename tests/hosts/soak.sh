#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Upgrades and rollbacks of etcd under a writer, with faults that a seed selects. See tests/lab/README.md.
# Usage: [QUORATE_SOAK_SEEDS='1 2 …'] [QUORATE_SOAK_RUNS=N] soak.sh QUORATECTL
# shellcheck disable=SC2016 # the hosts expand the quoted scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

readonly seeds=${QUORATE_SOAK_SEEDS:-1 2 3 4 5 6} runs=${QUORATE_SOAK_RUNS:-5} # runs for each seed
stabilisation=$stabilisation_window # for the faults and the cancellation in the step "Wait until"
readonly seconds_per_run_max=300 # on average; this only ends a batch that hangs
readonly notice_seconds=5        # after this time, Quorate has to know that a member is down
readonly stops_max=4             # after one fault
readonly restart_seconds=7       # systemd restarts a killed etcd after this time
readonly lasting_seconds=45      # enough for the run to reach its next quorum check
readonly settle_seconds=4        # the operator waits this long before trying again

# The answer depends only on the seed, the run and the question, so timing cannot shift later choices.
pick() { # question choices…
  local index=$((16#$(sha256sum <<<"$seed $run $1" | cut -c 1-7) % ($# - 1) + 2))
  echo "${!index}"
}

# Adds to the events that the hosts record.
record() { echo "$EPOCHREALTIME $1 host-$2" >>"$folder/trace"; } # event host
timeline() { sort -n "$folder/trace" "$folder"/lab/host-*/upper/var/log/trace; }
count() { timeline | awk -v since="$began" -v event="^($1)\$" -v host="${2:-}" '$1 > since && $2 ~ event && $3 ~ host "$"' | wc -l; }

start_etcd() {
  local host
  start_lab 3 etcd
  trace_install
  trace snapshot etcdctl '*snapshot\ save*'
  trace move-leader etcdctl '*move-leader*'
  trace job systemd-run '*job.sh*'
  for host in $hosts; do
    lab run "$host" sh -es "$restart_seconds" <<'SCRIPT'
echo '[ "$1:$MAINPID" = stop: ] || echo "$(date +%s.%N) $1 $(uname -n)" >>/var/log/trace' >/opt/record
mkdir -p /etc/systemd/system/etcd.service.d
printf '%s\n' '[Service]' "RestartSec=$1" 'ExecStartPost=+/bin/sh /opt/record up' 'ExecStop=+/bin/sh /opt/record stop' \
  'ExecStopPost=+/bin/sh /opt/record down' >/etc/systemd/system/etcd.service.d/soak.conf
systemctl daemon-reload
touch /var/log/trace
SCRIPT
  done
  touch "$folder/trace"
  connect etcd
  stage "$(packages etcd)"
  lab load
}

# ---------------------------------------------------------------------------------------------------- faults

# A moment is "N TITLE": the Nth step with that title. There is one in each member's turn.
add_moments() { # members
  local turn
  for turn in $(seq "$1"); do moments+=("$turn $(pick "step $turn" 'Check that the node' Install Install 'Wait until')"); done
}

steps_seen() { grep -hE "^[0-9]+/[0-9]+ host-[0-9] ${1:-}" "$folder/run.log" "$folder/driver.log" || true; } # [title]
has_reached() { (($(steps_seen "${1#* }" | cut -d / -f 1 | sort -u | wc -l) >= ${1%% *})); }                  # moment
is_running() { kill -0 "$1" 2>/dev/null; }

begin_fault() { # kind host
  case $1 in
    etcd-kill) on "$2" 'systemctl kill --signal KILL --kill-whom main etcd' ;;
    connection-cut) cut_ssh "$2" ;;
    partition) on "$2" 'nft "add table ip t; add chain ip t c { type filter hook input priority 0; };
      add rule ip t c iif eth0 ip saddr != 10.78.0.1 drop"' ;;
    power-cut) lab off "$2" ;;
  esac
}

end_fault() { # kind host seconds
  local limit=$((SECONDS + $3))
  while ((SECONDS < limit)) && [[ ! -e $folder/restore ]]; do sleep 0.5; done
  case $1 in
    connection-cut | partition) record mend "$2" && mend_ssh "$2" ;;
    power-cut) lab on "$2" ;;
  esac
}

# The operator has the power or the network restored.
end_fault_now() {
  touch "$folder/restore"
  [[ -z $healer ]] || wait "$healer" || fail "the lab could not end the fault"
  rm "$folder/restore"
  healer=''
}

# A fault that finds another one in effect, no run in progress or no etcd to kill is tried again later.
inject() { # moment
  local kind host seconds offset
  ! is_running "$healer" || return 0
  kind=$(pick "kind $1" console-kill etcd-kill connection-cut partition power-cut power-cut)
  seconds=$(pick "duration $1" 1 3 6 9 12 25)
  offset=$(pick "host $1" 0 0 1 2) # from the member in work
  ((offset == 0)) || seconds=$(pick "lasting $1" "$seconds" "$lasting_seconds")
  sleep "$(pick "delay $1" {0..3}.{0..9})"
  host=$(steps_seen | sed -n '$s/^[^ ]* host-\(.\).*/\1/p')
  host=$(((host - 1 + offset) % 3 + 1))
  is_running "$driver" && begin_fault "$kind" "$host" || return 0
  moments=("${moments[@]:1}") stops_left=$stops_max
  if [[ $kind != console-kill ]]; then
    record "$kind" "$host"
    [[ $kind != etcd-kill ]] || seconds=$restart_seconds
    note "FAULT: $kind of host-$host for up to $seconds s, after $(steps_seen | tail -n 1 | cut -c 1-80)"
    end_fault "$kind" "$host" "$seconds" &
    healer=$!
    kind=$(pick "second fault $1" console-kill none none none none)
  fi
  if [[ $kind == console-kill ]] && kill -9 "$driver"; then
    record console-kill "$host"
    note "FAULT: console-kill"
    is_killed=yes
  fi
}

# ---------------------------------------------------------------------------------------------------- the operator

# Injects the faults that fall due until quoratectl ends, and leaves the run in run.json.
drive() { # arguments of quoratectl…
  local is_killed=''
  : >"$folder/driver.log"
  ctl_start "$@" --verbose
  while [[ -z $is_killed ]] && is_running "$driver"; do
    if ((${#moments[@]} > 0)); then
      if has_reached "${moments[0]}"; then inject "${moments[0]}"; fi
    elif [[ $intent == cancel ]] && grep -q 'Wait until' "$folder/driver.log"; then
      intent=cancelled
      ctl run cancel || true # the run may stop again
    fi
    sleep 0.3
  done
  if [[ -n $is_killed ]]; then reap_driver || true; else ctl_wait || true; fi
  cat "$output" >>"$folder/run.log"
  run_json >run.json
}

run_is() { jq -ne "input | $1" run.json >/dev/null; }
is_served() { run_ctl status || (($? == 1)); }

# Does what Quorate offers until the run ends or is to be rolled back. The first attempt does not wait for the fault to end.
see_through() { # arguments of quoratectl…
  local previous=$id stops_left=0
  : >"$folder/run.log"
  drive "$@"
  id=$(jq -r .id run.json)
  [[ $id != "$previous" ]] || fail "the run did not start"
  until run_is '.endedAt or .attention.code == "point-of-no-return"'; do
    ((stops_left-- > 0)) || fail "the run has stopped without a fault: $(jq -c .attention run.json)"
    if [[ $intent != finish && $(pick 'at a stop' go-on roll-back) == roll-back ]] && grep -q '^To roll back' "$output"; then break; fi
    if ((stops_left < stops_max - 1)); then end_fault_now && sleep "$settle_seconds"; fi
    if grep -q '^To retry the step' "$output"; then
      record retry "$(jq -r '.stepList[.step - 1].node | ltrimstr("host-")' run.json)"
      drive run retry
    else
      drive run resume
    fi
  done
  end_fault_now
}

# Only the last run passes the point of no return. The others pause before it, or are cancelled after the first member.
upgrade() {
  local -A members=([cancel]=1 [pause]=2 [finish]=3)
  local options=()
  ((run == runs)) || intent=$(pick intent cancel pause) options=(--pause-at-no-return)
  [[ $(pick 'early fault' yes no) == no ]] || moments=("1 $(pick 'early step' Secure 'Take and download')")
  add_moments "${members[$intent]}"
  plan etcd-upgrade --package "$(packages etcd)" "${options[@]}"
  see_through upgrade --plan plan.yaml --yes
  if [[ $intent == finish ]]; then
    expect_finished 3.5 "$id"
    refused past-no-return run rollback --yes
  else
    expect_versions_of_steps
  fi
}

rollback() {
  local upgrade=$id
  add_moments 2
  await "users to be served" is_served
  see_through run rollback --yes
  expect_finished 3.4 "$upgrade" "$id"
}

# ---------------------------------------------------------------------------------------------------- the verdict

# A member whose installation has failed may run either version, or none.
expect_versions_of_steps() {
  local host state
  jq -r '.stepList[] | select(.title | startswith("Install")) | "\(.node | ltrimstr("host-")) \(.state)"' run.json >installations
  expect_equal "installation steps" "$(wc -l <installations)" 3
  while read -r host state; do
    [[ ! $state =~ failed|running ]] || continue
    await "etcd on host-$host" on "$host" 'curl -fsm 2 127.0.0.1:2379/version'
    if [[ $state == 'done' ]]; then expect_etcd_version 3.5 "$host"; else expect_etcd_version 3.4 "$host"; fi
  done <installations
}

expect_finished() { # version runs…
  local each
  expect_equal "the run's phase" "$(jq -r .phase run.json)" succeeded
  expect_etcd_version "$1"
  expect_equal "leases, jobs and unfinished installations" "$(on_each "$hosts" 'dpkg --audit
    systemctl list-units --no-legend "quorate-*"; find /run/quorate /run/systemd/system -name lease -o -name "quorate-*"' 2>&1)" ''
  run_ctl run report "$2" --report "report-$run" >/dev/null
  for each in "${@:2}"; do
    run_ctl run show "$each" >"$output"
    expect_no_match "run $each has left a cleanup task" 'Pending cleanup' "$output"
  done
  for each in "report-$run"/evidence*.zip; do
    run_ctl verify "$each" >"$output" || true
    grep '^Consistent, but unsigned' "$output" || fail "$each does not verify: $(<"$output")"
  done
}

# The definition lets Quorate repeat a snapshot, a handover or a rollback that a fault has broken, but never an upgrade.
expect_no_repetition() { # upgrade|rollback
  local host event reasons=retry
  [[ $1 == upgrade ]] || reasons+='|power-cut|etcd-kill'
  for host in $hosts; do
    (($(count install "$host") <= 1 + $(count "$reasons" "$host"))) || fail "host-$host was installed again without a retry"
    for event in snapshot move-leader; do
      (($(count "$event" "$host") <= 1 + $(count 'retry|power-cut|etcd-kill|partition'))) || fail "host-$host repeated the $event"
    done
  done
}

# A job may stop its member while another is down only if a fault took that one too late for the quorum check.
expect_one_at_a_time() {
  timeline | awk -v notice="$notice_seconds" '
    function judge(since, host) {
      for (host in since) if (host != $3 && (host in stopped || since[host] < job[$3] - notice)) {
        print $3 " was stopped at " $1 ", but " host " was down since " since[host]
        failed = 1
      }
    }
    $2 == "job" { job[$3] = $1 }
    $2 == "stop" { judge(down); judge(isolated); stopped[$3] }
    $2 ~ /^(stop|down|power-cut)$/ && !($3 in down) { down[$3] = $1 }
    $2 == "up" { delete down[$3]; delete stopped[$3] }
    $2 == "partition" { isolated[$3] = $1 }
    $2 == "mend" { delete isolated[$3] }
    END { exit failed }' || fail "Quorate took a member down while another was down"
}

# The runs of one seed, on one cluster and under one writer.
case_batch() {
  local seed=$seeds run id='' healer='' began intent moments kind
  start_etcd
  for ((run = 1; run <= runs; ++run)); do
    note "RUN $run of seed $seed"
    began=$EPOCHREALTIME intent=finish moments=()
    if ((run % 2)); then kind=upgrade; else kind=rollback; fi
    "$kind"
    expect_no_repetition "$kind"
    expect_one_at_a_time
  done
  began=0
  for kind in install snapshot job stop up; do has_occurred "$kind" || fail "the hosts have not recorded the event '$kind'"; done
  expect_no_lost_write
  await "equal revisions and hashes" members_agree
  printf 'count %s %s\n' runs "$runs" upgrades $(((runs + 1) / 2)) rollbacks $((runs / 2)) writes "$(jq .acknowledged lab/load.json)"
  for kind in console-kill etcd-kill connection-cut partition power-cut; do echo "count ${kind}s $(count "$kind")"; done
}

run_batches() { # quoratectl
  local seed status=0 reason
  reason=$("$lab_script" check 2>&1) || missing "${reason#lab: }"
  for seed in $seeds; do
    QUORATE_SOAK_SEEDS=$seed timeout --foreground $((runs * seconds_per_run_max)) "$0" "$1" batch 2>&1 && continue
    echo "Seed $seed failed. To repeat it: QUORATE_SOAK_SEEDS=$seed QUORATE_SOAK_RUNS=$runs $0 $1"
    status=1
  done
  return "$status"
}

# Passes the log on, and ends it with the sums of the counts and the seeds that failed.
summarise() {
  local line name number names=() failures=()
  local -A sums
  while IFS= read -r line; do
    case $line in
      'count '*)
        read -r _ name number <<<"$line"
        [[ -v sums[$name] ]] || names+=("$name")
        sums[$name]=$((${sums[$name]:-0} + number)) ;;
      'Seed '*) failures+=("$line") ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
  for name in "${names[@]}"; do printf '%7d %s\n' "${sums[$name]}" "${name//-/ }"; done
  printf '%s\n' "${failures[@]}"
}

if (($# == 1)); then run_batches "$1" | summarise; else run_case "$@"; fi
