#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Major upgrades of PostgreSQL under Patroni. The hosts and the lab's writer judge them.
source "$(dirname "$0")/lib.sh"
source "$(dirname "$0")/major-cluster.sh"

# Patroni must be stopped, and is started again.
move_log() { # host, data folder
  on "$1" "install -d -o postgres -g postgres /srv/pg /srv/pg/space
    mv $2/pg_wal /srv/pg/wal
    ln -s /srv/pg/wal $2/pg_wal
    systemctl restart patroni"
  await "host-$1 to run" on "$1" 'curl -fs 127.0.0.1:8008/primary || curl -fs 127.0.0.1:8008/replica'
}

add_tablespace_and_strict_mode() {
  sql "$primary" <<'SQL'
create tablespace space location '/srv/pg/space';
alter table pgbench_accounts set tablespace space;
SQL
  configure -s synchronous_mode=true -s synchronous_mode_strict=true
  await "a synchronous standby" on "$primary" "$patronictl list | grep 'Sync Standby'"
}

# ---------------------------------------------------------------------------------------------------- the usual way

rehearses() {
  local started
  started=$(ask "$primary" 'select pg_postmaster_start_time()')
  ctl updates --refresh
  expect_output 'PostgreSQL 17 is a new major version'
  ctl "${to_new[@]}" --rehearse
  expect_output '^  Expected outage: about [0-9]+ s'
  expect_equal "the primary's start" "$(ask "$primary" 'select pg_postmaster_start_time()')" "$started"
  on_each "$hosts" '! pg_lsclusters -h | grep ^17'
  exits 1 ctl "${to_new[@]}"
  expect_output 'rehearsal expects this outage: about [0-9]+ s'
  expect_output 'no-backup'
}

keeps_replica() {
  expect_kept
  exits 1 ctl status
  expect_output 'Take a new full backup'
  expect_output "host-$kept has been kept on PostgreSQL 15"
  expect_no_match "advice for the kept replica" -i reinitiali "$output"
  exits 1 ctl member reinitialise "host-$kept" --yes
  refused node-kept node restart "host-$kept" --yes
  lab off "$kept"
  lab on "$kept"
  exits 1 on "$kept" 'systemctl start patroni'
  best_status=1 await_healthy
  is_stopped "$kept"
}

is_unready() { status_json | jq -e ".nodes[$1 - 1].state != \"ready\""; }

reports_real_failures() {
  on "$replica" 'nft "add table ip t; add chain ip t c { type filter hook output priority 0; }"
    nft "add rule ip t c ip daddr 10.78.0.0/24 tcp dport 5432 reject with tcp reset"
    pkill -f "[w]alreceiver"'
  await "the cut-off replica to be noticed" is_unready "$replica"
  exits 1 finish --confirm shop
  expect_output 'No replica streams'
  is_stopped "$kept"
  on "$replica" 'nft flush ruleset'
  best_status=1 await_healthy
}

case_forward() {
  start_old 3 debian
  connect patroni --environment production --name shop
  stabilisation=$stabilisation_window
  configure -p work_mem=7MB
  sql "$primary" <<'SQL'
alter system set maintenance_work_mem = '77MB';
select from pg_reload_conf();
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

fails_after_linking() {
  after_pg_upgrade 'exit 1'
  lab load
  exits 1 upgrade ctl "$@"
  expect_output 'returned the cluster to its state before the outage'
  lab verdict --outage "$outage_max"
  expect_whole 15
  expect_nothing_owed
  after_pg_upgrade true
}

# The upgraded data must start as the cleanup task says, and leave the running database alone.
exports_lost_writes() { # host
  local aside
  aside=$(on "$1" 'dirname $(find /var/lib/p* -maxdepth 4 -name start-for-export)')
  expect_output "sh $aside/start-for-export"
  expect_equal "links to the running database" "$(on "$1" "find $aside/pg_wal $aside/pg_tblspc -type l ! -lname '*.quorate-17-*'")" ''
  on "$1" "cd /; runuser -u postgres sh $aside/start-for-export
    runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_dump -h $aside -p 5432 postgres >/var/tmp/export.sql
    runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_ctl -s -D $aside stop
    grep -q 'TABLE public.later' /var/tmp/export.sql"
}

returns_to_kept_replica() { # options…
  local host former=$primary
  for host in $hosts; do ask "$host" "alter system set work_mem = '5${host}MB'; select from pg_reload_conf()"; done
  upgrade ctl --param "keep=host-$kept" "$@"
  expect_kept
  sql "$primary" <<'SQL'
create table later ();
alter system set transaction_timeout = '1h';
SQL
  lab load
  on "$replica" 'systemctl stop patroni' # A rollback must not need healthy nodes.
  exits 1 roll_back
  expect_output 'Every write since [0-9-]+ [0-9:]+ UTC is lost'
  expect_output 'with ALTER SYSTEM are reverted'
  [[ $* != *synchronous-writes* ]] || expect_output 'Strict synchronous mode would block all writes'
  exits 1 ctl recover patroni-major-rollback "${outage[@]}" --yes "$@"
  expect_output 'Warning writes-lost has not been accepted'
  roll_back --accept writes-lost "$@"
  lab verdict --outage 600 || true
  expect_no_match "two primaries" 'two primaries' lab/load.log
  expect_equal "the primary" "$(lab leader)" "$kept"
  expect_whole 15
  expect_no_match "a task for the abandoned version" 'backup of PostgreSQL 17' "$output"
  expect_equal "a table of the new version" "$(ask "$kept" "select to_regclass('later')")" ''
  expect_output "host-$former: /var/lib/p[^ ]* has the writes and unlogged rows"
  expect_output "host-$replica: /var/lib/p[^ ]* is a replica's copy"
  for host in "$former" "$replica"; do exports_lost_writes "$host"; done
  for host in $hosts; do expect_equal "the own setting of host-$host" "$(ask "$host" 'show work_mem')" "5${host}MB"; done
  find_roles
}

case_ways_back() {
  start_old 3 pgdg
  connect patroni
  remember
  ctl "${to_new[@]}" --rehearse
  part fails_after_linking
  part returns_to_kept_replica
  upgrade ctl --param keep=none
  expect_whole 17
}

case_rollback_with_links() {
  local host
  start_old 3 debian
  on_each "$replica $kept $primary" 'systemctl stop patroni'
  for host in "$primary" "$replica" "$kept"; do move_log "$host" /var/lib/postgresql/15/main; done
  add_tablespace_and_strict_mode
  connect patroni
  remember
  ctl "${to_new[@]}" --rehearse
  returns_to_kept_replica --accept synchronous-writes
}

# ---------------------------------------------------------------------------------------------------- what is foreseen

rehearsal_finds() { # patterns…
  local pattern
  exits 1 ctl "${to_new[@]}" --rehearse
  for pattern; do expect_output "$pattern"; done
  exits 1 ctl run cancel
}

# Each of these would make pg_upgrade or the new version fail during the outage.
finds_what_would_fail() {
  on_each "$hosts" 'cp /usr/lib/postgresql/15/lib/moddatetime.so /usr/lib/postgresql/15/lib/own.so'
  ask "$primary" "create function stamp() returns trigger as '\$libdir/own', 'moddatetime' language c" template1
  sql "$primary" >/dev/null <<'SQL'
alter system set old_snapshot_threshold = -1;
create database closed template template0 allow_connections false;
SQL
  rehearsal_finds 'the library own in template1' old_snapshot_threshold 'cannot to these: closed'
  ask "$primary" 'drop function stamp' template1
  sql "$primary" <<'SQL'
alter system reset old_snapshot_threshold;
drop database closed;
create view checkpoints as select checkpoints_timed from pg_stat_bgwriter;
SQL
  rehearsal_finds 'Cause: .*VIEW "public.checkpoints" in "postgres": column .*checkpoints_timed'
  ask "$primary" 'drop view checkpoints; create table grants (item aclitem)'
  rehearsal_finds 'Cause: .*aclitem.*public.grants.item in "postgres"'
  ask "$primary" 'drop table grants'
}

# The new version then shows that each warning was true.
names_what_is_lost() {
  local check accepted=()
  sql "$primary" >/dev/null <<'SQL'
select pg_create_physical_replication_slot('archiver');
select pg_replication_origin_create('importer');
select pg_replication_origin_advance('importer', '1/4711');
create function pg_catalog.own() returns int return 1;
SQL
  on "$primary" "sed -i '1i # Ansible managed' /etc/patroni/config.yml"
  exits 1 upgrade ctl
  for check in slots-lost objects-lost managed-configuration; do
    expect_output "$check"
    accepted+=(--accept "$check")
  done
  expect_whole 15
  upgrade ctl --param keep=none "${accepted[@]}" --accept subscriptions-lost # as in the manual of 0.6
  expect_output 'No node is kept, so the run cannot return'
  expect_whole 17
  expect_no_old_data
  ctl updates
  expect_output 'All hosts are up to date'
  expect_equal "what was to be lost" "$(ask "$primary" "select (select count(*) from pg_replication_slots where slot_name = 'archiver'),
    to_regproc('own')")" '0|'
  expect_equal "the origin" "$(ask "$primary" 'select remote_lsn from pg_replication_origin_status')" 1/4711
}

case_foreseen() {
  start_old 3 plain
  configure -s "'ignore_slots=[{name: archiver}]'"
  connect patroni
  remember
  part finds_what_would_fail
  part names_what_is_lost
}

# ---------------------------------------------------------------------------------------------------- two nodes

# The third host keeps only etcd. The others get a tablespace, a folder of its own for the log, and PgBouncer.
start_pair() {
  local host
  start_old 3 plain
  configure -s member_slots_ttl=0
  on "$kept" 'systemctl stop patroni; dpkg --purge --force-depends patroni >/dev/null 2>&1; rm -r /etc/patroni /var/lib/postgresql/pg'
  on_each "$replica $primary" 'systemctl stop patroni'
  for host in "$primary" "$replica"; do
    lab install "$host" pgbouncer
    lab run "$host" sh -es <<'SCRIPT'
printf '%s\n' '[databases]' 'postgres = host=127.0.0.1 user=postgres password=lab' '[pgbouncer]' 'listen_addr = 127.0.0.1' \
  'auth_type = any' 'pool_mode = transaction' >/etc/pgbouncer/pgbouncer.ini
systemctl restart pgbouncer
SCRIPT
    move_log "$host" /var/lib/postgresql/pg
  done
  add_tablespace_and_strict_mode
}

start_pooled_client() {
  on "$primary" "systemd-run -q --unit=client sh -c 'while sleep 0.2; do psql -XAt -h 127.0.0.1 -p 6432 -U postgres -c \"select 1\"; done \
    >/var/log/client 2>&1'"
}

case_two_nodes() {
  start_pair
  connect patroni --setting pooler=127.0.0.1:6432
  hosts=$(printf '%s\n' "$primary" "$replica")
  remember
  ctl "${to_new[@]}" --rehearse
  exits 1 upgrade ctl --accept synchronous-writes
  expect_output 'choose between rollback and redundancy'
  start_pooled_client
  part fails_after_linking --param "keep=host-$replica" --accept synchronous-writes
  lab load
  upgrade ctl --param "keep=host-$replica" --accept synchronous-writes
  expect_kept
  expect_no_lost_write
  expect_equal "the answers to PgBouncer's client" "$(on "$primary" 'sort -u /var/log/client')" 1
  finish
  expect_whole 17
  expect_no_old_data
  expect_equal "the standby's mode" "$(ask "$primary" 'select sync_state from pg_stat_replication')" sync
  on_each "$hosts" '[ "$(realpath /var/lib/postgresql/pg/pg_wal)" = /srv/pg/wal ] && ls -d /srv/pg/space/PG_17_*'
}

# ---------------------------------------------------------------------------------------------------- interruptions

readonly steps_before_stop=(pause detach mark_kept pause_pooler) steps_from_stop=(stop_primary convert)
readonly steps_before_no_return=("${steps_before_stop[@]}" "${steps_from_stop[@]}")
readonly steps_of_rollback=(abandon promote rebuild)
readonly steps_after_no_return=(start_new resume_pooler resume_patroni analyse keep rebuild restore_strict_mode)

# In this copy of the definition, a step can be held once, when it has done its work but has not said so.
connect_with_holds() {
  local definition step
  definition=$(copy_definition patroni)
  for step in "${steps_before_no_return[@]}" verify_new "${steps_after_no_return[@]}" abandon promote; do
    sed -Ei "s/\{run: major_$step( 1| new| old| rollback)?([,}])/{run: major_$step\1; lab_hold $step\2/" "$definition/system.yaml"
  done
  cat >>"$definition/functions.sh" <<'SCRIPT'
lab_hold() {
  mv "/var/tmp/hold-$1" /run 2>/dev/null || return 0
  echo "$(date +%s.%N) $1 $(uname -n)" >>/var/log/trace
  while [ -e "/run/hold-$1" ]; do sleep 0.1; done
}
SCRIPT
  connect patroni --accept-system
}

hold_steps() { # steps…
  forget_events
  on_each "$hosts" "cd /var/tmp; touch $(printf 'hold-%s ' "$@")"
}
release_step() { on_each "$hosts" "rm -f /var/tmp/hold-$1 /run/hold-$1"; }

# Suspends a program in the middle of its work, as soon as a file exists. That is an event with the program's name.
suspend_at() { # host program file
  lab run "$1" sh -ec 'cat >/run/suspend; systemd-run -q sh /run/suspend' <<SCRIPT
until [ -e $3 ] && pkill -STOP -x $2; do sleep 0.01; done
echo "\$(date +%s.%N) $2 \$(uname -n)" >>/var/log/trace
SCRIPT
}

kill_driver_at() { # event
  await_event "$1"
  ctl_kill
  ctl status || true
  expect_output 'The run was interrupted'
  expect_no_match "advice that undoes the run" -E 'patronictl.* resume|member reinitialise|recover patroni-' "$output"
  release_step "$1"
}

cut_power_at() { # event
  local host
  await_event "$1"
  host=$(events "$1" | cut -d ' ' -f 1)
  note "power cut on host-$host"
  lab off "$host"
  lab on "$host"
  release_step "$1"
}

start_with_holds() { # layout
  start_old 3 "$1"
  connect_with_holds
  remember
  lab load
}

expect_no_harm() {
  expect_no_lost_write
  expect_no_match "two primaries" 'two primaries' lab/load.log
}

ends_upgraded() {
  ctl_wait
  expect_no_harm
  expect_kept
  finish
  expect_whole 17
}

case_killed() {
  local step steps=("${steps_before_no_return[@]}" verify_new "${steps_after_no_return[@]}")
  start_with_holds plain
  hold_steps convert
  upgrade ctl_start
  kill_driver_at convert
  ctl run cancel || true
  expect_phase cancelled
  expect_whole 15

  hold_steps "${steps[@]}"
  upgrade ctl_start
  for step in "${steps[@]}"; do
    kill_driver_at "$step"
    ctl_start run resume
  done
  ends_upgraded
}

returns_after_power_cut() { # event [primary afterwards]
  upgrade ctl_start --param "keep=host-$kept"
  cut_power_at "$1"
  exits 1 ctl_wait
  expect_output 'returned the cluster to its state before the outage'
  expect_whole 15
  expect_equal "the primary" "$(lab leader)" "${2:-$primary}"
}

return_from_each() { # steps…
  local step
  for step in "$@"; do
    hold_steps "$step"
    part returns_after_power_cut "$step"
  done
}

# Each cut needs an upgrade of its own, so one case would not have the time for all.
case_power_cut_before_stop() {
  start_with_holds debian
  return_from_each "${steps_before_stop[@]}"
  expect_no_harm
}

case_power_cut_before_no_return() {
  start_with_holds debian
  suspend_at "$primary" pg_upgrade /var/lib/postgresql/15/main/global/pg_control.old
  part returns_after_power_cut pg_upgrade
  return_from_each "${steps_from_stop[@]}"
  hold_steps verify_new
  part returns_after_power_cut verify_new "$kept"
  expect_no_harm
}

case_power_cut_after_no_return() {
  local event
  start_with_holds debian
  hold_steps "${steps_after_no_return[@]}"
  upgrade ctl_start --param "keep=host-$kept"
  for event in start_new resume_pooler resume_patroni analyse; do cut_power_at "$event"; done
  # The cuts before this can hit the replica, and would end its watcher.
  suspend_at "$replica" pg_basebackup /var/lib/postgresql/17/main/base
  for event in keep pg_basebackup rebuild restore_strict_mode; do cut_power_at "$event"; done
  ends_upgraded
}

case_rollback_killed() {
  local step
  start_old 3 pgdg
  ask "$primary" "set client_min_messages = error;
    create subscription prices connection 'host=/nowhere' publication prices with (connect = false);
    alter subscription prices enable"
  connect_with_holds
  remember
  upgrade ctl --param "keep=host-$kept"
  expect_equal "the subscription is enabled" "$(ask "$primary" 'select subenabled from pg_subscription')" t
  lab load
  hold_steps "${steps_of_rollback[@]}"
  with_stabilisation ctl_start rollback "${outage[@]}" --accept writes-lost --yes
  for step in "${steps_of_rollback[@]}"; do
    kill_driver_at "$step"
    expect_no_match "the advice for an upgrade" 'loses no write' "$output"
    ctl_start run resume
  done
  ctl_wait
  lab verdict --outage 600 || true
  expect_no_match "two primaries" 'two primaries' lab/load.log
  expect_whole 15
  expect_output 'disabled these subscriptions.*: prices'
  expect_equal "the subscription is enabled" "$(ask "$kept" 'select subenabled from pg_subscription')" f
}

run_case "$@"
