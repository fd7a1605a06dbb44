#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Major upgrades of PostgreSQL under Patroni. The hosts and the lab's writer judge them.
source "$(dirname "$0")/lib.sh"
source "$(dirname "$0")/major-cluster.sh"

readonly outage_max=30 # seconds

contents() { ask "$1" "select count(*), sum(hashtext(a::text)::bigint), (select note from t100), lo_get(4711) from pgbench_accounts a"; }
settings() { on "$(lab leader)" 'curl -fs 127.0.0.1:8008/config' | jq -cS .; }
configure() { on "$primary" "$patronictl edit-config --force --quiet $*"; }

# What no upgrade and no way back may change.
remember() {
  contents_before=$(contents "$primary")
  settings_before=$(settings)
}

expect_running() { # major version, hosts
  local host
  for host in $2; do
    expect_equal "the version of host-$host" "$(ask "$host" "select current_setting('server_version_num')::int / 10000")" "$1"
    expect_equal "the data on host-$host" "$(contents "$host")" "$contents_before"
    on "$host" '! ls /etc/systemd/system/patroni.service.d/quorate* 2>/dev/null'
  done
  expect_equal "standbys that stream" "$(ask "$(lab leader)" "select count(*) from pg_stat_replication where state = 'streaming'")" \
    $(($(wc -w <<<"$2") - 1))
}

expect_whole() { # major version
  expect_running "$1" "$hosts"
  expect_equal "Patroni's configuration" "$(settings)" "$settings_before"
  await_status 0
}

kept_host() { status_json | jq -r '.nodes[] | select(.kept).id | ltrimstr("host-")'; }
is_stopped() { on "$1" '! systemctl -q is-active patroni && ! pgrep -x postgres'; }

expect_kept() {
  kept=$(kept_host)
  is_stopped "$kept"
  expect_running 17 "$(grep -vx "$kept" <<<"$hosts")"
}

finish() { with_stabilisation ctl upgrade --finish --yes "$@"; }
roll_back() { with_stabilisation ctl rollback "${outage[@]}" --yes "$@"; }
expect_no_old_data() { on_each "$hosts" "! find /var/lib/p* /srv /etc/postgresql -name '*quorate*' -o -name 'PG_15_*' -o -path '*/15/*' | grep ."; }

# ---------------------------------------------------------------------------------------------------- the usual way

rehearses() {
  local started
  started=$(ask "$primary" 'select pg_postmaster_start_time()')
  ctl updates --refresh
  expect_output 'PostgreSQL 17 is a new major version'
  ctl "${to_17[@]}" --rehearse
  expect_output 'Expected outage: about [0-9]+ s'
  expect_equal "the primary's start" "$(ask "$primary" 'select pg_postmaster_start_time()')" "$started"
  on_each "$hosts" '! pg_lsclusters -h | grep ^17'
  exits 1 ctl "${to_17[@]}"
  expect_output 'rehearsal expects an outage of about [0-9]+ s'
}

keeps_replica() {
  expect_kept
  ctl status
  expect_output "host-$kept has been kept on PostgreSQL 15"
  expect_no_match "advice for the kept replica" -i reinitiali "$output"
  exits 1 ctl member reinitialise "host-$kept" --yes
  refused node-kept node restart "host-$kept" --yes
  lab off "$kept"
  lab on "$kept"
  exits 1 on "$kept" 'systemctl start patroni'
  await_status 0
  is_stopped "$kept"
}

reports_real_failures() {
  on "$replica" 'systemctl stop patroni'
  await "the stopped replica to be noticed" is_unhealthy
  exits 1 finish
  is_stopped "$kept"
  on "$replica" 'systemctl start patroni'
  await_healthy
}

case_forward() {
  start_old 3 debian
  connect patroni --environment production --name shop
  stabilisation=$stabilisation_window
  configure -p work_mem=7MB
  sql "$primary" <<'SQL'
alter system set maintenance_work_mem = '77MB';
create unlogged table scratch as select generate_series(1, 1000);
create table parted (n int) partition by range (n);
create table part partition of parted default;
insert into parted select generate_series(1, 1000);
SQL
  remember
  part rehearses
  lab load
  upgrade ctl --param update-extensions=true --param "keep=host-$kept" --report report
  lab verdict --outage "$outage_max"
  availability ".longestInterruptionMs - $(jq .longestPause lab/load.json) * 1000 | fabs < 3000"
  expect_equal "what was carried over" "$(ask "$primary" "select current_setting('work_mem'), current_setting('maintenance_work_mem'),
    (select count(*) from scratch), (select count(*) from pg_stats where tablename = 'parted'),
    (select installed_version = default_version from pg_available_extensions where name = 'amcheck')")" '7MB|77MB|1000|1|t'
  part keeps_replica
  expect_output 'Take a new full backup'
  part reports_real_failures
  exits 2 finish
  expect_output '--confirm shop'
  finish --confirm shop
  expect_output 'no backup of PostgreSQL 17'
  expect_whole 17
  expect_no_old_data
  exits 1 roll_back --confirm shop
  on "$primary" "$patronictl switchover --force --candidate host-$kept | grep Successfully"
  on "$kept" 'PGPASSWORD=lab /usr/lib/postgresql/17/bin/pg_amcheck -h 127.0.0.1 -U postgres --heapallindexed postgres'
}

# ---------------------------------------------------------------------------------------------------- the ways back

# pg_upgrade does all its work on the real data, and then reports a failure.
fails_after_linking() {
  local program=/usr/lib/postgresql/17/bin/pg_upgrade
  lab run "$primary" sh -es <<SCRIPT
mv $program $program.real
printf '%s\n' '#!/bin/sh' '$program.real "\$@" || exit' 'case "\$*" in *config_file*) exit 1 ;; esac' >$program
chmod 755 $program
SCRIPT
  lab load
  exits 1 upgrade ctl "$@"
  expect_output 'returned the cluster to its state before the outage'
  lab verdict --outage "$outage_max"
  expect_whole 15
  expect_nothing_owed
  on "$primary" "mv $program.real $program"
}

returns_to_kept_replica() {
  local former=$primary
  upgrade ctl "$@"
  expect_kept
  ask "$primary" 'create table later ()'
  lab load
  exits 1 roll_back
  expect_output 'Every write since [0-9-]+ [0-9:]+ UTC is lost'
  roll_back --accept writes-lost
  lab verdict --outage 600 || true
  expect_no_match "two primaries" 'two primaries' lab/load.log
  expect_equal "the primary" "$(lab leader)" "$kept"
  expect_whole 15
  expect_equal "a table of the new version" "$(ask "$kept" "select to_regclass('later')")" ''
  on "$former" "grep -qx 17 \$(find /var/lib/p* -maxdepth 4 -path '*.quorate-17-*/PG_VERSION')"
  find_roles
}

case_ways_back() {
  start_old 3 pgdg
  connect patroni
  remember
  ctl "${to_17[@]}" --rehearse
  part fails_after_linking
  part returns_to_kept_replica
  upgrade ctl --param keep=none
  expect_whole 17
}

# ---------------------------------------------------------------------------------------------------- interruptions

readonly steps_before_no_return=(pause detach mark_kept pause_pooler stop_primary convert)
readonly steps_after_no_return=(start_new resume_pooler resume_patroni 'analyse 1' keep 'rebuild new' restore_strict_mode)

# In this copy of the definition, a step can be held when it has done its work, but has not said so.
connect_with_holds() {
  local definition step event
  definition=$(copy_definition patroni)
  for step in "${steps_before_no_return[@]}" "${steps_after_no_return[@]}"; do
    event=${step%% *}
    sed -i "s/{run: major_$step\([,}]\)/{run: major_$step; lab_hold $event\1/" "$definition/system.yaml"
  done
  cat >>"$definition/functions.sh" <<'SCRIPT'
lab_hold() {
  [ -e "/run/hold-$1" ] || return 0
  echo "$(date +%s.%N) $1 $(uname -n)" >>/var/log/trace
  while [ -e "/run/hold-$1" ]; do sleep 0.1; done
}
SCRIPT
  connect patroni --accept-system
}

hold_steps() { # steps…
  forget_events
  on_each "$hosts" "cd /run; touch $(printf 'hold-%s ' "${@%% *}")"
}

kill_driver_at() { # event
  await_event "$1"
  ctl_kill
  exits 1 run_ctl_is_quiet
  release "$1"
}
run_ctl_is_quiet() { ! run_ctl status 2>&1 | grep -E 'run resume'; }

cut_power_at() { # event
  local host
  await_event "$1"
  host=$(events "$1" | cut -d ' ' -f 1)
  note "power cut on host-$host"
  lab off "$host"
  lab on "$host"
  release "$1"
}

# The operator does what the run asks for, and nothing on the hosts.
drive_to_end() {
  ctl_wait || true
  [[ $(run_json | jq -r .phase) != paused ]] || ctl run resume || true
}

case_killed() {
  local step steps=("${steps_before_no_return[@]}" "${steps_after_no_return[@]}")
  start_old 3 plain
  connect_with_holds
  remember
  lab load
  hold_steps convert
  upgrade ctl_start
  kill_driver_at convert
  ctl run cancel || true
  expect_phase cancelled
  expect_whole 15

  hold_steps "${steps[@]}"
  upgrade ctl_start
  for step in "${steps[@]}"; do
    kill_driver_at "${step%% *}"
    ctl_start run resume
  done
  ctl_wait
  lab verdict --outage 180
  expect_kept
  finish
  expect_whole 17
}

case_power_cut_before_no_return() {
  local step
  start_old 3 debian
  connect_with_holds
  remember
  lab load
  for step in "${steps_before_no_return[@]}"; do
    hold_steps "$step"
    upgrade ctl_start
    cut_power_at "$step"
    drive_to_end
    if [[ $(run_json | jq -r .phase) == succeeded ]]; then
      expect_no_lost_write
      roll_back --accept writes-lost
      lab load
    fi
    expect_whole 15
  done
  expect_no_lost_write
  expect_no_match "two primaries" 'two primaries' lab/load.log
}

case_power_cut_after_no_return() {
  local step
  start_old 3 debian
  connect_with_holds
  remember
  lab load
  hold_steps start_new
  upgrade ctl_start
  set -- "${steps_after_no_return[@]%% *}"
  while (($# > 0)); do
    await_event "$1"
    cut_power_at "$1"
    shift
    (($# == 0)) || hold "$1"
  done
  drive_to_end
  expect_phase succeeded
  expect_no_lost_write
  expect_no_match "two primaries" 'two primaries' lab/load.log
  expect_kept
  finish
  expect_whole 17
}

run_case "$@"
